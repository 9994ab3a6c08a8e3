package io.coffer.common.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ReminderTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final Semaphore checks = new Semaphore(0);
    private final Reminder reminder = new Reminder(timer, checks::release);

    ReminderTest() {
        timer.setRemoveOnCancelPolicy(true);
    }

    @AfterEach
    void close() {
        timer.shutdownNow();
    }

    @Test
    void theEarliestTimeWinsAndNothingRemains() throws Exception {
        for (int round = 0; round < 2; round++) {
            reminder.within(DAY);
            reminder.within(DAY.multipliedBy(2));
            assertThat(timer.getQueue()).hasSize(1);
            reminder.within(Duration.ZERO);
            assertThat(checks.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
            assertThat(timer.getQueue()).isEmpty();
        }
    }

    @Test
    void aClosedAlarmIsNotSetAgain() {
        reminder.within(DAY);
        reminder.close();
        reminder.within(Duration.ofHours(1));
        assertThat(timer.getQueue()).isEmpty();
    }
}
