package io.coffer.metaserver.state.reclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.StateLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The group has seen a clock that was a year ahead, and the clock is right again. */
class QueueClockTest {
    private static final long YEAR = Duration.ofDays(365).toMillis();
    private static final long GRACE = StateLimits.RETIRE_GRACE.toMillis();

    @TempDir
    Path directory;

    @AutoClose
    private TestGroup group;

    private final Random random = new Random(1);

    private void deleteAfterTheClockWasAhead(int version) throws RefusedException {
        group = TestGroup.bucket(directory);
        group.execute(new RaiseGroupVersion(version));
        group.setAhead(YEAR);
        group.execute(group.putExtents("k", Versioning.UNVERSIONED, group.extent(100)));
        group.setAhead(-YEAR);
        group.changeLeader();
        execute(TestGroup.delete("k", null, Versioning.UNVERSIONED));
    }

    private <R extends Reply> R execute(Command<R> command) throws RefusedException {
        return group.execute(
                RequestId.create(Math.max(group.nowMillis(), group.machine().timeMillis()), random), command);
    }

    private int released() throws RefusedException {
        return execute(new ReclaimCommand.ReleaseParts(10)).parts();
    }

    @Test
    void theGraceEndsAfterItsTimeAndNoSooner() throws RefusedException {
        deleteAfterTheClockWasAhead(KnownVersions.RELEASE_0_3);
        group.pass(GRACE - 2);
        assertThat(released()).isZero();
        group.pass(4);
        assertThat(released()).isOne();

        long now = group.ask(ReclaimQuery.MeasureQueue.CLOCK).nowMillis();
        assertThat(group.ask(new ReclaimQuery.DueExtents(now, 10)).extents()).hasSize(1);
    }

    @Test
    void theTimeInWhichTheStoreWasStoppedCounts() throws RefusedException {
        deleteAfterTheClockWasAhead(KnownVersions.RELEASE_0_3);
        group.restart();
        group.changeLeader();
        group.setAhead(GRACE - 2);
        assertThat(released()).isZero();

        group.restart();
        group.changeLeader();
        group.setAhead(4);
        assertThat(released()).isOne();
    }

    @Test
    void aClockThatIsSetWhileTheLeaderRunsShortensNoGrace() throws RefusedException {
        deleteAfterTheClockWasAhead(KnownVersions.RELEASE_0_3);
        group.setAhead(YEAR / 2);
        assertThat(released()).isZero();
        group.changeLeader();
        assertThat(released()).isZero();
    }

    @Test
    void aGroupOfAnEarlierVersionAppliesItsLogAsBefore() throws RefusedException {
        deleteAfterTheClockWasAhead(KnownVersions.RELEASE_0_2);
        group.pass(2 * GRACE);
        assertThat(released()).isZero();
    }
}
