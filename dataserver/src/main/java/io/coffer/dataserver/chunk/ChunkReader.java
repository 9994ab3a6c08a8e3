package io.coffer.dataserver.chunk;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.LocatedChunk;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.dataserver.disk.LocalDisk;
import io.coffer.dataserver.disk.Segment;
import io.coffer.dataserver.disk.SegmentDamagedException;
import io.coffer.dataserver.format.BlockTable;
import io.coffer.dataserver.format.ChunkEntry;
import io.coffer.dataserver.format.ChunkKey;
import io.coffer.dataserver.format.FormatException;
import io.coffer.dataserver.format.RecordContent;
import io.coffer.dataserver.format.RecordHeader;
import io.coffer.dataserver.format.RecordLayout;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads records at the locations that the index gives, and returns only verified bytes. Thread-safe. */
final class ChunkReader {
    /** Read and verified in steps, so that the checksums find the bytes in the processor's cache. */
    private static final int STEP_BYTES = 4 * BlockChecksums.BLOCK_SIZE;

    /** The prefix of a segment's header that covers every field that formatting changes, including generation and stamp. */
    private static final int GUARD_BYTES = 128;

    /** Neither a header nor a hole begins with this byte. */
    private static final byte NO_HEADER = -1;

    private static final Duration BUFFER_PATIENCE = Duration.ofSeconds(5);

    private final LocalDisk disk;
    private final BufferPool buffers;
    private final Prefetches prefetches;

    /** @param buffers buffers that are a little larger than one block */
    ChunkReader(LocalDisk disk, BufferPool buffers) {
        this.disk = disk;
        this.buffers = buffers;
        this.prefetches = new Prefetches(disk.speed().share());
    }

    /** How a read ended. */
    enum Result {
        DONE,
        /** The segment has another generation by now. */
        GONE,
        /** The bytes aren't those that were written. */
        MISMATCH
    }

    /** Bytes that were read, or why not; the table is worth keeping. */
    @SuppressWarnings("ArrayRecordComponent") // passed on once, never compared
    record Outcome(Result result, int @Nullable [] table) {
        static final Outcome GONE = new Outcome(Result.GONE, null);
        static final Outcome MISMATCH = new Outcome(Result.MISMATCH, null);
    }

    /**
     * Fills the target from an offset within the chunk.
     *
     * @param hint null for a scan, which prefetches for itself
     * @param pieces receives the checksums of the bytes read, split at block boundaries; null if not needed
     * @throws IOException if the disk cannot be read; a damaged segment is reported as a mismatch
     */
    Outcome read(
            ChunkKey key,
            HotChunks.Hot located,
            long offset,
            ByteBuffer target,
            @Nullable ReadHint hint,
            int @Nullable [] pieces)
            throws IOException {
        ChunkEntry entry = located.entry();
        Segment segment = disk.segment(entry.place().segment());
        if (segment == null) {
            return Outcome.GONE;
        }
        try {
            if (!segment.pin(entry.place().generation(), entry.needsTable())) {
                return Outcome.GONE;
            }
            try {
                if (hint != null && hint.ahead() > 0 && !target.hasRemaining()) {
                    prefetches.before(segment, located, offset, 0, hint);
                    return new Outcome(Result.DONE, located.table());
                }
                Source source = hint == null
                        ? fromDisk(segment)
                        : prefetching(segment, located, offset, target.remaining(), hint);
                Outcome outcome = read(segment, source, key, located, offset, target, pieces);
                if (outcome.result() == Result.MISMATCH
                        && segment.pin(entry.place().generation())) {
                    segment.unpin(); // The pin has checked the header, which tells whether the whole file is lost.
                }
                return outcome;
            } finally {
                segment.unpin();
            }
        } catch (SegmentDamagedException e) {
            return Outcome.MISMATCH;
        } catch (EOFException e) {
            segment.lose(segment + " is cut off");
            return Outcome.MISMATCH;
        }
    }

