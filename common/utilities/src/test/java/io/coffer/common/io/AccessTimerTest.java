package io.coffer.common.io;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AccessTimerTest {
    private static final long MILLI = 1_000_000;

    private final AccessTimer timer = new AccessTimer();
    private long now;

    @BeforeEach
    void start() {
        timer.start(() -> now);
    }

    /** One second in which the disk ends a call at each interval, after the call has waited behind a queue. */
    private void second(long intervalMillis, int queue) {
        for (long passed = 0; passed < 1000; passed += intervalMillis) {
            now += intervalMillis * MILLI;
            timer.ended(AccessTimer.Kind.READ, 0, now - queue * intervalMillis * MILLI, now);
        }
        timer.tick();
    }

    @Test
    void aQueueDoesNotRaiseTheFigure() {
        second(10, 64);
        assertThat(timer.accessMicros()).isEqualTo(10_000);
    }

    @Test
    void aStallOfTheProcessIsNotBlamedOnTheDisk() {
        second(10, 1);
        second(5000, 1);
        assertThat(timer.accessMicros()).isEqualTo(10_000);
    }

    @Test
    void anIdleDiskHasNoFigure() {
        second(200, 1);
        assertThat(timer.accessMicros()).isEqualTo(200_000);
        for (int tick = 0; tick < 10; tick++) {
            now += 1000 * MILLI;
            timer.tick();
        }
        assertThat(timer.accessMicros()).isZero();
    }

    @Test
    void accessesAreNotCostlyIfManySyncsAreQuick() {
        syncs(30, 30);
        assertThat(timer.isCostly()).isTrue();

        syncs(1, 1);
        assertThat(timer.accessMicros()).isGreaterThan(10_000);
        assertThat(timer.isCostly()).isFalse();
    }

    private void syncs(long... millis) {
        for (long one : millis) {
            now += one * MILLI;
            timer.ended(AccessTimer.Kind.SYNC, 0, now - one * MILLI, now);
        }
        timer.tick();
    }
}
