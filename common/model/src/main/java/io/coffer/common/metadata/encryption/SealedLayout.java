package io.coffer.common.metadata.encryption;

/**
 * Computes the lengths of encrypted runs. The ciphertext is as long as the plaintext and is followed by one tag for each block, so
 * offsets are the same with and without encryption.
 */
public final class SealedLayout {
    /** The size of a block, which is decrypted and authenticated as a whole. */
    public static final int BLOCK_BYTES = 64 << 10;

    /** A block's tag, in bytes. */
    public static final int TAG_BYTES = 16;

    private SealedLayout() {}

    /** The stored length of a run of {@code length} bytes, including its tags. */
    public static long sealedLength(long length) {
        return length + tagBytes(length);
    }

    /** The longest run that takes at most {@code sealed} bytes; exactly its length where {@code sealed} is a {@link #sealedLength}. */
    public static long openLength(long sealed) {
        return Math.max(0, sealed - TAG_BYTES * Math.ceilDiv(sealed, BLOCK_BYTES + TAG_BYTES));
    }

    public static long tagBytes(long length) {
        return TAG_BYTES * Math.ceilDiv(length, BLOCK_BYTES);
    }
}
