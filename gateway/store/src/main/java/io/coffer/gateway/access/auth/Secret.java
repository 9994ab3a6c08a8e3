package io.coffer.gateway.access.auth;

import io.coffer.common.checksum.Digests;
import io.coffer.common.text.SecretText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/** A secret access key. {@link #toString} does not reveal it, and comparisons take constant time. */
public final class Secret {
    private static final int HASH_BYTES = 12;

    private final byte[] bytes;

    private Secret(byte[] bytes) {
        this.bytes = bytes;
    }

    public static Secret of(String text) {
        return new Secret(text.getBytes(StandardCharsets.UTF_8));
    }

    static Secret ofBytes(byte[] bytes) {
        return new Secret(bytes.clone());
    }

    /** For the crypto beside it; not to be changed. */
    byte[] bytes() {
        return bytes;
    }

    /** Tells this secret from others at every site. Store it only sealed, because it confirms a guess. */
    public String hash() {
        return HexFormat.of().formatHex(Digests.SHA_256.create().digest(bytes), 0, HASH_BYTES);
    }

    /** For the few protocols that need the secret itself. */
    public String reveal() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** A secret of white space alone stays, so that an empty one never equals it. */
    Secret stripped() {
        return of(SecretText.candidates(reveal()).getFirst());
    }

    boolean is(String text) {
        return MessageDigest.isEqual(bytes, text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Secret secret && MessageDigest.isEqual(bytes, secret.bytes);
    }

    /** The same for all secrets, so that a hash code gives nothing away. */
    @Override
    public int hashCode() {
        return 0;
    }

    @Override
    public String toString() {
        return "Secret[hidden]";
    }
}
