package io.coffer.gateway.api.swift;

import io.coffer.common.checksum.Checksummer;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.CopyingSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects a response's body in a buffer that has room for it, hashes it, or drops it. */
final class MemorySink implements CopyingSink {
    private final @Nullable ByteBuffer collected;
    private final @Nullable Checksummer checksummer;
    private boolean finished;

    MemorySink(ByteBuffer collected) {
        this(collected, null);
    }

    private MemorySink(@Nullable ByteBuffer collected, @Nullable Checksummer checksummer) {
        this.collected = collected;
        this.checksummer = checksummer;
    }

    static MemorySink into(Checksummer checksummer) {
        return new MemorySink(null, checksummer);
    }

    static MemorySink discarding() {
        return new MemorySink(null, null);
    }

    ByteBuffer bytes() throws RequestException {
        requireFinished();
        return Objects.requireNonNull(collected).duplicate().flip();
    }

    /** ServiceUnavailable unless the whole body has come. */
    void requireFinished() throws RequestException {
        if (!finished) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE)
                    .because("an object could not be read to its end");
        }
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        if (checksummer != null) {
            checksummer.update(bytes.duplicate());
        }
        if (collected != null) {
            if (bytes.remaining() > collected.remaining()) {
                throw new IOException("the body is longer than expected");
            }
            collected.put(bytes.duplicate());
        }
    }

    @Override
    public void finish() {
        finished = true;
    }
}
