package io.coffer.gateway.api.s3.operation.multipart;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.UploadIds;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ChecksumRequest;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.NewObjects;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.api.s3.operation.XmlStyles;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.Numbers;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.CompleteRequest;
import io.coffer.gateway.core.xml.CompleteUploadResult;
import io.coffer.gateway.store.object.Completion;
import io.coffer.gateway.store.object.ObjectService;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes an object of an upload's parts. If they must be verified first, the response is kept alive with white space. */
public final class CompleteMultipartUpload implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "CompleteMultipartUpload",
            Route.of("POST", Route.Kind.OBJECT).withQuery(UploadIds.PARAMETER, ""),
            Set.of("s3:PutObject"),
            BodyPolicy.document(S3Limits.MAX_LONG_DOCUMENT_BYTES));

    private static final String OBJECT_SIZE = "x-amz-mp-object-size";
    private static final long NO_SIZE = -1;

    private final ObjectService objects;
    private final Buckets buckets;
    private final NewObjects described;
    private final ExpiryHeaders expiry;

    public CompleteMultipartUpload(ObjectService objects, Buckets buckets, NewObjects described, ExpiryHeaders expiry) {
        this.objects = objects;
        this.buckets = buckets;
        this.described = described;
        this.expiry = expiry;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        Headers headers = request.headers();
        Keys.check(request.key());
        UnofferedHeaders.refuse(headers);
        UploadId id = UploadIds.of(request.query());
        WriteCondition condition = request.write().condition();
        long expectedSize = expectedSize(headers);
        StoredChecksum.Type type = ChecksumRequest.type(headers);
        // The checksum headers are about the object, not about this document.
        NamedParts parts = new NamedParts(
                CompleteRequest.parse(Documents.readUnverified(request)).parts());
        parts.check(id);
        Bucket bucket = buckets.of(request);
        Upload upload = objects.lookup().findUpload(bucket, request.key(), id);
        if (upload != null) {
            checkType(upload, type);
            parts.checkAgainst(upload);
            described.encryption().checkCompletion(request, upload);
            condition = described.ofCompletion(request, bucket, upload);
        }
        Completion completion = new Completion(
                bucket,
                request.key(),
                id,
                upload,
                parts.names(upload),
                expectedChecksum(headers, upload),
                expectedSize,
                condition,
                request.notes().fileTime());
        if (!objects.uploads().readsParts(completion)) {
            // The response waits for the commit like that of a PUT, so it has the version id.
            return complete(request, completion);
        }
        Headers.Builder known = new Headers.Builder();
        if (upload != null) {
            EncryptionHeaders.write(upload.attributes().encryption(), known);
        }
        return new S3Response(200, known.build(), new S3Response.Content.Slow(() -> complete(request, completion)));
    }

    private static long expectedSize(Headers headers) throws RequestException {
        String text = headers.first(OBJECT_SIZE);
        if (text == null) {
            return NO_SIZE;
        }
        return Numbers.parse(text, 0, Long.MAX_VALUE)
                .orElseThrow(() -> new RequestException(
                        RequestError.INVALID_REQUEST, "Value for " + OBJECT_SIZE + " header is invalid."));
    }

    private static void checkType(Upload upload, StoredChecksum.@Nullable Type asked) throws RequestException {
        if (asked != null && asked != upload.checksumType()) {
            String type = upload.checksumType() == null
                    ? "null"
                    : upload.checksumType().name();
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The upload was created using the " + type
                            + " checksum mode. The complete request must use the same checksum mode.");
        }
    }

    /** The checksum that the client says the object has; of a composite one without the number of parts. */
    private @Nullable StoredChecksum expectedChecksum(Headers headers, @Nullable Upload upload)
            throws RequestException {
        StoredChecksum expected = null;
        for (ChecksumAlgorithm algorithm : ChecksumAlgorithm.values()) {
            String value = headers.first(algorithm.headerName());
            if (value == null) {
                continue;
            }
            if (expected != null) {
                throw new RequestException(
                        RequestError.INVALID_REQUEST,
                        "Expecting a single x-amz-checksum- header. Multiple checksum Types are not allowed.");
            }
            int dash = value.indexOf('-');
            StoredChecksum.Type type = upload == null || upload.checksumType() == null
                    ? dash < 0 ? StoredChecksum.Type.FULL_OBJECT : StoredChecksum.Type.COMPOSITE
                    : upload.checksumType();
            String bare = dash < 0 ? value : value.substring(0, dash);
            if (algorithm.decode(bare).isEmpty()) {
                throw new RequestException(
                        RequestError.INVALID_REQUEST, "Value for " + algorithm.headerName() + " header is invalid.");
            }
            expected = new StoredChecksum(algorithm, type, bare);
        }
        return expected;
    }

    private S3Response complete(Request request, Completion completion) throws RequestException {
        CompleteReply reply = objects.uploads().complete(completion);

        String key = request.key();
        Upload upload = completion.upload();
        request.notes().hasSize(reply.size());
        Headers.Builder response = new Headers.Builder();
        if (upload != null) {
            EncryptionHeaders.write(upload.attributes().encryption(), response);
        }
        VersionIds.writeMade(reply.version(), reply.nullVersion(), response);
        if (upload != null) {
            expiry.ofObject(
                    completion.bucket(),
                    key,
                    reply.size(),
                    upload.attributes().tags(),
                    reply.modifiedMillis(),
                    response);
        }
        return S3Response.xml(
                200,
                response.build(),
                new CompleteUploadResult(
                                request.location(),
                                request.bucket(),
                                key,
                                reply.etag(),
                                reply.checksum(),
                                completion.parts().size())
                        .toXml(XmlStyles.of(request)));
    }
}
