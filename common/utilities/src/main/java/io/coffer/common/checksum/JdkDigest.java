package io.coffer.common.checksum;

import java.nio.ByteBuffer;
import java.security.MessageDigest;

/** A message digest of the JDK as a checksummer. */
final class JdkDigest implements Checksummer {
    private final MessageDigest digest;

    JdkDigest(Digests algorithm) {
        this.digest = algorithm.create();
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
