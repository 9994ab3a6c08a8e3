package io.coffer.gateway.store.extent;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.io.AccessTimer;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.Hedging;
import io.coffer.gateway.store.placement.ReadOrder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads ranges of replicated extents from any intact replica. Remote reads are hedged: when one takes longer than most recent reads,
 * the next replica is asked too. Thread-safe.
 */
final class CopyReader {
    /** A hedge with a hint has a second disk fetch a whole run. */
    private static final Duration LEAST_PATIENCE_IN_A_RUN = Duration.ofMillis(100);

    private final ChunkReads reads;
    private final ChunkPlaces places;
    private final BufferPool buffers;
    private final Hedging hedging;

    CopyReader(ChunkReads reads, ChunkPlaces places, BufferPool buffers) {
        this.reads = reads;
        this.places = places;
        this.buffers = buffers;
        this.hedging = new Hedging(places.metrics());
    }

    /**
     * A buffer with a range of an extent.
     *
     * @param order all places of the volume, the most promising first
     */
    PooledBuffer read(ChunkRange range, List<ReadOrder.Copy> order, @Nullable ExtentRuns runs)
            throws ChunkException, RequestException, InterruptedException {
        if (runs != null) {
            PooledBuffer buffer = ChunkReads.acquire(buffers, 1).getFirst();
            if (runs.read(0, range, buffer.buffer().limit(range.length()))) {
                return buffer;
            }
            buffer.close();
        }
        return order.size() > 1 && order.getFirst().remote() ? race(range, order) : oneByOne(range, order);
    }

    /** Fills the target from a copy in this host's page cache, if there is one. */
    boolean readCached(ChunkRange range, List<ReadOrder.Copy> order, ByteBuffer target) {
        for (ReadOrder.Copy copy : order) {
            if (reads.readCached(range, copy, target)) {
                return true;
            }
        }
        return false;
    }

    private PooledBuffer oneByOne(ChunkRange range, List<ReadOrder.Copy> order)
            throws ChunkException, RequestException, InterruptedException {
        PooledBuffer buffer = ChunkReads.acquire(buffers, 1).getFirst();
        boolean filled = false;
        try {
            ChunkException last = null;
            for (ReadOrder.Copy copy : order) {
                try {
                    reads.read(range, copy, buffer);
                    filled = true;
                    return buffer;
                } catch (ChunkException e) {
                    last = ChunkReads.moreHopeful(last, e);
                    reads.failed(range, copy, e);
                }
            }
            throw last != null ? last : new ChunkException(ChunkError.NOT_FOUND, "a volume without members");
        } finally {
            if (!filled) {
                buffer.close();
            }
        }
    }

    private Duration delay(ChunkRange range) {
        return range.ahead() > AccessTimer.ACCESS_BYTES
                ? Collections.max(List.of(hedging.delay(), LEAST_PATIENCE_IN_A_RUN))
                : hedging.delay();
    }

    private PooledBuffer race(ChunkRange range, List<ReadOrder.Copy> order)
            throws ChunkException, RequestException, InterruptedException {
        try (HedgedRead race = reads.race(range)) {
            int next = 1;
            int running = 1;
            race.start(order.getFirst(), ChunkReads.acquire(buffers, 1).getFirst());
            boolean hedged = false;
            ChunkException last = null;
            while (true) {
                boolean mayHedge = !hedged && next < order.size();
                HedgedRead.Finish finish = mayHedge
                        ? reads.awaitInTime(race, range, order.getFirst(), delay(range))
                        : race.await(ChunkReads.READ_TIMEOUT);
                if (finish == null && mayHedge && !hedging.tryHedge()) {
                    finish = race.await(ChunkReads.UNHEDGED_PATIENCE);
                }
                if (finish == null) {
                    if (!mayHedge) {
                        throw ChunkReads.timedOut();
                    }
                    hedged = true;
                    Optional<PooledBuffer> spare = buffers.tryAcquire();
                    if (spare.isPresent()) {
                        race.start(order.get(next++), spare.get());
                        running++;
                    }
                    continue;
                }
                running--;
                ChunkException failure = finish.failure();
                if (failure == null) {
                    if (running > 0 && !finish.copy().equals(order.getFirst())) {
                        places.health().overtaken(order.getFirst().place());
                    }
                    hedging.took(finish.nanos());
                    return finish.buffer();
                }
                finish.buffer().close();
                reads.failed(range, finish.copy(), failure);
                last = ChunkReads.moreHopeful(last, failure);
                if (running == 0) {
                    if (next == order.size()) {
                        throw last;
                    }
                    race.start(order.get(next++), ChunkReads.acquire(buffers, 1).getFirst());
                    running++;
                }
            }
        }
    }
}
