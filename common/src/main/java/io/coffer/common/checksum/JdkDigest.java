package io.coffer.common.checksum;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.Objects;

/** A message digest of the JDK, without the look for its provider that {@link MessageDigest#getInstance} does each time. */
final class JdkDigest implements Checksummer {
    /** Never fed, so that cloning them is safe from any thread. */
    private static final Map<String, MessageDigest> FRESH =
            Map.of("MD5", make("MD5"), "SHA-1", make("SHA-1"), "SHA-256", make("SHA-256"), "SHA-512", make("SHA-512"));

    private final MessageDigest digest;

    private JdkDigest(MessageDigest digest) {
        this.digest = digest;
    }

    /** @param algorithm one of those above */
    static JdkDigest of(String algorithm) {
        try {
            return new JdkDigest(
                    (MessageDigest) Objects.requireNonNull(FRESH.get(algorithm)).clone());
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("this JDK's " + algorithm + " can't be cloned", e);
        }
    }

    private static MessageDigest make(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK has no " + algorithm, e);
        }
    }

    @Override
    public void update(ByteBuffer data) {
        digest.update(data);
    }

    @Override
    public void update(byte[] data, int offset, int length) {
        digest.update(data, offset, length);
    }

    @Override
    public byte[] digest() {
        return digest.digest();
    }

    @Override
    public void reset() {
        digest.reset();
    }
}
