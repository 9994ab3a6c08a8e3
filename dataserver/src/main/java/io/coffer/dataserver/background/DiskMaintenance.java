package io.coffer.dataserver.background;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.chunk.ChunkDisk;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** One disk's upkeep as steps that time pays for: what passes is turned into bytes that may be moved and read. Used by one thread. */
public final class DiskMaintenance {
    /** Time that passed unused is worth no more than this. */
    private static final long MAX_SAVED_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Smaller steps aren't worth their overhead. */
    private static final long MIN_STEP_BYTES = 1L << 20;

    private static final long CHECK_SPACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A segment is closed after one to two such periods without a record. */
    private static final long CLOSE_IDLE_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** The cluster map changes about once a minute for each disk that is written to; each note of it is a sync. */
    private static final long STORE_OBEYED_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Erasing goes on while this many batches are full, then the others get a turn. */
    private static final int ERASE_ROUNDS = 16;

    private static final long INSPECT_FILES_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A crash forgets a missing chunk that was reported within this time. */
    private static final long NOTE_MISSING_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A search for damaged chunks reads the whole index. */
    private static final long SEARCH_DAMAGE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** While chunks are moved or repaired, erasing costs a flush of the index, and waits so long for more to erase. */
    private static final long FLUSH_TO_ERASE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A crash repeats the checks of this time. */
    private static final long STORE_CURSORS_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ChunkDisk disk;
    private final MaintenanceRates rates;
    private final List<UpkeepJob> jobs;
    private final WalkPace freeing = new WalkPace();
    private final WalkPace closing = new WalkPace();
    private final WalkPace choosing = new WalkPace();
    private final PacedScrub scrubbing;
    private boolean compacting;
    private boolean erasing;
    private double compactBytes;
    private long sinceDrive;
    private long sinceCursors;
    private long sinceCheck = CHECK_SPACE_NANOS;
    private long sinceObeyed = STORE_OBEYED_NANOS;
    private long sinceClosing;
    private long sinceInspection;
    private long sinceSearch = SEARCH_DAMAGE_NANOS;
    private long sinceNotes = NOTE_MISSING_NANOS;
    private long sinceErasing;

    public DiskMaintenance(ChunkDisk disk, MaintenanceRates rates, WallClock clock) {
        this.disk = disk;
        this.rates = rates;
        this.scrubbing = new PacedScrub(disk, rates, clock);
        jobs = List.of(
                job("checking the drive", this::checkDrive),
                job("inspecting files", this::inspectFiles),
                job("noting missing chunks", this::noteMissing),
                job("reporting damaged chunks", this::reportDamaged),
                job("erasing", this::erase),
                job("closing idle segments", this::closeIdle),
                job("freeing", this::free),
                job("looking at the space", this::checkSpace),
                job("noting the cluster map", this::storeObeyed),
                job("probing", elapsed -> disk.speed().probe(elapsed)),
                job("compaction", this::compact),
                job("scrubbing", scrubbing),
                job("storing the cursors of checks", this::storeCursors));
    }

    private UpkeepJob job(String name, UpkeepJob.Step step) {
        return new UpkeepJob(name + " on disk " + disk.path(), step);
    }

    /** Does what the time since the last step allows. */
    public void step(long elapsedNanos) {
        jobs.forEach(job -> job.run(elapsedNanos));
    }

    /** Returns the time for which no step is needed, unless a record is written or dies. */
    Duration idleTime() {
        boolean busy = erasing || compacting || !freeing.isOver() || !choosing.isOver() || scrubbing.isDueSoon();
        return busy ? Duration.ZERO : Duration.ofNanos(CHECK_SPACE_NANOS - sinceCheck);
    }

    /** A job of its own, because the others pause after an error. */
    private void checkDrive(long elapsedNanos) {
        sinceDrive += elapsedNanos;
        if (sinceDrive >= CHECK_SPACE_NANOS) {
            sinceDrive = 0;
            disk.drive().check();
        }
    }

