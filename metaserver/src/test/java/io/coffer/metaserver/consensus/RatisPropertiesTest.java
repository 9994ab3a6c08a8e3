package io.coffer.metaserver.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

/** Ratis cannot run in simulated time, so this checks the settings that decide how long a group is without a leader. */
final class RatisPropertiesTest {
    private final RaftProperties withPeers = RatisProperties.of(RaftSettings.DEFAULTS, false);

    private static long millis(TimeDuration duration) {
        return duration.toLong(TimeUnit.MILLISECONDS);
    }

    @Test
    void anElectionBeginsAfterAboutASecondOfSilence() {
        assertThat(millis(RaftServerConfigKeys.Rpc.timeoutMin(withPeers))).isEqualTo(700);
        assertThat(millis(RaftServerConfigKeys.Rpc.timeoutMax(withPeers))).isEqualTo(1400);
    }

    @Test
    void aLeaderThatLostItsMajorityRestsForOneElectionTimeout() {
        assertThat(millis(RaftServerConfigKeys.LeaderElection.leaderStepDownWaitTime(withPeers)))
                .isEqualTo(1400);
    }

    @Test
    void aGroupOfOneBeginsItsFirstElectionAtOnce() {
        RaftProperties alone = RatisProperties.of(RaftSettings.DEFAULTS, true);
        assertThat(millis(RaftServerConfigKeys.Rpc.firstElectionTimeoutMax(alone)))
                .isEqualTo(5);
    }
}
