package io.coffer.common.backup;

import io.coffer.common.seal.Argon2;

/**
 * The cost parameters of Argon2id, which make it slow to guess a passphrase.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9106#section-4">RFC 9106, section 4</a>
 */
record PassphraseCost(int memoryKib, int passes, int lanes) {
    /** The RFC's recommendation for hosts with little memory. It takes about half a second. */
    static final PassphraseCost DEFAULT = new PassphraseCost(64 << 10, 3, 4);

    /** The least that Argon2id allows. */
    static final PassphraseCost LEAST = new PassphraseCost(8, 1, 1);

    /** No release writes higher costs. The limits keep a damaged or forged header from exhausting the host. */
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