    private void inspectFiles(long elapsedNanos) {
        sinceInspection += elapsedNanos;
        if (sinceInspection >= INSPECT_FILES_NANOS) {
            sinceInspection = 0;
            disk.doubts().inspectFiles();
        }
    }

    private void noteMissing(long elapsedNanos) {
        sinceNotes += elapsedNanos;
        if (sinceNotes >= NOTE_MISSING_NANOS) {
            sinceNotes = 0;
            disk.noteMissing();
        }
    }

    private void reportDamaged(long elapsedNanos) throws ChunkException {
        sinceSearch += elapsedNanos;
        if (sinceSearch >= SEARCH_DAMAGE_NANOS && disk.hasDamageToReport()) {
            sinceSearch = 0;
            disk.reportDamaged();
        }
    }

    private void erase(long elapsedNanos) throws ChunkException {
        sinceErasing += elapsedNanos;
        if (sinceErasing < FLUSH_TO_ERASE_NANOS && disk.reclaim().mustFlushBeforeErasing()) {
            return;
        }
        sinceErasing = 0;
        erasing = true;
        for (int round = 0; round < ERASE_ROUNDS && erasing; round++) {
            erasing = disk.reclaim().eraseDead() > 0;
        }
    }

    private void closeIdle(long elapsedNanos) {
        sinceClosing += elapsedNanos;
        if (sinceClosing >= CLOSE_IDLE_NANOS) {
            sinceClosing = 0;
            disk.reclaim().closeIdleSegments();
            List.of(freeing, closing, choosing).forEach(WalkPace::wake);
        }
    }

    private void free(long elapsedNanos) throws ChunkException {
        if (freeing.isDue(disk.compaction().conditions(), elapsedNanos)) {
            disk.reclaim().trimFullSegments();
            disk.reclaim().freeSegments();
        }
    }

    private void checkSpace(long elapsedNanos) throws ChunkException {
        sinceCheck += elapsedNanos;
        if (sinceCheck >= CHECK_SPACE_NANOS) {
            sinceCheck = 0;
            if (closing.isDue(disk.compaction().conditions(), CHECK_SPACE_NANOS)) {
                disk.compaction().closeWastefulSegments();
            }
            disk.reclaim().checkSpace();
        }
    }

    private void storeObeyed(long elapsedNanos) {
        sinceObeyed += elapsedNanos;
        if (sinceObeyed >= STORE_OBEYED_NANOS && disk.storeObeyed()) {
            sinceObeyed = 0;
        }
    }

    private void compact(long elapsedNanos) throws ChunkException {
        compactBytes = paid(compactBytes, rates.compactBytesPerSecond(), elapsedNanos);
        compacting |= choosing.isDue(disk.compaction().conditions(), elapsedNanos);
        // A disk that is short of space needs compaction more than its clients need speed.
        boolean yields = disk.speed().share().isUsedUp()
                && !disk.compaction().conditions().tight();
        if (compacting && compactBytes >= MIN_STEP_BYTES && !yields) {
            long moved = disk.compaction().step((long) compactBytes);
            compactBytes -= moved;
            compacting = moved > 0;
        }
    }

    private void storeCursors(long elapsedNanos) {
        sinceCursors += elapsedNanos;
        if (sinceCursors >= STORE_CURSORS_NANOS) {
            sinceCursors = 0;
            disk.directory().storeCursors();
        }
    }

    private static double paid(double before, long bytesPerSecond, long elapsedNanos) {
        double earned = (double) bytesPerSecond * elapsedNanos / TimeUnit.SECONDS.toNanos(1);
        double most = (double) bytesPerSecond * MAX_SAVED_NANOS / TimeUnit.SECONDS.toNanos(1);
        return Math.min(before + earned, Math.max(most, MIN_STEP_BYTES));
    }
}
