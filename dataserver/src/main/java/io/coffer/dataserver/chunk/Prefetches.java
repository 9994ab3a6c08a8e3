package io.coffer.dataserver.chunk;

import io.coffer.common.chunk.ReadHint;
import io.coffer.common.io.AccessTimer;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.dataserver.disk.Segment;
import io.coffer.dataserver.disk.SegmentScanner;
import io.coffer.dataserver.disk.UpkeepBudget;
import io.coffer.dataserver.format.ChunkEntry;
import io.coffer.dataserver.format.DataserverLimits;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongConsumer;

/**
 * Has the kernel read long runs of one disk's segments into the page cache. It remembers the latest runs, because a reader also misses the cache
 * while its run is arriving, or if memory is so short that the run has been evicted. Thread-safe.
 */
final class Prefetches {
    /** The page cache of a small container has no room for longer runs. */
    private static final long RUN_BYTES = MemoryBudget.PROCESS.atMost(ReadHint.MAX_AHEAD);

    private static final int REMEMBERED = 256;

    /** So many of the latest runs are taken to be on their way, so that concurrent readers do not count them twice. */
    private static final int ARRIVING = 8;

    private final UpkeepBudget share;
    private final Deque<Run> latest = new ArrayDeque<>();

    private record Run(long segment, long generation, long from, long to) {
        long overlap(Run other) {
            return segment == other.segment && generation == other.generation
                    ? Math.max(0, Math.min(to, other.to) - Math.max(from, other.from))
                    : 0;
        }
    }

    Prefetches(UpkeepBudget share) {
        this.share = share;
    }

    /** Precedes a read that has missed the cache. The segment is pinned. */
    void before(Segment segment, HotChunks.Hot chunk, long offset, int length, ReadHint hint) throws IOException {
        ChunkEntry entry = chunk.entry();
        long data = entry.place().offset() + entry.dataOffset();
        long limit = Math.max(data + entry.length(), hint.repair() ? segment.tail() : 0);
        long to = Math.min(limit, data + offset + length + Math.min(hint.ahead(), RUN_BYTES));
        if (hint.ahead() == 0) {
            share.count(hint.repair(), length + AccessTimer.ACCESS_BYTES);
        } else if (claim(new Run(segment.id(), segment.generation(), data + offset, to), length, hint.repair())) {
            // The checksums precede the data, and a short gap costs less than a seek.
            boolean withHead = entry.needsTable() && chunk.table() == null && offset < AccessTimer.ACCESS_BYTES;
            long from = withHead ? entry.place().offset() : data + offset;
            segment.file().prefetch(from, to - from);
        }
    }

    /** A read at the very start of a known run belongs to a new reader, which may come much later. */
    private synchronized boolean claim(Run run, int length, boolean upkeep) {
        // Repair fetches an evicted run again, because each of its pieces would otherwise wait behind the clients.
        if (latest.stream()
                .limit(upkeep ? ARRIVING : REMEMBERED)
                .anyMatch(known -> known.from < run.from && known.overlap(run) >= Math.max(1, length))) {
            return false;
        }
        long arriving =
                latest.stream().limit(ARRIVING).mapToLong(run::overlap).max().orElse(0);
        share.count(upkeep, run.to - run.from + (arriving == 0 ? AccessTimer.ACCESS_BYTES : -arriving));
        if (latest.size() == REMEMBERED) {
            latest.removeLast();
        }
        latest.addFirst(run);
        return true;
    }

    /** Stays ahead of one step of a scan, because pages may be evicted before the next. Used by one thread, while the segment is pinned. */
    static final class Scan implements SegmentScanner.Ahead {
        private final Segment segment;
        private final LongConsumer counter;
        private final long runBytes;
        private long fetched;

        Scan(Segment segment, long stepBytes, LongConsumer counter) {
            this.runBytes = Math.min(stepBytes, RUN_BYTES) + 2L * DataserverLimits.SCAN_BUFFER_BYTES;
            this.segment = segment;
            this.counter = counter;
        }

        @Override
        public void reach(long position) throws IOException {
            long from = Math.max(position, fetched);
            if (position + DataserverLimits.SCAN_BUFFER_BYTES > fetched && from < segment.covered()) {
                fetched = Math.min(from + runBytes, segment.covered());
                counter.accept(fetched - from + AccessTimer.ACCESS_BYTES);
                segment.file().prefetch(from, fetched - from);
            } else if (position < fetched) {
                // Clients may have evicted the run, and each piece of it would then wait behind them.
                long bytes = Math.min(fetched - position, 2L * DataserverLimits.SCAN_BUFFER_BYTES);
                segment.file().prefetch(position, bytes);
            }
        }
    }
}
