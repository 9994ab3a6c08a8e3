package io.coffer.gateway.store.tier;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.id.ExtentId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** The name and the bytes of an extent in a remote tier. It is a stored format: see {@code docs/internals/formats/tiers.md}. */
public record TierObject(ExtentId extent, long length) {

    static final int BLOCK = 64 << 10;

    private static final int FRAME = BLOCK + Integer.BYTES;
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}");

    /** Gives the stored bytes of an extent. */
    @FunctionalInterface
    public interface Source {
        /** Fills the buffer, which has at most the size of a pooled one. */
        void read(long position, ByteBuffer target) throws ChunkException, RequestException;

        /** Whether the bytes are verified only from their second reading on, so that those of the first must not be stored. */
        default boolean needsSecondPass() {
            return false;
        }
    }

    public static TierObject of(ExtentSlice slice) {
        return new TierObject(slice.extent(), slice.extentLength());
    }

    /** Empty for an object of another kind. */
    static Optional<TierObject> parse(TierBucket.Listed listed) {
        String name = listed.name();
        long length = listed.size() - Math.ceilDiv(listed.size(), FRAME) * Integer.BYTES;
        int dash = name.indexOf('-');
        return NAME.matcher(name).matches() && length > 0
                ? Optional.of(
                        new TierObject(ExtentId.parse(name.substring(dash + 1) + name.substring(0, dash)), length))
                : Optional.empty();
    }

    /** The random word comes first, so that the names spread over the remote's key space. */
    public String name() {
        return HexFormat.of().toHexDigits(extent.low()) + "-" + HexFormat.of().toHexDigits(extent.high());
    }

    long size() {
        return length + Math.ceilDiv(length, BLOCK) * Integer.BYTES;
    }

    /** The object's bytes. */
    InputStream encode(Source source) {
        return new Encoder(source);
    }

    /** Reads and verifies a range of the extent. */
    ByteBuffer read(TierBucket bucket, long position, int count)
            throws ChunkException, RemoteException, RequestException {
        long first = position / BLOCK;
        long end = Math.min(size(), Math.ceilDiv(position + count, BLOCK) * FRAME);
        byte[] bytes = bucket.get(name(), first * FRAME, (int) (end - first * FRAME));
        if (bytes.length != end - first * FRAME) {
            throw new ChunkException(ChunkError.CORRUPT, "the remote object " + name() + " is too short");
        }
        for (int block = 0; block * FRAME < bytes.length; block++) {
            int at = block * FRAME;
            int size = Math.min(FRAME, bytes.length - at) - Integer.BYTES;
            if (checksum(first + block, ByteBuffer.wrap(bytes, at, size))
                    != ByteBuffer.wrap(bytes).getInt(at + size)) {
                throw new ChunkException(
                        ChunkError.CORRUPT,
                        "block " + (first + block) + " of the remote object " + name() + " is damaged");
            }
            System.arraycopy(bytes, at, bytes, block * BLOCK, size);
        }
        return ByteBuffer.wrap(bytes).slice((int) (position % BLOCK), count);
    }

    /** Covers the place of the block too, so that a wrong object or range is noticed. */
    private int checksum(long block, ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(extent.low())
                .putLong(block)
                .flip());
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private final class Encoder extends InputStream {

        private final Source source;
        private final ByteBuffer piece = ByteBuffer.allocate((int) Math.min(length, BufferPool.DEFAULT_DATA_BYTES));
        private final ByteBuffer framed = ByteBuffer.allocate(
                        piece.capacity() + Math.ceilDiv(piece.capacity(), BLOCK) * Integer.BYTES)
                .flip();
        private long position;

        Encoder(Source source) {
            this.source = source;
        }

        @Override
        public int read() throws IOException {
            return fill() ? Byte.toUnsignedInt(framed.get()) : -1;
        }

        @Override
        public int read(byte[] target, int offset, int most) throws IOException {
            if (!fill()) {
                return -1;
            }
            int count = Math.min(most, framed.remaining());
            framed.get(target, offset, count);
            return count;
        }

        /** Returns false at the end. */
        private boolean fill() throws IOException {
            if (!framed.hasRemaining() && position < length) {
                int count = (int) Math.min(piece.capacity(), length - position);
                try {
                    source.read(position, piece.clear().limit(count));
                } catch (RequestException e) {
                    throw new ChunkException(ChunkError.UNAVAILABLE, String.valueOf(e.getMessage()), e);
                }
                framed.clear();
                for (int at = 0; at < count; at += BLOCK) {
                    ByteBuffer block = piece.slice(at, Math.min(BLOCK, count - at));
                    framed.put(block.duplicate()).putInt(checksum((position + at) / BLOCK, block));
                }
                framed.flip();
                position += count;
            }
            return framed.hasRemaining();
        }
    }
}
