package io.coffer.common.erasure;

import io.coffer.common.cluster.ProtectionScheme;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Cells and codes for tests. */
final class Rows {
    private Rows() {}

    static ErasureCode code(int data, int parity, Kernel kernel) {
        return new ErasureCode(new ProtectionScheme.ErasureCoded(data, parity), kernel);
    }

    /** Direct cells, filled one after the other with the top bytes of {@code x = 1664525 x + 1013904223}, where x starts as 1. */
    static ByteBuffer[] cells(int count, int length) {
        ByteBuffer[] cells = new ByteBuffer[count];
        int x = 1;
        for (int i = 0; i < count; i++) {
            cells[i] = ByteBuffer.allocateDirect(length + 128).alignedSlice(64).slice(0, length);
            for (int at = 0; at < length; at++) {
                x = x * 1664525 + 1013904223;
                cells[i].put(at, (byte) (x >>> 24));
            }
        }
        return cells;
    }

    /** The data cells, followed by their parity. */
    static ByteBuffer[] encoded(int data, int parity, int length, Kernel kernel) {
        ByteBuffer[] row = cells(data + parity, length);
        code(data, parity, kernel).encode(Arrays.copyOf(row, data), Arrays.copyOfRange(row, data, row.length));
        return row;
    }

    static ByteBuffer[] pick(ByteBuffer[] row, int[] indexes) {
        return Arrays.stream(indexes).mapToObj(index -> row[index]).toArray(ByteBuffer[]::new);
    }
}
