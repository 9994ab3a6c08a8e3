package io.coffer.metaserver.backup;

import io.coffer.common.backup.Bound;
import io.coffer.common.backup.log.LogCut;
import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.cut.LogCuts;
import io.coffer.metaserver.cut.LogSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Cuts the logs of the groups while they change, and offers each cut to the copies on the data disks. Thread-safe. */
final class LogShipper {
    /**
     * The time between two cuts. With the time for the write, a change is on the disks within a second. A hard disk spends about 1 % of its
     * time on these writes.
     */
    static final Duration INTERVAL = Duration.ofMillis(750);

    private final LogCuts cuts;
    private final Changes changes;
    private final WallClock clock;
    private final Signal assigned = new Signal();
    private volatile @Nullable Assignment assignment;
    private volatile String problem = "";

    /** The remaining fields belong to the job's thread. */
    private CopyLog.@Nullable Offer last;

    private @Nullable Assignment served;
    private long passNanos = System.nanoTime();

    /**
     * @param reachable the logs whose disks answer
     * @param all also those whose disks are away
     * @param marks the clocks of the groups' reclaim queues, read before this assignment
     */
    record Assignment(Bound<?> keys, List<CopyLog> reachable, List<CopyLog> all, Map<GroupId, Long> marks) {
        boolean isLike(@Nullable Assignment other) {
            return other != null && reachable.equals(other.reachable) && marks.equals(other.marks);
        }
    }

    LogShipper(LogCuts cuts, Changes changes, WallClock clock) {
        this.cuts = cuts;
        this.changes = changes;
        this.clock = clock;
    }

    Job job() {
        return Job.every(JobKind.DISK_BACKUP_LOG, this::untilNextPass, this::ship)
                .watching(Changes.Kind.DATA)
                .awakeWhile(this::isBehind)
                .wokenBy(assigned)
                .abandonedAfter(Duration.ZERO);
    }

    /** @param next null while this server writes no log */
    void assign(@Nullable Assignment next) {
        Assignment before = assignment;
        assignment = next;
        if (next == null) {
            problem = "";
        } else if (!next.isLike(before)) {
            assigned.raise();
        }
    }

    private Duration untilNextPass() {
        return Duration.ofNanos(Math.max(0, INTERVAL.toNanos() - (System.nanoTime() - passNanos)));
    }

    private boolean isBehind() {
        Assignment work = assignment;
        return work != null && work.reachable.stream().anyMatch(log -> log.behindSinceMillis() != 0);
    }

    private void ship() {
        passNanos = System.nanoTime();
        Assignment work = assignment;
        if (work == null || work.reachable.isEmpty()) {
            return;
        }
        if (last == null || !work.isLike(served) || last.moment().hasChanges(changes)) {
            DiskRound.Moment moment = new DiskRound.Moment(clock.millis(), passNanos, work.marks);
            work.reachable.forEach(log -> log.noteChange(moment.millis()));
            last = null;
            try {
                LogCut cut = cuts.take(new LogSource.Progress(earliestEnd(work.reachable), earliestEnd(work.all)));
                // The key is checked after the cut, so that no entry from after a renewal is written under the former
                // recovery key.
                if (work.keys.isPaused()) {
                    return;
                }
                last = new CopyLog.Offer(cut, moment);
                served = work;
                problem = "";
            } catch (IOException e) {
                problem = String.valueOf(e.getMessage());
                return;
            }
        }
        CopyLog.Offer offer = Objects.requireNonNull(last);
        work.reachable.forEach(log -> log.offer(offer));
    }

    private static LogPositions earliestEnd(List<CopyLog> logs) {
        return logs.stream()
                .flatMap(log -> log.end().stream())
                .reduce(LogPositions::earliest)
                .orElse(LogPositions.NONE);
    }

    /** The reason why the last cut has failed; empty if it has not. */
    String problem() {
        return problem;
    }
}
