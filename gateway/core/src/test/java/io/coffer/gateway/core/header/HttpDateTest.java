package io.coffer.gateway.core.header;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpDateTest {
    private static final OptionalLong EXAMPLE = OptionalLong.of(784_111_777);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Sun, 06 Nov 1994 08:49:37 GMT",
                "Sun, 6 Nov 1994 08:49:37 GMT",
                "Sunday, 06-Nov-94 08:49:37 GMT",
                "Sun Nov  6 08:49:37 1994",
                "1994-11-06T08:49:37Z",
                "1994-11-06T08:49:37.000Z",
                "Sun, 06 Nov 1994 08:49:37 UTC",
                "Sun, 06 Nov 1994 08:49:37 UT",
                "Sun, 06 Nov 1994 08:49:37 GMT+00:00",
                "Sun, 06 Nov 1994 08:49:37 -0000",
                "Sunday, 06-Nov-94 08:49:37 UTC",
                "Mon, 06 Nov 1994 08:49:37 GMT",
                "19941106T084937Z",
                "1994-11-06T09:49:37+0100",
                "Sun, 06 Nov 1994 09:49:37 +01:00",
                "Sun, 06 Nov 1994 09:49:37 +0100"
            })
    void readsEveryForm(String date) {
        assertThat(HttpDate.parse(date)).isEqualTo(EXAMPLE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "yesterday",
                "Thu, 31 Nov 1994 08:49:37 GMT",
                "Sun, 06 Nov 1994 08:49:37",
                "Sun, 06 Nov 1994",
                "784111777"
            })
    void doesNotReadAnythingElse(String date) {
        assertThat(HttpDate.parse(date)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1994-11-06T08:49:37Z", "1994-11-06T09:49:37+01:00", "1994-11-06T09:49:37+0100"})
    void theEndOfARetentionHasAnyOffsetOfIso8601(String date) {
        assertThat(LockHeaders.timeOf(date)).hasValue(EXAMPLE.getAsLong() * 1000);
    }

    @Test
    void writesImfFixdate() {
        assertThat(HttpDate.format(EXAMPLE.getAsLong())).isEqualTo("Sun, 06 Nov 1994 08:49:37 GMT");
        assertThat(HttpDate.format(1_788_300_000)).isEqualTo("Tue, 01 Sep 2026 22:00:00 GMT");
        assertThat(HttpDate.format(253_402_300_800L)).isEqualTo("Sat, 01 Jan 10000 00:00:00 GMT");
        Random random = new Random(3);
        for (int i = 0; i < 1000; i++) {
            long seconds = random.nextLong(4_102_444_800L);
            assertThat(HttpDate.parse(HttpDate.format(seconds))).hasValue(seconds);
        }
    }
}
