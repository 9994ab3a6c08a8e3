package io.coffer.gateway.access.share;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.unit.HeapPool;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A part of the heap, or another amount that is divided. A group gets no more once it holds three times the rest, and one of its members no more once it holds twice the rest,
 * so something is always left for other groups and for other members. Thread-safe.
 */
public final class SharedBytes implements Measured {
    private static final int GROUP_TO_REST = 3;
    private static final int MEMBER_TO_REST = 2;

    /** The bound on all pools of requests together, whose own sizes add up to more than the heap. */
    public static final SharedBytes HEAP = new SharedBytes("memory for requests", HeapPool.PROCESS);

    private final String use;

    /** The bytes of {@link #HEAP} that each of these takes; 0 if they are not a part of it. */
    private final int weight;

    /** The pool in which these bytes count beside those of other work; null for none. */
    private final @Nullable HeapPool pool;

    private final MetricSet metrics = new MetricSet();
    private final LongAdder refused = metrics.counter(
            "coffer.request.memory.refused",
            "Requests that were told to slow down because their sender held its whole share");

    // All guarded by this.
    private final Holdings held = new Holdings();
    private long left;

    private final long capacity;

    /** @param use for the reason of a refusal */
    public SharedBytes(String use, long capacity) {
        this(use, capacity, 0);
    }

    /** @param weight the bytes of {@link #HEAP} that each counted byte takes */
    public SharedBytes(String use, long capacity, int weight) {
        this(use, capacity, weight, null);
    }

    SharedBytes(String use, HeapPool pool) {
        this(use, pool.limit(HeapPool.Use.REQUESTS), 0, pool);
    }

    private SharedBytes(String use, long capacity, int weight, @Nullable HeapPool pool) {
        this.pool = pool;
        this.weight = weight;
        this.use = use;
        this.left = capacity;
        this.capacity = capacity;
        metrics.gauge("coffer.request.memory.bytes", "Heap held by requests in progress", () -> capacity - left());
        metrics.gauge(
                "coffer.request.memory.limit.bytes", "The limit of heap for requests in progress", () -> capacity);
    }

    /** SlowDown if the party has its share. */
    synchronized void take(Party party, long bytes) throws RequestException {
        if (!tryTake(party, bytes)) {
            refused.increment();
            throw new RequestException(RequestError.SLOW_DOWN)
                    .because("the sender's requests take its whole share of the "
                            + (fits(party, bytes) ? HEAP.use : use));
        }
    }

    /** Takes memory that the party can do without. Returns null if it has its share. */
    public synchronized @Nullable MemoryLease tryHold(Party party, long bytes) {
        return tryTake(party, bytes) ? () -> giveBack(party, bytes) : null;
    }

    private synchronized boolean tryTake(Party party, long bytes) {
        boolean taken = fits(party, bytes)
                && (weight == 0 || HEAP.tryTake(party, bytes * weight))
                && (pool == null || pool.tryTake(HeapPool.Use.REQUESTS, bytes));
        if (taken) {
            count(party, bytes);
        }
        return taken;
    }

    /** SlowDown if the party's share has less room. */
    MemoryLease holdHalf(Party party) throws RequestException {
        take(party, capacity / 2);
        return () -> giveBack(party, capacity / 2);
    }

    private boolean fits(Party party, long bytes) {
        long rest = (pool == null ? left : pool.left(HeapPool.Use.REQUESTS)) - bytes;
        return held.ofGroup(party) + bytes <= GROUP_TO_REST * rest
                && (party.member().isEmpty() || held.ofMember(party) + bytes <= MEMBER_TO_REST * rest);
    }

    synchronized void giveBack(Party party, long bytes) {
        count(party, -bytes);
        if (weight > 0) {
            HEAP.giveBack(party, bytes * weight);
        }
        if (pool != null) {
            pool.add(-bytes);
        }
    }

    private void count(Party party, long bytes) {
        left -= bytes;
        held.add(party, bytes);
    }

    synchronized long left() {
        return left;
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
