package io.coffer.gateway.store.extent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SlowMemberDetectorTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final int PIECE = 256 << 10;

    private final Patience patience = new Patience(() -> 0);
    private final SlowMemberDetector laggards = new SlowMemberDetector(6, patience);

    @Test
    void aMemberThatHoldsUpTheOthersIsOneOnceThatAddsUp() {
        assertThat(laggards.waited(0, SECOND / 100, PIECE)).isFalse();
        assertThat(laggards.waited(1, SECOND / 2, PIECE)).isFalse();
        assertThat(laggards.waited(1, SECOND / 2, PIECE)).isTrue();
    }

    @Test
    void theFirstOfEquallyDistantMembersBearsTheWaitForAllAndIsNone() {
        for (int piece = 0; piece < 128; piece++) {
            assertThat(laggards.waited(0, SECOND / 50, PIECE)).isFalse();
            assertThat(laggards.waited(1, 0, PIECE)).isFalse();
        }
    }

    @Test
    void whereAllAreSlowNoneIs() {
        for (int turn = 0; turn < 60; turn++) {
            assertThat(laggards.waited(turn % 6, SECOND / 2, PIECE)).isFalse();
        }
    }

    @Test
    void aMemberMayLagLongerWhileAllCommitsAreSlow() {
        long second = 1_000_000_000L;
        patience.committed(60 * second);
        assertThat(laggards.waited(0, 7 * second, PIECE)).isFalse();
        assertThat(laggards.waited(0, 2 * second, PIECE)).isTrue();

        for (int i = 0; i < 300; i++) {
            patience.committed(second / 1000);
        }
        assertThat(new SlowMemberDetector(6, patience).waited(0, second, PIECE)).isTrue();
    }
}
