package io.coffer.gateway.access.auth;

import io.coffer.common.checksum.Digests;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * A key of HMAC-SHA-256 (RFC 2104) with both padded key blocks hashed beforehand: a signature costs two hash finishes and no
 * key schedule. Immutable: the two digests are only cloned, never fed.
 */
final class HmacKey {
    private static final int BLOCK_BYTES = 64;

    private final MessageDigest inner;
    private final MessageDigest outer;

    HmacKey(byte[] key) {
        byte[] block = Arrays.copyOf(
                key.length > BLOCK_BYTES ? Digests.SHA_256.create().digest(key) : key, BLOCK_BYTES);
        this.inner = primed(block, (byte) 0x36);
        this.outer = primed(block, (byte) 0x5c);
    }

    private static MessageDigest primed(byte[] block, byte pad) {
        byte[] padded = new byte[BLOCK_BYTES];
        for (int i = 0; i < BLOCK_BYTES; i++) {
            padded[i] = (byte) (block[i] ^ pad);
        }
        MessageDigest digest = Digests.SHA_256.create();
        digest.update(padded);
        return digest;
    }

    byte[] sign(byte[] message) {
        byte[] hash = Digests.copy(inner).digest(message);
        return Digests.copy(outer).digest(hash);
    }

    /** @param message whose characters are bytes, as on the wire */
    byte[] sign(String message) {
        return sign(message.getBytes(StandardCharsets.ISO_8859_1));
    }
}
