package io.coffer.gateway.store.payload;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.RequestBody;
import io.coffer.gateway.core.http.RequestBodyException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Reads a body without aws-chunked framing, and verifies its SHA-256 if the client signed one. */
final class PlainBody implements ObjectBody {
    private final RequestBody body;
    private final @Nullable String expectedHex;
    private final @Nullable RunningSha256 sha256;
    private long received;
    private boolean ended;

    /** @param expectedHex the body's SHA-256, or null if none was declared */
    PlainBody(RequestBody body, @Nullable String expectedHex) {
        this.body = body;
        this.expectedHex = expectedHex;
        this.sha256 = expectedHex == null ? null : new RunningSha256();
    }

    @Override
    public long length() {
        return body.length();
    }

    @Override
    public @Nullable ByteBuffer read() throws RequestException, IOException {
        if (ended) {
            return null;
        }
        ByteBuffer bytes;
        try {
            bytes = body.read();
        } catch (RequestBodyException e) {
            throw PayloadErrors.of(e);
        }
        if (bytes == null) {
            checkEnd();
            ended = true;
            return null;
        }
        received += bytes.remaining();
        if (sha256 != null) {
            sha256.update(bytes);
        }
        return bytes;
    }

    private void checkEnd() throws RequestException {
        if (body.length() >= 0 && received != body.length()) {
            throw PayloadErrors.wrongLength();
        }
        if (sha256 != null && expectedHex != null) {
            String computed = HexFormat.of().formatHex(sha256.digest());
            if (!computed.equals(expectedHex)) {
                throw new RequestException(RequestError.X_AMZ_CONTENT_SHA256_MISMATCH)
                        .with("ClientComputedContentSHA256", expectedHex)
                        .with("S3ComputedContentSHA256", computed);
            }
        }
    }
}
