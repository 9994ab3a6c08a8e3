package io.coffer.gateway.store.metadata;

import io.coffer.common.cache.BoundedCache;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.gateway.core.cache.Caches;
import java.util.List;

/**
 * Remembers the partitions of the buckets that were found split, so that a split costs a gateway one lookup, however many requests still have the
 * earlier partitions. Thread-safe.
 */
final class Layouts {
    private final BoundedCache<BucketId, List<Partition>> known = Caches.ofBuckets();

    /** The bucket, with the partitions that are remembered if those are newer than its own. */
    Bucket newest(Bucket bucket) {
        List<Partition> partitions = known.get(bucket.id());
        if (partitions == null || isSame(partitions, bucket.partitions())) {
            return bucket;
        }
        if (isNewer(partitions, bucket.partitions())) {
            return bucket.withPartitions(partitions);
        }
        // Later requests have this very list, so that they need not compare many partitions.
        known.merge(bucket.id(), bucket.partitions(), (kept, given) -> isSame(kept, partitions) ? given : kept);
        return bucket;
    }

    @SuppressWarnings("ReferenceEquality") // Equal lists would have to be read to their ends.
    private static boolean isSame(List<Partition> one, List<Partition> other) {
        return one == other;
    }

    /** Takes the partitions that were read after a refusal. They replace the refused ones in any case, because a restore can turn time back. */
    void replace(Bucket refused, List<Partition> found) {
        known.merge(
                refused.id(),
                found,
                (kept, given) -> isNewer(kept, given) && !kept.equals(refused.partitions()) ? kept : given);
    }

    /** A cut adds a partition, and a move raises an epoch. */
    static boolean isNewer(List<Partition> one, List<Partition> other) {
        return one.size() == other.size() ? epochs(one) > epochs(other) : one.size() > other.size();
    }

    private static long epochs(List<Partition> partitions) {
        long sum = 0;
        for (Partition partition : partitions) {
            sum += partition.epoch();
        }
        return sum;
    }
}
