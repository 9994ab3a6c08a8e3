package io.coffer.common.chunk.remote;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.wire.ChunkTransport;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Holds bytes that are appended to several chunks. Connections need a copy that outlives the caller's buffer; they share this one,
 * which is freed when the last has sent it. Used by one thread.
 */
public final class FanOutBytes implements AutoCloseable {
    private final ByteBuffer bytes;
    private @Nullable ByteBuf copy;

    /** The buffer's remaining bytes, which must not change until this is closed. The buffer is not moved. */
    public FanOutBytes(ByteBuffer bytes) {
        this.bytes = bytes;
    }

    /** As {@link ChunkWriter#write}. */
    public void writeTo(ChunkWriter writer) throws ChunkException {
        if (writer instanceof RemoteChunkWriter remote) {
            remote.write(bytes.remaining(), this::slice);
        } else {
            writer.write(bytes.duplicate());
        }
    }

    private ByteBuf slice(int offset, int length) {
        if (copy == null) {
            copy = ChunkTransport.ALLOCATOR.directBuffer(bytes.remaining()).writeBytes(bytes.duplicate());
        }
        return copy.retainedSlice(offset, length);
    }

    @Override
    public void close() {
        if (copy != null) {
            copy.release();
            copy = null;
        }
    }
}
