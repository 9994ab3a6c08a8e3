package io.coffer.dataserver.chunk;

import io.coffer.common.io.BufferPool;
import io.coffer.dataserver.format.DataserverLimits;
import io.coffer.dataserver.format.RecordLayout;

/**
 * The buffers that the disks of one store share.
 *
 * @param staging buffers for short records while they are collected
 * @param reading buffers for partly read blocks and for checksum tables
 * @param writing buffers for long records, one piece each
 */
public record ChunkMemory(BufferPool staging, BufferPool reading, BufferPool writing) {
    private static final int BUFFER_BYTES = Math.toIntExact(RecordLayout.recordBytes(RecordLayout.MAX_STAGED_BYTES));

    /** Half is for staging: a chunk that finds no buffer there is refused; one that finds none in the others waits, or does without. */
    private static final int STAGING_PART = 2;

    private static final int READING_PART = 6;

    public ChunkMemory {
        if (writing.bufferBytes() % RecordLayout.ALIGNMENT != 0) {
            throw new IllegalArgumentException("long writes must be whole pages, not " + writing.bufferBytes());
        }
    }

    public static ChunkMemory of(long bytes) {
        return of(bytes, DataserverLimits.LONG_WRITE_BYTES);
    }

    /** @param longWriteBytes the size of each write of a long record */
    static ChunkMemory of(long bytes, int longWriteBytes) {
        long staging = bytes / STAGING_PART;
        long reading = bytes / READING_PART;
        return new ChunkMemory(
                BufferPool.ofTotalBytes(BUFFER_BYTES, staging),
                BufferPool.ofTotalBytes(BUFFER_BYTES, reading),
                BufferPool.ofTotalBytes(longWriteBytes, bytes - staging - reading));
    }

    /** Whether a chunk of this length is written past the page cache: its record fills half of a long write. */
    boolean isLong(long length) {
        return RecordLayout.recordBytes(length) >= writing.bufferBytes() / 2;
    }

    /** Returns the bytes allocated for buffers. */
    public long allocatedBytes() {
        return staging.allocatedBytes() + reading.allocatedBytes() + writing.allocatedBytes();
    }
}
