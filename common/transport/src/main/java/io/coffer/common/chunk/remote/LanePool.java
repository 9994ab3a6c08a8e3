package io.coffer.common.chunk.remote;

import static com.google.common.base.Verify.verify;

import io.coffer.common.chunk.wire.Lane;
import io.coffer.common.chunk.wire.SocketLane;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lanes of one shared connection, which end with it. Nobody waits for a lane: a request that finds none uses the bulk connection, and a further
 * lane is opened for the next one. Thread-safe.
 *
 * <p>Invariant: an open lane is either idle, and listed once, or leased to one request. Two requests on one lane would mix their bytes.
 */
final class LanePool {
    private static final Logger LOG = LoggerFactory.getLogger(LanePool.class);

    /** Handshakes are costly, so a burst of requests does not start one each. */
    private static final int MAX_OPENING = 2;

    private final PeerDialer dialer;

    /** The lane that was used last comes first. Guarded by this, as is all that follows. */
    private final Deque<Idle> idle = new ArrayDeque<>();

    private final Set<Lane> all = new HashSet<>();

    /** The number of the shared connection, or 0 while it can have no lanes. */
    private long owner;

    private int opening;
    private long retryNanos = System.nanoTime();

    private record Idle(long number, Lane lane, long sinceNanos) {}

    LanePool(PeerDialer dialer) {
        this.dialer = dialer;
    }

    synchronized void enable(long connection) {
        owner = connection;
    }

    synchronized @Nullable LaneLease tryLease() {
        Idle found = idle.poll();
        if (found != null) {
            return new LaneLease(this, found.number(), found.lane());
        }
        if (owner != 0
                && opening < MAX_OPENING
                && all.size() + opening < dialer.client().options().lanes()
                && System.nanoTime() - retryNanos >= 0
                && dialer.client().lanes().tryAcquire()) {
            opening++;
            dialer.dial(owner, this::opened);
        }
        return null;
    }

    private void opened(@Nullable PeerConnection connection, String why) {
        if (connection == null) {
            failed(why);
            return;
        }
        try {
            Lane lane = SocketLane.takeOver(connection.channel(), connection.isPlain());
            var _ = lane.closed().thenRun(() -> forget(lane));
            if (!adopt(connection.number(), lane)) {
                lane.close();
            }
        } catch (IOException | RuntimeException e) {
            failed(e.toString());
        } finally {
            SocketLane.retire(connection.channel());
        }
    }

    private synchronized void failed(String why) {
        LOG.debug("cannot open another lane to node {}: {}", dialer.peer(), why);
        opening--;
        pause();
        dialer.client().lanes().release();
    }

    /** Opens no further lane for a while. */
    synchronized void pause() {
        retryNanos = System.nanoTime() + ChunkClientLimits.LANE_RETRY.toNanos();
    }

    private synchronized boolean adopt(long number, Lane lane) {
        opening--;
        if (!lane.closed().isDone()) {
            all.add(lane);
        }
        giveBack(number, lane);
        return owner != 0;
    }

    private synchronized void forget(Lane lane) {
        all.remove(lane);
        idle.removeIf(one -> one.lane().equals(lane));
        dialer.client().lanes().release();
    }

    synchronized void giveBack(long number, Lane lane) {
        if (!lane.closed().isDone()) {
            verify(all.contains(lane), "lane %s belongs to another pool", number);
            verify(idle.stream().noneMatch(one -> one.lane().equals(lane)), "lane %s was given back twice", number);
            idle.push(new Idle(number, lane, System.nanoTime()));
        }
    }

    void closeUnused(long nowNanos) {
        for (Lane lane = pollUnused(nowNanos); lane != null; lane = pollUnused(nowNanos)) {
            lane.close();
        }
    }

    private synchronized @Nullable Lane pollUnused(long nowNanos) {
        return !idle.isEmpty() && nowNanos - idle.getLast().sinceNanos() > ChunkClientLimits.IDLE_LANE.toNanos()
                ? idle.removeLast().lane()
                : null;
    }

    void close() {
        List<Lane> open;
        synchronized (this) {
            owner = 0;
            open = List.copyOf(all);
        }
        open.forEach(Lane::close);
    }
}
