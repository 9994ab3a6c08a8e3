package io.coffer.gateway.store.extent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SlowMemberDetectorTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final SlowMemberDetector laggards = new SlowMemberDetector(6);

    @Test
    void aMemberThatHoldsUpTheOthersIsOneOnceThatAddsUp() {
        assertThat(laggards.waited(0, SECOND / 100)).isFalse();
        assertThat(laggards.waited(1, SECOND / 2)).isFalse();
        assertThat(laggards.waited(1, SECOND / 2)).isTrue();
    }

    @Test
    void whereAllAreSlowNoneIs() {
        for (int turn = 0; turn < 60; turn++) {
            assertThat(laggards.waited(turn % 6, SECOND / 2)).isFalse();
        }
    }
}
