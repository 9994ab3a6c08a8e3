package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.Window;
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
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.AppendableObjects;
import io.coffer.gateway.core.header.ChecksumFields;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.store.compression.Compressibility;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.object.StoredBody;
import io.coffer.gateway.store.object.WriteEncryption;
import io.coffer.gateway.store.payload.BodyDigests;
import io.coffer.gateway.store.payload.ExpectedDigests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Puts a request's body behind an object: the bytes become durable like those of any object, then one command makes a version of what was
 * there and of them. Nobody but that command knows the object, so that a short append costs what a short object costs.
 */
final class Appends {

    /** What an answer calls the size of what is longer now. */
    private static final String SIZE = "x-amz-object-size";

    /**
     * One of these has the object, and a checksum of both comes of its own and of the body's. All three of a body cost less than its MD5.
     */
    private static final Set<ChecksumAlgorithm> COMBINED =
            EnumSet.of(ChecksumAlgorithm.CRC32, ChecksumAlgorithm.CRC32C, ChecksumAlgorithm.CRC64NVME);

    /** From this size on it pays to look whether a body will be refused before it is sent, in bytes. */
    private static final long LONG_BODY = 1 << 20;

    private final MetadataService metadata;
    private final Buckets buckets;
    private final AccessLists lists;
    private final ObjectWriter writer;
    private final ObjectEncryption encryption;
    private final EarlyCondition early;
    private final ExpiryHeaders expiry;

    Appends(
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
        this.expiry = expiry;
        this.early = new EarlyCondition(metadata);
    }

