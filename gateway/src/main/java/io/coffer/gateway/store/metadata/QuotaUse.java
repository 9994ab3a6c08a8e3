package io.coffer.gateway.store.metadata;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.unit.DataSize;

/**
 * A quota with its present use.
 *
 * @param buckets the holder's number of buckets as in {@link QuotasReply.Counted}
 */
public record QuotaUse(Quota quota, Quantity used, long buckets) {
    private static final int PERCENT = 100;

    /** The limits minus the use, which may be negative. */
    public Quantity left() {
        return quota.limits().inForce().minus(used);
    }

    /** Whether the use has reached this share of any limit. */
    public boolean hasReached(int percent) {
        QuotaLimits limits = quota.limits();
        return hasReached(used.bytes(), limits.stored().bytes(), percent)
                || hasReached(used.objects(), limits.stored().objects(), percent)
                || hasReached(used.entries(), limits.inForce().entries(), percent)
                || hasReached(buckets, limits.buckets(), percent);
    }

    private static boolean hasReached(long used, long limit, int percent) {
        return limit != QuotaLimits.UNLIMITED && (double) used * PERCENT >= (double) limit * percent;
    }

    public boolean isFull() {
        return hasReached(PERCENT);
    }

    public boolean isAtSoftLevel() {
        return quota.limits().softPercent() > 0 && hasReached(quota.limits().softPercent());
    }

    /** QUOTA_EXCEEDED unless the use may grow by this much. */
    void requireRoom(Quantity growth) throws RefusedException {
        Quantity limits = quota.limits().inForce();
        if (!left().covers(new Quantity(growth.bytes(), 0))) {
            String rounded = " The use is %s of %s, including any old versions and unfinished uploads."
                    .formatted(
                            DataSize.ofBytes(used.bytes()).rounded(),
                            DataSize.ofBytes(limits.bytes()).rounded());
            throw new RefusedException(
                    Refusal.QUOTA_EXCEEDED,
                    quota.exceeded("bytes", limits.bytes(), used.bytes(), growth.bytes())
                                    .detail()
                            + rounded);
        }
        if (!left().covers(growth.withEntries(0))) {
            throw quota.exceeded("objects", limits.objects(), used.objects(), growth.objects());
        }
        if (!left().covers(growth)) {
            throw new RefusedException(
                    Refusal.QUOTA_EXCEEDED,
                    quota.exceeded("metadata entries", limits.entries(), used.entries(), growth.entries())
                                    .detail()
                            + " Delete versions or delete markers by their ids, or abort unfinished uploads.");
        }
    }
}
