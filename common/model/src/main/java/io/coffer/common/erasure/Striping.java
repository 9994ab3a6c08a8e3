package io.coffer.common.erasure;

/**
 * Maps the bytes of an extent to the chunks of an erasure code. The extent is cut into rows of {@code data} cells, and cell
 * {@code i} of every row belongs to chunk {@code i}. The cells of the last row shrink so that it needs fewer than {@code data} bytes
 * of zero padding. All chunks of an extent, including parity, therefore have the same length, and none is empty.
 *
 * <p>This layout is a stored format: see {@code docs/internals/formats/erasure-code.md}.
 *
 * @param data the number of chunks that hold the extent's own bytes
 */
public record Striping(long extentLength, int data) {
    /** The length of each cell of a full row. It equals a gateway's buffer, so that a piece of a download is one read of one disk. */
    public static final int CELL_BYTES = 256 * 1024;

    public Striping {
        if (extentLength < 1 || data < 1) {
            throw new IllegalArgumentException(extentLength + " bytes in " + data + " chunks");
        }
    }

    /**
     * The place of a byte, and the rest of its cell.
     *
     * @param index the index of the chunk that holds the byte
     * @param chunkOffset the byte's offset in that chunk
     * @param cellOffset the byte's offset in its cell
     * @param left bytes from this one to the end of the cell
     */
    public record Place(int index, long chunkOffset, int cellOffset, int left) {}

    /** The length of every chunk. */
    public long chunkLength() {
        return Math.ceilDiv(extentLength, data);
    }

    /** The number of zeros behind the extent that fill the last row. */
    public int padding() {
        return (int) (chunkLength() * data - extentLength);
    }

    /** The number of a chunk's bytes that belong before a position of the extent. */
    public long bytesBefore(int index, long position) {
        if (position == 0) {
            return 0;
        }
        Place last = locate(position - 1);
        if (index == last.index()) {
            return last.chunkOffset() + 1;
        }
        return index < last.index() ? last.chunkOffset() + last.left() : last.chunkOffset() - last.cellOffset();
    }

    /** Finds a byte of the extent, or of the padding behind it. */
    public Place locate(long position) {
        if (position < 0 || position >= chunkLength() * data) {
            throw new IllegalArgumentException("byte " + position + " of " + this);
        }
        long rowBytes = (long) data * CELL_BYTES;
        long rowOffset = position / rowBytes * CELL_BYTES;
        int cell = (int) Math.min(CELL_BYTES, chunkLength() - rowOffset);
        int inRow = (int) (position % rowBytes);
        int inCell = inRow % cell;
        return new Place(inRow / cell, rowOffset + inCell, inCell, cell - inCell);
    }
}
