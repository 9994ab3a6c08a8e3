package io.coffer.gateway.store.object;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.io.AccessTimer;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Work;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.store.extent.ExtentRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Walks the runs of an object and gives their bytes piece by piece. It asks for more runs when it knows only some. Used by one thread. */
final class ObjectPieces implements AutoCloseable {
    /** Disks are told of the extents that begin within so many bytes. These take room in their hosts' page caches. */
    private static final long ANNOUNCED_BYTES = MemoryBudget.PROCESS.atMost(ChunkDescriptor.MAX_WRITTEN_LENGTH);

    private static final int ANNOUNCED_RUNS = 8;

    /** The runs of a distant slice are asked for when it begins within so many bytes. */
    private static final long PREPARED_BYTES = 16 << 20;

    /** A client may ask for everything and take little, so it must first have read this much. */
    private static final long BYTES_BEFORE_PREPARING = 1 << 20;

    private final long length;
    private final MoreRuns more;
    private final ReadLease lease;
    private final ReadAhead ahead;
    private final @Nullable SealedReads sealed;
    private final CompressedReads compressed = new CompressedReads();

    /** Null unless the pieces go to a client, which may keep them for long. */
    private final @Nullable DownloadBuffers lending;

    private List<DataRun> runs;
    private int nextRun;
    private long inRun;
    private long done;

    /** The position in the read up to which the extents were announced. */
    private long announced;

    /** The position in the read of the last slice that was considered for an early start. */
    private long prepared;

    private int mostBytes = BufferPool.DEFAULT_DATA_BYTES;

    /** Asks the metadata for the runs that follow so many bytes of the read. */
    @FunctionalInterface
    interface MoreRuns {
        /** @param skipCopies whether bytes in remote tiers are to be read there, although a restore has copied them */
        List<DataRun> after(long bytes, boolean skipCopies) throws RefusedException, RequestException;

        /** Is told that bytes are sought in a remote tier because their local extent has failed, or are archived there. */
        default void missedCopy() {}
    }

    ObjectPieces(
            long length,
            List<DataRun> runs,
            MoreRuns more,
            ReadLease lease,
            ReadAhead ahead,
            @Nullable SealedReads sealed,
            @Nullable DownloadBuffers lending) {
        this.length = length;
        this.runs = runs;
        this.more = more;
        this.lease = lease;
        this.ahead = ahead;
        this.sealed = sealed;
        this.lending = lending;
    }

    boolean atEnd() {
        return done == length;
    }

    /** The next piece, or null at the end. */
    @Nullable
    Piece next() throws RequestException, IOException {
        if (atEnd()) {
            return null;
        }
        lease.noteProgress();
        if (nextRun == runs.size()) {
            askForRuns(false);
        }
        if (ahead.hasWaited()) {
            announce();
        }
        prepareNext();
        DataRun run = runs.get(nextRun);
        Piece piece;
        try {
            piece = read(run);
        } catch (IOException e) {
            if (isArchived(e)) {
                more.missedCopy();
                throw ObjectErrors.inRemoteArchive();
            }
            if (!(run instanceof DataRun.ExtentRun(ExtentSlice slice)) || !hasMoved(slice)) {
                throw e;
            }
            run = runs.getFirst();
            if (run instanceof DataRun.ExtentRun(ExtentSlice now)
                    && now.volume().isTier()) {
                more.missedCopy();
            }
            piece = readInstead(run, e);
        }
        int bytes = piece.bytes().remaining();
        done += bytes;
        inRun += bytes;
        if (inRun == run.length()) {
            nextRun++;
            inRun = 0;
        }
        return piece;
    }

    /** Has distant nodes begin to send the next slice, so that its round trips pass while this one is read. */
    private void prepareNext() throws RequestException {
        long start = done - inRun + runs.get(nextRun).length();
        if (start > prepared
                && inRun > 0
                && done >= BYTES_BEFORE_PREPARING
                && start - done <= PREPARED_BYTES
                && nextRun + 1 < runs.size()
                && runs.get(nextRun + 1) instanceof DataRun.ExtentRun(ExtentSlice slice)
                && !slice.isCompressed()
                && !ahead.isStalled()) {
            prepared = start;
            PieceLayout first = PieceLayout.at(slice, 0, BufferPool.DEFAULT_DATA_BYTES, false);
            if (ahead.isFar(first.stored()) && ahead.prepareRuns(first.stored()) && first.tags() != null) {
                ExtentRange tags = ahead.withNeighbouringTags(first.tags());
                if (sealed != null && !sealed.isCached(tags)) {
                    ahead.prepareTags(tags);
                }
            }
        }
    }

