package io.coffer.metaserver.state.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.usage.BucketSize;
import io.coffer.common.metadata.usage.Traffic;
import io.coffer.common.metadata.usage.TrafficEntry;
import io.coffer.common.metadata.usage.UsageCommand;
import io.coffer.common.metadata.usage.UsageExpiry;
import io.coffer.common.metadata.usage.UsageName;
import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.common.metadata.usage.UsageTotals;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.metaserver.store.Table;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The keys and bytes of usage records and their commands. */
final class UsageFormatTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final UsageName NAME = new UsageName("t", 7);
    private static final UsageSubject SUBJECT = UsageSubject.CLUSTER.child(NAME);
    private static final String SUBJECT_BYTES = "070a050a01741007";
    private static final Traffic TRAFFIC = new Traffic(1, 2, 3, 4, 5, 6);
    private static final String TRAFFIC_BYTES = "0c080110021803200428053006";
    private static final Quantity SIZE = new Quantity(8, 9);

    @Test
    void rowsKeepTheirKeys() {
        assertThat(Stream.of(
                                UsageRows.series(SUBJECT),
                                UsageRows.totals(258, 3),
                                UsageRows.size(4),
                                UsageRows.writer(5),
                                UsageRows.deletedAccount(IdCodec.account(6)))
                        .map(HEX::formatHex))
                .containsExactly(
                        "530174000000000000000007",
                        "4800000000000001027ffffffc",
                        "4c0000000000000004",
                        "4e000000000000000577",
                        "4e000000000000000661");
        assertThat(UsageRows.EXPIRY_ROW).asString().isEqualTo("usage-expiry");
        assertThat(UsageRows.LAST_SERIES_ROW).asString().isEqualTo("usage-series");
    }

    @Test
    void rowsKeepTheirBytes() {
        assertKeeps(UsageRows.SERIES, new UsageRows.Series(SUBJECT, 2), "0a" + SUBJECT_BYTES + "1002");
        assertKeeps(
                UsageRows.TOTALS,
                UsageTotals.of(TRAFFIC).plus(UsageTotals.ofChange("p", SIZE, 16)),
                "0a" + TRAFFIC_BYTES + "120d0a01701204080810091a020080");
        assertKeeps(
                UsageRows.SIZES,
                new UsageRows.RecordedSize(SUBJECT, "p", SIZE, true),
                "0a" + SUBJECT_BYTES + "1201701a04080810092001");
        assertKeeps(UsageRows.NOTES, new UsageRows.Note(1, 2, SUBJECT), "080110021a" + SUBJECT_BYTES);
        assertKeeps(UsageRows.EXPIRY, new UsageExpiry(1, ByteBuffer.wrap(new byte[] {'S'})), "0801120153");
    }

    @Test
    void commandsKeepTheirBytes() {
        assertThat(hex(new UsageCommand.RecordTraffic(
                        1, 2, 3, List.of(new TrafficEntry(IdCodec.account(4), NAME, 5, TRAFFIC)))))
                .isEqualTo("e21728090100000000000000100218032219080412050a01741007180522" + TRAFFIC_BYTES);
        assertThat(hex(new UsageCommand.RecordSizes(1, "p", List.of(new BucketSize(new BucketId(2), SIZE)))))
                .isEqualTo("ea170f08011201701a080802120408081009");
        assertThat(hex(new UsageCommand.ExpireUsage())).isEqualTo("f21700");
    }

    private static String hex(Command<?> command) {
        return HEX.formatHex(MetadataCodec.encode(command).toByteArray());
    }

    private static <V> void assertKeeps(Table<V> table, V value, String bytes) {
        assertThat(HEX.formatHex(table.codec().encode(value))).isEqualTo(bytes);
        assertThat(table.codec().decode(HEX.parseHex(bytes))).isEqualTo(value);
    }
}
