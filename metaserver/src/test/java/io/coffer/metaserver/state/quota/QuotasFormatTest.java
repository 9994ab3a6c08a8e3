package io.coffer.metaserver.state.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.quota.Allowance;
import io.coffer.common.metadata.quota.LedgerEntry;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.quota.Shortfall;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.store.Table;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The keys and bytes of the rows of quotas. */
final class QuotasFormatTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final Allowance ALLOWANCE =
            new Allowance(new Quantity(1, 2), new Quantity(3, 4), new Quantity(5, 6));
    private static final String ALLOWANCE_BYTES = "0a0408011002" + "120408031004" + "1a0408051006";

    @Test
    void rowsKeepTheirKeys() {
        assertThat(HEX.formatHex(QuotaRows.quota(258))).isEqualTo("710000000000000102");
        assertThat(QuotaRows.holder(new QuotaHolder.OfTenant("t"))).asString().isEqualTo("htt");
        assertThat(QuotaRows.holder(new QuotaHolder.OfAccount(IdCodec.account(7))))
                .asString()
                .isEqualTo("ha000000000007");
        assertThat(QuotaRows.holder(new QuotaHolder.OfBucket(new BucketId(12))))
                .asString()
                .isEqualTo("hb12");
    }

    @Test
    void rowsKeepTheirBytes() {
        QuotaLimits limits = new QuotaLimits(new Quantity(9, 8), 7, 6, QuotaLimits.Authority.OPERATOR);
        Quota quota = new Quota(
                1,
                new QuotaHolder.OfTenant("t"),
                "t",
                limits,
                2,
                true,
                List.of(new LedgerEntry(new GroupId(3), new Quantity(7, 8), ALLOWANCE, 2)));

        assertKeeps(QuotaRows.ALLOWANCES, ALLOWANCE, ALLOWANCE_BYTES);
        assertKeeps(
                QuotaRows.QUOTAS,
                quota,
                "0801" + "12030a0174" + "1a0174" + "220c0a0408091008100718062002" + "2802" + "3001"
                        + "3a1e0803120408071008" + "1a12" + ALLOWANCE_BYTES + "2002");
    }

    @Test
    void entriesKeepTheirBytes() {
        assertKeeps(
                QuotaRows.ALLOWANCES,
                new Allowance(new Quantity(1, 2, 3), Quantity.ZERO, Quantity.ZERO),
                "0a06080110021803" + "1200" + "1a00");
        assertKeeps(BucketRows.COUNTERS, Usage.NONE.plusUploads(1, 2, 3), "200130023803");
        assertThat(HEX.formatHex(
                        new Quantity(0, 0, QuotaLimits.AUTOMATIC).toMessage().toByteArray()))
                .isEqualTo("18ffffffffffffffffff01");
        assertThat(HEX.formatHex(new Quantity(0, 0, QuotaLimits.AUTOMATIC_WITH_FLOOR)
                        .toMessage()
                        .toByteArray()))
                .isEqualTo("18feffffffffffffffff01");
    }

    @Test
    void aShortfallWithoutEntriesKeepsItsText() {
        assertThat(new Shortfall(1, new Quantity(2, 3), new Quantity(4, 5))
                        .toRefusal()
                        .detail())
                .isEqualTo("1 2 3 4 5");
    }

    private static <V> void assertKeeps(Table<V> table, V value, String bytes) {
        assertThat(HEX.formatHex(table.codec().encode(value))).isEqualTo(bytes);
        assertThat(table.codec().decode(HEX.parseHex(bytes))).isEqualTo(value);
    }
}
