package io.coffer.common.job;

import io.coffer.common.id.NodeId;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Stores the report of a process after a job's first run or a change of its state, error, progress or lateness, and rarely otherwise. Used by one thread. */
final class Reporter implements Job.Pass {
    static final Duration CHECK_EVERY = Duration.ofSeconds(5);

    /** The greatest age of the stored times in an idle cluster. */
    static final Duration REFRESH_EVERY = Duration.ofMinutes(10);

    private final JobStore<?> store;
    private final NodeId self;
    private final Supplier<List<JobStatus>> statuses;
    private final Ticker ticker;
    private final WallClock clock;

    private List<JobStatus> stored = List.of();
    private long storedNanos;

    Reporter(JobStore<?> store, NodeId self, Supplier<List<JobStatus>> statuses, Ticker ticker, WallClock clock) {
        this.store = store;
        this.self = self;
        this.statuses = statuses;
        this.ticker = ticker;
        this.clock = clock;
    }

    @Override
    public void run() throws Exception {
        List<JobStatus> now = statuses.get();
        List<JobStatus> essence = now.stream().map(JobStatus::withoutTimes).toList();
        if (!essence.equals(stored) || ticker.nanos() - storedNanos >= REFRESH_EVERY.toNanos()) {
            store.store(self, new JobReport(clock.millis(), now));
            stored = essence;
            storedNanos = ticker.nanos();
        }
    }
}
