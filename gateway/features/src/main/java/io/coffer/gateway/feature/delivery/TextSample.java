package io.coffer.gateway.feature.delivery;

import io.coffer.common.io.PooledBuffer;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;

/** Collects the beginning of a text to tell whether it is UTF-8. Browsers guess the older character sets, but never this one. */
final class TextSample implements ResponseSink {
    static final int MAX_BYTES = 16 << 10;

    private final ByteBuffer sample = ByteBuffer.allocate(MAX_BYTES);

    private TextSample() {}

    /** Reads and closes a body of at most {@link #MAX_BYTES}, which may end within a character. */
    static boolean isUtf8(S3Response.Body beginning) {
        try (beginning;
                TextSample text = new TextSample()) {
            beginning.writeTo(text);
            ByteBuffer bytes = text.sample.flip();
            return !StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(bytes, CharBuffer.allocate(bytes.remaining()), false)
                    .isError();
        } catch (IOException _) {
            // The answer reads the same bytes, and reports the failure.
            return false;
        }
    }

    @Override
    public void write(PooledBuffer buffer) {
        try (buffer) {
            write(buffer.buffer());
        }
    }

    @Override
    public void write(ByteBuffer bytes) {
        sample.put(bytes.duplicate());
    }

    @Override
    public void flush() {}

    @Override
    public void finish() {}

    @Override
    public void close() {}
}
