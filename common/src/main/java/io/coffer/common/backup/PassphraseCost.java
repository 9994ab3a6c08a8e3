package io.coffer.common.backup;

import io.coffer.common.seal.Argon2;

/**
 * How much work Argon2id has with a passphrase, so that trying many takes long.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9106#section-4">RFC 9106, section 4</a>
 */
record PassphraseCost(int memoryKib, int passes, int lanes) {
    /** The RFC's second choice, for where memory is scarce: half a second. */
    static final PassphraseCost DEFAULT = new PassphraseCost(64 << 10, 3, 4);

    /** The least that Argon2id allows. */
    static final PassphraseCost LEAST = new PassphraseCost(8, 1, 1);

    /** More isn't asked for by any release; a damaged or forged header could ask for anything. */
    private static final int MAX_MEMORY_KIB = 64 << 10;

    private static final int MAX_PASSES = 64;
    private static final int MAX_LANES = 64;

    boolean isReasonable() {
        return lanes >= 1
                && lanes <= MAX_LANES
                && passes >= 1
                && passes <= MAX_PASSES
                && memoryKib >= 8 * lanes
                && memoryKib <= MAX_MEMORY_KIB;
    }

    byte[] derive(byte[] secret, byte[] salt, int bytes) {
        return new Argon2(memoryKib, passes, lanes).derive(secret, salt, bytes);
    }
}
