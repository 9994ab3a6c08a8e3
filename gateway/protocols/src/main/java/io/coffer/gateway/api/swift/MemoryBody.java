package io.coffer.gateway.api.swift;

import io.coffer.gateway.core.http.LocalBody;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A request's body that is at hand. */
final class MemoryBody implements LocalBody {
    private final byte[] bytes;
    private volatile boolean read;

    MemoryBody(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public long length() {
        return bytes.length;
    }

    @Override
    public @Nullable ByteBuffer read() {
        boolean ended = read || bytes.length == 0;
        read = true;
        return ended ? null : ByteBuffer.wrap(bytes);
    }

    @Override
    public long bytesRead() {
        return read ? bytes.length : 0;
    }
}
