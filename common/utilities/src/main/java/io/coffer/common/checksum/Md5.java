package io.coffer.common.checksum;

import java.nio.ByteBuffer;

/** Computes MD5, which S3 needs for the ETag and Content-MD5. It gives no protection against an attacker. */
public final class Md5 {
    public static final int DIGEST_BYTES = 16;

    private static final Md5Lanes LANES = new Md5Lanes(Md5Lanes::fewestStreams, HashThreads.forThisMachine());

    private Md5() {}

    /** Returns a plain MD5, for short inputs or a single stream. */
    public static Checksummer newChecksummer() {
        return new JdkDigest(Digests.MD5);
    }

    /**
     * Returns an MD5 for an object that may be hashed while others are. From three to six concurrent streams on,
     * depending on the processor, they are hashed together in vector lanes; with many streams that costs a quarter as
     * much. Pass the bytes as they arrive, about 64 KiB at a time.
     *
     * @param expectedBytes the approximate length; {@link Long#MAX_VALUE} if it is unknown
     */
    public static Md5Stream newStream(long expectedBytes) {
        return LANES.newStream(expectedBytes);
    }

    /** A short stream, which its owner hashes. */
    static final class Alone implements Md5Stream {
        private final Checksummer checksummer = newChecksummer();

        @Override
        public void update(ByteBuffer data) {
            checksummer.update(data);
        }

        @Override
        public void update(byte[] data, int offset, int length) {
            checksummer.update(data, offset, length);
        }

        @Override
        public byte[] digest() {
            return checksummer.digest();
        }

        @Override
        public void reset() {
            checksummer.reset();
        }

        @Override
        public void close() {}
    }
}
