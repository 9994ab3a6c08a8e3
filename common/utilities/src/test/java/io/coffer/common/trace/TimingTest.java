package io.coffer.common.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.DiskId;
import io.coffer.common.trace.Timing.Phase;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class TimingTest {
    private static final DiskId DISK = new DiskId(new UUID(1, 1));

    private final Timing timing = Timing.begin();

    @Test
    void anInnerPhaseTakesItsTimeFromTheOuterOne() throws InterruptedException {
        long begun = System.nanoTime();
        try (Work.Scope _ = timing.in(Phase.CLIENT);
                Work.Scope _ = timing.in(Phase.LIMIT)) {
            Thread.sleep(20);
        }
        long elapsed = System.nanoTime() - begun;
        timing.end();

        assertThat(timing.nanos(Phase.LIMIT)).isGreaterThanOrEqualTo(20_000_000);
        assertThat(elapsed - timing.nanos(Phase.LIMIT) - timing.nanos(Phase.CLIENT))
                .isNotNegative();
        assertThat(timing.nanos(Phase.DISKS)).isZero();
    }

    @Test
    void anotherThreadNotesCallsToDisksButChangesNoPhase() throws InterruptedException {
        Thread.startVirtualThread(() -> {
                    try (Work.Scope _ = timing.in(Phase.DISKS)) {
                        timing.called(DISK, 5, 100, false);
                        timing.called(DISK, 7, 0, true);
                    }
                })
                .join();

        assertThat(timing.nanos(Phase.DISKS)).isZero();
        assertThat(timing.disks()).containsExactly(new Timing.DiskUse(DISK, 12, 100, true));
    }
}
