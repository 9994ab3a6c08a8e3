package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;

/**
 * What makes one object of others without copying their bytes is one command, which one bucket group decides. A bucket's keys live in one group
 * unless it was split; then what lies apart is copied with CopyObject or UploadPartCopy.
 */
final class SameGroup {
    private SameGroup() {}

    /** NotImplemented where the keys live in different groups. */
    static void require(Bucket bucket, String key, String other) throws RequestException {
        if (!MetadataService.partitionOf(bucket, key).equals(MetadataService.partitionOf(bucket, other))) {
            throw new RequestException(
                            RequestError.NOT_IMPLEMENTED,
                            "Both keys must be in one partition of the bucket; CopyObject copies between partitions")
                    .with("Key", other);
        }
    }
}
