package io.coffer.gateway.store.extent;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.erasure.ErasureCode;
import io.coffer.common.erasure.Striping;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.Hedging;
import io.coffer.gateway.store.placement.ReadOrder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads ranges of erasure-coded extents. Each cell is read from the member that stores it. A missing, damaged or late cell is
 * reconstructed from the same range of as many other chunks as the code has data chunks. Thread-safe.
 *
 * <p>Readers cannot deadlock, because none waits for a buffer while holding one from the same pool: the download buffer is acquired
 * first, and the buffers for a reconstruction are acquired all at once.
 */
final class CodedReader {
    /** Buffers for the sources of rebuilds: further rebuilds wait for their turn. */
    private static final int CELLS = (int) Math.max(2 * ProtectionScheme.MAX_DATA, MemoryBudget.PROCESS.buffers(128));

    /** A rebuild costs several reads, so a member is given this long at least, and several times what most reads take. */
    private static final Duration LEAST_PATIENCE = Duration.ofMillis(100);

    private static final int PATIENCE_FACTOR = 4;

    /** A read in this process can't be overtaken. If it takes longer than this, its disk is read around for a while. */
    private static final Duration SLOW_LOCAL_READ = Duration.ofMillis(500);

    private final ChunkReads reads;
    private final BufferPool buffers;
    private final BufferPool cells = BufferPool.ofCount(Striping.CELL_BYTES, CELLS);
    private final Hedging hedging;
    private final LongAdder rebuiltBytes;

    CodedReader(ChunkReads reads, BufferPool buffers, MetricSet metrics) {
        this.reads = reads;
        this.buffers = buffers;
        this.hedging = new Hedging(metrics);
        this.rebuiltBytes = metrics.counter(
                "coffer.reads.rebuilt.bytes", "Bytes of coded extents that reads computed from other chunks");
    }

    /**
     * A buffer with a range of an extent.
     *
     * @param order all places of the volume, the most promising first
     */
    PooledBuffer read(ChunkRange range, List<ReadOrder.Copy> order, long extentLength, @Nullable ExtentRuns runs)
            throws ChunkException, RequestException, InterruptedException {
        ProtectionScheme.ErasureCoded scheme =
                (ProtectionScheme.ErasureCoded) range.volume().scheme().layout();
        Striping striping = new Striping(extentLength, scheme.data());
        Striping.Place first = striping.locate(range.position());
        if (runs == null && range.length() <= first.left()) {
            Cell cell = new Cell(scheme, range.part(first.chunkOffset(), range.length()), first.index(), order);
            PooledBuffer read = cell.readStraight(buffers, true);
            return read != null ? read : filled(range.length(), cell::readAround);
        }
        return filled(range.length(), target -> {
            for (int done = 0; done < range.length(); ) {
                Striping.Place place = striping.locate(range.position() + done);
                int length = Math.min(place.left(), range.length() - done);
                ChunkRange cell = range.part(place.chunkOffset(), length);
                ByteBuffer part = target.slice(done, length);
                boolean atHand = runs != null
                        && (runs.read(place.index(), cell, part) || readCachedCell(cell, place.index(), order, part));
                if (!atHand) {
                    new Cell(scheme, cell, place.index(), order).read(part);
                }
                done += length;
            }
        });
    }

    /** Fills the target if every cell of the range lies in this host's page cache. */
    boolean readCached(ChunkRange range, List<ReadOrder.Copy> order, long extentLength, ByteBuffer target) {
        Striping striping = new Striping(extentLength, range.volume().scheme().readQuorum());
        for (int done = 0; done < range.length(); ) {
            Striping.Place place = striping.locate(range.position() + done);
            int length = Math.min(place.left(), range.length() - done);
            ChunkRange cell = range.part(place.chunkOffset(), length);
            ByteBuffer part = target.slice(done, length);
            if (!readCachedCell(cell, place.index(), order, part)) {
                return false;
            }
            done += length;
        }
        return true;
    }

    private boolean readCachedCell(ChunkRange cell, int index, List<ReadOrder.Copy> order, ByteBuffer target) {
        for (ReadOrder.Copy copy : order) {
            if (cell.piece(copy) == index && reads.readCached(cell, copy, target)) {
                return true;
            }
        }
        return false;
    }

    /** Whether one of the chunks with data has no place that is expected to have it and to answer. */
    static boolean lacksData(ProtectionScheme scheme, List<ReadOrder.Copy> order) {
        long pieces = 0;
        for (ReadOrder.Copy copy : order) {
            int piece = scheme.piece(copy.index());
            pieces |= piece < scheme.readQuorum() && copy.answers() && copy.complete() ? 1L << piece : 0;
        }
        return Long.bitCount(pieces) < scheme.readQuorum();
    }

