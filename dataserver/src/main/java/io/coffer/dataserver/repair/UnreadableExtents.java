package io.coffer.dataserver.repair;

import io.coffer.common.id.ExtentId;
import io.coffer.common.repair.Completeness;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The extents that a member could not read and that {@linkplain Completeness#seemsNotOwed seem not to be owed}. A read error may pass, and
 * the extent may have been acknowledged after all, so the member goes on without it only when every attempt has failed for some minutes.
 * Used by whoever has taken the member.
 */
final class UnreadableExtents {
    static final Duration PATIENCE = Duration.ofMinutes(5);

    /** One attempt at a large volume can take longer than all patience. */
    private static final int MIN_ATTEMPTS = 3;

    /** More extents than these are not remembered. They keep the member behind until they can be read or are collected as orphans. */
    private static final int MAX_EXTENTS = 10_000;

    private final Ticker ticker;

    /** What the last attempt could not read. */
    private Map<ExtentId, Failures> before = Map.of();

    /** What the attempt that is under way could not read. */
    private Map<ExtentId, Failures> now = new HashMap<>();

    /** The attempts in a row that could not read an extent. */
    private record Failures(long firstNanos, long attempts) {}

    UnreadableExtents(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Begins an attempt. What the last attempt did not meet is forgotten. */
    void beginAttempt() {
        before = now;
        now = new HashMap<>();
    }

    /** Notes that this attempt cannot read an extent, and returns whether that has lasted long enough to go on without it. */
    boolean staysUnreadable(ExtentId extent) {
        long nanos = ticker.nanos();
        Failures earlier = before.getOrDefault(extent, new Failures(nanos, 0));
        Failures all = new Failures(earlier.firstNanos(), earlier.attempts() + 1);
        if (now.size() < MAX_EXTENTS) {
            now.put(extent, all);
        }
        return all.attempts() >= MIN_ATTEMPTS && nanos - all.firstNanos() >= PATIENCE.toNanos();
    }
}
