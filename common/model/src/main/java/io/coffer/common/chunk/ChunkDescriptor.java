package io.coffer.common.chunk;

import io.coffer.common.cluster.ProtectionScheme;

/**
 * The address, scheme and lengths that are stored with a chunk's bytes. They suffice to rebuild it without the metadata.
 *
 * @param length bytes of this chunk
 * @param extentLength bytes of the whole extent; equal to {@code length} for a whole copy
 */
public record ChunkDescriptor(ChunkAddress address, ProtectionScheme scheme, long length, long extentLength) {
    /** The most bytes of a body that a write puts into one extent. */
    public static final long MAX_WRITTEN_LENGTH = 64L << 20;

    /** The longest chunk and extent, in bytes. From cluster version 9, the tags of an encrypted extent come on top. */
    public static final long MAX_LENGTH = MAX_WRITTEN_LENGTH + (16 << 10);

    public ChunkDescriptor {
        if (length < 0 || length > MAX_LENGTH || extentLength < length || extentLength > MAX_LENGTH) {
            throw new IllegalArgumentException("bad chunk length " + length + " of " + extentLength);
        }
    }
}