    /**
     * A buffer for each cell of a full row. It reads as many cells as the row has, however many of them have to be rebuilt.
     *
     * @param firstCell the row's first cell, as a range of the extent
     */
    List<PooledBuffer> readRow(ChunkRange firstCell, List<ReadOrder.Copy> order)
            throws ChunkException, RequestException, InterruptedException {
        ProtectionScheme.ErasureCoded scheme =
                (ProtectionScheme.ErasureCoded) firstCell.volume().scheme().layout();
        List<ReadOrder.Copy> dataFirst = order.stream()
                .sorted(Comparator.comparing(copy -> !copy.answers() || firstCell.piece(copy) >= scheme.data()))
                .toList();
        ChunkRange inChunks = firstCell.part(firstCell.position() / scheme.data(), Striping.CELL_BYTES);
        List<PooledBuffer> row = ChunkReads.acquire(buffers, scheme.data());
        boolean done = false;
        try {
            new Cell(scheme, inChunks, 0, dataFirst).readRow(row);
            done = true;
            return row;
        } finally {
            if (!done) {
                row.forEach(PooledBuffer::close);
            }
        }
    }

    @FunctionalInterface
    private interface Filler {
        void fill(ByteBuffer target) throws ChunkException, RequestException, InterruptedException;
    }

    private PooledBuffer filled(int length, Filler filler)
            throws ChunkException, RequestException, InterruptedException {
        PooledBuffer buffer = ChunkReads.acquire(buffers, 1).getFirst();
        boolean done = false;
        try {
            filler.fill(buffer.buffer().slice(0, length));
            buffer.buffer().limit(length);
            done = true;
            return buffer;
        } finally {
            if (!done) {
                buffer.close();
            }
        }
    }

    private Duration patience() {
        Duration usual = hedging.delay().multipliedBy(PATIENCE_FACTOR);
        return usual.compareTo(LEAST_PATIENCE) > 0 ? usual : LEAST_PATIENCE;
    }

    /** The reading of one range of one chunk. */
    private final class Cell {
        private final ProtectionScheme.ErasureCoded scheme;
        private final ChunkRange range;
        private final int index;
        private final List<ReadOrder.Copy> order;

        /** The places of the cell's own piece that have not failed yet. */
        private final List<ReadOrder.Copy> own = new ArrayList<>(2);

        private ReadOrder.@Nullable Copy late;
        private long lateSinceNanos;
        private @Nullable ChunkException failure;

        Cell(ProtectionScheme.ErasureCoded scheme, ChunkRange range, int index, List<ReadOrder.Copy> order) {
            this.scheme = scheme;
            this.range = range;
            this.index = index;
            this.order = order;
            for (ReadOrder.Copy copy : order) {
                if (range.piece(copy) == index) {
                    own.add(copy);
                }
            }
        }

        void read(ByteBuffer target) throws ChunkException, RequestException, InterruptedException {
            if (!copied(readStraight(cells, true), target)) {
                readAround(target);
            }
        }

        /** Rebuilds the cell. Where too few others answer, its own places are asked after all, however long they take. */
        void readAround(ByteBuffer target) throws ChunkException, RequestException, InterruptedException {
            if (rebuild(target)) {
                if (late != null) {
                    reads.slow(late, System.nanoTime() - lateSinceNanos);
                }
            } else if (!copied(readStraight(cells, false), target)) {
                throw tooFewChunks();
            }
        }

        private static boolean copied(@Nullable PooledBuffer read, ByteBuffer target) {
            if (read == null) {
                return false;
            }
            try (read) {
                target.put(read.buffer());
                return true;
            }
        }

        /**
         * Reads from the cell's own slot; returns null if that brings nothing.
         *
         * @param impatient whether to leave out places that are not expected to answer, and to give up one that is late
         */
        @Nullable
        PooledBuffer readStraight(BufferPool pool, boolean impatient) throws RequestException, InterruptedException {
            while (!own.isEmpty() && (!impatient || own.getFirst().answers())) {
                ReadOrder.Copy copy = own.getFirst();
                try (HedgedRead race = reads.race(range)) {
                    long begun = System.nanoTime();
                    race.start(copy, ChunkReads.acquire(pool, 1).getFirst());
                    HedgedRead.Finish finish = impatient
                            ? reads.awaitInTime(race, range, copy, patience())
                            : race.await(ChunkReads.READ_TIMEOUT);
                    if (finish == null && impatient && !hedging.tryHedge()) {
                        finish = race.await(ChunkReads.UNHEDGED_PATIENCE);
                    }
                    if (finish == null) {
                        late = copy;
                        lateSinceNanos = begun;
                        failure = ChunkReads.timedOut();
                        return null;
                    }
                    if (succeeded(finish)) {
                        return finish.buffer();
                    }
                    finish.buffer().close();
                    own.removeFirst();
                }
            }
            return null;
        }

