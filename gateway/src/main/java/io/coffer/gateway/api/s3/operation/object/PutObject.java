package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ChecksumRequest;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.Limits;
import io.coffer.gateway.api.s3.operation.LockedBodies;
import io.coffer.gateway.api.s3.operation.ObjectErrors;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ChecksumFields;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.compression.Compressibility;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.object.StoredBody;
import io.coffer.gateway.store.object.WriteEncryption;
import io.coffer.gateway.store.payload.BodyDigests;
import io.coffer.gateway.store.payload.ExpectedDigests;
import java.io.IOException;
import java.util.Set;

/**
 * Stores an object: the bytes become durable first, then one command makes them the current version. An object whose writer gives no
 * checksum gets Amazon's default one, which costs a tenth of what its ETag costs (0.1 s per GB, 1 µs per 4 KiB).
 */
public final class PutObject implements Operation {
    private static final OperationSpec SPEC =
            new OperationSpec("PutObject", Route.of("PUT", Route.Kind.OBJECT), Set.of("s3:PutObject"), BodyPolicy.DATA);

    private final MetadataService metadata;
    private final Buckets buckets;
    private final AccessLists lists;
    private final ObjectWriter writer;
    private final ObjectEncryption encryption;
    private final EarlyCondition early;
    private final ExpiryHeaders expiry;
    private final Appends appends;

    public PutObject(
            MetadataService metadata,
            Buckets buckets,
            AccessLists lists,
            ObjectWriter writer,
            ObjectEncryption encryption,
            ExpiryHeaders expiry) {
        this.metadata = metadata;
        this.buckets = buckets;
        this.lists = lists;
        this.writer = writer;
        this.encryption = encryption;
        this.early = new EarlyCondition(metadata);
        this.expiry = expiry;
        this.appends = new Appends(metadata, buckets, lists, writer, encryption, expiry);
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        Headers headers = request.headers();
        AppendForm append = AppendForm.ofPut(request);
        if (append != null) {
            return appends.append(request, append);
        }
        String key = request.key();
        PlainWrites.check(request);
        UnofferedHeaders.refuse(headers);
        Limits.checkPutSize(request.body().length());
        ObjectAttributes plain = request.write().attributes();
        WriteCondition condition = request.write().condition();
        ExpectedDigests expected = ExpectedDigests.from(headers);
        ChecksumRequest.requireStorable(expected.algorithm().orElse(null), metadata);
        Bucket bucket = buckets.of(request);
        LockedBodies.require(request, expected, "Put Object", plain, bucket);
        AccessLists.Written written = lists.ofWrite(request, bucket);
        WriteEncryption chosen = encryption.ofWrite(request, bucket);
        ObjectAttributes attributes = written.onto(plain).withEncryption(chosen.encryption());
        early.check(bucket, key, condition, request.body().length());

        ChecksumAlgorithm algorithm = expected.algorithm().orElse(ChecksumAlgorithm.DEFAULT);
        boolean compress = Compressibility.isWorthTrying(request.switches(), attributes, metadata);
        try (BodyDigests digests = expected.digestsWith(request.body().length(), chosen.hasMd5Tags(), algorithm);
                StoredBody stored =
                        writer.write(bucket, key, request.body(), digests::update, chosen.sealer(), compress)) {
            expected.verify(digests, request.body());
            request.notes().hasSize(stored.size());
            StoredChecksum checksum = digests.stored(algorithm);
            String etag = chosen.etag(digests);
            PutReply reply = stored.commit(() -> metadata.submit(
                    bucket,
                    key,
                    partition -> new ObjectCommand.PutObject(
                            partition,
                            key,
                            written.owner(),
                            etag,
                            stored.size(),
                            checksum,
                            attributes,
                            stored.payload(),
                            condition,
                            bucket.versioning())));
            Headers.Builder response = new Headers.Builder().add("ETag", ObjectHead.quoted(etag));
            ChecksumFields.write(checksum, 0, response);
            chosen.write(response);
            ObjectHead.lastModifiedOfWrite(request, reply.modifiedMillis(), response);
            VersionIds.writeMade(reply.version(), reply.nullVersion(), response);
            expiry.ofObject(bucket, key, stored.size(), attributes.tags(), reply.modifiedMillis(), response);
            return S3Response.empty(200, response.build());
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, key, condition);
        }
    }
}
