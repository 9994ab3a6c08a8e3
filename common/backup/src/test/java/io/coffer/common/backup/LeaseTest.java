package io.coffer.common.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.time.ManualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class LeaseTest {
    private final ManualTime time = new ManualTime(0);
    private final SplittableRandom random = new SplittableRandom(1);
    private final DirectoryTarget target = new DirectoryTarget(new CrashableFileSystem());

    private Environment environment(Environment.Pause pause) {
        Environment usual = TestEnvironment.of(random, time);
        return new Environment(
                usual.clock(),
                usual.ticker(),
                pause,
                usual.threads(),
                usual.random(),
                usual.cost(),
                usual.pieceBytes());
    }

    @Test
    void oneHasItAtATime() throws Exception {
        Lease first = Lease.take(target, environment(time::advance));
        Environment other = environment(pause -> {
            time.advance(pause);
            first.renew();
        });
        assertThatThrownBy(() -> Lease.take(target, other))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("another backup is being written to ");
        first.require();
        first.close();
        try (Lease second = Lease.take(target, other)) {
            second.require();
        }
        assertThat(target.list(Lease.DIRECTORY)).isEmpty();
    }

    @Test
    void whoCrashedHasItNoLonger() throws Exception {
        Lease crashed = Lease.take(target, environment(time::advance));
        long start = time.nanos();
        try (Lease next = Lease.take(target, environment(time::advance))) {
            assertThat(Duration.ofNanos(time.nanos() - start))
                    .isBetween(Lease.DEAD_AFTER, Lease.DEAD_AFTER.plusSeconds(5));
            next.require();
            assertThatThrownBy(crashed::require).hasMessageContaining("somebody else began to write to ");
            // It doesn't come back by itself.
            crashed.renew();
            assertThat(target.list(Lease.DIRECTORY)).hasSize(1);
            next.require();
        }
    }

    @Test
    void ofTwoWhoComeTogetherOneGetsIt() throws Exception {
        target.put(Lease.DIRECTORY + "/other", new byte[1]);
        Environment environment = environment(pause -> {
            time.advance(pause);
            try {
                // The other one steps back as well.
                target.delete(List.of(Lease.DIRECTORY + "/other"));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        Lease.take(target, environment).close();
    }

    @Test
    void aReleasedLeaseAllowsNothingEvenIfItsFileHasStayed() throws Exception {
        Lease lease = Lease.take(target, environment(time::advance));
        String file = Lease.DIRECTORY + '/' + target.list(Lease.DIRECTORY).getFirst();
        lease.close();
        target.put(file, new byte[1]);

        assertThatThrownBy(lease::require).hasMessage("the lease has been released");
    }
}