        private boolean succeeded(HedgedRead.Finish finish) {
            ChunkException why = finish.failure();
            if (why != null) {
                failure = ChunkReads.moreHopeful(failure, why);
                reads.failed(range, finish.copy(), why);
                return false;
            }
            hedging.took(finish.nanos());
            if (!finish.copy().remote()
                    && finish.nanos()
                            > reads.patience(range, finish.copy(), SLOW_LOCAL_READ)
                                    .toNanos()) {
                reads.slow(finish.copy(), finish.nanos());
            }
            return true;
        }

        private boolean rebuild(ByteBuffer target) throws RequestException, InterruptedException {
            try (Sources sources = new Sources()) {
                sources.taken.set(index);
                if (!sources.gather()) {
                    return false;
                }
                sources.fill(index, target);
                return true;
            }
        }

        /** Fills a buffer with this range of each chunk that has data. */
        void readRow(List<PooledBuffer> row) throws ChunkException, RequestException, InterruptedException {
            try (Sources sources = new Sources()) {
                if (!sources.gather()) {
                    throw tooFewChunks();
                }
                for (int i = 0; i < row.size(); i++) {
                    sources.fill(i, row.get(i).buffer().limit(range.length()).slice());
                }
            }
        }

        private ChunkException tooFewChunks() {
            return failure != null ? failure : new ChunkException(ChunkError.NOT_FOUND, "too few chunks are left");
        }

        /** The same range of other chunks, read side by side. Only a read that ended well is a source, and each piece gives at most one. */
        private final class Sources implements AutoCloseable {
            private final List<HedgedRead.Finish> read = new ArrayList<>();
            private final HedgedRead race = reads.race(range);
            private final List<ReadOrder.Copy> untried = new ArrayList<>(order);
            private final List<ReadOrder.Copy> running = new ArrayList<>();
            private final Deque<PooledBuffer> free = new ArrayDeque<>();

            /** Pieces that are being read, have been read, or are not to be read. */
            private final BitSet taken = new BitSet();

            /** Returns whether there are enough. */
            boolean gather() throws RequestException, InterruptedException {
                free.addAll(ChunkReads.acquire(cells, scheme.data()));
                long begun = System.nanoTime();
                int wanted = scheme.data();
                while (read.size() < scheme.data()) {
                    startUpTo(wanted);
                    if (read.size()
                                    + running.size()
                                    + untried()
                                            .mapToInt(range::piece)
                                            .distinct()
                                            .count()
                            < scheme.data()) {
                        return false;
                    }
                    boolean mayHedge = untried().anyMatch(ReadOrder.Copy::answers);
                    HedgedRead.Finish finish = mayHedge
                            ? reads.awaitInTime(race, range, null, patience())
                            : race.await(ChunkReads.READ_TIMEOUT);
                    if (finish != null) {
                        ended(finish);
                    } else if (!mayHedge || System.nanoTime() - begun > ChunkReads.READ_TIMEOUT.toNanos()) {
                        failure = ChunkReads.timedOut();
                        return false;
                    } else if (hedging.tryHedge()
                            || wanted == scheme.data()
                                    && System.nanoTime() - begun > ChunkReads.UNHEDGED_PATIENCE.toNanos()) {
                        Optional<PooledBuffer> spare = cells.tryAcquire();
                        spare.ifPresent(free::add);
                        wanted += spare.isPresent() ? 1 : 0;
                    }
                }
                running.forEach(overtaken -> reads.slow(overtaken, System.nanoTime() - begun));
                return true;
            }

            /** Copies a chunk's range if it is among the sources, and rebuilds it otherwise. */
            void fill(int wanted, ByteBuffer target) {
                int[] indexes = new int[scheme.data()];
                ByteBuffer[] bytes = new ByteBuffer[scheme.data()];
                for (int i = 0; i < indexes.length; i++) {
                    indexes[i] = range.piece(read.get(i).copy());
                    bytes[i] = read.get(i).buffer().buffer().duplicate();
                    if (indexes[i] == wanted) {
                        target.put(bytes[i]);
                        return;
                    }
                }
                ErasureCode.of(scheme).rebuild(indexes, bytes, wanted, target);
                rebuiltBytes.add(range.length());
            }

            private Stream<ReadOrder.Copy> untried() {
                return untried.stream().filter(copy -> !taken.get(range.piece(copy)));
            }

            private void startUpTo(int wanted) {
                while (read.size() + running.size() < wanted) {
                    ReadOrder.Copy next = untried().findFirst().orElse(null);
                    if (next == null) {
                        return;
                    }
                    untried.remove(next);
                    running.add(next);
                    taken.set(range.piece(next));
                    race.start(next, free.remove());
                }
            }

            private void ended(HedgedRead.Finish finish) {
                running.remove(finish.copy());
                if (succeeded(finish)) {
                    read.add(finish);
                } else {
                    taken.clear(range.piece(finish.copy()));
                    free.add(finish.buffer());
                }
            }

            @Override
            public void close() {
                race.close();
                free.forEach(PooledBuffer::close);
                read.forEach(finish -> finish.buffer().close());
            }
        }
    }
}
