package io.coffer.common.erasure;

import io.coffer.common.cluster.ProtectionScheme;
import java.nio.ByteBuffer;

/**
 * A systematic Reed-Solomon code over GF(256) with a Cauchy matrix: any {@code data} of its cells give all the others. Immutable and
 * thread-safe.
 *
 * <p>Every method works on the remaining bytes of its buffers, which must be equally many, and changes no position or limit.
 */
public final class ErasureCode {
    private static final int[] LOG = new int[256];
    private static final int[] EXP = new int[510];

    static {
        for (int i = 0, x = 1; i < 255; i++, x = x << 1 ^ (x >= 0x80 ? 0x11d : 0)) {
            EXP[i] = x;
            EXP[i + 255] = x;
            LOG[x] = i;
        }
    }

    private final int data;

    private ErasureCode(int data) {
        this.data = data;
    }

    /** The code of a scheme; cheap enough to be asked for each extent. */
    public static ErasureCode of(ProtectionScheme.ErasureCoded scheme) {
        return new ErasureCode(scheme.data());
    }

    /** Computes the parity cells of a row from all its data cells. */
    public void encode(ByteBuffer[] cells, ByteBuffer[] parity) {
        for (int index = 0; index < data; index++) {
            addToParity(index, cells[index], parity);
        }
    }

    /** Adds one data cell to the parity of its row, for callers that get the cells one by one. Cell 0 overwrites what the parity held. */
    public void addToParity(int index, ByteBuffer cell, ByteBuffer[] parity) {
        for (int row = 0; row < parity.length; row++) {
            add(coefficient(data + row, index), cell, parity[row], index == 0);
        }
    }

    /**
     * Computes any cell of a row, data or parity, from {@code data} others.
     *
     * @param sources the distinct indexes of {@code cells}, in any order
     */
    public void rebuild(int[] sources, ByteBuffer[] cells, int wanted, ByteBuffer into) {
        int[][] system = new int[data][data + 1];
        for (int column = 0; column < data; column++) {
            for (int i = 0; i < data; i++) {
                system[column][i] = coefficient(sources[i], column);
            }
            system[column][data] = coefficient(wanted, column);
        }
        for (int i = 0; i < data; i++) {
            int pivot = i;
            while (system[pivot][i] == 0) {
                pivot++;
            }
            int[] row = system[pivot];
            system[pivot] = system[i];
            system[i] = row;
            int scale = EXP[255 - LOG[row[i]]];
            for (int j = 0; j <= data; j++) {
                row[j] = times(row[j], scale);
            }
            for (int other = 0; other < data; other++) {
                int factor = other == i ? 0 : system[other][i];
                for (int j = 0; j <= data; j++) {
                    system[other][j] ^= times(factor, row[j]);
                }
            }
        }
        for (int i = 0; i < data; i++) {
            add(system[i][data], cells[i], into, i == 0);
        }
    }

    private int coefficient(int row, int column) {
        return row >= data ? EXP[255 - LOG[row ^ column]] : row == column ? 1 : 0;
    }

    private static int times(int a, int b) {
        return a == 0 || b == 0 ? 0 : EXP[LOG[a] + LOG[b]];
    }

    private static void add(int factor, ByteBuffer from, ByteBuffer to, boolean first) {
        for (int i = 0; i < from.remaining(); i++) {
            int before = first ? 0 : to.get(to.position() + i);
            to.put(to.position() + i, (byte) (before ^ times(factor, from.get(from.position() + i) & 0xff)));
        }
    }
}
