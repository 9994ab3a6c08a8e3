package io.coffer.gateway.api.s3.operation.multipart;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ChecksumRequest;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.NewObjects;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.UploadCheck;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.xml.InitiateUploadResult;
import io.coffer.gateway.store.object.NewObject;
import io.coffer.gateway.store.object.ObjectService;
import java.util.Set;

/** Starts an upload, which fixes all attributes of the future object, or only answers an {@link UploadCheck}. */
public final class CreateMultipartUpload implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "CreateMultipartUpload",
            Route.of("POST", Route.Kind.OBJECT, "uploads"),
            Set.of("s3:PutObject"),
            BodyPolicy.NONE);

    private final ObjectService objects;
    private final Buckets buckets;
    private final NewObjects described;
    private final ExpiryHeaders expiry;

    public CreateMultipartUpload(ObjectService objects, Buckets buckets, NewObjects described, ExpiryHeaders expiry) {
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
    public S3Response handle(Request request) throws RequestException {
        String key = request.key();
        Headers headers = request.headers();
        Identity.Signed initiator =
                request.requireSigned("Anonymous users cannot initiate multipart uploads. Please authenticate.");
        Keys.checkNew(key, request.switches().get(Switch.KEY_NAMING));
        VersionIds.refuse(request.query().first(VersionIds.PARAMETER));
        UnofferedHeaders.refuse(headers);
        ObjectAttributes attributes = request.write().attributes();
        ChecksumAlgorithm algorithm = ChecksumRequest.algorithm(headers);
        StoredChecksum.Type type = ChecksumRequest.type(headers, algorithm);
        Bucket bucket = buckets.of(request);
        UploadCheck check = UploadCheck.of(headers);
        if (check != null) {
            long room = objects.room(
                    described.keeping(
                            request, bucket, attributes, request.write().condition()),
                    check);
            return S3Response.xml(
                    200,
                    Headers.of(UploadCheck.ROOM_HEADER, Long.toString(room)),
                    new InitiateUploadResult(request.bucket(), key, "").toXml());
        }
        NewObject object = described.keeping(request, bucket, attributes, WriteCondition.NONE);

        UploadId upload = objects.uploads()
                .create(object, initiator.accountId(), algorithm, type)
                .id();

        Headers.Builder response = new Headers.Builder();
        expiry.ofUpload(bucket, key, upload.birthMillis(), response);
        if (algorithm != null && type != null) {
            response.add("x-amz-checksum-algorithm", algorithm.name());
            response.add("x-amz-checksum-type", type.name());
        }
        object.encryption().write(response);
        return S3Response.xml(
                200, response.build(), new InitiateUploadResult(request.bucket(), key, upload.toString()).toXml());
    }
}
