package io.coffer.dataserver.chunk;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.dataserver.disk.LocalDisk;
import io.coffer.dataserver.disk.Region;
import io.coffer.dataserver.format.RecordHeader;
import io.coffer.dataserver.format.RecordLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes a record into its region in whole pages, because a partial write of an uncached page would need a read first. The header is
 * written last. Used by one thread at a time.
 *
 * <p>When few buffers are left, a record writes partial pages instead of holding a buffer while it waits for more bytes, so that
 * slow senders cannot take the last buffers.
 */
abstract sealed class RecordSink permits RecordSink.Staged, RecordSink.Direct, WholeRecordSink, LongRecordSink {
    /** One of this many buffers is kept for records that are being finished. */
    private static final int BUFFERS_PER_KEPT = 4;

    private static final byte[] ZEROS = new byte[RecordLayout.ALIGNMENT];

    private final BufferPool buffers;
    final Region region;
    final int dataOffset;

    private @Nullable PooledBuffer pooled;

    RecordSink(BufferPool buffers, Region region, int dataOffset) {
        this.buffers = buffers;
        this.region = region;
        this.dataOffset = dataOffset;
    }

    static RecordSink of(LocalDisk disk, ChunkMemory memory, Region region, long length) {
        int dataOffset = RecordLayout.dataOffset(length);
        if (RecordLayout.isStaged(length)) {
            return new Staged(memory.staging(), region, dataOffset, length);
        }
        Optional<PooledBuffer> piece =
                memory.isLong(length) && !disk.speed().timer().isCostly()
                        ? memory.writing().tryAcquire()
                        : Optional.empty();
        if (piece.isEmpty()) {
            return new Direct(disk, memory.staging(), region, dataOffset);
        }
        return region.length() <= memory.writing().bufferBytes()
                ? new WholeRecordSink(memory.writing(), region, dataOffset, piece.get())
                : new LongRecordSink(disk, memory, region, dataOffset, piece.get());
    }

    /** Takes all that remains in the buffer. */
    abstract void write(ByteBuffer data) throws IOException;

    /** The buffer that goes to the disk next, or null if there is none. Bytes may be put into it, followed by a call of {@link #filled}. */
    @Nullable
    ByteBuffer room() {
        return null;
    }

    void filled() throws IOException {}

    /** Whether {@link #write} would take so many bytes without waiting for the disk. */
    boolean takesWithoutWaiting(int bytes) {
        return false;
    }

    /** Whether the whole record is in memory, so that {@link #finish} is one short write. */
    boolean isCollected() {
        return false;
    }

    /** Whether {@link #release} would wait for the disk. */
    boolean isWriting() {
        return false;
    }

    /** Writes what is missing; the record is complete then, and not durable. */
    abstract void finish(RecordHeader header, int[] blockChecksums) throws IOException;

    /** Gives the memory back, after any write under way. */
    void release() {
        PooledBuffer held = pooled;
        if (held != null) {
            pooled = null;
            held.close();
        }
    }

    /** Whether it may keep bytes in a buffer until more arrive. */
    boolean mayCollect() {
        return pooled != null || buffers.free() > buffers.count() / BUFFERS_PER_KEPT;
    }

    /** Like {@link #mayCollect}, and takes the buffer now, so that the answer stays true. */
    boolean beginsToCollect() {
        if (pooled == null && mayCollect()) {
            pooled = buffers.tryAcquire().orElse(null);
        }
        return pooled != null;
    }

    /** Writes all that remains in the buffer at an offset of the record's data, and returns how much that was. */
    int writeThrough(ByteBuffer data, long offset) throws IOException {
        int count = data.remaining();
        region.write(data.duplicate(), dataOffset + offset);
        data.position(data.limit());
        return count;
    }

    /** Writes the last bytes of data, which are at the start of the memory, and zeros up to the record's end. */
    void writeTail(int bytes, long offset) throws IOException {
        long at = dataOffset + offset;
        int padded = (int) (RecordLayout.align(at + bytes) - at);
        if (padded > 0) {
            ByteBuffer tail = memory().clear();
            zero(tail, bytes, padded);
            region.write(tail.limit(padded), at);
        }
    }

    /** A buffer of its own, when first needed. */
    ByteBuffer memory() throws ChunkException {
        PooledBuffer held = pooled;
        if (held == null) {
            held = buffers.tryAcquire()
                    .orElseThrow(() -> new ChunkException(ChunkError.OVERLOADED, "too many chunks being written"));
            pooled = held;
        }
        return held.buffer();
    }

