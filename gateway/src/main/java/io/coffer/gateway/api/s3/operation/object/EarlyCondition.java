package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.Window;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.api.s3.operation.Limits;
import io.coffer.gateway.api.s3.operation.ObjectErrors;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.WriteConditions;
import io.coffer.gateway.store.metadata.MetadataService;

/**
 * Looks before the body is read whether a write can succeed, so that a client doesn't send gigabytes in vain. Only an opinion: the write is
 * decided when it is committed.
 */
final class EarlyCondition {
    private final MetadataService metadata;

    EarlyCondition(MetadataService metadata) {
        this.metadata = metadata;
    }

    /**
     * Of a write with a body. What this gateway remembers of a bucket may be of one that has been deleted and made again: its partition says so,
     * and the pipeline runs the operation again with the new one. A long body can't be read a second time, so that the partition is asked first.
     */
    void check(Bucket bucket, String key, WriteCondition condition, long length) throws RequestException {
        if (length > Limits.MAX_REPEATABLE_BYTES || !condition.equals(WriteCondition.NONE)) {
            ask(bucket, key, condition);
        }
    }

    /** Of a write without a body. */
    void check(Bucket bucket, String key, WriteCondition condition) throws RequestException {
        check(bucket, key, condition, 0);
    }

    private void ask(Bucket bucket, String key, WriteCondition condition) throws RequestException {
        try {
            ObjectVersion current = metadata.query(
                            bucket,
                            key,
                            partition -> new ObjectQuery.GetObject(partition, key, VersionSelector.LATEST, Window.NONE))
                    .version();
            if (current.deleteMarker()) {
                requireNoMatch(key, condition);
            } else if (!condition.equals(WriteCondition.NONE) && !holds(condition, current)) {
                throw WriteConditions.failed(condition);
            }
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_KEY) {
                throw ObjectErrors.refused(e, key, condition);
            }
            requireNoMatch(key, condition);
        }
    }

    private static boolean holds(WriteCondition condition, ObjectVersion current) {
        return condition.ifNoneMatch().isEmpty() && condition.ifMatch().contains(current.etag());
    }

    private static void requireNoMatch(String key, WriteCondition condition) throws RequestException {
        if (!condition.ifMatch().isEmpty()) {
            throw ObjectErrors.refused(new RefusedException(Refusal.NO_SUCH_KEY), key, condition);
        }
    }
}
