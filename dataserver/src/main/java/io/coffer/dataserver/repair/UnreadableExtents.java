package io.coffer.dataserver.repair;

import io.coffer.common.id.ExtentId;
import io.coffer.common.repair.Completeness;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the extents that a member could not read and that were {@linkplain Completeness#seemsNotOwed probably never acknowledged}. A read
 * error may be transient, and the extent may have been acknowledged after all, so the member skips it only when every attempt has failed for
 * some minutes. Used by the worker that has taken the member.
 */
final class UnreadableExtents {
    static final Duration PATIENCE = Duration.ofMinutes(5);

    /** A single attempt at a large volume can take longer than {@link #PATIENCE}. */
    private static final int MIN_ATTEMPTS = 3;

    /** Further extents are not tracked. They keep the member behind until they can be read or are collected as orphans. */
    private static final int MAX_EXTENTS = 10_000;

    private final Ticker ticker;

    /** The extents that the previous attempt could not read. */
    private Map<ExtentId, Failures> before = Map.of();

    /** The extents that the running attempt could not read. */
    private Map<ExtentId, Failures> now = new HashMap<>();

    /** The consecutive attempts that could not read an extent. */
    private record Failures(long firstNanos, long attempts) {}

    UnreadableExtents(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Begins an attempt, and forgets the extents that did not fail in the previous one. */
    void beginAttempt() {
        before = now;
        now = new HashMap<>();
    }

    /** Records that this attempt cannot read an extent, and returns whether it has failed for long enough to be skipped. */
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
