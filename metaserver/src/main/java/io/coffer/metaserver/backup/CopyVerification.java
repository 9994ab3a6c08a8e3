package io.coffer.metaserver.backup;

import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.concurrent.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the copies of the backup on the data disks back: new ones at once, and all of them every day. Thread-safe. */
final class CopyVerification {
    private static final Logger LOG = LoggerFactory.getLogger(CopyVerification.class);
    private static final Duration EVERY = Duration.ofDays(1);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);

    private final Signal ended;

    /** The running or last pass. It is kept until its success is in the stored state. */
    private volatile @Nullable Pass pass;

    private record Pass(long generation, long begunMillis, Thread thread, CompletableFuture<String> problem) {}

    /** @param ended is raised after each pass */
    CopyVerification(Signal ended) {
        this.ended = ended;
    }

    /** Begins a pass if one is due. A failed pass is repeated once a new backup has repaired the damage. */
    void beginIfDue(List<DiskCopy> reachable, DiskBackupState known, long generation, long nowMillis) {
        Pass last = pass;
        boolean isDue = last != null
                || reachable.stream().anyMatch(DiskCopy::isUnproven)
                || Math.abs(nowMillis - known.verifiedMillis()) >= EVERY.toMillis();
        if (last != null && last.begunMillis == known.verifiedMillis()) {
            pass = null;
        } else if ((last == null
                        || (last.problem.isDone() && Math.abs(nowMillis - last.begunMillis) > AFTER_FAILURE.toMillis()))
                && known.generation() == generation
                && isDue
                && !reachable.isEmpty()
                && reachable.stream().allMatch(DiskCopy::isReadable)) {
            CompletableFuture<String> outcome = new CompletableFuture<>();
            Thread thread = Thread.ofPlatform()
                    .daemon()
                    .name("disk-backup-verify")
                    .start(() -> {
                        outcome.complete(verify(reachable, nowMillis));
                        ended.raise();
                    });
            pass = new Pass(generation, nowMillis, thread, outcome);
        }
    }

    /** Returns the problem, or an empty text. */
    private static String verify(List<DiskCopy> reachable, long nowMillis) {
        String found = "";
        for (DiskCopy copy : reachable) {
            try {
                copy.verify(nowMillis);
            } catch (IOException | RuntimeException e) {
                found = DiskBackupState.VERIFICATION_FAILED + e.getMessage();
                LOG.warn("the metadata backup on {} was not verified: {}", copy, e.getMessage());
            }
        }
        return found;
    }

    /** The start of the last successful pass over this generation, or else the stored time. */
    long verifiedMillis(DiskBackupState known, long generation) {
        Pass last = pass;
        return last != null && last.generation == generation && "".equals(last.problem.getNow(null))
                ? last.begunMillis
                : known.verifiedMillis();
    }

    String problem() {
        Pass last = pass;
        return last == null ? "" : last.problem.getNow("");
    }

    boolean isPending() {
        return pass != null;
    }

    void abandon() {
        Pass running = pass;
        if (running != null) {
            running.thread.interrupt();
            pass = null;
        }
    }
}
