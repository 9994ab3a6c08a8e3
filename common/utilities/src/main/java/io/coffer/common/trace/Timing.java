package io.coffer.common.trace;

import io.coffer.common.id.DiskId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Divides the time of one request among its phases, and sums its calls to each disk. Only the request's own thread changes the phase, so the phases
 * add up to the whole time. Any thread may note a call to a disk.
 */
public final class Timing {
    /** For work that is no request of a client. It records nothing. */
    public static final Timing NONE = new Timing(null);

    private static final Work.Scope UNTIMED = () -> {};

    private final @Nullable Thread owner;
    private final long[] nanos = new long[Phase.values().length];
    private final Map<DiskId, DiskUse> disks = new HashMap<>();
    private Phase phase = Phase.GATEWAY;
    private long sinceNanos = System.nanoTime();

    /** The party for which a request waits. */
    public enum Phase {
        /** The client has not sent the next bytes, or has not taken the last ones. */
        CLIENT,
        /** The gateway has no room for the request yet. */
        ADMISSION,
        /** A rate limit delays it. */
        LIMIT,
        METADATA,
        /** The disks, including the network to their nodes. */
        DISKS,
        /** A remote tier. */
        TIER,
        /** The gateway works on it, or waits for a processor. */
        GATEWAY
    }

    /** The calls of one request to one disk. Their time is that which the gateway has seen. */
    public record DiskUse(DiskId disk, long nanos, long bytes, boolean failed) {
        private DiskUse plus(DiskUse other) {
            return new DiskUse(disk, nanos + other.nanos, bytes + other.bytes, failed || other.failed);
        }
    }

    private Timing(@Nullable Thread owner) {
        this.owner = owner;
    }

    /** Begins to time the request that the calling thread serves. */
    public static Timing begin() {
        return new Timing(Thread.currentThread());
    }

    public static Timing current() {
        return Work.current().timing();
    }

    /** Counts the time until the scope is closed for this phase, except for the scopes within it. */
    public Work.Scope in(Phase next) {
        if (!Thread.currentThread().equals(owner)) {
            return UNTIMED;
        }
        Phase before = phase;
        switchTo(next);
        return () -> switchTo(before);
    }

    @SuppressWarnings("EnumOrdinal") // The array is indexed by the phases.
    private void switchTo(Phase next) {
        long now = System.nanoTime();
        nanos[phase.ordinal()] += now - sinceNanos;
        sinceNanos = now;
        phase = next;
    }

    /** Counts the time of the last phase. The request's thread calls it before it reports the request. */
    public void end() {
        if (owner != null) {
            switchTo(Phase.GATEWAY);
        }
    }

    @SuppressWarnings("EnumOrdinal") // The array is indexed by the phases.
    public long nanos(Phase of) {
        return nanos[of.ordinal()];
    }

    public void called(DiskId disk, long callNanos, long bytes, boolean failed) {
        if (owner != null) {
            synchronized (disks) {
                disks.merge(disk, new DiskUse(disk, callNanos, bytes, failed), DiskUse::plus);
            }
        }
    }

    public List<DiskUse> disks() {
        if (owner == null) {
            return List.of();
        }
        synchronized (disks) {
            return disks.isEmpty() ? List.of() : new ArrayList<>(disks.values());
        }
    }
}