    /** The same from the page cache alone. Any result but DONE says nothing about the chunk. */
    Outcome tryRead(ChunkKey key, HotChunks.Hot located, long offset, ByteBuffer target) {
        Segment segment = disk.segment(located.entry().place().segment());
        if (segment == null || !segment.tryPin(located.entry().place().generation())) {
            return Outcome.GONE;
        }
        try {
            return segment.isUnchecked() && located.entry().needsTable()
                    ? Outcome.GONE
                    : read(segment, segment.file()::readCached, key, located, offset, target, null);
        } catch (IOException e) {
            return Outcome.MISMATCH;
        } finally {
            segment.unpin();
        }
    }

    /** The bytes of a pinned segment. */
    private interface Source {
        /** Returns whether the target was filled. */
        boolean fill(ByteBuffer target, long position) throws IOException;
    }

    /** Bytes in the page cache cost no further system call. */
    private Source prefetching(Segment segment, HotChunks.Hot located, long offset, int length, ReadHint hint) {
        boolean[] missed = {false};
        return (target, position) -> {
            int start = target.position();
            if (!missed[0] && !segment.file().readCached(target, position)) {
                missed[0] = true;
                target.position(start);
                prefetches.before(segment, located, offset, length, hint);
            }
            return fromDisk(segment).fill(target, position);
        };
    }

    private static Source fromDisk(Segment segment) {
        return (target, position) -> {
            segment.file().readFully(target, position);
            return true;
        };
    }

    private Outcome read(
            Segment segment,
            Source source,
            ChunkKey key,
            HotChunks.Hot located,
            long offset,
            ByteBuffer target,
            int @Nullable [] pieces)
            throws IOException {
        ChunkEntry entry = located.entry();
        int[] checksums = located.table();
        if (checksums == null) {
            checksums = entry.needsTable() ? table(segment, source, key, entry) : entry.checksums();
        }
        boolean verified = checksums != null && read(source, entry, checksums, offset, target, pieces);
        return verified ? new Outcome(Result.DONE, checksums) : Outcome.MISMATCH;
    }

    /**
     * Locates a chunk's bytes, or returns null if they have moved or cannot be found. The reader verifies the bytes.
     *
     * @param cold whether the chunk was not read lately. A short one is then located without a seek to the segment's header. A reader that
     *     does not find the guard in memory has the dataserver read the bytes, and locates the chunk again for its next read
     */
    @Nullable
    LocatedChunk place(ChunkKey key, HotChunks.Hot located, boolean cold, ReadHint hint) throws ChunkException {
        ChunkEntry entry = located.entry();
        boolean check = !cold || entry.needsTable();
        Segment segment = disk.segment(entry.place().segment());
        try {
            if (segment == null || !segment.pin(entry.place().generation(), check)) {
                return null;
            }
            try {
                int[] checksums = located.table();
                if (checksums == null) {
                    checksums = entry.needsTable()
                            ? table(segment, prefetching(segment, located, 0, 0, hint), key, entry)
                            : entry.checksums();
                }
                ByteBuffer guard = segment.isUnchecked()
                        ? ByteBuffer.allocate(GUARD_BYTES).put(0, NO_HEADER)
                        : segment.header().encode().limit(GUARD_BYTES);
                return checksums == null || check && !begins(segment, guard)
                        ? null
                        : new LocatedChunk(
                                segment.location(),
                                entry.place().offset() + entry.dataOffset(),
                                entry.length(),
                                checksums,
                                guard);
            } finally {
                segment.unpin();
            }
        } catch (IOException e) {
            throw new ChunkException(
                    ChunkError.UNAVAILABLE, "no place of " + key + " can be told: " + e.getMessage(), e);
        }
    }

    /** Whether the file does begin like this, which is in the page cache afterwards. */
    private static boolean begins(Segment segment, ByteBuffer guard) throws IOException {
        ByteBuffer found = ByteBuffer.allocate(guard.remaining());
        segment.file().readFully(found, 0);
        return found.flip().equals(guard);
    }

