package io.coffer.gateway.store.object;

import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.compression.BlockTable;
import io.coffer.gateway.store.extent.ExtentRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds and inflates the pieces of the compressed slices of one read. It keeps the table of the extent that it is at, and nothing else from one
 * piece to the next, so a client that pauses holds no more memory than with other objects. Used by one thread.
 */
final class CompressedReads {
    private @Nullable ExtentSlice current;
    private @Nullable BlockTable table;

    /** Reads and decrypts a range of the stored bytes of a compressed slice's extent. */
    @FunctionalInterface
    interface Source {
        PooledBuffer read(ExtentSlice slice, long start, int length) throws RequestException, IOException;
    }

    /** The table and all blocks of a compressed slice's extent, as a slice that is read and decrypted like any other. */
    static ExtentSlice stored(ExtentSlice slice) {
        long length = slice.seal().isNone() ? slice.extentLength() : SealedLayout.openLength(slice.extentLength());
        return slice.stored().cut(0, length).withSeal(slice.seal());
    }

    /** A buffer with up to {@code most} plain bytes from {@code offset} inside the slice on. */
    PooledBuffer read(ExtentSlice slice, long offset, int most, Source source) throws RequestException, IOException {
        ExtentSlice stored = stored(slice);
        BlockTable blocks = table;
        if (blocks == null || !stored.equals(current)) {
            blocks = readTable(slice, source);
            table = blocks;
            current = stored;
        }
        BlockTable.Span span = spanAt(blocks, slice, offset, most);
        PooledBuffer buffer = source.read(slice, span.storedStart(), span.storedLength());
        boolean inflated = false;
        try {
            blocks.inflate(span, buffer.buffer());
            inflated = true;
            return buffer;
        } catch (IOException e) {
            throw damaged(slice, e);
        } finally {
            if (!inflated) {
                buffer.close();
            }
        }
    }

    private static BlockTable readTable(ExtentSlice slice, Source source) throws RequestException, IOException {
        ExtentSlice stored = stored(slice);
        int length = BlockTable.length(slice.plainLength());
        if (length >= stored.length()) {
            throw damaged(slice, new IOException("it is shorter than its table"));
        }
        try (PooledBuffer bytes = length == 0 ? null : source.read(slice, 0, length)) {
            try {
                return BlockTable.decode(
                        bytes == null ? ByteBuffer.allocate(0) : bytes.buffer(), slice.plainLength(), stored.length());
            } catch (IOException e) {
                throw damaged(slice, e);
            }
        }
    }

    private static IOException damaged(ExtentSlice slice, IOException cause) {
        return new IOException("compressed extent " + slice.extent() + ": " + cause.getMessage(), cause);
    }

    private static BlockTable.Span spanAt(BlockTable blocks, ExtentSlice slice, long offset, int most) {
        return blocks.spanAt(slice.offset() + offset, Math.min(most, slice.length() - offset));
    }

    /**
     * Adds the reads for a slice from {@code offset} on to a plan, until it has about {@code count}. Behind a table that was not read yet nothing
     * can be planned.
     *
     * @return whether the plan may go on with the next run
     */
    boolean plan(ExtentSlice slice, long offset, boolean hasTags, List<ExtentRange> ranges, int count) {
        ExtentSlice stored = stored(slice);
        BlockTable blocks = table;
        if (blocks == null || !stored.equals(current)) {
            int tableLength = BlockTable.length(slice.plainLength());
            // An extent without a table is a single block, which is read as a whole.
            long length = tableLength == 0 ? stored.length() : tableLength;
            if (length > Math.min(stored.length(), BufferPool.DEFAULT_DATA_BYTES)) {
                return false;
            }
            PieceLayout.ofCompressed(slice, 0, (int) length, hasTags).addTo(ranges);
            return tableLength == 0;
        }
        boolean tags = hasTags;
        for (long at = offset; at < slice.length() && ranges.size() < count; ) {
            BlockTable.Span span = spanAt(blocks, slice, at, BufferPool.DEFAULT_DATA_BYTES);
            PieceLayout piece = PieceLayout.ofCompressed(slice, span.storedStart(), span.storedLength(), tags);
            piece.addTo(ranges);
            tags |= piece.tags() != null;
            at += span.plainLength();
        }
        return true;
    }
}
