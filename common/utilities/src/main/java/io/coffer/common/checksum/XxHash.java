package io.coffer.common.checksum;

import com.dynatrace.hash4j.hashing.HashStream128;
import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;

/** The xxHash family as S3 uses it: with seed 0, and with the most significant byte first. */
final class XxHash implements Checksummer {
    /** The library reads arrays, so buffers are copied in pieces that stay in the processor's first cache. */
    private static final int PIECE_BYTES = 8 * 1024;

    private final HashStream64 stream;
    private final byte[] piece = new byte[PIECE_BYTES];

    private XxHash(HashStream64 stream) {
        this.stream = stream;
    }

    static XxHash xxh64() {
        return new XxHash(Hashing.xxh64().hashStream());
    }

    static XxHash xxh3() {
        return new XxHash(Hashing.xxh3_64().hashStream());
    }

    static XxHash xxh128() {
        return new XxHash(Hashing.xxh3_128().hashStream());
    }

    @Override
    public void update(ByteBuffer data) {
        while (data.hasRemaining()) {
            int length = Math.min(data.remaining(), piece.length);
            data.get(piece, 0, length);
            update(piece, 0, length);
        }
    }

    @Override
    public void update(byte[] data, int offset, int length) {
        stream.putBytes(data, offset, length);
    }

    @Override
    public byte[] digest() {
        ByteBuffer digest = ByteBuffer.allocate(stream.getHashBitSize() / Byte.SIZE);
        if (stream instanceof HashStream128 wide) {
            HashValue128 value = wide.get();
            digest.putLong(value.getMostSignificantBits()).putLong(value.getLeastSignificantBits());
        } else {
            digest.putLong(stream.getAsLong());
        }
        reset();
        return digest.array();
    }

    @Override
    public void reset() {
        stream.reset();
    }
}