    /** Writes header and table of a record whose data is in the region already. */
    void writeHead(RecordHeader header, int[] blockChecksums) throws IOException {
        ByteBuffer head = memory().clear();
        header.encode(head, blockChecksums);
        zero(head, head.position(), dataOffset);
        region.write(head.position(0).limit(dataOffset), 0);
    }

    /** Puts the head and the padding around the data of a record that is all in memory, and returns the record. */
    ByteBuffer complete(ByteBuffer record, int dataEnd, RecordHeader header, int[] blockChecksums) {
        header.encode(record.clear(), blockChecksums);
        zero(record, record.position(), dataOffset);
        zero(record, dataEnd, (int) region.length());
        return record.position(0).limit((int) region.length());
    }

    /** Fills less than a page with zeros. */
    static void zero(ByteBuffer buffer, int from, int to) {
        buffer.put(from, ZEROS, 0, to - from);
    }

    /** A short record is collected in memory and written with one call. */
    static final class Staged extends RecordSink {
        private final long length;
        private int collected;

        /** Bytes that went straight to the region. Once there are any, nothing is collected. */
        private int written;

        Staged(BufferPool buffers, Region region, int dataOffset, long length) {
            super(buffers, region, dataOffset);
            this.length = length;
        }

        @Override
        boolean takesWithoutWaiting(int bytes) {
            return written == 0 && beginsToCollect();
        }

        @Override
        boolean isCollected() {
            return written == 0;
        }

        @Override
        void write(ByteBuffer data) throws IOException {
            int count = data.remaining();
            if (written > 0 || count < length && !mayCollect()) {
                written += writeThrough(data, written);
                return;
            }
            memory().clear().position(dataOffset + collected).put(data);
            collected += count;
        }

        @Override
        void finish(RecordHeader header, int[] blockChecksums) throws IOException {
            if (written > 0) {
                writeTail(0, written);
                writeHead(header, blockChecksums);
                return;
            }
            region.write(complete(memory(), dataOffset + collected, header, blockChecksums), 0);
        }
    }

    /** A longer one goes from the caller's buffers into the page cache, which joins the pieces of concurrent records into long runs. */
    static final class Direct extends RecordSink {
        /** Bytes are reported to the disk in such steps, so a shorter record never waits for long ones here. */
        private static final int REPORT_BYTES = 1 << 20;

        private final LocalDisk disk;
        private long reported;

        /** Bytes of data in the region; the rest is at the start of the memory. */
        private long written;

        private int carried;

        Direct(LocalDisk disk, BufferPool buffers, Region region, int dataOffset) {
            super(buffers, region, dataOffset);
            this.disk = disk;
        }

        @Override
        void write(ByteBuffer data) throws IOException {
            if (written - reported >= REPORT_BYTES) {
                disk.cached(region, written - reported);
                reported = written;
            }
            while (data.hasRemaining()) {
                if (written % RecordLayout.ALIGNMENT != 0 || !mayCollect()) {
                    written += writeThrough(data, written);
                } else if (carried == 0 && data.remaining() >= RecordLayout.ALIGNMENT) {
                    writePages(data);
                } else {
                    carry(data);
                }
            }
        }

        private void writePages(ByteBuffer data) throws IOException {
            int limit = data.limit();
            int bytes = data.remaining() / RecordLayout.ALIGNMENT * RecordLayout.ALIGNMENT;
            int end = data.position() + bytes;
            region.write(data.limit(end), dataOffset + written);
            data.limit(limit).position(end);
            written += bytes;
        }

        /** Up to the next page border if whole pages follow, otherwise as much as there is room for. */
        private void carry(ByteBuffer data) throws IOException {
            ByteBuffer memory = memory();
            int capacity = memory.capacity() / RecordLayout.ALIGNMENT * RecordLayout.ALIGNMENT;
            int toBorder = Math.floorMod(-carried, RecordLayout.ALIGNMENT);
            boolean pagesFollow = data.remaining() >= toBorder + RecordLayout.ALIGNMENT;
            int count = pagesFollow ? toBorder : Math.min(data.remaining(), capacity - carried);
            memory.clear().position(carried);
            memory.put(data.slice(data.position(), count));
            data.position(data.position() + count);
            carried += count;
            if (pagesFollow || carried == capacity) {
                flush(carried);
            }
        }

        private void flush(int bytes) throws IOException {
            region.write(memory().clear().limit(bytes), dataOffset + written);
            written += bytes;
            carried = 0;
        }

        @Override
        void finish(RecordHeader header, int[] blockChecksums) throws IOException {
            writeTail(carried, written);
            writeHead(header, blockChecksums);
        }
    }
}
