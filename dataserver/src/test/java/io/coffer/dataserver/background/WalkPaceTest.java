package io.coffer.dataserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Disk;
import io.coffer.dataserver.chunk.DiskCompaction;
import org.junit.jupiter.api.Test;

final class WalkPaceTest {
    private final WalkPace pace = new WalkPace();

    private int walksInAMinute(int segments, boolean busy) {
        int walks = 0;
        for (int step = 0; step < 600; step++) {
            walks += pace.isDue(
                            new DiskCompaction.Conditions(segments, busy ? step : -1, Disk.State.HEALTHY, false, false),
                            100_000_000)
                    ? 1
                    : 0;
        }
        return walks;
    }

    @Test
    void anIdleDiskIsNotWalkedUntilItIsWoken() {
        assertThat(walksInAMinute(74_500, false)).isEqualTo(4);
        assertThat(walksInAMinute(74_500, false)).isZero();
        pace.wake();
        assertThat(walksInAMinute(74_500, false)).isEqualTo(4);
    }

    @Test
    void aBusyDiskVisitsAsManySegmentsAtAnySize() {
        assertThat(walksInAMinute(5_000, true)).isEqualTo(600);
        assertThat(walksInAMinute(50_000, true)).isEqualTo(60);
    }
}
