package io.coffer.common.backup.job;

import io.coffer.common.backup.BackupException;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.BackupMarks;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.seal.Sealer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes what the system group keeps about backups. Any admin interface leaves an order there, and a metaserver takes it and reports back, so
 * the two need not know each other. Calls fail with a sentence for the operator when the system group doesn't answer or refuses. Thread-safe.
 */
public final class BackupJobs {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** How often a change is tried when others change the same value meanwhile. */
    private static final int TRIES = 10;

    private final MetadataClient metadata;
    private final Sealer sealer;
    private final InstantSource clock;
    private final RandomGenerator random;

    /** @param sealer of the cluster's key */
    public BackupJobs(MetadataClient metadata, Sealer sealer, InstantSource clock, RandomGenerator random) {
        this.metadata = metadata;
        this.sealer = sealer;
        this.clock = clock;
        this.random = random;
    }

    public BackupAgenda agenda() throws BackupException {
        return open(get(BackupAgenda.NAME));
    }

    private BackupAgenda open(Optional<DocumentReply> stored) throws BackupException {
        return stored.isEmpty()
                ? BackupAgenda.EMPTY
                : BackupAgenda.open(stored.get().value(), sealer).at(clock.millis());
    }

    public BackupHealth health() throws BackupException {
        return BackupHealth.of(
                notes(get(BackupNotes.NAME)).map(BackupNotes::lastMillis).orElse(0L), agenda(), clock.millis());
    }

    /** Orders a backup. Returns nothing if another one is under way. */
    public Optional<BackupJob> begin(BackupOrder order, NodeId writer) throws BackupException {
        return change(before -> before.active().isPresent()
                        ? Optional.empty()
                        : Optional.of(before.begin(order, false, writer, clock.millis())))
                .flatMap(BackupAgenda::job);
    }

    /** Orders the schedule's next backup, if it is due. */
    public void beginScheduled(NodeId writer) throws BackupException {
        change(before -> before.due(clock.millis())
                .map(schedule -> before.begin(schedule.order(), true, writer, clock.millis())));
    }

    /** Says how far a job is. Returns false if it has ended already, or was given up for its silence. */
    public boolean report(long job, BackupJob.Progress progress) throws BackupException {
        return change(before -> before.active()
                        .filter(active -> active.number() == job)
                        .map(active -> before.report(active, progress, clock.millis())))
                .isPresent();
    }

    /** Replaces the schedule, or ends it. */
    public void schedule(Optional<BackupSchedule> schedule) throws BackupException {
        change(before -> Optional.of(new BackupAgenda(before.job(), schedule)));
    }

    /** @param rule gives the next value, or nothing to leave it as it is */
    private Optional<BackupAgenda> change(Function<BackupAgenda, Optional<BackupAgenda>> rule) throws BackupException {
        for (int i = 0; i < TRIES; i++) {
            Optional<DocumentReply> stored = get(BackupAgenda.NAME);
            Optional<BackupAgenda> after = rule.apply(open(stored));
            if (after.isEmpty()
                    || replace(BackupAgenda.NAME, stored, after.get().seal(sealer))) {
                return after;
            }
        }
        throw contended();
    }

    /** The {@link BackupNotes#history} of this cluster, which the first call makes. */
    public UUID history() throws BackupException {
        return changeNotes(UnaryOperator.identity()).history();
    }

    /** Notes that there is a whole backup of this time. */
    public void noteBackup(long millis) throws BackupException {
        changeNotes(before -> new BackupNotes(before.history(), millis));
    }

    /**
     * Makes the store keep the extents that a backup will name. Call it before the groups are copied.
     *
     * @return the marks for {@link #finishKeeping}; empty until the cluster's version allows them
     */
    public Map<GroupId, Long> beginKeeping() throws BackupException {
        if (ask(GroupId.SYSTEM, new ClusterQuery.GetClusterId()).version() < KnownVersions.DISK_FAULTS) {
            return Map.of();
        }
        Map<GroupId, Long> marks = new HashMap<>();
        for (GroupId group :
                ask(GroupId.SYSTEM, new ClusterQuery.GetClusterMap()).map().bucketGroups()) {
            marks.put(group, ask(group, ReclaimQuery.MeasureQueue.CLOCK).nowMillis());
        }
        changeMarks(before -> before.begin(marks));
        return marks;
    }

    /** Releases the extents that were kept for earlier backups. Call it when the backup with these marks is complete. */
    public void finishKeeping(Map<GroupId, Long> marks) throws BackupException {
        if (!marks.isEmpty()) {
            changeMarks(before -> before.finish(marks));
        }
    }

    private void changeMarks(UnaryOperator<BackupMarks> rule) throws BackupException {
        for (int i = 0; i < TRIES; i++) {
            Optional<DocumentReply> stored = get(BackupMarks.NAME);
            BackupMarks before =
                    stored.map(document -> BackupMarks.decode(document.value())).orElse(BackupMarks.NONE);
            if (replace(BackupMarks.NAME, stored, rule.apply(before).encode())) {
                return;
            }
        }
        throw contended();
    }

    private BackupNotes changeNotes(UnaryOperator<BackupNotes> rule) throws BackupException {
        for (int i = 0; i < TRIES; i++) {
            Optional<DocumentReply> stored = get(BackupNotes.NAME);
            Optional<BackupNotes> before = notes(stored);
            BackupNotes after = rule.apply(before.orElseGet(() -> new BackupNotes(UUID.randomUUID(), 0)));
            if (before.equals(Optional.of(after)) || replace(BackupNotes.NAME, stored, after.encode())) {
                return after;
            }
        }
        throw contended();
    }

    private static Optional<BackupNotes> notes(Optional<DocumentReply> stored) throws BackupException {
        try {
            return stored.map(document -> BackupNotes.decode(document.value()));
        } catch (IllegalArgumentException e) {
            throw new BackupException("the notes on backups are damaged, or were written by a newer release");
        }
    }

    private static BackupException contended() {
        return new BackupException("others keep changing the jobs of backups: try again");
    }

    private <R extends Reply> R ask(GroupId group, Query<R> query) throws BackupException {
        return await(metadata.query(group, query), null).orElseThrow();
    }

    private Optional<DocumentReply> get(String name) throws BackupException {
        return await(metadata.query(GroupId.SYSTEM, new ClusterQuery.GetDocument(name)), Refusal.NO_SUCH_DOCUMENT);
    }

    /** Returns false if the value is no longer the one that was read. */
    private boolean replace(String name, Optional<DocumentReply> read, ByteBuffer value) throws BackupException {
        RequestId request = RequestId.create(metadata.birthMillis(clock.millis()), random);
        long revision = read.map(DocumentReply::revision).orElse(0L);
        return await(
                        metadata.submit(GroupId.SYSTEM, request, new ClusterCommand.SetDocument(name, revision, value)),
                        Refusal.STALE_EPOCH)
                .isPresent();
    }

    /** Returns nothing for the refusal that the caller expects. */
    private static <R> Optional<R> await(CompletableFuture<R> answer, @Nullable Refusal expected)
            throws BackupException {
        try {
            return Optional.of(answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException e) {
            Throwable why = e.getCause() == null ? e : e.getCause();
            if (why instanceof RefusedException refused && refused.refusal() == expected) {
                return Optional.empty();
            }
            throw new BackupException("the metadata can't keep track of backups now: " + why.getMessage());
        } catch (TimeoutException e) {
            throw new BackupException("the metadata don't answer");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("the backup was given up");
        }
    }
}
