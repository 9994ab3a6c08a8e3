package io.coffer.common.metadata.object;

/**
 * The place of a small extent's bytes in a pack. See {@code docs/internals/formats/rewritten-data.md}.
 *
 * @param packLength the length of the whole pack
 * @param start the position of the bytes in the pack
 * @param origin the low word of the id of the extent that first held the bytes, by which a restore recognises them
 */
public record Packing(int packLength, int start, long origin) {
    public Packing {
        if (start < 0 || start >= packLength) {
            throw new IllegalArgumentException("byte " + start + " of a pack of " + packLength);
        }
    }
}
