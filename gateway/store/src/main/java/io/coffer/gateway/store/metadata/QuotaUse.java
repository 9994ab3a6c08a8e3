package io.coffer.gateway.store.metadata;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.unit.DataSize;
import java.util.List;
import java.util.stream.Stream;

/**
 * A quota with its present use.
 *
 * @param buckets the holder's number of buckets as in {@link QuotasReply.Counted}
 * @param isRefusing whether it has refused a write of late, and still has no room for that
 */
public record QuotaUse(Quota quota, Quantity used, long buckets, boolean isRefusing) {
    public static final String ENTRIES = "metadata entries";

    private static final int PERCENT = 100;

    /** The same use after a write with this growth was refused. A write that exceeds the whole quota does not show that it is full. */
    public QuotaUse afterRefusalOf(Quantity growth) {
        return new QuotaUse(
                quota,
                used,
                buckets,
                !left().covers(growth) && quota.limits().inForce().covers(growth));
    }

    /** The limits minus the use, which may be negative. */
    public Quantity left() {
        return quota.limits().inForce().minus(used);
    }

    /** Whether the use has reached this share of any limit. */
    public boolean hasReached(int percent) {
        return !reached(percent).isEmpty();
    }

    /** Names the limits of which the use has reached this share. */
    public List<String> reached(int percent) {
        Quantity limits = quota.limits().inForce();
        return Stream.of(
                        hasReached(used.bytes(), limits.bytes(), percent) ? "bytes" : "",
                        hasReached(used.objects(), limits.objects(), percent) ? "objects" : "",
                        hasReached(used.entries(), limits.entries(), percent) ? ENTRIES : "",
                        hasReached(buckets, quota.limits().buckets(), percent) ? "buckets" : "")
                .filter(name -> !name.isEmpty())
                .toList();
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
                            + rounded
                            + keptNote());
        }
        if (!left().covers(growth.withEntries(0))) {
            throw quota.exceeded("objects", limits.objects(), used.objects(), growth.objects());
        }
        if (!left().covers(growth)) {
            throw new RefusedException(
                    Refusal.QUOTA_EXCEEDED,
                    quota.exceeded(ENTRIES, limits.entries(), used.entries(), growth.entries())
                                    .detail()
                            + " Delete versions or delete markers by their ids, or abort unfinished uploads."
                            + keptNote());
        }
    }

    /** A sentence with a leading space if recovery windows keep a part of the use, or else the empty text. */
    public String keptNote() {
        return used.keptBytes() == 0
                ? ""
                : " Recovery windows keep %s of deleted and overwritten data. Under a window, a deletion frees no room until the window has passed."
                        .formatted(DataSize.ofBytes(used.keptBytes()).rounded());
    }

    /** OK, WARNING or FULL. */
    public String state() {
        return isFull() || isRefusing ? "FULL" : isAtSoftLevel() ? "WARNING" : "OK";
    }
}
