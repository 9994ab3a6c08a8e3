package io.coffer.gateway.store.payload;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A body that the store has made itself, such as a part of an access log. The bytes are not copied. */
public final class BytesBody implements ObjectBody {
    /** The writer takes pieces of the size that it gets from the network. */
    private static final int PIECE_BYTES = 64 << 10;

    private final byte[] bytes;
    private int position;

    public BytesBody(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public long length() {
        return bytes.length;
    }

    @Override
    public @Nullable ByteBuffer read() {
        int length = Math.min(PIECE_BYTES, bytes.length - position);
        position += length;
        return length == 0 ? null : ByteBuffer.wrap(bytes, position - length, length);
    }
}
