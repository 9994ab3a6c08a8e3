package io.coffer.dataserver.rpc;

import static com.google.common.base.Verify.verify;

import io.coffer.common.chunk.wire.Lane;
import io.coffer.common.id.NodeId;
import io.coffer.common.metric.MetricSet;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The lanes of all callers. Thread-safe.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>Each lane belongs to one shared connection of the same caller, serves only the requests of that connection, and ends with it.
 *   <li>There are at most {@code max} lanes, and no number is given out twice, so a late request cannot reach another caller's lane.
 * </ol>
 */
final class ServerLanes {
    private final int max;
    private final LongAdder opened;
    private final LongAdder requests;

    /** The caller of each shared connection. Guarded by this, as is all that follows. */
    private final Map<Long, NodeId> callers = new HashMap<>();

    private final Map<Long, Owned> lanes = new HashMap<>();
    private long lastNumber;

    private record Owned(Lane lane, long owner, boolean plain) {}

    /** Makes a lane once it is admitted. */
    @FunctionalInterface
    interface Opener {
        Lane open() throws IOException;
    }

    ServerLanes(int max, MetricSet metrics) {
        this.max = max;
        this.opened = metrics.counter("coffer.chunks.lanes.opened", "Lanes that callers have opened");
        this.requests = metrics.counter("coffer.chunks.lanes.requests", "Requests whose bytes took a lane");
        metrics.gauge(
                "coffer.chunks.lanes",
                "Connections that carry the bytes of one long request at a time",
                () -> where(_ -> true).size());
        metrics.gauge(
                "coffer.chunks.lanes.unencrypted",
                "Lanes without encryption, on a trusted network",
                () -> where(Owned::plain).size());
    }

    /** Returns the number of a new shared connection. */
    synchronized long addOwner(NodeId caller) {
        callers.put(++lastNumber, caller);
        return lastNumber;
    }

    /** Returns the number of the new lane. */
    synchronized long add(long owner, NodeId caller, boolean plain, Opener opener) throws IOException {
        if (!caller.equals(callers.get(owner))) {
            throw new IOException("the caller has no connection " + owner);
        }
        if (lanes.size() >= max) {
            throw new IOException("the node has its limit of " + max + " lanes");
        }
        long number = ++lastNumber;
        verify(!lanes.containsKey(number) && !callers.containsKey(number), "the number %s is in use", number);
        Lane lane = opener.open();
        lanes.put(number, new Owned(lane, owner, plain));
        opened.increment();
        var _ = lane.closed().thenRun(() -> forget(number));
        return number;
    }

    private synchronized void forget(long number) {
        lanes.remove(number);
    }

    /** The lane that a request names, or null if its connection has no such lane. */
    synchronized @Nullable Lane use(long owner, long number) {
        Owned found = lanes.get(number);
        if (found == null || found.owner() != owner) {
            return null;
        }
        requests.increment();
        return found.lane();
    }

    void removeOwner(long owner) {
        synchronized (this) {
            callers.remove(owner);
        }
        where(one -> one.owner() == owner).forEach(Lane::close);
    }

    private synchronized List<Lane> where(Predicate<Owned> condition) {
        return lanes.values().stream().filter(condition).map(Owned::lane).toList();
    }
}
