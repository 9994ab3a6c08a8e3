package io.coffer.common.checksum;

import java.nio.ByteBuffer;

/** A checksum being computed. Used by one thread at a time; it keeps no reference to its input. */
public interface Checksummer {

    /** Adds the remaining bytes of a heap or direct buffer, and leaves its position at its limit. */
    void update(ByteBuffer data);

    void update(byte[] data, int offset, int length);

    default void update(byte[] data) {
        update(data, 0, data.length);
    }

    /** Returns the checksum of all bytes since the last reset, most significant byte first, and resets. */
    byte[] digest();

    void reset();
}