    /** Keeps further disks busy. The distance grows with the bytes that were read, because a client may ask for everything and take little. */
    private void announce() throws RequestException {
        long start = done - inRun;
        long horizon = done + Math.min(ANNOUNCED_BYTES, 4 * done);
        for (int i = nextRun; i < Math.min(runs.size(), nextRun + ANNOUNCED_RUNS) && start <= horizon; i++) {
            DataRun run = runs.get(i);
            if (start >= announced
                    && run instanceof DataRun.ExtentRun(ExtentSlice slice)
                    && slice.length() > AccessTimer.ACCESS_BYTES
                    && !slice.isCompressed()) {
                ahead.announce(slice);
                announced = start + slice.length();
            }
            start += run.length();
        }
    }

    /** If the other place is archived, the client should try the first one again unless that is lost. */
    private Piece readInstead(DataRun run, IOException first) throws RequestException, IOException {
        try {
            return read(run);
        } catch (IOException e) {
            if (isArchived(e) && !ObjectReader.isTemporary(first)) {
                throw ObjectErrors.inRemoteArchive();
            }
            throw isArchived(e) ? first : e;
        }
    }

    private static boolean isArchived(IOException failure) {
        return failure.getCause() instanceof ChunkException chunk && chunk.error() == ChunkError.ARCHIVED;
    }

    /** Limits the pieces of extents from now on. They keep one of two sizes, which suit the blocks of every layout. */
    void limitTo(int bytes) {
        mostBytes = bytes < BufferPool.DEFAULT_DATA_BYTES ? ResponseSink.COPIED_BYTES : BufferPool.DEFAULT_DATA_BYTES;
    }

    /** Applies that limit to the latest piece, whose rest will be read again. */
    void shorten(Piece latest) {
        ByteBuffer bytes = latest.bytes();
        int excess = bytes.remaining() - mostBytes;
        if (excess > 0 && latest instanceof Piece.Pooled) {
            bytes.limit(bytes.limit() - excess);
            rewind(excess);
        }
    }

    /** Notes that the client has paused before the last bytes of the latest piece. They will be read again, as will all that was read ahead. */
    void pauseBefore(int unsent) {
        rewind(unsent);
        ahead.drop();
    }

    private void rewind(int bytes) {
        if (inRun == 0) {
            inRun = runs.get(--nextRun).length();
        }
        inRun -= bytes;
        done -= bytes;
    }

    /** During a long download an extent may have been coded, converted or packed, and then deleted. The bytes of a restored copy are in their tier too. */
    private boolean hasMoved(ExtentSlice slice) {
        try {
            askForRuns(true);
        } catch (IOException | RequestException e) {
            // The failure of the read says more.
            return false;
        }
        // The copies of the following runs may be intact.
        runs = List.of(runs.getFirst());
        return runs.getFirst() instanceof DataRun.ExtentRun(ExtentSlice now)
                && !now.extent().equals(slice.extent());
    }

    private Piece read(DataRun run) throws RequestException, IOException {
        return switch (run) {
            case DataRun.InlineRun inline ->
                new Piece.Inline(inline.seal().isNone() ? inline.bytes().duplicate() : sealed().read(inline));
            case DataRun.ExtentRun(ExtentSlice slice) -> new Piece.Pooled(read(slice));
        };
    }

    private PooledBuffer read(ExtentSlice slice) throws RequestException, IOException {
        int most = lending == null ? mostBytes : Math.min(mostBytes, lending.readBytes());
        PooledBuffer buffer = slice.isCompressed()
                ? compressed.read(slice, inRun, most, this::read)
                : read(PieceLayout.at(slice, inRun, most, hasTags(slice)));
        if (lending != null) {
            // The bytes that may not be sent now are read again later.
            ByteBuffer bytes = buffer.buffer();
            bytes.limit(bytes.position() + Math.min(bytes.remaining(), lending.sentBytes()));
        }
        return buffer;
    }

