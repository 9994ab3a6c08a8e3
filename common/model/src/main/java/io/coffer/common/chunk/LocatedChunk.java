package io.coffer.common.chunk;

import java.nio.ByteBuffer;

/**
 * Locates a chunk's bytes in a file, for readers on the same host. The file begins with {@code guard} as long as the bytes are
 * there, so a reader that checks the guard after reading knows that they were not overwritten.
 *
 * @param path absolute; empty if no other process finds it
 * @param offset the position of the chunk's first byte in the file
 * @param length the chunk's length in bytes
 * @param checksums CRC32C of each 64 KiB block
 * @param guard at least {@value #MIN_GUARD_BYTES} bytes that no other file has, and this one only until the space is used again
 */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
public record LocatedChunk(String path, long offset, long length, int[] checksums, ByteBuffer guard) {
    /** The minimum length of a guard, because a shorter one could also match another file. */
    public static final int MIN_GUARD_BYTES = 64;
}
