package io.coffer.gateway.store.object;

import io.coffer.common.erasure.Striping;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.store.extent.ExtentRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The ranges of an extent that must be read for one piece of an object. A piece ends on a multiple of a buffer's size
 * inside the extent, where reads are cheapest. An encrypted piece is read in whole blocks. The tags of its slice come
 * with it where they lie just behind it, and otherwise in a read of their own before the slice's first piece.
 *
 * @param start the piece's position in the extent
 * @param length the piece's length
 * @param stored the range that holds the piece
 * @param tags the tags of the slice, if they are needed before it
 */
record PieceLayout(
        long start,
        int length,
        ExtentRange stored,
        @Nullable ExtentRange tags) {
    private static final int BLOCK = SealedLayout.BLOCK_BYTES;
    private static final int TAG = SealedLayout.TAG_BYTES;
    private static final int FULL = BufferPool.DEFAULT_DATA_BYTES;

    /**
     * The piece at {@code offset} inside the slice.
     *
     * @param most bytes of the piece
     * @param hasTags whether the slice's tags were read already
     */
    static PieceLayout at(ExtentSlice slice, long offset, int most, boolean hasTags) {
        long start = slice.offset() + offset;
        int length = (int) Math.min(Math.min(FULL - start % FULL, most), slice.length() - offset);
        return of(slice, start, length, hasTags);
    }

    /** The piece with exactly these bytes of the extent. If they are encrypted, the blocks that they touch must fit into a buffer. */
    static PieceLayout of(ExtentSlice slice, long start, int length, boolean hasTags) {
        if (slice.seal().isNone()) {
            return new PieceLayout(start, length, new ExtentRange(slice, start, length), null);
        }
        long openLength = SealedLayout.openLength(slice.extentLength());
        long from = start - start % BLOCK;
        long to = Math.min(openLength, Math.ceilDiv(start + length, BLOCK) * BLOCK);
        ExtentRange tags = null;
        if (!hasTags && reachesTags(slice, from, to)) {
            to = slice.extentLength();
        } else if (!hasTags) {
            long first = slice.offset() / BLOCK;
            int count = (int) (Math.ceilDiv(slice.offset() + slice.length(), BLOCK) - first);
            tags = new ExtentRange(slice, openLength + first * TAG, count * TAG);
        }
        return new PieceLayout(start, length, new ExtentRange(slice, from, (int) (to - from)), tags);
    }

    /** Whether it is cheaper to read on to the end of the extent. Tags that begin a row of a code are spread over all its chunks. */
    private static boolean reachesTags(ExtentSlice slice, long from, long to) {
        long openLength = SealedLayout.openLength(slice.extentLength());
        if (slice.extentLength() <= BufferPool.DEFAULT_BUFFER_BYTES) {
            return to == openLength || openLength <= 2 * BLOCK;
        }
        return to == openLength
                && openLength % Striping.CELL_BYTES != 0
                && slice.extentLength() - from <= BufferPool.DEFAULT_BUFFER_BYTES;
    }

    /** The same for a piece of a compressed slice. Its range names the whole extent, although the reader may want little of it. */
    static PieceLayout ofCompressed(ExtentSlice slice, long start, int length, boolean hasTags) {
        PieceLayout piece = of(CompressedReads.stored(slice), start, length, hasTags);
        ExtentRange range = piece.stored;
        long wanted = slice.length() * slice.extentLength() / slice.plainLength();
        if (!slice.seal().isNone()) {
            // Neighbouring pieces share an encrypted block, which a run sends only once. So they must not begin one.
            wanted = Math.min(wanted, range.of().length() - 1);
        }
        return new PieceLayout(
                start, length, new ExtentRange(range.of(), range.position(), range.length(), wanted), piece.tags);
    }

    /** Adds the ranges to be read for this piece, in their order. */
    void addTo(List<ExtentRange> ranges) {
        if (tags != null) {
            ranges.add(tags);
        }
        ranges.add(stored);
    }
}
