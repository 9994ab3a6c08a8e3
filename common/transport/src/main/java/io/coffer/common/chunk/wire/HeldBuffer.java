package io.coffer.common.chunk.wire;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A direct buffer that is taken from the transport's allocator only while it is needed. Used by one thread at a time. */
public final class HeldBuffer implements AutoCloseable {
    private final int capacity;
    private @Nullable ByteBuf memory;
    private @Nullable ByteBuffer view;

    public HeldBuffer(int capacity) {
        this.capacity = capacity;
    }

    public boolean isHeld() {
        return view != null;
    }

    /** The buffer as it was left, or a cleared one if none is held. */
    public ByteBuffer get() {
        if (view == null) {
            memory = ChunkTransport.ALLOCATOR.directBuffer(capacity);
            view = memory.nioBuffer(0, capacity);
        }
        return view;
    }

    /** Gives the memory back until the next {@link #get}. */
    @Override
    public void close() {
        if (memory != null) {
            memory.release();
            memory = null;
            view = null;
        }
    }
}
