package io.coffer.common.metadata.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The limits that decide how long a failover delays a call, besides the election itself. */
final class MetadataClientLimitsTest {
    @Test
    void callsLeaveAFrozenLeaderWithinTwoSeconds() {
        // The silence and the unanswered ping may each be noticed one tick late.
        assertThat(MetadataClientLimits.SILENCE
                        .plus(MetadataClientLimits.PING_TIMEOUT)
                        .plus(MetadataClientLimits.TICK.multipliedBy(2)))
                .isLessThanOrEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void callsFindANewLeaderWithinASecondOfItsElection() {
        assertThat(MetadataClientLimits.LONGEST_BACKOFF.plus(MetadataClientLimits.LONGEST_PAUSE))
                .isLessThan(Duration.ofSeconds(1));
    }
}
