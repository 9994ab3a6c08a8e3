package io.coffer.common.erasure;

import static io.coffer.common.erasure.GaloisField.exp;
import static io.coffer.common.erasure.GaloisField.log;

import java.util.Arrays;

/**
 * Builds a code's generator matrix, which equals that of {@code gf_gen_cauchy1_matrix} in Intel's ISA-L. Row {@code r} computes cell
 * {@code r} from the data cells: the identity for a data cell, and {@code 1 / (r xor column)} for a parity cell. A row does not
 * depend on the number of parity cells. The matrix is a stored format: see {@code docs/internals/formats/erasure-code.md}.
 */
record CauchyMatrix(int data) {
    int at(int row, int column) {
        if (row < data) {
            return row == column ? 1 : 0;
        }
        return exp(-log(row ^ column));
    }

    /**
     * The factors with which the cells {@code sources} add up to the cell {@code wanted}.
     *
     * <p>No system of equations has to be solved. With {@code P(x)} as the product of {@code x + j} over all data indexes {@code j} other
     * than {@code x}, cell {@code x} times {@code P(x)} is the value at {@code x} of one polynomial of a degree below {@code data}, for data
     * and parity cells alike. Lagrange's formula gives its value at {@code wanted} from its values at the sources.
     *
     * @param sources {@code data} distinct indexes
     */
    int[] factors(int[] sources, int wanted) {
        int[] factors = new int[data];
        int shared = logOfProduct(wanted, sources) - logOfScale(wanted);
        for (int i = 0; i < data; i++) {
            int source = sources[i];
            if (source == wanted) {
                Arrays.fill(factors, 0);
                factors[i] = 1;
                break;
            }
            factors[i] = exp(shared + logOfScale(source) - log(wanted ^ source) - logOfProduct(source, sources));
        }
        return factors;
    }

    /** The logarithm of {@code P(x)}. */
    private int logOfScale(int x) {
        int sum = 0;
        for (int column = 0; column < data; column++) {
            sum += column == x ? 0 : log(x ^ column);
        }
        return sum;
    }

    /** The logarithm of the product of {@code x + source} over all sources other than {@code x}. */
    private static int logOfProduct(int x, int[] sources) {
        int sum = 0;
        for (int source : sources) {
            sum += source == x ? 0 : log(x ^ source);
        }
        return sum;
    }
}
