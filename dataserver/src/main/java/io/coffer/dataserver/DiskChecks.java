package io.coffer.dataserver;

import io.coffer.common.cluster.RepairReport;
import io.coffer.common.job.JobKind;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.chunk.ChunkDisk;
import io.coffer.dataserver.chunk.DiskScrub;
import io.coffer.dataserver.disk.CheckCursor;
import io.coffer.dataserver.disk.CheckCursors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Reports the progress and lateness of scrubs and cross-checks from their cursors, so also while they hang. Thread-safe. */
final class DiskChecks {
    private final List<ChunkDisk> disks;
    private final WallClock clock;
    private final List<Kind> kinds;

    private record Kind(
            JobKind job,
            Duration period,
            Function<CheckCursors, AtomicReference<CheckCursor>> cursor,
            ToLongFunction<DiskScrub> total) {
        CheckCursor on(ChunkDisk disk) {
            return cursor.apply(disk.directory().cursors()).get();
        }
    }

    /** @param disks the node's disks, to which others may be added */
    DiskChecks(List<ChunkDisk> disks, Duration scrubPeriod, Duration crossCheckPeriod, WallClock clock) {
        this.disks = disks;
        this.clock = clock;
        this.kinds = List.of(
                new Kind(JobKind.DATA_SCRUB, scrubPeriod, CheckCursors::scrub, DiskScrub::liveBytes),
                new Kind(JobKind.CROSS_CHECK, crossCheckPeriod, CheckCursors::crossCheck, DiskScrub::liveChunks));
    }

    List<RepairReport.Check> report() {
        return kinds.stream().map(this::report).toList();
    }

    private RepairReport.Check report(Kind kind) {
        long done = 0;
        long total = 0;
        long lastStep = 0;
        long late = 0;
        for (ChunkDisk disk : readable()) {
            CheckCursor cursor = kind.on(disk);
            done += cursor.done();
            total += cursor.done() == 0
                    ? 0
                    : Math.max(cursor.done(), kind.total().applyAsLong(disk.scrub()));
            lastStep = Math.max(lastStep, cursor.stepMillis());
            late = Math.max(late, cursor.lateSeconds(kind.period(), clock.millis()));
        }
        return new RepairReport.Check(kind.job().label(), done, total, lastStep, late);
    }

    void measure(MetricSet now) {
        for (ChunkDisk disk : readable()) {
            for (Kind kind : kinds) {
                now.labelled(
                                "disk",
                                disk.id().toString(),
                                "path",
                                disk.path(),
                                "name",
                                kind.job().label())
                        .gauge(
                                "coffer.disk.check.late.seconds",
                                "The time by which the disk's data-scrub or cross-check has outlasted its period",
                                () -> kind.on(disk).lateSeconds(kind.period(), clock.millis()));
            }
        }
    }

    private List<ChunkDisk> readable() {
        return disks.stream().filter(disk -> disk.scrub().isPossible()).toList();
    }
}
