package io.coffer.gateway.store.metadata;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.split.OutgrownGroups;
import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayList;
import java.util.List;

/** A bucket that may not be cut, although one of its groups is above a limit of splits. */
public record OutgrownBucket(Bucket bucket, OutgrownGroups.Entry entry) {
    /** Leaves out the buckets that were deleted, moved or released since their groups reported them. */
    public static List<OutgrownBucket> find(MetadataService metadata) throws RefusedException, RequestException {
        List<OutgrownBucket> found = new ArrayList<>();
        for (OutgrownGroups.Entry entry :
                OutgrownGroups.in(metadata).read().value().entries()) {
            metadata.queryIfPresent(new BucketQuery.GetBucketById(entry.bucket()), Refusal.NO_SUCH_BUCKET)
                    .map(reply -> reply.bucket())
                    .filter(bucket -> !bucket.allowsCuts()
                            && bucket.partitionIn(entry.group()).isPresent())
                    .ifPresent(bucket -> found.add(new OutgrownBucket(bucket, entry)));
        }
        return found;
    }
}
