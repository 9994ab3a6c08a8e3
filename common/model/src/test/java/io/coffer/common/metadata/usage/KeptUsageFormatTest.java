package io.coffer.common.metadata.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.quota.Quantity;
import java.math.BigInteger;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The part of a usage record that recovery windows keep, as {@code docs/internals/formats/quotas.md} describes it. */
final class KeptUsageFormatTest {
    @Test
    void theKeptBytesAndTheirHoursKeepTheirBytes() {
        PolicyStorage storage = new PolicyStorage("p", new Quantity(1, 2, 3, 4), BigInteger.TWO, BigInteger.TEN);

        assertThat(HexFormat.of().formatHex(storage.toMessage().toByteArray()))
                .isEqualTo("0a0170" + "12080801100218032004" + "1a0102" + "22010a");
        assertThat(PolicyStorage.fromMessage(storage.toMessage())).isEqualTo(storage);
    }
}
