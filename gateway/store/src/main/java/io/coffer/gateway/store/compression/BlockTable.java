package io.coffer.gateway.store.compression;

import static io.coffer.gateway.store.compression.BlockCodec.BLOCK_BYTES;

import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.encryption.SealedLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Says where the blocks of a compressed extent lie. It is stored before them, and has at most 4 KiB. "Stored" positions are those of the
 * extent before encryption, and "plain" ones those of the client's bytes in it. The layout is in {@code docs/internals/formats/compressed-data.md}. Immutable.
 */
public final class BlockTable {
    private static final int ENTRY_BYTES = Integer.BYTES;
    private static final int BUFFER_BYTES = BufferPool.DEFAULT_DATA_BYTES;

    /** Where each block begins, and as the last entry where the last one ends. */
    private final int[] starts;

    private final int plainLength;

    /**
     * Whole blocks that fit into one buffer, both stored and inflated, and the plain bytes that are wanted of them.
     *
     * @param endBlock the block behind the last one
     */
    public record Span(
            int firstBlock, int endBlock, int storedStart, int storedLength, int plainStart, int plainLength) {}

    private BlockTable(int[] starts, int plainLength) {
        this.starts = starts;
        this.plainLength = plainLength;
    }

    /** The bytes of the table of an extent with so many plain bytes. One of a single block has none. */
    public static int length(long plainLength) {
        return (blocks(plainLength) - 1) * ENTRY_BYTES;
    }

    private static int blocks(long plainLength) {
        return Math.toIntExact(Math.ceilDiv(plainLength, BLOCK_BYTES));
    }

    /** The table that goes before these stored blocks. */
    static ByteBuffer encode(List<byte[]> blocks) {
        ByteBuffer table = ByteBuffer.allocate((blocks.size() - 1) * ENTRY_BYTES);
        int start = table.capacity();
        for (byte[] block : blocks.subList(0, blocks.size() - 1)) {
            start += block.length;
            table.putInt(start);
        }
        return table.flip();
    }

    /**
     * Reads a table of {@link #length} bytes, and consumes them.
     *
     * @param storedLength the bytes of the table and all blocks
     * @throws IOException if blocks cannot lie where it says
     */
    public static BlockTable decode(ByteBuffer table, long plainLength, long storedLength) throws IOException {
        int blocks = blocks(plainLength);
        int[] starts = new int[blocks + 1];
        starts[0] = length(plainLength);
        for (int block = 0; block < blocks; block++) {
            long end = block == blocks - 1 ? storedLength : table.getInt();
            long bytes = end - starts[block];
            if (bytes <= BlockCodec.CHECKSUM_BYTES || bytes > BlockCodec.MAX_STORED_BYTES) {
                throw new IOException("the table gives block " + block + " a length of " + bytes);
            }
            starts[block + 1] = (int) end;
        }
        return new BlockTable(starts, (int) plainLength);
    }

    /** The blocks that hold the plain bytes from {@code position} on: {@code most} bytes, or as many as one buffer takes. */
    public Span spanAt(long position, long most) {
        int first = (int) (position / BLOCK_BYTES);
        int last = Math.min(blocks(position + most), first + BUFFER_BYTES / BLOCK_BYTES);
        int end = first + 1;
        // An encrypted range is read from the border of a sealed block on, and has to fit as well.
        int readFrom = starts[first] - starts[first] % SealedLayout.BLOCK_BYTES;
        while (end < last && starts[end + 1] - readFrom <= BUFFER_BYTES) {
            end++;
        }
        int length = (int) Math.min(most, (long) end * BLOCK_BYTES - position);
        return new Span(first, end, starts[first], starts[end] - starts[first], (int) position, length);
    }

    /**
     * Replaces the stored bytes of a span by its plain bytes.
     *
     * @param buffer has the first between its position and its limit, and afterwards the second
     * @throws IOException if a block is damaged; the buffer's content means nothing then
     */
    public void inflate(Span span, ByteBuffer buffer) throws IOException {
        int base = span.firstBlock() * BLOCK_BYTES;
        try (BlockCodec codec = BlockCodec.borrow()) {
            byte[] stored = codec.setAside(buffer);
            buffer.clear();
            for (int block = span.firstBlock(); block < span.endBlock(); block++) {
                int at = block * BLOCK_BYTES;
                ByteBuffer plain = buffer.slice(at - base, Math.min(BLOCK_BYTES, plainLength - at));
                codec.decode(
                        block, stored, starts[block] - span.storedStart(), starts[block + 1] - starts[block], plain);
            }
        } catch (LinkageError e) {
            throw new IOException("the Zstandard library cannot be loaded", e);
        }
        int skipped = span.plainStart() - base;
        buffer.limit(skipped + span.plainLength()).position(skipped);
    }
}
