package io.coffer.common.metadata.split;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import java.util.List;

/**
 * The division of a bucket group. The child gets either the whole partitions of some buckets, or the keys of one bucket from a cut on.
 *
 * @param lower the id of the partition before the cut. Both halves get new ids, so that no command for the whole can reach only one of them
 * @param upper the id of the partition from the cut on
 * @param key the first key of the upper partition; empty if whole partitions move
 * @param needsConsent whether the cut may take place only if the bucket {@link Bucket#allowsCuts}. The parent sets this when it pauses
 */
public record Fork(
        GroupId parent,
        GroupId child,
        PartitionId lower,
        PartitionId upper,
        List<BucketId> buckets,
        String key,
        boolean needsConsent)
        implements Reply {
    /** The most buckets of one fork, because the system group rewrites the rows of all of them in one command. */
    public static final int MAX_BUCKETS = 10_000;

    public Fork {
        buckets = List.copyOf(buckets);
    }

    public Fork(
            GroupId parent, GroupId child, PartitionId lower, PartitionId upper, List<BucketId> buckets, String key) {
        this(parent, child, lower, upper, buckets, key, false);
    }

    public Fork needingConsent() {
        return new Fork(parent, child, lower, upper, buckets, key, true);
    }

    public Fork moving(List<BucketId> moved) {
        return new Fork(parent, child, lower, upper, moved, "");
    }

    public Fork cutting(BucketId bucket, String at) {
        return new Fork(parent, child, lower, upper, List.of(bucket), at);
    }

    /** The partitions that take the place of the parent's partition of one of the buckets. */
    public List<Partition> divide(Partition before) {
        long epoch = before.epoch() + 1;
        return key.isEmpty()
                ? List.of(new Partition(before.id(), before.startKey(), before.endKey(), child, epoch))
                : List.of(
                        new Partition(lower, before.startKey(), key, parent, epoch),
                        new Partition(upper, key, before.endKey(), child, epoch));
    }
}
