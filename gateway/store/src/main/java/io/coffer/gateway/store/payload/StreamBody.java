package io.coffer.gateway.store.payload;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The next bytes of a stream as a body. Used by one thread. */
public final class StreamBody implements ObjectBody {
    private static final int BUFFER_BYTES = 128 << 10;

    private final InputStream stream;
    private final long length;
    private final End end;
    private final byte[] buffer;
    private long left;
    private boolean ended;

    /** Verifies the bytes once all were read. */
    @FunctionalInterface
    public interface End {
        void verify() throws RequestException, IOException;
    }

    public StreamBody(InputStream stream, long length, End end) {
        this.stream = stream;
        this.length = length;
        this.end = end;
        this.left = length;
        this.buffer = new byte[(int) Math.min(length, BUFFER_BYTES)];
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public @Nullable ByteBuffer read() throws RequestException, IOException {
        if (left == 0) {
            if (!ended) {
                end.verify();
                ended = true;
            }
            return null;
        }
        int wanted = (int) Math.min(left, buffer.length);
        if (stream.readNBytes(buffer, 0, wanted) < wanted) {
            throw new RequestException(RequestError.INCOMPLETE_BODY);
        }
        left -= wanted;
        return ByteBuffer.wrap(buffer, 0, wanted);
    }
}
