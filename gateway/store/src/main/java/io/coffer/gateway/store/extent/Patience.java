package io.coffer.gateway.store.extent;

import io.coffer.common.id.DiskId;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The time by which a healthy member may lag, judged from the recent commits to one kind of volume. Busy hard disks commit about once a second
 * and not in step, so limits that suit flash would drop them. While many extents are written at once, a member that lags is merely busy, and is
 * waited for as long as it makes progress. Thread-safe.
 */
final class Patience {
    private static final int COMMITS = 8;

    /** The waits of a stream add up over a whole extent, and at the start of a burst only the commits of idle disks are known. */
    private static final int COMMITS_FOR_STREAM = 32;

    /** Below the time after which a disk counts as hanging. */
    private static final long MAX_NANOS = Duration.ofSeconds(8).toNanos();

    // The estimate closes these fractions of its distance to a sample, so it rises faster than it falls.
    private static final int RISE = 2;
    private static final int FALL = 32;

    /** So many extents at once are a crowd, whose queues last for a while longer. */
    private static final int CROWD = 8;

    private static final long CROWD_LASTS_NANOS = Duration.ofSeconds(5).toNanos();

    /** A busy disk may make no progress for so long, or for the time of several commits. */
    private static final long LEAST_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

    private final AtomicLong usualNanos = new AtomicLong();
    private final AtomicInteger extents = new AtomicInteger();
    private final Map<DiskId, Long> progressNanos = new ConcurrentHashMap<>();
    private final Ticker ticker;
    private volatile long crowdEndsNanos;

    Patience(Ticker ticker) {
        this.ticker = ticker;
        this.crowdEndsNanos = ticker.nanos();
    }

    void extentBegins() {
        extents.incrementAndGet();
    }

    void extentEnds() {
        if (extents.getAndDecrement() >= CROWD) {
            crowdEndsNanos = ticker.nanos() + CROWD_LASTS_NANOS;
        }
    }

    /** Notes that a disk has committed a chunk, or has taken bytes for which a writer had to wait. */
    void progressed(DiskId disk) {
        progressNanos.put(disk, ticker.nanos());
    }

    /** The time for which a disk still counts as busy unless it makes further progress; 0 if it is late for another reason. */
    long busyNanos(DiskId disk) {
        long now = ticker.nanos();
        Long progress = progressNanos.get(disk);
        return progress == null || extents.get() < CROWD && now - crowdEndsNanos >= 0
                ? 0
                : Math.max(0, progress + forCommit(LEAST_PAUSE_NANOS).toNanos() - now);
    }

    /** Notes the time in which half of an extent's members committed it. A few slow members do not change that time. */
    void committed(long nanos) {
        usualNanos.updateAndGet(usual -> usual + (nanos - usual) / (nanos > usual ? RISE : FALL));
    }

    long forStreamNanos() {
        return nanos(COMMITS_FOR_STREAM);
    }

    private long nanos(int commits) {
        return Math.min(MAX_NANOS, commits * usualNanos.get());
    }

    Duration forCommit(long leastNanos) {
        return Duration.ofNanos(Math.max(leastNanos, nanos(COMMITS)));
    }
}
