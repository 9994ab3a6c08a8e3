package io.coffer.common.metadata.encryption;

import com.google.protobuf.ByteString;
import io.coffer.common.codec.Messages;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The data needed to decrypt bytes, apart from the wrapping key that it names. Only gateways look inside, except to
 * find out which key has wrapped it. It accompanies its bytes wherever they are shared. Layout:
 * {@code docs/internals/formats/encrypted-data.md}.
 *
 * @param bytes none for bytes that aren't encrypted
 */
public record Seal(ByteBuffer bytes) {
    /** The seal of unencrypted bytes. */
    public static final Seal NONE = new Seal(ByteBuffer.allocate(0));

    /** The second byte of a seal whose data key was first wrapped before a renewal, and wrapped again after it. */
    public static final byte EXPOSED = 2;

    private static final byte VERSION = 1;
    private static final byte DERIVED = 2;
    private static final int DERIVED_BYTES = 1 + 2 * Long.BYTES;
    private static final int KEY = 2;
    private static final int WRAPPER_END = KEY + 2 * Long.BYTES + Integer.BYTES;

    public Seal {
        bytes = bytes.asReadOnlyBuffer();
    }

    /**
     * The seal of the encrypted copy of stored plaintext. It holds no wrapped key, so a restore can make it again.
     *
     * @param origin the origin of the plaintext, which the copy keeps
     * @param length the stored length of the plaintext, without the tags that the copy adds
     */
    public static Seal derived(long origin, long length) {
        return new Seal(ByteBuffer.allocate(DERIVED_BYTES)
                .put(DERIVED)
                .putLong(origin)
                .putLong(length)
                .flip());
    }

    public boolean isDerived() {
        return bytes.remaining() == DERIVED_BYTES && bytes.get(bytes.position()) == DERIVED;
    }

    public boolean isNone() {
        return !bytes.hasRemaining();
    }

    /** Which key of the key store has wrapped it; null for none, a derived seal, or a customer's key. */
    public @Nullable Wrapper wrapper() {
        int at = bytes.position();
        if (bytes.remaining() < WRAPPER_END
                || bytes.get(at) != VERSION
                || (bytes.get(at + 1) != 0 && bytes.get(at + 1) != EXPOSED)) {
            return null;
        }
        return new Wrapper(
                new UUID(bytes.getLong(at + KEY), bytes.getLong(at + KEY + Long.BYTES)),
                bytes.getInt(at + WRAPPER_END - Integer.BYTES));
    }

    /** Whether the data key is older than a renewal, although the version that wraps it is not. */
    public boolean hasExposedKey() {
        return wrapper() != null && bytes.get(bytes.position() + 1) == EXPOSED;
    }

    /** Whether the data key was wrapped by a version of this key before the given one. */
    public boolean isBefore(UUID key, int version) {
        Wrapper wrapper = wrapper();
        return wrapper != null && wrapper.key().equals(key) && wrapper.version() < version;
    }

    /** A version of a key of the key store. */
    public record Wrapper(UUID key, int version) {}

    ByteString toMessage() {
        return Messages.wrap(bytes);
    }

    /** Copies the bytes, because a seal stays in memory longer than the message that carried it. */
    public static Seal fromMessage(ByteString bytes) {
        return bytes.isEmpty() ? Seal.NONE : new Seal(ByteBuffer.wrap(bytes.toByteArray()));
    }
}
