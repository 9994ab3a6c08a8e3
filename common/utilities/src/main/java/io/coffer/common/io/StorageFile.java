package io.coffer.common.io;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file with positional I/O only. Thread-safe: calls on disjoint ranges don't wait for each other, and closing
 * waits for calls that are under way. A call after close is a {@link java.nio.channels.ClosedChannelException}.
 */
public interface StorageFile extends Closeable {

    /** Reads at least one byte unless {@code target} is full; may read fewer than fit. -1 at or past the end. */
    int read(ByteBuffer target, long position) throws IOException;

    /**
     * Fills {@code target}. If the file ends first, it throws {@link EOFException}, and {@code target} keeps the bytes
     * that were read.
     */
    default void readFully(ByteBuffer target, long position) throws IOException {
        long at = position;
        while (target.hasRemaining()) {
            int count = read(target, at);
            if (count < 0) {
                throw new EOFException("end of file at " + at + ", " + target.remaining() + " bytes short");
            }
            at += count;
        }
    }

    /**
     * Turns the system's read-ahead off for this open file, so that long reads need {@link #prefetch}. Every opener of a file that is read with
     * {@link #readCached} must call this before its first read, because read-ahead passes from one reader of a page to the next.
     */
    default void prepareCachedReads() throws IOException {}

    /**
     * Fills {@code target} from the page cache only, so that a hanging disk cannot block the caller. It needs
     * {@link #prepareCachedReads}.
     *
     * @return false if it would have to wait for the disk, can't tell, or the file ends earlier; then the target's
     *     position and content are undefined
     */
    default boolean readCached(ByteBuffer target, long position) throws IOException {
        return false;
    }

    /** Has the next reads of synced bytes go to the disk, where the system allows it. A scrub would otherwise verify only the page cache. */
    default void dropCache() throws IOException {}

    /** Begins to read a range into the page cache, where the system allows it. It may wait for room in the disk's queue. */
    default void prefetch(long position, long length) throws IOException {}

    /**
     * Writes all that remains in {@code source}; past the end, the file grows and the gap reads as zeros. When it throws, any
     * part may have been written, and where {@code source} stands is undefined.
     */
    void write(ByteBuffer source, long position) throws IOException;

    /** Positions, lengths and memory addresses for {@link #writeUncached} must be multiples of this. */
    int UNCACHED_ALIGNMENT = 4096;

    /**
     * Like {@link #write}, and leaves nothing in the page cache where the system and the alignment allow it: for long
     * runs that nobody reads soon, because memory for the cache costs more than the write. Such a write waits for the
     * disk, but like any other write it is not durable before {@link #sync}.
     */
    default void writeUncached(ByteBuffer source, long position) throws IOException {
        write(source, position);
    }

    /**
     * Makes everything written so far durable, the size included (fdatasync). After a failure the bytes written since
     * the last success are in doubt for ever: a later success says nothing about them.
     */
    void sync() throws IOException;

    long size() throws IOException;

    /** Cuts the file to, or extends it with zeros to, {@code size}. */
    void truncate(long size) throws IOException;

    /** Reserves the range on disk so that writing it can't run out of space. Grows the file; keeps what is there. */
    void allocate(long position, long length) throws IOException;

    /**
     * Makes the range read as zeros, and gives its blocks back where {@link #supportsPunchHole}. Never changes the size.
     */
    void punchHole(long position, long length) throws IOException;

    boolean supportsPunchHole();

    /** Idempotent. Does not sync. */
    @Override
    void close() throws IOException;
}
