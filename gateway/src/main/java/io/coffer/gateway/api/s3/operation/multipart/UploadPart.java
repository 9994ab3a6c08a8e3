package io.coffer.gateway.api.s3.operation.multipart;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.UploadIds;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.LockedBodies;
import io.coffer.gateway.api.s3.operation.ObjectErrors;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.PartNumbers;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ChecksumFields;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.UnofferedHeaders;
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

/** Stores a part of an upload, in place of one of the same number. */
public final class UploadPart implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "UploadPart",
            Route.of("PUT", Route.Kind.OBJECT).withQuery("partNumber", "").withQuery(UploadIds.PARAMETER, ""),
            Set.of("s3:PutObject"),
            BodyPolicy.DATA);

    private final MetadataService metadata;
    private final Buckets buckets;
    private final ObjectWriter writer;
    private final ObjectEncryption encryption;
    private final Uploads uploads;

    public UploadPart(MetadataService metadata, Buckets buckets, ObjectWriter writer, ObjectEncryption encryption) {
        this.metadata = metadata;
        this.buckets = buckets;
        this.writer = writer;
        this.encryption = encryption;
        this.uploads = new Uploads(metadata);
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        String key = request.key();
        Keys.check(key);
        UnofferedHeaders.refuse(request.headers());
        int number = PartNumbers.ofUpload(request);
        UploadId id = UploadIds.of(request.query());
        ExpectedDigests expected = ExpectedDigests.from(request.headers());
        Bucket bucket = buckets.of(request);
        Upload upload = uploads.find(bucket, key, id);
        LockedBodies.require(request, expected, "Put Part", upload.attributes(), bucket);
        WriteEncryption chosen = encryption.ofPart(request, upload);
        ChecksumAlgorithm algorithm =
                uploads.algorithmOfPart(upload, expected.algorithm().orElse(null));

        boolean compress = Compressibility.isWorthTrying(request.switches(), upload.attributes(), metadata);
        try (BodyDigests digests = expected.digestsWith(request.body().length(), chosen.hasMd5Tags(), algorithm);
                StoredBody stored =
                        writer.write(bucket, key, request.body(), digests::update, chosen.sealer(), compress)) {
            expected.verify(digests, request.body());
            request.notes().hasSize(stored.size());
            StoredChecksum checksum = digests.stored(algorithm);
            String etag = chosen.etag(digests);
            stored.commit(() -> metadata.submit(
                    bucket,
                    key,
                    partition -> new UploadCommand.PutPart(
                            partition, key, id, number, etag, stored.size(), checksum, stored.payload())));
            Headers.Builder response = new Headers.Builder().add("ETag", '"' + etag + '"');
            ChecksumFields.writePart(expected.algorithm().map(digests::stored).orElse(checksum), response);
            chosen.write(response);
            return S3Response.empty(200, response.build());
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, key, id.toString());
        }
    }
}
