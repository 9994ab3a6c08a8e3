package io.coffer.dataserver.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultRule;
import io.coffer.common.io.fault.FaultyFileSystem;
import java.io.IOException;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DriveWatchTest {
    private final FaultyFileSystem files = new FaultyFileSystem(new CrashableFileSystem());
    private DiskHealth health;
    private DriveWatch watch;
    private long commits;

    @BeforeEach
    void open() throws Exception {
        DiskDirectory.Owner owner = new DiskDirectory.Owner(
                new ClusterId(new UUID(1, 1)), new NodeId(new UUID(2, 2)), null, ClusterMap.EMPTY, null);
        DiskDirectory directory = DiskDirectory.open(files, "/d", owner, 1, new Random(1));
        health = new DiskHealth("/d", directory.hangWatch());
        watch = new DriveWatch(directory, health, () -> commits);
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            watch.check();
        }
    }

    @Test
    void anIdleDiskFailsOnlyAfterRepeatedErrorsOfItsMedium() {
        files.inject(Attempt.Operation.OPEN, new Fault.NoSpace());
        check(10);
        files.clear();
        files.inject(Attempt.Operation.OPEN, new Fault.InputOutputError());
        check(2);
        assertThat(health.state()).isEqualTo(Disk.State.HEALTHY);
        check(1);
        assertThat(health.isReadable()).isFalse();
    }

    @Test
    void onlyAnIdleDiskGetsTestWritesAndOnlyAnErrorOfItsMediumFailsIt() {
        FaultRule full = files.inject(Attempt.Operation.WRITE, new Fault.NoSpace());
        for (int i = 0; i < 2 * DriveWatch.IDLE_CHECKS; i++) {
            commits++;
            check(1);
        }
        assertThat(full.fired()).isZero();
        check(2 * DriveWatch.IDLE_CHECKS);
        assertThat(full.fired()).isEqualTo(2);
        assertThat(health.state()).isEqualTo(Disk.State.HEALTHY);

        files.clear();
        files.inject(Attempt.Operation.SYNC, new Fault.InputOutputError());
        check(DriveWatch.IDLE_CHECKS);
        assertThat(health.state()).isEqualTo(Disk.State.FAILED);
        assertThat(health.isReadable()).isTrue();
    }

    @Test
    void aDiskWhoseWritesFailIsReadUntilItsReadsFailToo() {
        files.inject(Attempt.Operation.SYNC, new Fault.InputOutputError());
        health.writeFailed(new IOException("no sync"));
        check(20);
        assertThat(health.isReadable()).isTrue();
        assertThat(watch.writesAgain()).isFalse();

        files.inject(Attempt.Operation.READ, new Fault.InputOutputError());
        check(3);
        assertThat(health.isReadable()).isFalse();
    }

    @Test
    void aDriveThatWritesAgainDoesNotMakeItsOpenDiskWritable() throws Exception {
        health.writeFailed(new IOException("no sync"));
        check(5);
        assertThat(watch.writesAgain()).isTrue();
        assertThat(health.isAppendable()).isFalse();
        assertThat(files.exists("probe")).isFalse();
    }
}
