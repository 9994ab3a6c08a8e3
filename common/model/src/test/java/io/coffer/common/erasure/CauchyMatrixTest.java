package io.coffer.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.coffer.common.suite.Suite;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag(Suite.STORAGE)
@Tag(Suite.QUICK)
class CauchyMatrixTest {
    private static final int MAX_PARITY = 6;

    static IntStream dataCounts() {
        return IntStream.rangeClosed(2, Suite.isThorough() ? 20 : 12);
    }

    /**
     * Tries every choice of k sources among k + 6 cells. That includes all losses of the codes with less parity, because their rows are the
     * first rows of this one. Codes with different k share nothing, so each is tried.
     *
     * <p>Data cell {@code j} is the {@code j}th unit vector here, so the cells are the rows of the matrix, and a right result is a proof
     * for all data.
     */
    @ParameterizedTest
    @MethodSource("dataCounts")
    void everyChoiceOfSourcesGivesEveryLostCell(int data) {
        CauchyMatrix matrix = new CauchyMatrix(data);
        int width = data + MAX_PARITY;
        long[][][] multiples = multiplesOfRows(matrix, width);
        int[] sources = IntStream.range(0, data).toArray();
        long choices = 0;
        do {
            choices++;
            for (int wanted = 0, next = 0; wanted < width; wanted++) {
                if (next < data && sources[next] == wanted) {
                    next++;
                } else if (!Arrays.equals(
                        sum(multiples, sources, matrix.factors(sources, wanted)), multiples[wanted][1])) {
                    fail("cell %d from %s", wanted, Arrays.toString(sources));
                }
            }
        } while (advance(sources, width));
        long expected = 1;
        for (int i = 1; i <= MAX_PARITY; i++) {
            expected = expected * (data + i) / i;
        }
        assertThat(choices).isEqualTo(expected);
    }

    /** Each row times each factor, with eight columns in a long. */
    private static long[][][] multiplesOfRows(CauchyMatrix matrix, int width) {
        long[][][] multiples = new long[width][256][3];
        for (int row = 0; row < width; row++) {
            for (int factor = 0; factor < 256; factor++) {
                for (int column = 0; column < matrix.data(); column++) {
                    long product = GaloisField.times(factor, matrix.at(row, column));
                    multiples[row][factor][column / 8] |= product << (column % 8 * 8);
                }
            }
        }
        return multiples;
    }

    private static long[] sum(long[][][] multiples, int[] sources, int[] factors) {
        long[] sum = new long[3];
        for (int i = 0; i < sources.length; i++) {
            long[] multiple = multiples[sources[i]][factors[i]];
            sum[0] ^= multiple[0];
            sum[1] ^= multiple[1];
            sum[2] ^= multiple[2];
        }
        return sum;
    }

    /** Makes {@code chosen} the next ascending choice of indexes below {@code width}, if there is one. */
    private static boolean advance(int[] chosen, int width) {
        for (int i = chosen.length - 1; i >= 0; i--) {
            if (chosen[i] < width - chosen.length + i) {
                chosen[i]++;
                for (int j = i + 1; j < chosen.length; j++) {
                    chosen[j] = chosen[j - 1] + 1;
                }
                return true;
            }
        }
        return false;
    }
}
