package io.coffer.gateway.api.s3.operation;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.HttpDate;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.header.WriteConditions;
import io.coffer.gateway.store.metadata.Refusals;

/** What errors about an object say besides their code. */
public final class ObjectErrors {
    private static final long MILLIS_PER_SECOND = 1000;

    private ObjectErrors() {}

    /** Of a read. */
    public static RequestException refused(RefusedException refused, String key, VersionSelector version) {
        RequestException error = Refusals.toS3(refused);
        return switch (refused.refusal()) {
            case NO_SUCH_KEY -> error.with("Key", key);
            case NO_SUCH_VERSION ->
                error.with("Key", key)
                        .with(
                                "VersionId",
                                version instanceof VersionSelector.Exact(var id) ? id.toString() : VersionIds.NULL);
            case INVALID_BUCKET_STATE -> noLocks();
            default -> error;
        };
    }

    /** A lock is asked for, or asked about, where there can be none. */
    public static RequestException noLocks() {
        return new RequestException(RequestError.INVALID_REQUEST, "Bucket is missing Object Lock Configuration");
    }

    /** Of a write. */
    public static RequestException refused(RefusedException refused, String key, WriteCondition condition) {
        return switch (refused.refusal()) {
            case PRECONDITION_FAILED -> WriteConditions.failed(condition);
            default -> refused(refused, key, VersionSelector.LATEST);
        };
    }

    /** Of a multipart upload. */
    public static RequestException refused(RefusedException refused, String key, String uploadId) {
        return switch (refused.refusal()) {
            case NO_SUCH_UPLOAD -> noSuchUpload(uploadId);
            default -> refused(refused, key, VersionSelector.LATEST);
        };
    }

    public static RequestException noSuchUpload(String uploadId) {
        return new RequestException(RequestError.NO_SUCH_UPLOAD).with("UploadId", uploadId);
    }

    /** What is told of a delete marker: to a read that it isn't there; else, or if it was named, that nothing can be done with it. */
    public static RequestException deleteMarker(ObjectVersion marker, VersionSelector asked, String method) {
        String id = VersionIds.text(marker.version(), marker.nullVersion());
        boolean reads = method.equals("GET") || method.equals("HEAD");
        if (reads && asked instanceof VersionSelector.Latest) {
            return new RequestException(RequestError.NO_SUCH_KEY)
                    .with("Key", marker.key())
                    .withHeader("x-amz-delete-marker", "true")
                    .withHeader("x-amz-version-id", id);
        }
        return new RequestException(RequestError.METHOD_NOT_ALLOWED)
                .with("Method", method)
                .with("ResourceType", "DeleteMarker")
                .withHeader("Allow", "DELETE")
                .withHeader("x-amz-delete-marker", "true")
                .withHeader("x-amz-version-id", id)
                .withHeader("Last-Modified", HttpDate.format(marker.modifiedMillis() / MILLIS_PER_SECOND));
    }
}
