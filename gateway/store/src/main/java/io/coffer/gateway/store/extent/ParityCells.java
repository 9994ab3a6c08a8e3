package io.coffer.gateway.store.extent;

import io.coffer.common.erasure.Striping;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.BuffersExhaustedException;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Lends the cells in which parity is computed. An upload waits for its cells, because in a burst they return within moments. Slow uploads may hold them
 * all for long, so after a wait in vain, extents are kept as copies for a while without waiting. Thread-safe.
 */
final class ParityCells {
    private static final Duration WITHOUT_WAITING = Duration.ofSeconds(30);

    private final BufferPool pool;
    private final Duration patience;
    private final Ticker ticker;
    private volatile long waitsFromNanos;

    ParityCells(int count, Duration patience, Ticker ticker) {
        this.pool = BufferPool.ofCount(Striping.CELL_BYTES, count);
        this.patience = patience;
        this.ticker = ticker;
        this.waitsFromNanos = ticker.nanos();
    }

    /** Returns nothing if too few are free now. */
    Optional<List<PooledBuffer>> tryTake(int count) {
        return pool.tryAcquire(count);
    }

    /** Returns nothing if too few become free in time. */
    Optional<List<PooledBuffer>> take(int count) {
        Optional<List<PooledBuffer>> free = tryTake(count);
        if (free.isPresent() || ticker.nanos() - waitsFromNanos < 0) {
            return free;
        }
        try {
            return Optional.of(pool.acquire(count, patience));
        } catch (BuffersExhaustedException e) {
            waitsFromNanos = ticker.nanos() + WITHOUT_WAITING.toNanos();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }
}