    private boolean hasTags(ExtentSlice slice) {
        return sealed != null && sealed.hasTags(slice.isCompressed() ? CompressedReads.stored(slice) : slice);
    }

    private PooledBuffer read(ExtentSlice slice, long start, int length) throws RequestException, IOException {
        return read(PieceLayout.ofCompressed(slice, start, length, hasTags(slice)));
    }

    /** A buffer with the piece, decrypted. */
    private PooledBuffer read(PieceLayout piece) throws RequestException, IOException {
        ExtentSlice slice = piece.stored().of();
        if (piece.tags() != null) {
            if (piece.stored().isOneOfMany() && ahead.isFar(piece.stored())) {
                ahead.prepareRuns(piece.stored());
            }
            loadTags(ahead.withNeighbouringTags(piece.tags()));
        }
        PooledBuffer buffer = read(piece.stored());
        boolean ready = false;
        try {
            if (!slice.seal().isNone()) {
                sealed().open(piece, buffer.buffer());
            }
            ready = true;
            return buffer;
        } finally {
            if (!ready) {
                buffer.close();
            }
        }
    }

    private void loadTags(ExtentRange range) throws RequestException, IOException {
        ByteBuffer early = ahead.preparedTags(range);
        if (early != null) {
            sealed().keepTags(range, early);
        } else if (!sealed().recallTags(range)) {
            try (PooledBuffer tags = read(range)) {
                sealed().keepTags(range, tags.buffer());
            }
        }
    }

    private PooledBuffer read(ExtentRange range) throws RequestException, IOException {
        Timing.Phase phase = range.of().volume().isTier() ? Timing.Phase.TIER : Timing.Phase.DISKS;
        try (Work.Scope _ = Timing.current().in(phase)) {
            return ahead.read(range, this::plan, done > 0);
        } catch (ChunkException e) {
            throw new IOException("extent " + range.of().extent() + ": " + e.error() + " " + e.getMessage(), e);
        }
    }

    /** About {@code count} ranges in the order in which they will be read, from the current piece on, as far as the runs are known. */
    private List<ExtentRange> plan(int count) throws RequestException {
        List<ExtentRange> ranges = new ArrayList<>();
        for (int i = nextRun; i < runs.size() && ranges.size() < count; i++) {
            if (runs.get(i) instanceof DataRun.ExtentRun(ExtentSlice slice)) {
                boolean hasTags = i == nextRun && hasTags(slice);
                long offset = i == nextRun ? inRun : 0;
                if (slice.isCompressed()) {
                    if (!compressed.plan(slice, offset, hasTags, ranges, count)) {
                        break;
                    }
                    continue;
                }
                while (offset < slice.length() && ranges.size() < count) {
                    PieceLayout piece = PieceLayout.at(slice, offset, BufferPool.DEFAULT_DATA_BYTES, hasTags);
                    piece.addTo(ranges);
                    hasTags |= piece.tags() != null;
                    offset += piece.length();
                }
            }
        }
        return sealed == null ? ranges : withTagsAsRead(ranges, sealed);
    }

    private List<ExtentRange> withTagsAsRead(List<ExtentRange> planned, SealedReads reads) throws RequestException {
        List<ExtentRange> ranges = new ArrayList<>(planned.size());
        for (ExtentRange range : planned) {
            ExtentRange read = range.isBehindSlice() ? ahead.withNeighbouringTags(range) : range;
            if (!read.isBehindSlice() || !reads.isCached(read)) {
                ranges.add(read);
            }
        }
        return ranges;
    }

    private SealedReads sealed() throws IOException {
        if (sealed == null) {
            throw new IOException("encrypted bytes in an object that isn't encrypted");
        }
        return sealed;
    }

    private void askForRuns(boolean skipCopies) throws RequestException, IOException {
        try {
            runs = more.after(done, skipCopies);
        } catch (RefusedException e) {
            throw new IOException("the object was deleted and reclaimed while it was being read", e);
        }
        nextRun = 0;
        inRun = 0;
        if (runs.isEmpty()) {
            throw new IOException("the object has fewer bytes than its size");
        }
    }

    /** Gives back what was read ahead. */
    @Override
    public void close() {
        ahead.close();
    }
}
