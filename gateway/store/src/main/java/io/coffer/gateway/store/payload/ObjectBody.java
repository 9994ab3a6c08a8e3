package io.coffer.gateway.store.payload;

import io.coffer.gateway.core.error.RequestException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that a client wants to store, without aws-chunked framing. {@link #read} returns null only after the declared length,
 * hash, chunk signatures and trailer signature have all been verified.
 */
public interface ObjectBody {
    /** Bytes of the decoded body; -1 when the client didn't say. */
    long length();

    /** Whether {@link #length} is only a bound: the verified end may come earlier. */
    default boolean mayBeShorter() {
        return false;
    }

    /** The least length that the body can have if it is valid. */
    default long minLength() {
        return mayBeShorter() ? 0 : Math.max(0, length());
    }

    /**
     * The next bytes, at least one, or null at the verified end. Lent until the next call.
     *
     * @throws RequestException the exact refusal: SignatureDoesNotMatch, XAmzContentSHA256Mismatch, IncompleteBody, …
     * @throws IOException if the connection is gone
     */
    @Nullable
    ByteBuffer read() throws RequestException, IOException;

    /** A trailing header's value (lower-case name), after {@link #read} returned null; null when there was none. */
    default @Nullable String trailer(String name) {
        return null;
    }
}
