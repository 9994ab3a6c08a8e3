package io.coffer.common.unit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MomentsTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Instant NOW = Instant.parse("2030-01-31T09:00:00Z");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2030-01-31 08:00",
                "2030-01-31t07:00z",
                "2030/1/31 8:00",
                "31.01.2030, 08:00:00",
                "2030-01-31 07:00:00+00",
                "2030-01-31 07:00:00 UTC",
                "2030-01-31 07:00:00 +0000 UTC",
                "2030-01-31 11:00:00 +0400 +04",
                "2030-01-31 12:30:00.000000000 +0530",
                "2030-01-31T08:00:00,000+01:00",
                "2030-01-31 02:00 -05:00",
                "Thu, 31 Jan 2030 07:00:00 GMT",
                " 2030-01-31\u00a008:00\r\n",
                "2h",
                "120m",
                "2 hours ago"
            })
    void theFormsOfOtherProgramsMeanTheSameMoment(String typed) {
        assertThat(Moments.past(typed, BERLIN, NOW)).isEqualTo("2030-01-31T07:00:00Z");
    }

    @Test
    void aTypographicCharacterIsRefusedByItsName() {
        assertThatThrownBy(() -> Moments.past("2030-01-31 02:00 \u221205:00", BERLIN, NOW))
                .hasMessageContaining("(with U+2212 MINUS SIGN) is not a time");
        assertThatThrownBy(() -> Durations.parse("2\u200bh"))
                .hasMessageContaining("(with U+200B ZERO WIDTH SPACE) is not a duration");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2030-01-30", "30.1.2030", "Yesterday"})
    void aDayBeginsInUtc(String typed) {
        assertThat(Moments.past(typed, BERLIN, NOW)).isEqualTo("2030-01-30T00:00:00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            01/02/2030                    | no certain order of day and month
            01-02-2030 08:00              | no certain order of day and month
            2030-02-30                    | is not a time such as
            Fri, 31 Jan 2030 07:00:00 GMT | is not a time such as
            2030-01-31 08:00 CST          | is not a time such as
            2030-01-31 08:00 GMT+3        | is not a time such as
            2030-01-31 08:00 PM           | is not a time such as
            30                            | is not a time such as
            3M                            | has no fixed length
            2030-03-31 02:30              | does not exist in Europe/Berlin
            2030-10-27 02:30              | give 2030-10-27T02:30+02:00 or 2030-10-27T02:30+01:00
            """)
    void aTextWithoutExactlyOneMeaningIsRefused(String typed, String message) {
        assertThatThrownBy(() -> Moments.past(typed, BERLIN, NOW))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aServerRefusesATimeWithoutAnOffset() {
        assertThatThrownBy(() -> Moments.fixed("2030-01-31 08:00", null)).hasMessageContaining("needs Z or an offset");
    }

    @Test
    void anExpiryCountsForward() {
        assertThat(Moments.future("2 weeks", null, NOW)).isEqualTo("2030-02-14T09:00:00Z");
        assertThatThrownBy(() -> Moments.future("2h ago", null, NOW)).isInstanceOf(IllegalArgumentException.class);
    }
}