    private boolean read(
            Source source, ChunkEntry entry, int[] checksums, long offset, ByteBuffer target, int @Nullable [] pieces)
            throws IOException {
        int firstBlock = (int) (offset / BlockChecksums.BLOCK_SIZE);
        long start = entry.place().offset() + entry.dataOffset();
        int limit = target.limit();
        long end = offset + target.remaining();
        long position = offset;
        boolean verified = true;
        while (verified && position < end) {
            int inBlock = (int) (position % BlockChecksums.BLOCK_SIZE);
            long wholeEnd = end == entry.length() ? end : end - end % BlockChecksums.BLOCK_SIZE;
            long step;
            if (inBlock == 0 && wholeEnd > position) {
                step = Math.min(STEP_BYTES, wholeEnd - position);
                target.limit(target.position() + (int) step);
                verified = readWhole(source, start + position, checksums, position, target);
                target.limit(limit);
                if (pieces != null && verified) {
                    int block = (int) (position / BlockChecksums.BLOCK_SIZE);
                    System.arraycopy(checksums, block, pieces, block - firstBlock, BlockChecksums.blocksIn(step));
                }
            } else {
                step = Math.min(BlockChecksums.BLOCK_SIZE - inBlock, end - position);
                Part part = new Part(position, (int) step, firstBlock);
                verified = readPart(source, start, entry, checksums, part, target, pieces);
            }
            position += step;
        }
        return verified;
    }

    /** Whole blocks go straight into the target. */
    private static boolean readWhole(Source source, long at, int[] checksums, long position, ByteBuffer target)
            throws IOException {
        int before = target.position();
        if (!source.fill(target, at)) {
            return false;
        }
        target.position(before);
        return BlockChecksums.firstMismatch(target, checksums, (int) (position / BlockChecksums.BLOCK_SIZE)) < 0;
    }

    /** @param firstBlock the first block of the whole read */
    private record Part(long position, int wanted, int firstBlock) {}

    /** A block of which only a part is wanted is read and verified as a whole. */
    private boolean readPart(
            Source source,
            long start,
            ChunkEntry entry,
            int[] checksums,
            Part part,
            ByteBuffer target,
            int @Nullable [] pieces)
            throws IOException {
        int block = (int) (part.position() / BlockChecksums.BLOCK_SIZE);
        long blockStart = (long) block * BlockChecksums.BLOCK_SIZE;
        int blockBytes = (int) Math.min(BlockChecksums.BLOCK_SIZE, entry.length() - blockStart);
        try (PooledBuffer pooled = acquire()) {
            ByteBuffer scratch = pooled.buffer().limit(blockBytes);
            if (!source.fill(scratch, start + blockStart)
                    || BlockChecksums.firstMismatch(scratch.flip(), checksums, block) >= 0) {
                return false;
            }
            ByteBuffer bytes = scratch.slice((int) (part.position() - blockStart), part.wanted());
            if (pieces != null) {
                pieces[block - part.firstBlock()] = BlockChecksums.ofBlock(bytes.duplicate());
            }
            target.put(bytes);
            return true;
        }
    }

    /** The table out of the record, or null if the record isn't that chunk's or damaged. */
    private int @Nullable [] table(Segment segment, Source source, ChunkKey key, ChunkEntry entry) throws IOException {
        try (PooledBuffer pooled = acquire()) {
            ByteBuffer head =
                    pooled.buffer().limit(RecordLayout.HEADER_BYTES + RecordLayout.tableBytes(entry.length()));
            if (!source.fill(head, entry.place().offset())) {
                return null;
            }
            Optional<RecordHeader> header = RecordHeader.decode(
                    head.flip(), segment.header(), entry.place().offset());
            boolean expected = header.isPresent()
                    && header.get().length() == entry.length()
                    && header.get().content() instanceof RecordContent.Chunk chunk
                    && chunk.key().equals(key);
            return expected ? BlockTable.decode(head, RecordHeader.checksum(head, 0), entry.length()) : null;
        } catch (FormatException e) {
            return null;
        }
    }

    private PooledBuffer acquire() throws IOException {
        try {
            return buffers.acquire(BUFFER_PATIENCE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a buffer");
        }
    }
}
