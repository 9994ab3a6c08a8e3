package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupKey;
import io.coffer.common.backup.BackupOwner;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.BackupWriter;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.ExpiryRule;
import io.coffer.common.backup.WatchedTarget;
import io.coffer.common.backup.job.BackupJob;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.id.GroupId;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.backup.BackupSource;
import io.coffer.metaserver.backup.ImageCopy;
import io.coffer.metaserver.image.MetadataImages;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one backup on its own thread. The {@link BackupWorker} polls its progress, and cancels it if it hangs.
 *
 * <p>Invariant: the store releases the data that it has kept for earlier backups, and old backups expire, only after this backup is
 * complete.
 */
final class BackupRun {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRun.class);

    /** A backup whose location takes nothing for this long is given up, because its images hold space on the metadata's disks. */
    private static final Duration STUCK = Duration.ofMinutes(10);

    private final BackupSource source;
    private final BackupJobs jobs;
    private final WallClock clock;
    private final BackupJob job;
    private final Bound<?> secrets;
    private final BackupPlace place;
    private final boolean ofSchedule;
    private final Optional<ExpiryRule> keep;

    private final Thread thread = Thread.ofPlatform().daemon().name("backup").unstarted(this::run);

    /** The progress, which no longer changes once the backup has ended. */
    private final AtomicReference<BackupJob.Progress> progress =
            new AtomicReference<>(BackupJob.Progress.running(0, 0));

    private volatile @Nullable MetadataImages images;
    private volatile long movedNanos = System.nanoTime();

    /**
     * @param ofSchedule whether the job has the order of the schedule, whoever began it
     * @param keep the rule by which old backups are deleted afterwards
     */
    BackupRun(
            BackupSource source,
            BackupJobs jobs,
            WallClock clock,
            Bound<BackupJob> job,
            boolean ofSchedule,
            Optional<ExpiryRule> keep) {
        this.source = source;
        this.jobs = jobs;
        this.clock = clock;
        this.job = job.value();
        this.secrets = job;
        this.place = BackupPlace.of(job.value().order());
        this.ofSchedule = ofSchedule;
        this.keep = keep;
    }

    void start() {
        thread.start();
    }

    /** The job as it was taken, with its secrets. */
    BackupJob job() {
        return job;
    }

    boolean isOfSchedule() {
        return ofSchedule;
    }

    /** Returns whether its thread has ended within the time. */
    boolean await(Duration atMost) throws InterruptedException {
        return thread.join(atMost);
    }

    /** Extends the hold on the images, cancels the backup if it hangs, and returns its progress. Call it every few seconds. */
    BackupJob.Progress check() {
        MetadataImages held = images;
        try {
            if (held != null) {
                held.keep();
            }
        } catch (IOException e) {
            // The writer lets go of the images when it has copied them, which may have been just now.
            if (images != null) {
                giveUp(String.valueOf(e.getMessage()));
            }
        }
        if (System.nanoTime() - movedNanos > STUCK.toNanos()) {
            giveUp(place + " has taken nothing for " + STUCK.toMinutes() + " minutes");
        }
        return Objects.requireNonNull(progress.get());
    }

    void giveUp(String why) {
        fail(why);
        MetadataImages held = images;
        if (held != null) {
            held.close();
        }
        thread.interrupt();
    }

    private void fail(String why) {
        if (advance(before -> before.failed(why))) {
            LOG.warn("no backup was made: {}", why);
        }
    }

    /** Returns false if the backup had ended before. */
    private boolean advance(UnaryOperator<BackupJob.Progress> step) {
        movedNanos = System.nanoTime();
        return !progress.getAndUpdate(before -> before.hasEnded() ? before : step.apply(before))
                .hasEnded();
    }

    private void run() {
        try {
            place.requireOutside(source.directories());
            try (BackupTarget target = new WatchedTarget(place.open(), () -> moved(0))) {
                if (!ofSchedule && job.order().hasShortPassphrase() && !BackupRepository.exists(target)) {
                    throw new BackupException(BackupKey.TOO_SHORT);
                }
                BackupOwner owner =
                        BackupOwner.of(source.identity().cluster(), jobs.history(), secrets.requireClusterKey());
                BackupRepository repository = job.order().takeOver()
                        ? BackupRepository.takeOver(target, place.backupKey(), owner, clock)
                        : BackupRepository.open(target, place.backupKey(), owner, clock);
                Map<GroupId, Long> marks = jobs.beginKeeping();
                BackupSummary made = write(repository);
                jobs.finishKeeping(marks);
                jobs.noteBackup(made.time().toEpochMilli());
                LOG.info(
                        "backup {} is in {}: {} bytes, {} of them new",
                        made.id(),
                        place,
                        made.bytes(),
                        made.newBytes());
                String problem = keep.map(rule -> expire(repository, rule)).orElse("");
                advance(before -> BackupJob.Progress.done(made, problem));
            }
        } catch (BackupException e) {
            fail(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            fail(place.explain(e));
        } catch (CancellationException e) {
            fail("the backup was given up");
        } catch (RuntimeException e) {
            LOG.error("the backup to {} failed", place, e);
            fail("the backup to " + place + " failed: " + e);
        }
    }

    private BackupSummary write(BackupRepository repository) throws IOException {
        try (BackupWriter writer = repository.write();
                MetadataImages taken = source.meta().takeImages()) {
            images = taken;
            try {
                advance(before -> BackupJob.Progress.running(0, ImageCopy.bytesOf(taken.entries())));
                ImageCopy.GENTLE.add(taken, writer, this::moved);
            } finally {
                images = null;
            }
            return source.finish(writer, taken, secrets);
        }
    }

    private void moved(long bytes) {
        advance(before -> BackupJob.Progress.running(before.bytes() + bytes, before.totalBytes()));
    }

    /** Returns what went wrong, or an empty text. The new backup is whole in any case. */
    private String expire(BackupRepository repository, ExpiryRule rule) {
        try {
            repository
                    .expire(rule, ImageCopy.GENTLE.threads(), jobs.trustedNow())
                    .forEach(id -> LOG.info("backup {} in {} has expired", id, place));
            return "";
        } catch (IOException e) {
            LOG.warn("old backups in {} were not deleted: {}", place, e.getMessage());
            return "old backups were not deleted: " + e.getMessage();
        }
    }
}
