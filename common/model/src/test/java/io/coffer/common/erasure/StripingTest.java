package io.coffer.common.erasure;

import static io.coffer.common.erasure.Striping.CELL_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StripingTest {
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 7, 20})
    void theCellsFillEveryChunkFromItsStartToItsEnd(int data) {
        long row = (long) data * CELL_BYTES;
        for (long length : List.of(1L, data - 1L, data + 1L, row - 1, row, row + 1, 3 * row + 999, (5L << 30) + 1)) {
            Striping striping = new Striping(length, data);
            assertThat(striping.padding()).isBetween(0, data - 1);
            long[] filled = new long[data];
            long position = 0;
            for (int cell = 0; position < length + striping.padding(); cell++) {
                int index = cell % data;
                int bytes = (int) Math.min(CELL_BYTES, striping.chunkLength() - filled[index]);
                assertThat(striping.locate(position)).isEqualTo(new Striping.Place(index, filled[index], 0, bytes));
                position += bytes;
                filled[index] += bytes;
                assertThat(striping.locate(position - 1))
                        .isEqualTo(new Striping.Place(index, filled[index] - 1, bytes - 1, 1));
            }
            assertThat(filled).containsOnly(striping.chunkLength());
        }
    }

    @Test
    void refusesEmptyExtentsAndBytesBehindThePadding() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Striping(0, 4));
        assertThatIllegalArgumentException().isThrownBy(() -> new Striping(10, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> new Striping(10, 4).locate(-1));
        assertThatIllegalArgumentException().isThrownBy(() -> new Striping(10, 4).locate(12));
    }
}
