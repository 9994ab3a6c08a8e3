package io.coffer.common.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.concurrent.Activity;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.time.ManualTime;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Jobs on their threads. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class SchedulerTest {
    private static final Duration NEVER = Duration.ofDays(1);

    private final Scheduler scheduler = new Scheduler(Ticker.SYSTEM, WallClock.SYSTEM);
    private final CountDownLatch began = new CountDownLatch(1);

    private static Job once(JobKind kind, Job.Pass pass) {
        return Job.every(kind, NEVER, pass).firstAfter(Duration.ZERO);
    }

    @Test
    void aHangingJobDelaysNeitherAnotherJobNorClosing() throws Exception {
        Semaphore disk = new Semaphore(0);
        Signal signal = new Signal();
        AtomicInteger passes = new AtomicInteger();
        Job hanging = once(JobKind.METADATA_COPIES, () -> {
            began.countDown();
            disk.acquireUninterruptibly();
        });
        Scheduler.Running running = scheduler.start(
                hanging.abandonedAfter(Duration.ZERO),
                Job.every(JobKind.REWRAP, NEVER, passes::incrementAndGet).wokenBy(signal));
        began.await();
        signal.raise();
        await().until(() -> scheduler.metrics().value("coffer.job.runs", "name", "rewrap") == 1);
        assertThat(scheduler.metrics().value("coffer.job.failures", "name", "rewrap"))
                .isZero();
        running.close();
        assertThat(passes).hasValue(1);
        assertThat(scheduler.statuses()).isEmpty();
        disk.release();
    }

    @Test
    void aHangingJobBecomesLateAndAFailedMeasurementKeepsTheValue() throws Exception {
        AtomicInteger seconds = new AtomicInteger();
        Job hanging = once(JobKind.REWRAP, () -> {
                    began.countDown();
                    new CountDownLatch(1).await();
                })
                .late(() -> {
                    if (seconds.get() == 0) {
                        throw new JobException("no leader");
                    }
                    return Duration.ofSeconds(seconds.get());
                });
        List<Long> reported = new ArrayList<>();
        try (Scheduler.Running _ = scheduler.start(hanging)) {
            began.await();
            for (int value : List.of(-5, 70, 0)) {
                seconds.set(value);
                scheduler.measureLateness();
                reported.add(scheduler.statuses().getFirst().lateSeconds());
            }
            assertThat(scheduler.metrics().value("coffer.job.late.seconds", "name", "rewrap"))
                    .isEqualTo(70);
        }
        assertThat(reported).containsExactly(0L, 70L, 70L);
    }

    @Test
    void aDormantJobHasNoThreadAndIsWokenByItsActivity() {
        ManualTime time = new ManualTime(1);
        Activity requests = new Activity(time);
        time.advance(NEVER);
        AtomicInteger passes = new AtomicInteger();
        try (Scheduler.Running _ =
                scheduler.start(Job.every(JobKind.BUCKET_WATCH, Duration.ofMillis(1), passes::incrementAndGet)
                        .watching(requests))) {
            await().until(() -> passes.get() > 0
                    && Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread -> thread.getName().equals("bucket-watch")));
            assertThat(passes).hasValue(1);
            requests.note();
            await().atMost(Dormancy.LONGEST.dividedBy(2)).until(() -> passes.get() > 10);
        }
    }

    @Test
    void closingInterruptsAStepAndWaitsForIt() throws Exception {
        AtomicBoolean ended = new AtomicBoolean();
        Scheduler.Running running = scheduler.start(once(JobKind.REWRAP, () -> {
            began.countDown();
            try {
                new CountDownLatch(1).await();
            } finally {
                ended.set(true);
            }
        }));
        began.await();
        running.close();
        assertThat(ended).isTrue();
    }

    @Test
    void closingDoesNotInterruptAStepThatUsesFiles() throws Exception {
        Semaphore disk = new Semaphore(0);
        AtomicBoolean completed = new AtomicBoolean();
        Job writing = once(JobKind.METADATA_MARKS, () -> {
            began.countDown();
            disk.acquireUninterruptibly();
            completed.set(!Thread.currentThread().isInterrupted());
        });
        Scheduler.Running running = scheduler.start(writing.uninterrupted().abandonedAfter(Duration.ZERO));
        began.await();
        running.close();
        disk.release();
        await().untilTrue(completed);
    }
}
