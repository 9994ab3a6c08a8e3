package io.coffer.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ErasureCodeTest {
    private static final int[] LENGTHS = {0, 1, 7, 8, 9, 63, 64, 65, 127, 128, 129, 4095, 4096, 4097, 8257};
    private static final int MARGIN = 5;

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "VECTOR"})
    void anyFourOfSixCellsGiveEachCell(Kernel kernel) {
        ErasureCode code = Rows.code(4, 2, kernel);
        ByteBuffer[] row = Rows.encoded(4, 2, 130, Kernel.PLAIN);
        for (int kept = 0; kept < 1 << 6; kept++) {
            int mask = kept;
            int[] sources = IntStream.of(4, 1, 5, 0, 3, 2)
                    .filter(i -> ((mask >> i) & 1) == 1)
                    .toArray();
            for (int wanted = 0; wanted < 6 && sources.length == 4; wanted++) {
                ByteBuffer into = Rows.cells(1, 130)[0];
                code.rebuild(sources, Rows.pick(row, sources), wanted, into);
                assertThat(into)
                        .as("%d from %s", wanted, Arrays.toString(sources))
                        .isEqualTo(row[wanted]);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "5, 3", "8, 4", "20, 6"})
    void bothKernelsAgreeAndRebuildAtEveryLength(int data, int parity) {
        int[] sources = IntStream.range(parity, parity + data).toArray();
        for (int length : LENGTHS) {
            ByteBuffer[] row = Rows.encoded(data, parity, length, Kernel.PLAIN);
            assertThat(Rows.encoded(data, parity, length, Kernel.VECTOR))
                    .as("%d bytes", length)
                    .isEqualTo(row);
            for (Kernel kernel : new Kernel[] {Kernel.PLAIN, Kernel.VECTOR}) {
                ByteBuffer into = Rows.cells(2, length)[1];
                Rows.code(data, parity, kernel).rebuild(sources, Rows.pick(row, sources), 0, into);
                assertThat(into).as("%s, %d bytes", kernel, length).isEqualTo(row[0]);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PLAIN, true, true",
        "VECTOR, true, true",
        "VECTOR, false, true",
        "VECTOR, true, false",
        "VECTOR, false, false"
    })
    void piecesOfAnyBuffersAddUpToTheParityAndTouchNothingElse(
            Kernel kernel, boolean directCells, boolean directParity) {
        int length = IntStream.of(LENGTHS).sum();
        ByteBuffer[] row = Rows.encoded(3, 3, length, Kernel.PLAIN);
        ByteBuffer[] parity = new ByteBuffer[3];
        Arrays.setAll(parity, _ -> withMargins(row[0], directParity));
        for (int index = 0; index < 3; index++) {
            ByteBuffer cell = withMargins(row[index], directCells).asReadOnlyBuffer();
            int start = MARGIN;
            for (int i = 0; i < LENGTHS.length; i++) {
                int end = start + LENGTHS[(i + 4 * index) % LENGTHS.length];
                for (ByteBuffer target : parity) {
                    target.limit(end).position(start);
                }
                Rows.code(3, 3, kernel).addToParity(index, cell.limit(end).position(start), parity);
                assertThat(new int[] {cell.position(), parity[0].position()}).containsOnly(start);
                assertThat(new int[] {cell.limit(), parity[0].limit()}).containsOnly(end);
                start = end;
            }
        }
        for (int i = 0; i < 3; i++) {
            assertThat(parity[i].clear()).isEqualTo(withMargins(row[3 + i], false));
        }
    }

    private static ByteBuffer withMargins(ByteBuffer cell, boolean direct) {
        byte[] bytes = new byte[cell.remaining() + 2 * MARGIN];
        Arrays.fill(bytes, (byte) 0x5a);
        cell.get(0, bytes, MARGIN, cell.remaining());
        return direct ? ByteBuffer.allocateDirect(bytes.length).put(0, bytes) : ByteBuffer.wrap(bytes);
    }

    @Test
    void wrongArgumentsAreRefusedBeforeAnythingIsWritten() {
        ErasureCode code = Rows.code(2, 2, Kernel.PLAIN);
        ByteBuffer[] cells = Rows.cells(2, 8);
        ByteBuffer into = ByteBuffer.allocate(8);
        ByteBuffer[] parity = {into, ByteBuffer.allocate(8)};
        refused("ec-2+2 takes 2 data cells, not 3", () -> code.encode(Rows.cells(3, 8), parity));
        refused("ec-2+2 takes 2 parity cells, not 1", () -> code.encode(cells, new ByteBuffer[] {into}));
        refused("ec-2+2 has no data cell 2", () -> code.addToParity(2, cells[0], parity));
        refused("cells of 7 and 8 bytes in one row", () -> code.addToParity(0, cells[0].slice(0, 7), parity));
        refused(
                "a cell that is to be computed is read-only",
                () -> code.encode(cells, new ByteBuffer[] {into, parity[1].asReadOnlyBuffer()}));
        refused("a source is named twice: [3, 3]", () -> code.rebuild(new int[] {3, 3}, cells, 0, into));
        refused("ec-2+2 takes 2 sources, not 1", () -> code.rebuild(new int[] {3}, cells, 0, into));
        refused("ec-2+2 has no cell 4", () -> code.rebuild(new int[] {1, 4}, cells, 0, into));
        refused("ec-2+2 has no cell -1", () -> code.rebuild(new int[] {1, 2}, cells, -1, into));
        assertThat(into.array()).containsOnly(0);
    }

    private static void refused(String message, Runnable call) {
        assertThatIllegalArgumentException().isThrownBy(call::run).withMessage(message);
    }
}
