package io.coffer.common.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ExpiryRuleTest {
    private static final Instant NOW = Instant.parse("2026-12-21T00:00:00Z");

    /** One for each age in days, which is also its id. */
    private static List<BackupSummary> aged(int... days) {
        return IntStream.of(days)
                .mapToObj(age -> new BackupSummary(
                        Integer.toString(age),
                        NOW.minus(Duration.ofDays(age)),
                        TestEnvironment.OWNER.cluster(),
                        TestEnvironment.point(1),
                        0,
                        0,
                        0))
                .toList();
    }

    private static final Set<String> ALL = Set.of("0", "1", "2", "3", "4", "30");

    @Test
    void theLastOnesStay() {
        assertThat(new ExpiryRule(2, 0).expired(aged(1, 2, 3, 4), ALL, NOW)).containsExactly("3", "4");
        assertThat(new ExpiryRule(9, 0).expired(aged(1, 2, 3, 4), ALL, NOW)).isEmpty();
    }

    @Test
    void extraBackupsPushNoScheduledOneOut() {
        assertThat(new ExpiryRule(3, 0, Duration.ofDays(1)).expired(aged(0, 0, 0, 1, 2, 3), ALL, NOW))
                .containsExactly("3");
    }

    @Test
    void youngOnesStay() {
        assertThat(new ExpiryRule(0, 3).expired(aged(1, 2, 3, 4), ALL, NOW)).containsExactly("3", "4");
        assertThat(new ExpiryRule(1, 3).expired(aged(1, 2, 3, 4), ALL, NOW)).containsExactly("3", "4");
        assertThat(new ExpiryRule(3, 2).expired(aged(1, 2, 3, 4), ALL, NOW)).containsExactly("4");
    }

    @Test
    void theNewestGoodOneStaysHoweverOldItIs() {
        assertThat(new ExpiryRule(0, 3).expired(aged(4, 30), ALL, NOW)).containsExactly("30");
        assertThat(new ExpiryRule(0, 3).expired(aged(4, 30), Set.of("30"), NOW)).isEmpty();
        assertThat(new ExpiryRule(1, 0).expired(aged(0, 1, 2, 3), Set.of("2", "3"), NOW))
                .containsExactly("3");
    }

    @Test
    void oneThatIsDatedInTheFutureDoesNotDisplaceTheOneJustMade() {
        assertThat(new ExpiryRule(1, 0).expired(aged(-9, 0, 1), Set.of("-9", "0", "1"), NOW))
                .containsExactly("1");
    }

    @Test
    void aRuleThatKeepsNothingIsNone() {
        assertThatThrownBy(() -> new ExpiryRule(0, 0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new ExpiryRule(-1, 2)).isInstanceOf(IllegalArgumentException.class);
    }
}
