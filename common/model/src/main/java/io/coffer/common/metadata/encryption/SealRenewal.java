package io.coffer.common.metadata.encryption;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Replacement seals for the runs of one row. They hold the same data keys, rewrapped.
 *
 * @param row its key, as {@link SealedRow} names it
 * @param seals at least one
 */
public record SealRenewal(SealTable table, ByteBuffer row, List<Pair> seals) {
    public SealRenewal {
        row = row.asReadOnlyBuffer();
        seals = List.copyOf(seals);
    }

    /**
     * A seal and its replacement.
     *
     * @param before the seal to replace, which must equal the stored one byte for byte
     */
    public record Pair(Seal before, Seal after) {}
}
