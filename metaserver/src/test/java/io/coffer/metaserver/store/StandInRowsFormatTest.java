package io.coffer.metaserver.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.state.content.Forward;
import io.coffer.metaserver.state.content.StandInRows;
import io.coffer.metaserver.state.content.StandInTotals;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The golden bytes of the rows of stand-ins, which {@code docs/internals/formats/metadata-rows.md} describes. */
final class StandInRowsFormatTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final ExtentId EXTENT = new ExtentId(0x0199c82cc0001234L, 0x55aa55aa55aa55aaL);

    private static <V> void assertGolden(Table<V> table, V value, String hex) {
        assertThat(HEX.formatHex(table.codec().encode(value))).isEqualTo(hex);
        assertThat(table.codec().decode(HEX.parseHex(hex))).isEqualTo(value);
    }

    @Test
    void rowsHaveTheirBytes() {
        ExtentSlice whole = new ExtentSlice(EXTENT, new VolumeId(5), new GroupId(1), 1 << 20, 0, 1 << 20);
        assertGolden(
                StandInRows.WAITING,
                whole.asStandInFor(VolumeKind.parse("ec-4+2/rack")),
                "0a1209341200c02cc8990111aa55aa55aa55aa551005180120808040b2090b65632d342b322f7261636b");
        assertGolden(
                StandInRows.TOTALS,
                new StandInTotals(2, 300, EXTENT),
                "080210ac021a1209341200c02cc8990111aa55aa55aa55aa55");
        assertGolden(
                StandInRows.FORWARDS,
                new Forward(EXTENT, new VolumeId(6), 3),
                "0a1209341200c02cc8990111aa55aa55aa55aa5510061803");
    }

    @Test
    void rowsHaveTheirKeys() {
        assertThat(HEX.formatHex(StandInRows.waiting(EXTENT))).isEqualTo("030199c82cc000123455aa55aa55aa55aa");
        assertThat(HEX.formatHex(StandInRows.forward(EXTENT))).isEqualTo("040199c82cc000123455aa55aa55aa55aa");
        assertThat(Keys.text(StandInRows.TOTALS_ROW, 0)).isEqualTo("stand_ins");
    }
}
