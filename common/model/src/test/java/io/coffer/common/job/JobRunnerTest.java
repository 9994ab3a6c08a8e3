package io.coffer.common.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.JobStatus.State;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.time.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scheduler's decisions, in manual time. */
final class JobRunnerTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final NodeId NODE = new NodeId(new UUID(1, 1));

    private final ManualTime time = new ManualTime(1_000_000);
    private final StoredValues values = new StoredValues();
    private final JobStore<MetadataUnavailableException> store = new JobStore<>(values);
    private final Changes changes = new Changes(time);

    /** Visits 100 items, one in each step. */
    private final class Scan implements Step, Resumable {
        final List<Integer> visited = new ArrayList<>();
        boolean leads;
        int next;
        int steps;

        final JobRunner runner = runner(Job.of(JobKind.ORPHAN_SCAN, this, SECOND, HOUR)
                .forLeaderOf(() -> leads ? List.of(GroupId.SYSTEM) : List.of())
                .reporting(() -> new Job.Amount(next, 100))
                .resuming(this));

        Scan(boolean leads) {
            this.leads = leads;
        }

        @Override
        public Progress run() {
            steps++;
            if (leads) {
                visited.add(next);
            }
            next = leads ? (next + 1) % 100 : 0;
            return next == 0 ? Progress.DONE : Progress.MORE;
        }

        @Override
        public String cursor(GroupId group) {
            return next == 0 ? "" : Integer.toString(next);
        }

        @Override
        public void resume(GroupId group, String cursor) {
            next = Integer.parseInt(cursor);
        }
    }

    private JobRunner runner(Job job) {
        return new JobRunner(job, time, time, () -> store, () -> changes);
    }

    private void run(int seconds, Scan... scans) {
        for (int i = 0; i < seconds; i++) {
            time.advance(SECOND);
            for (Scan scan : scans) {
                scan.runner.runDue();
            }
        }
    }

    private List<Long> delays(JobRunner runner, int count) {
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Duration delay = runner.runDue();
            millis.add(delay.toMillis());
            time.advance(delay);
        }
        return millis;
    }

    @Test
    void aBusyStepIsRepeatedSoonAndAnIdleOneLater() {
        AtomicLong steps = new AtomicLong();
        Step step = () -> steps.incrementAndGet() % 3 == 0 ? Step.Progress.DONE : Step.Progress.MORE;
        JobRunner runner = runner(Job.of(JobKind.BACKUP, step, SECOND, Duration.ofSeconds(9)));
        assertThat(delays(runner, 5)).containsExactly(1000L, 1000L, 1000L, 9000L, 1000L);
        assertThat(steps).hasValue(4);
    }

    private JobRunner watching(JobKind kind, Changes.Kind watched, Job.Pass pass) {
        changes.setComplete(true);
        return runner(Job.every(kind, SECOND, pass).watching(watched));
    }

    @Test
    void aWatchingJobSleepsEverLongerUntilTheNextChange() {
        JobRunner runner = watching(JobKind.BACKUP, Changes.Kind.SETTINGS, () -> {});
        assertThat(delays(runner, 15).stream().map(millis -> millis / 1000))
                .containsExactly(1L, 1L, 1L, 1L, 1L, 1L, 1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L, 60L);
        runner.runDue();
        changes.of(Changes.Kind.DATA).note();
        assertThat(runner.untilDue()).isEqualTo(Dormancy.LONGEST);
        changes.of(Changes.Kind.SETTINGS).note();
        assertThat(runner.untilDue()).as("never sooner than its usual delay").isEqualTo(SECOND);
        assertThat(delays(runner, 7)).containsOnly(1000L);
    }

    @Test
    void aChangeDuringALongPassIsFollowedByAnotherPass() {
        JobRunner runner = watching(JobKind.BACKUP, Changes.Kind.DATA, () -> {
            time.advance(HOUR);
            changes.of(Changes.Kind.DATA).note();
            time.advance(HOUR);
        });
        assertThat(delays(runner, 3)).containsOnly(1000L);
    }

    @Test
    void aJobKeepsItsPaceWhileChangesMayBeMissedOrItsWorkWaits() {
        boolean[] waits = {false};
        JobRunner runner = runner(Job.every(JobKind.BACKUP, SECOND, () -> {})
                .watching(Changes.Kind.DATA)
                .awakeWhile(() -> waits[0]));
        assertThat(delays(runner, 20)).containsOnly(1000L);
        changes.setComplete(true);
        assertThat(delays(runner, 20).getLast()).isEqualTo(60_000);
        waits[0] = true;
        assertThat(delays(runner, 20)).containsOnly(1000L);
    }

    @Test
    void aCalmJobNoticesAPauseAndItsEndByTheirAnnouncements() throws Exception {
        changes.setComplete(true);
        JobRunner runner = runner(Job.every(JobKind.PACKING, SECOND, () -> {}));
        delays(runner, 100);
        store.setPaused(JobKind.PACKING, true);
        changes.of(Changes.Kind.SETTINGS).note();
        assertThat(delays(runner, 20).getLast()).isEqualTo(60_000);
        runner.runDue();
        assertThat(runner.runs.sum()).isEqualTo(99);
        store.setPaused(JobKind.PACKING, false);
        changes.of(Changes.Kind.SETTINGS).note();
        delays(runner, 2);
        assertThat(runner.runs.sum()).isEqualTo(100);
    }

    /** A step that has waited for a hanging disk looks as costly as one that has worked. */
    @Test
    void aLongRestEndsWhenTheClientsAreGone() {
        int[] factor = {9};
        Step step = () -> {
            time.advance(Duration.ofSeconds(30));
            return Step.Progress.MORE;
        };
        JobRunner runner =
                runner(Job.of(JobKind.BACKUP, step, Duration.ZERO, HOUR).resting(() -> factor[0]));
        assertThat(delays(runner, 27)).containsOnly(JobRunner.REST_CHECK.toMillis());
        assertThat(runner.runs.sum()).isEqualTo(1);
        delays(runner, 2);
        assertThat(runner.runs.sum()).isEqualTo(2);
        factor[0] = 0;
        runner.runDue();
        assertThat(runner.runs.sum()).isEqualTo(3);
    }

    @Test
    void aFailingStepBacksOffAndItsErrorIsKept() {
        boolean[] fails = {true};
        Step step = () -> {
            if (fails[0]) {
                throw new JobException("no\nleader");
            }
            return Step.Progress.MORE;
        };
        JobRunner runner = runner(Job.of(JobKind.BACKUP, step, Duration.ZERO, Duration.ofSeconds(5)));
        assertThat(delays(runner, 5)).containsExactly(1000L, 2000L, 4000L, 5000L, 5000L);
        assertThat(runner.status().state()).isEqualTo(State.FAILING);
        fails[0] = false;
        assertThat(runner.runDue()).isZero();
        assertThat(runner.status().state()).isEqualTo(State.IDLE);
        assertThat(runner.status().lastError()).isEqualTo("no leader");
        assertThat(List.of(runner.runs.sum(), runner.failures.sum())).containsExactly(6L, 5L);
        fails[0] = true;
        assertThat(runner.runDue()).isEqualTo(JobRunner.FIRST_RETRY);
    }

    @Test
    void aPeriodicJobKeepsItsPeriodAfterABug() {
        JobRunner runner = runner(Job.every(JobKind.DIRECTORY_SYNC, Duration.ofSeconds(30), () -> {
            throw new IllegalStateException("expected by this test");
        }));
        assertThat(delays(runner, 3)).containsExactly(30_000L, 30_000L, 30_000L);
        assertThat(runner.status().lastError()).contains("IllegalStateException");
    }

    @Test
    void theRateAndTheRestDelayTheNextStep() {
        AtomicLong rows = new AtomicLong();
        long[] perStep = {500};
        Step step = () -> {
            rows.addAndGet(perStep[0]);
            time.advance(SECOND);
            return Step.Progress.MORE;
        };
        JobRunner runner = runner(Job.of(JobKind.REWRAP, step, Duration.ZERO, HOUR)
                .limitedTo(100, rows::get)
                .resting(2));
        assertThat(delays(runner, 2)).containsExactly(4000L, 4000L);
        perStep[0] = 10;
        assertThat(delays(runner, 1)).containsExactly(2000L);
    }

    @Test
    void onlyTheLeaderWorksAndTheNextOneResumesFromTheCursor() {
        Scan first = new Scan(true);
        Scan second = new Scan(false);
        run(45, first, second);
        assertThat(first.visited).hasSize(45);
        assertThat(second.steps).isZero();
        assertThat(second.runner.status().state()).isEqualTo(State.STANDBY);
        assertThat(values.writes).as("cursors stored in 45 seconds").isEqualTo(1);

        first.leads = false;
        second.leads = true;
        run(100, first, second);

        assertThat(first.steps).as("one more step drops its state").isEqualTo(46);
        assertThat(second.visited).startsWith(31).endsWith(99).hasSize(69);
        assertThat(values.texts()).containsEntry("job-cursor/orphan-scan/0", "");
    }

    @Test
    void aMalformedCursorStartsTheScanFromItsBeginning() throws Exception {
        store.store(JobKind.ORPHAN_SCAN, GroupId.SYSTEM, "nonsense");
        Scan scan = new Scan(true);
        run(2, scan);
        assertThat(scan.visited).containsExactly(0, 1);
    }

    @Test
    void theExpectedEndFollowsFromTheRateOfThisProcess() throws Exception {
        store.store(JobKind.ORPHAN_SCAN, GroupId.SYSTEM, "50");
        Scan scan = new Scan(true);
        run(10, scan);
        JobStatus status = scan.runner.status();
        assertThat(status.state()).isEqualTo(State.RUNNING);
        assertThat(status.progress()).isEqualTo(new Job.Amount(60, 100));
        assertThat(status.expectedEndMillis()).isEqualTo(time.millis() + 40_000);
    }

    @Test
    void aPauseHoldsAfterARestartAndDoesNotCountTowardsTheRate() throws Exception {
        Scan scan = new Scan(true);
        run(10, scan);
        store.setPaused(JobKind.ORPHAN_SCAN, true);
        Scan restarted = new Scan(true);
        run(500, scan, restarted);
        assertThat(List.of(scan.steps, restarted.steps)).containsExactly(10, 0);
        assertThat(scan.runner.status().state()).isEqualTo(State.PAUSED);
        assertThat(values.texts()).containsEntry("job-cursor/orphan-scan/0", "10");

        store.setPaused(JobKind.ORPHAN_SCAN, false);
        run(10, scan);
        assertThat(scan.steps).isEqualTo(20);
        assertThat(scan.runner.status().expectedEndMillis()).isEqualTo(time.millis() + 80_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFormerLeaderDropsItsStateEvenIfItIsPausedOrCutOff(boolean cutOff) throws Exception {
        Scan scan = new Scan(true);
        run(10, scan);
        store.setPaused(JobKind.ORPHAN_SCAN, !cutOff);
        values.unavailable = cutOff;
        scan.leads = false;
        run(5, scan);
        assertThat(scan.next).isZero();
        assertThat(scan.visited).hasSize(10);
    }

    @Test
    void onlyAPausableJobWaitsWhileThePausesCannotBeRead() {
        values.unavailable = true;
        List<JobKind> ran = new ArrayList<>();
        for (JobKind kind : List.of(JobKind.REWRAP, JobKind.IDENTITY_WATCH)) {
            runner(Job.every(kind, Duration.ZERO, () -> ran.add(kind))).runDue();
        }
        assertThat(ran).containsExactly(JobKind.IDENTITY_WATCH);
    }

    @Test
    void theFirstRunOfANewLeaderIsReportedAtOnce() throws Exception {
        JobRunner runner = runner(
                Job.every(JobKind.MEMBER_REPLACEMENT, SECOND, () -> {}).forLeaderOf(() -> List.of(GroupId.SYSTEM)));
        Reporter reporter = new Reporter(store, NODE, () -> List.of(runner.status()), time, time);
        reporter.run();
        assertThat(store.report(NODE).jobs().getFirst().lastRunMillis()).isZero();

        time.advance(Reporter.CHECK_EVERY);
        runner.runDue();
        reporter.run();
        assertThat(store.report(NODE).jobs().getFirst().lastRunMillis()).isEqualTo(time.millis());
    }

    @Test
    void anIdleProcessReportsRarelyAndAChangeAtOnce() throws Exception {
        boolean[] fails = {false};
        JobRunner runner = runner(Job.every(JobKind.KEY_USAGE, SECOND, () -> {
            if (fails[0]) {
                throw new JobException("no leader");
            }
        }));
        Reporter reporter = new Reporter(store, NODE, () -> List.of(runner.status()), time, time);
        for (int i = 0; i < HOUR.dividedBy(Reporter.CHECK_EVERY); i++) {
            fails[0] = i >= 700;
            time.advance(Reporter.CHECK_EVERY);
            runner.runDue();
            reporter.run();
        }
        assertThat(values.writes).isEqualTo(HOUR.dividedBy(Reporter.REFRESH_EVERY) + 1);
        assertThat(store.report(NODE).jobs().getFirst().state()).isEqualTo(State.FAILING);
    }
}
