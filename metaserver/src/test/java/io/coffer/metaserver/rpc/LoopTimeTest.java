package io.coffer.metaserver.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LoopTimeTest {
    private static final long MILLI = 1_000_000;

    private final LoopTime time = new LoopTime(0);

    @Test
    void quickAnswersLeaveTheLoopAvailable() {
        time.spent(0, MILLI / 10);

        assertThat(time.isAvailable(MILLI / 10)).isTrue();
    }

    @Test
    void aSlowAnswerIsFollowedByALongerButBoundedRest() {
        time.spent(0, 2 * MILLI);
        assertThat(time.isAvailable(100 * MILLI)).isFalse();
        assertThat(time.isAvailable(102 * MILLI)).isTrue();

        time.spent(1000 * MILLI, 2000 * MILLI);
        assertThat(time.isAvailable(4000 * MILLI)).isTrue();
    }
}
