package io.coffer.common.io;

import io.coffer.common.time.Ticker;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time that a disk needs for one access: the time during which it works, divided by the work that it does. Calls that overlap share
 * their time, so a queue does not raise the figure and a busy disk does not look slow. Thread-safe; one thread ticks.
 */
public final class AccessTimer {
    /** Transferring this many bytes counts as one more access, as it takes a hard disk about as long as a seek. */
    public static final long ACCESS_BYTES = 1 << 20;

    /** A faster read or write has probably met only the page cache. */
    private static final long DEVICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Fast reads count a little, so that the few which the scheduler has delayed do not decide the figure. */
    private static final long FAST_READ_WORK = ACCESS_BYTES / 32;

    /** A hard disk needs longer for a seek, for a sync, and for a MiB in sequence. */
    private static final long COSTLY_MICROS = 3000;

    /** A lack of processors delays many calls to flash, but leaves more than one of so many syncs quick. */
    private static final int SYNCS_PER_QUICK = 4;

    private static final int WINDOW_TICKS = 10;

    /**
     * The fewest calls from which a figure is computed, because a single stalled call in an idle window is not
     * representative.
     */
    private static final int LEAST_CALLS = 2;

    /** A tick that comes this long after the last one shows that the process or the machine has stalled. */
    private static final long LATE_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1250);

    private final LongAdder calls = new LongAdder();
    private final LongAdder work = new LongAdder();
    private final LongAdder syncs = new LongAdder();
    private final LongAdder quickSyncs = new LongAdder();
    private final LongAdder busyNanos = new LongAdder();
    private final AtomicLong lastEndNanos = new AtomicLong();
    private final Deque<Sample> window = new ArrayDeque<>();

    private volatile @Nullable Ticker ticker;
    private volatile long accessMicros;
    private volatile boolean costly;

    private long lastTickNanos;
    private long tickedBusyNanos;
    private boolean wasLate;

    /** The calls that are timed. */
    public enum Kind {
        READ,
        PREFETCH,
        WRITE,
        SYNC
    }

    private record Sample(long calls, long work, long busyNanos, long syncs, long quickSyncs) {}

    /** Times the calls that begin from now on. */
    public void start(Ticker time) {
        lastTickNanos = time.nanos();
        lastEndNanos.set(lastTickNanos);
        ticker = time;
    }

    /** Makes a call that transfers this many bytes. A call that fails is not counted. */
    public <T> T time(Kind kind, long bytes, PendingCalls.Call<T, IOException> call) throws IOException {
        Ticker time = ticker;
        if (time == null) {
            return call.make();
        }
        long begun = time.nanos();
        T result = call.make();
        ended(kind, bytes, begun, time.nanos());
        return result;
    }

    void ended(Kind kind, long bytes, long begunNanos, long endNanos) {
        calls.increment();
        if (kind == Kind.SYNC) {
            syncs.increment();
            quickSyncs.add(endNanos - begunNanos < COSTLY_MICROS * 1000 ? 1 : 0);
        }
        if (kind == Kind.SYNC || endNanos - begunNanos >= DEVICE_NANOS) {
            long lastEnd = lastEndNanos.getAndAccumulate(endNanos, Math::max);
            busyNanos.add(Math.max(0, endNanos - Math.max(begunNanos, lastEnd)));
            work.add(ACCESS_BYTES + bytes);
        } else {
            // Written bytes cost their time in the next sync, and prefetched ones in the reads that wait for them.
            work.add(kind == Kind.READ ? FAST_READ_WORK : bytes);
        }
    }

    /** Called once a second. The seconds around a stall of the process are left out, because the disk is not their cause. */
    public void tick() {
        Ticker time = ticker;
        if (time == null) {
            return;
        }
        long now = time.nanos();
        boolean late = now - lastTickNanos > LATE_TICK_NANOS;
        long busy = busyNanos();
        Sample sample = new Sample(
                calls.sumThenReset(),
                work.sumThenReset(),
                busy - tickedBusyNanos,
                syncs.sumThenReset(),
                quickSyncs.sumThenReset());
        window.addLast(late || wasLate ? new Sample(0, 0, 0, 0, 0) : sample);
        tickedBusyNanos = busy;
        if (window.size() > WINDOW_TICKS) {
            window.removeFirst();
        }
        lastTickNanos = now;
        wasLate = late;
        double accesses = Math.max(1.0, (double) sum(Sample::work) / ACCESS_BYTES);
        accessMicros = sum(Sample::calls) < LEAST_CALLS
                ? 0
                : Math.max(1, Math.round(sum(Sample::busyNanos) / accesses / 1000));
        if (accessMicros > 0 && sum(Sample::syncs) > 0) {
            boolean syncsQuickly = sum(Sample::quickSyncs) * SYNCS_PER_QUICK >= sum(Sample::syncs);
            costly = accessMicros >= COSTLY_MICROS && !syncsQuickly;
        }
    }

    /** The time for which calls have waited for the disk since the start. */
    public long busyNanos() {
        return busyNanos.sum();
    }

    private long sum(ToLongFunction<Sample> part) {
        return window.stream().mapToLong(part).sum();
    }

    /** The figure for the last ten seconds; 0 if the disk was idle. */
    public long accessMicros() {
        return accessMicros;
    }

    /** Whether accesses took as long as those of a hard disk, in the last ten seconds that had a sync. */
    public boolean isCostly() {
        return costly;
    }
}
