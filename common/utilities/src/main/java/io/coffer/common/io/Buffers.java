package io.coffer.common.io;

import java.nio.ByteBuffer;

/** Reads from a buffer without moving its position. */
public final class Buffers {
    private Buffers() {}

    /** A copy of the remaining bytes. */
    public static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}
