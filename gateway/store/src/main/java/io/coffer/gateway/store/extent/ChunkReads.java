package io.coffer.gateway.store.extent;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkRun;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.BuffersExhaustedException;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Work;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.placement.ReadOrder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads single chunks for {@link CopyReader} and {@link CodedReader}, and reports failed reads to member health and repair.
 * Thread-safe.
 */
final class ChunkReads {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkReads.class);

    private static final Duration BUFFER_TIMEOUT = Duration.ofSeconds(30);

    /** Longer than any read: the stores have their own limits. */
    static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    /** How much longer a place is given when too many reads were late to hedge them all. */
    static final Duration UNHEDGED_PATIENCE = Duration.ofSeconds(1);

    /** The longest patience. It stays below the timeout of a remote read. */
    private static final Duration LONGEST_QUEUE = Duration.ofSeconds(3);

    private static final Duration WAIT_MEMORY = Duration.ofSeconds(10);
    private static final int WAIT_FACTOR = 4;

    /** A request and TCP's slow start need so many round trips to bring one piece. */
    private static final int TRIPS_PER_PIECE = 6;

    /** For each disk, the longest recent wait of a read that began or followed a run. */
    private final Map<DiskId, Wait> waits = new ConcurrentHashMap<>();

    private final ChunkPlaces places;
    private final LongAdder failures;

    private record Wait(long nanos, long endNanos) {
        long nanosAt(long now) {
            return now - endNanos < WAIT_MEMORY.toNanos() ? nanos : 0;
        }
    }

    ChunkReads(ChunkPlaces places) {
        this.places = places;
        this.failures = places.metrics().counter("coffer.reads.copies.failed", "Copies that could not be read");
    }

    /** A race of reads of one range from several places. */
    HedgedRead race(ChunkRange range) {
        return new HedgedRead(
                (copy, into) -> read(range, copy, into), places.health().ticker());
    }

    /** Fills the buffer and flips it. */
    void read(ChunkRange range, ReadOrder.Copy copy, PooledBuffer into) throws ChunkException {
        into.buffer().clear().limit(range.length());
        read(range, copy, into.buffer());
        into.buffer().flip();
    }

    private void read(ChunkRange range, ReadOrder.Copy copy, ByteBuffer target) throws ChunkException {
        ReadHint hint = range.hint();
        long begun = places.health().ticker().nanos();
        int bytes = target.remaining();
        boolean failed = true;
        try {
            places.store(copy.place()).read(range.chunk(copy), range.position(), target, hint);
            failed = false;
        } finally {
            time(copy, begun, bytes, failed);
        }
        if (hint.ahead() > 0) {
            waited(copy, begun);
        }
    }

    private void time(ReadOrder.Copy copy, long begun, int bytes, boolean failed) {
        Timing.current()
                .called(copy.place().disk(), places.health().ticker().nanos() - begun, failed ? 0 : bytes, failed);
    }

    private void waited(ReadOrder.Copy copy, long begun) {
        long now = places.health().ticker().nanos();
        waits.merge(
                copy.place().disk(),
                new Wait(now - begun, now),
                (old, last) -> old.nanosAt(now) > last.nanos() ? old : last);
    }

    /** Has a place send a range, or returns null if it is to be read piece by piece. */
    @Nullable
    Run openRun(ChunkRange range, ReadOrder.Copy copy, boolean isCiphertext) {
        ChunkStore store = copy.answers() && copy.complete()
                ? places.stores().of(copy.place().node()).orElse(null)
                : null;
        ChunkRun bytes =
                store == null ? null : store.openRun(range.chunk(copy), range.position(), range.length(), isCiphertext);
        return bytes == null ? null : new Run(copy, bytes);
    }

    /** A run from one place. Used by one thread. */
    final class Run {
        /** Giving up a run costs a connection, so one piece may be so late. The next one then gets the patience of a single read. */
        private static final Duration HICCUP = Duration.ofMillis(250);

        private static final Duration LEAST_PATIENCE = Duration.ofMillis(100);

        private final ReadOrder.Copy copy;
        private final ChunkRun bytes;
        private boolean wasLate;

        private Run(ReadOrder.Copy copy, ChunkRun bytes) {
            this.copy = copy;
            this.bytes = bytes;
        }

        boolean has(ChunkRange range) {
            return bytes.has(range.position(), range.length());
        }

        /** Returns whether it has filled the target. A failure is not noted, because the next read of the place will meet its cause. */
        boolean read(ChunkRange range, ByteBuffer target) {
            long begun = places.health().ticker().nanos();
            try {
                bytes.read(range.position(), target, () -> patience(range, copy, wasLate ? LEAST_PATIENCE : HICCUP));
                wasLate = places.health().ticker().nanos() - begun > LEAST_PATIENCE.toNanos();
                waited(copy, begun);
                time(copy, begun, range.length(), false);
                return true;
            } catch (ChunkException | RuntimeException e) {
                time(copy, begun, 0, true);
                LOG.debug("abandoned reading a run of extent {}", range.extent(), e);
                return false;
            }
        }

        void close() {
            bytes.close();
        }
    }

    /** Reads a short range in the background, for the sake of its hint. */
    void touch(ChunkRange range, ReadOrder.Copy copy) {
        Work work = Work.current();
        Thread.ofVirtual().name("announcement").start(() -> {
            try (Work.Scope _ = work.enter()) {
                read(range, copy, ByteBuffer.allocate(range.length()));
            } catch (ChunkException e) {
                LOG.debug("the read-ahead hint for extent {} failed: {}", range.extent(), e.getMessage());
            }
        });
    }

    /**
     * How long a place is given before it counts as late. Reads wait behind the runs of others on busy hard disks, and asking a second disk would
     * only lengthen its queue too. The waits at the volume's other disks decide, so that a slow disk cannot excuse itself.
     */
    Duration patience(ChunkRange range, ReadOrder.@Nullable Copy asked, Duration least) {
        long now = places.health().ticker().nanos();
        long longest = 0;
        for (Member member : range.volume().members()) {
            Wait wait = waits.get(member.disk());
            if (wait != null && (asked == null || !asked.place().disk().equals(member.disk()))) {
                longest = Math.max(longest, wait.nanosAt(now));
            }
        }
        return Duration.ofNanos(Math.clamp(WAIT_FACTOR * longest, least.toNanos(), LONGEST_QUEUE.toNanos()))
                .plus(asked == null ? Duration.ZERO : distance(asked).multipliedBy(TRIPS_PER_PIECE));
    }

    /** The round trip to a distant place, or zero. */
    Duration distance(ReadOrder.Copy copy) {
        return places.stores().of(copy.place().node()).map(ChunkStore::distance).orElse(Duration.ZERO);
    }

    /** Fills the target if the place is in another process on this host and has the bytes in the page cache. */
    boolean readCached(ChunkRange range, ReadOrder.Copy copy, ByteBuffer target) {
        ChunkStore store =
                copy.answers() ? places.stores().of(copy.place().node()).orElse(null) : null;
        long begun = places.health().ticker().nanos();
        boolean isRead = store != null && store.readCached(range.chunk(copy), range.position(), target);
        if (isRead) {
            time(copy, begun, range.length(), false);
        }
        return isRead;
    }

    /** Notes a failure, and reports a member that should have the chunk and hasn't. */
    void failed(ChunkRange range, ReadOrder.Copy copy, ChunkException e) {
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        failures.increment();
        places.health().failed(copy.place(), e.error());
        boolean expected = e.error() == ChunkError.NOT_FOUND && !copy.complete();
        if (!expected && (e.error() == ChunkError.CORRUPT || e.error() == ChunkError.NOT_FOUND)) {
            LOG.warn(
                    "extent {} is {} on disk {}",
                    range.extent(),
                    e.error(),
                    copy.place().disk());
            Volume volume = range.volume();
            if (volume.members().size() > 1 || volume.members().getFirst().previous() != null) {
                places.repairs().report(volume, range.extent(), copy.index());
            }
        }
    }

    /** Notes that a place kept a reader waiting for so long. */
    void slow(ReadOrder.Copy copy, long nanos) {
        places.health().slow(copy.place(), Duration.ofNanos(nanos));
    }

    /** A place that can't be asked now may have what another one hasn't. */
    static ChunkException moreHopeful(@Nullable ChunkException before, ChunkException now) {
        return before != null && before.error() == ChunkError.UNAVAILABLE ? before : now;
    }

    static ChunkException timedOut() {
        return new ChunkException(ChunkError.UNAVAILABLE, "no chunk was read in time");
    }

    /**
     * Takes buffers, all of them at once.
     *
     * @throws RequestException SlowDown when they don't become free
     */
    static List<PooledBuffer> acquire(BufferPool pool, int count) throws RequestException, InterruptedException {
        try {
            return pool.acquire(count, BUFFER_TIMEOUT);
        } catch (BuffersExhaustedException e) {
            throw new RequestException(RequestError.SLOW_DOWN);
        }
    }

    /** The next read of a race that ends, or null if it is late. The patience may grow meanwhile, when a burst of reads meets idle disks. */
    HedgedRead.@Nullable Finish awaitInTime(
            HedgedRead race, ChunkRange range, ReadOrder.@Nullable Copy asked, Duration least)
            throws InterruptedException {
        Duration waited = Duration.ZERO;
        for (Duration limit = least; limit.compareTo(waited) > 0; limit = patience(range, asked, least)) {
            HedgedRead.Finish finish = race.await(limit.minus(waited));
            if (finish != null) {
                return finish;
            }
            waited = limit;
        }
        return null;
    }
}
