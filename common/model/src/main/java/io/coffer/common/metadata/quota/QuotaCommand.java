package io.coffer.common.metadata.quota;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.bucket.BucketReply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that change quotas and their ledgers. A reply has no quota if the quota does not exist any more. */
public sealed interface QuotaCommand<R extends Reply> extends SystemGroupCommand<R> {
    /**
     * Replaces the limits of a holder. QUOTA_PROTECTED if a higher authority has set them.
     *
     * @param expected the limits that the sender has read, or null for any. STALE_EPOCH if the holder has others
     */
    record SetQuota(
            QuotaHolder holder,
            QuotaLimits limits,
            @Nullable QuotaLimits expected) implements QuotaCommand<QuotasReply> {
        public SetQuota(QuotaHolder holder, QuotaLimits limits) {
            this(holder, limits, null);
        }
    }

    /** Updates the quotas in a bucket's settings. The sender passes those on to its partitions. NO_SUCH_BUCKET. */
    record ChargeBucket(BucketId bucket) implements QuotaCommand<BucketReply> {}

    /** Begins a new epoch in the quotas of a bucket, because one of its groups has grown without a grant. NO_SUCH_BUCKET. */
    record BeginEpochs(BucketId bucket) implements QuotaCommand<Reply.Done> {}

    /** Records that all the holder's buckets were charged in this epoch, and deletes a quota without limits. It does nothing in a later epoch. */
    record NoteCharged(long quota, long epoch) implements QuotaCommand<QuotasReply> {}

    /** Records the results of recalls, and raises a group's total of grants to at least the wanted one if the ledger can afford that. */
    record RequestGrant(long quota, List<LedgerEntry> recalls, GroupId group, Quantity wanted)
            implements QuotaCommand<QuotasReply> {}
}