    S3Response append(Request request, AppendForm form) throws RequestException, IOException {
        request.switches().require(Switch.APPEND);
        Headers headers = request.headers();
        String key = request.key();
        PlainWrites.check(request);
        UnofferedHeaders.refuse(headers, AppendForm.OFFSET);
        long length = request.body().length();
        Limits.checkPutSize(length);
        if (length == 0) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST, "Request body cannot be empty when 'write offset' is specified.");
        }
        ObjectAttributes plain = form.onto(request.write().attributes());
        WriteCondition asked = request.write().condition();
        ExpectedDigests expected = ExpectedDigests.from(headers);
        ChecksumRequest.requireStorable(expected.algorithm().orElse(null), metadata);
        Bucket bucket = buckets.of(request);
        LockedBodies.require(request, expected, "Put Object", plain, bucket);
        AccessLists.Written written = lists.ofWrite(request, bucket);
        WriteEncryption chosen = encryption.ofWrite(request, bucket);
        ObjectAttributes attributes = written.onto(plain).withEncryption(chosen.encryption());
        early.check(bucket, key, asked, length);
        boolean byCephsRules =
                form.dialect() == AppendForm.Dialect.CEPH && AppendableObjects.areTheOnlyOnes(request.switches());
        WriteCondition condition = byCephsRules ? checkAsCeph(bucket, key, form, asked) : asked;
        if (!byCephsRules && length >= LONG_BODY && form.offset() != AppendForm.ANYWHERE) {
            // Only an opinion, so that a client doesn't send gigabytes in vain: the append is decided when it is
            // committed.
            checkOffset(current(bucket, key), form);
        }
        boolean compress = Compressibility.isWorthTrying(request.switches(), attributes, metadata);
        try (BodyDigests digests =
                        expected.digestsWith(length, chosen.hasMd5Tags(), COMBINED.toArray(ChecksumAlgorithm[]::new));
                StoredBody stored =
                        writer.write(bucket, key, request.body(), digests::update, chosen.sealer(), compress)) {
            expected.verify(digests, request.body());
            List<StoredChecksum> checksums = checksums(expected, digests);
            String etag = chosen.etag(digests);
            // Only Amazon's dialect insists on one algorithm, and only where a client names another.
            boolean strict = form.dialect() == AppendForm.Dialect.AMAZON
                    && expected.algorithm().isPresent();
            CompleteReply reply = stored.commit(() -> metadata.submit(
                    bucket,
                    key,
                    partition -> new ObjectCommand.AppendObject(
                            partition,
                            key,
                            written.owner(),
                            etag,
                            stored.size(),
                            checksums,
                            strict,
                            attributes,
                            stored.payload(),
                            condition,
                            bucket.versioning(),
                            form.offset())));
            Headers.Builder response = response(reply, chosen);
            form.answer(reply.size() - stored.size(), reply.size(), response);
            ObjectHead.lastModifiedOfWrite(request, reply.modifiedMillis(), response);
            expiry.ofObject(
                    bucket, key, reply.size(), () -> tags(bucket, key, reply), reply.modifiedMillis(), response);
            return S3Response.empty(200, response.build());
        } catch (RefusedException e) {
            if (!condition.equals(asked)
                    && (e.refusal() == Refusal.PRECONDITION_FAILED || e.refusal() == Refusal.NO_SUCH_KEY)) {
                // Another write came first. The client is told what is wrong with the object that is there now.
                checkAsCeph(bucket, key, form, asked);
                throw new RequestException(RequestError.OPERATION_ABORTED);
            }
            throw e.refusal() == Refusal.WRONG_OFFSET
                    ? form.wrongOffset(Long.parseLong(e.detail()))
                    : ObjectErrors.refused(e, key, condition);
        }
    }

    /** What is told of an object that others became. */
    static Headers.Builder response(CompleteReply reply, WriteEncryption chosen) {
        Headers.Builder response = new Headers.Builder()
                .add("ETag", ObjectHead.quoted(reply.etag()))
                .add(SIZE, Long.toString(reply.size()));
        ChecksumFields.write(reply.checksum(), 0, response);
        chosen.write(response);
        VersionIds.writeMade(reply.version(), reply.nullVersion(), response);
        return response;
    }

    /** Those of what is longer now, which the request doesn't tell. */
    private Map<String, String> tags(Bucket bucket, String key, CompleteReply made) throws RequestException {
        VersionSelector version = new VersionSelector.Exact(made.version());
        try {
            return metadata.query(
                            bucket, key, partition -> new ObjectQuery.GetObject(partition, key, version, Window.NONE))
                    .version()
                    .attributes()
                    .tags();
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, key, WriteCondition.NONE);
        }
    }

    /** The one for a new object first: what the client named, or the default. */
    private static List<StoredChecksum> checksums(ExpectedDigests expected, BodyDigests digests) {
        ChecksumAlgorithm named = expected.algorithm().orElse(ChecksumAlgorithm.DEFAULT);
        List<StoredChecksum> checksums = new ArrayList<>();
        checksums.add(digests.stored(named));
        for (ChecksumAlgorithm algorithm : COMBINED) {
            if (algorithm != named) {
                checksums.add(digests.stored(algorithm));
            }
        }
        return checksums;
    }

    /**
     * Refuses what Ceph refuses.
     *
     * @return the client's condition; if it has none, one that holds only for the object that was checked
     */
    private WriteCondition checkAsCeph(Bucket bucket, String key, AppendForm form, WriteCondition asked)
            throws RequestException {
        if (bucket.versioning() != Versioning.UNVERSIONED) {
            throw new RequestException(
                    RequestError.INVALID_BUCKET_STATE, "Objects cannot be appended to in a bucket with versioning.");
        }
        ObjectVersion current = current(bucket, key);
        if (current != null && !AppendableObjects.isMarked(current)) {
            throw new RequestException(RequestError.OBJECT_NOT_APPENDABLE);
        }
        checkOffset(current, form);
        if (!asked.equals(WriteCondition.NONE)) {
            return asked;
        }
        return current == null
                ? new WriteCondition(List.of(), List.of("*"))
                : new WriteCondition(List.of(current.etag()), List.of());
    }

    private static void checkOffset(@Nullable ObjectVersion current, AppendForm form) throws RequestException {
        long size = current == null ? 0 : current.size();
        if (size != form.offset()) {
            throw form.wrongOffset(size);
        }
    }

    /** Null if there is no object, or a delete marker. */
    private @Nullable ObjectVersion current(Bucket bucket, String key) throws RequestException {
        try {
            ObjectVersion current = metadata.query(
                            bucket,
                            key,
                            partition -> new ObjectQuery.GetObject(partition, key, VersionSelector.LATEST, Window.NONE))
                    .version();
            return current.deleteMarker() ? null : current;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_KEY) {
                return null;
            }
            throw ObjectErrors.refused(e, key, WriteCondition.NONE);
        }
    }
}
