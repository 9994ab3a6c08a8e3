package io.coffer.common.erasure;

import io.coffer.common.cluster.ProtectionScheme;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A systematic Reed-Solomon code over GF(256) with a Cauchy matrix: any {@code data} of its cells determine all the others.
 * Immutable and thread-safe.
 *
 * <p>Every method works on the remaining bytes of its buffers, which must have equal lengths, and changes no position or limit. An
 * output buffer must not overlap another buffer. A call with invalid arguments throws {@link IllegalArgumentException} and writes
 * nothing. Calls are several times faster when all buffers are direct.
 */
public final class ErasureCode {
    private final ProtectionScheme.ErasureCoded scheme;
    private final CauchyMatrix matrix;
    private final Kernel kernel;

    ErasureCode(ProtectionScheme.ErasureCoded scheme, Kernel kernel) {
        this.scheme = scheme;
        this.matrix = new CauchyMatrix(scheme.data());
        this.kernel = kernel;
    }

    /** Returns the code of a scheme. The call is cheap enough to make for each extent. */
    public static ErasureCode of(ProtectionScheme.ErasureCoded scheme) {
        return new ErasureCode(scheme, Kernel.PROBED);
    }

    /** Computes the parity cells of a row from all its data cells. */
    public void encode(ByteBuffer[] cells, ByteBuffer[] parity) {
        requireCount("data cells", cells.length, scheme.data());
        requireCount("parity cells", parity.length, scheme.parity());
        multiply(parityFactors(0, cells.length), cells, parity, false);
    }

    /** Adds one data cell to the parity of its row, for callers that get the cells one by one. Cell 0 overwrites what the parity held. */
    public void addToParity(int index, ByteBuffer cell, ByteBuffer[] parity) {
        requireIndex("data cell", index, scheme.data());
        requireCount("parity cells", parity.length, scheme.parity());
        multiply(parityFactors(index, 1), new ByteBuffer[] {cell}, parity, index != 0);
    }

    /**
     * Computes any cell of a row, data or parity, from {@code data} others.
     *
     * @param sources the distinct indexes of {@code cells}, in any order
     */
    public void rebuild(int[] sources, ByteBuffer[] cells, int wanted, ByteBuffer into) {
        requireCount("sources", sources.length, scheme.data());
        requireCount("cells", cells.length, scheme.data());
        requireIndex("cell", wanted, scheme.width());
        long seen = 0;
        for (int source : sources) {
            requireIndex("cell", source, scheme.width());
            seen |= 1L << source;
        }
        if (Long.bitCount(seen) != sources.length) {
            throw new IllegalArgumentException("a source is named twice: " + Arrays.toString(sources));
        }
        multiply(new int[][] {matrix.factors(sources, wanted)}, cells, new ByteBuffer[] {into}, false);
    }

    private int[][] parityFactors(int firstColumn, int columns) {
        int[][] factors = new int[scheme.parity()][];
        for (int row = 0; row < factors.length; row++) {
            factors[row] = new int[columns];
            for (int i = 0; i < columns; i++) {
                factors[row][i] = matrix.at(scheme.data() + row, firstColumn + i);
            }
        }
        return factors;
    }

    private void multiply(int[][] factors, ByteBuffer[] sources, ByteBuffer[] targets, boolean add) {
        int length = sources[0].remaining();
        for (ByteBuffer source : sources) {
            requireLength(source, length);
        }
        for (ByteBuffer target : targets) {
            requireLength(target, length);
            if (target.isReadOnly()) {
                throw new IllegalArgumentException("a cell that is to be computed is read-only");
            }
        }
        kernel.multiply(factors, sources, targets, add);
    }

    private void requireCount(String what, int given, int needed) {
        if (given != needed) {
            throw new IllegalArgumentException(scheme + " takes " + needed + " " + what + ", not " + given);
        }
    }

    private void requireIndex(String what, int index, int count) {
        if (index < 0 || index >= count) {
            throw new IllegalArgumentException(scheme + " has no " + what + " " + index);
        }
    }

    private static void requireLength(ByteBuffer cell, int length) {
        if (cell.remaining() != length) {
            throw new IllegalArgumentException("cells of " + length + " and " + cell.remaining() + " bytes in one row");
        }
    }
}
