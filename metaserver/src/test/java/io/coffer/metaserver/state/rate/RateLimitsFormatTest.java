package io.coffer.metaserver.state.rate;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.rate.Rate;
import io.coffer.common.metadata.rate.Rates;
import io.coffer.metaserver.state.account.RateRows;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The keys and bytes of the rows of rate limits. */
final class RateLimitsFormatTest {
    @Test
    void rowsKeepTheirKeys() {
        assertThat(Stream.of(
                                Subjects.ofTenant("t"),
                                Subjects.ofAccount(IdCodec.account(7)),
                                Subjects.ofEntity("AIDA1"),
                                Subjects.ofBucket(new BucketId(12)))
                        .map(holder -> new String(RateRows.key(holder), StandardCharsets.UTF_8)))
                .containsExactly("stt", "sa000000000007", "seAIDA1", "sb12");
    }

    @Test
    void rowsKeepTheirBytes() {
        Rates rates = new Rates(
                Map.of(Rate.READS, 1L, Rate.WRITES, 2L, Rate.LISTS, 3L, Rate.BYTES_IN, 1024L, Rate.BYTES_OUT, 2048L),
                QuotaLimits.Authority.OPERATOR);
        byte[] bytes = HexFormat.of().parseHex("0801" + "1002" + "1803" + "208008" + "288010" + "3002");

        assertThat(RateRows.RATES.codec().encode(rates)).isEqualTo(bytes);
        assertThat(RateRows.RATES.codec().decode(bytes)).isEqualTo(rates);
    }
}
