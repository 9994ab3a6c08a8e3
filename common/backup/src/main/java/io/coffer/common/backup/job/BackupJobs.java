package io.coffer.common.backup.job;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.BoundValue;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.common.metadata.cluster.BackupMarks;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.seal.Sealer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Reads and changes what the system group keeps about backups. Any admin interface leaves an order there, and a metaserver takes it and reports back, so
 * the two need not know each other. Calls fail with a sentence for the operator when the system group doesn't answer or refuses. Thread-safe.
 */
public final class BackupJobs {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration SPLIT_PAUSE = Duration.ofMillis(100);

    private final TimedCalls<BackupException> calls;
    private final BoundValue<BackupAgenda> agenda;
    private final NamedValue<Optional<BackupNotes>, BackupException> notes;
    private final NamedValue<BackupMarks, BackupException> marks;
    private final InstantSource clock;

    /** @param sealer seals with the cluster's key */
    public BackupJobs(MetadataClient metadata, Sealer sealer, InstantSource clock, RandomGenerator random) {
        this.calls = new TimedCalls<>(metadata, clock::millis, random, TIMEOUT, BackupJobs::failure);
        this.agenda = new BoundValue<>(calls, ValueNames.BACKUP_JOBS, sealer, BackupAgenda::open, BackupAgenda::seal);
        this.notes = new NamedValue<>(
                calls,
                ValueNames.BACKUP_NOTES,
                Optional.empty(),
                BackupJobs::decodeNotes,
                value -> value.orElseThrow().encode());
        this.marks = new NamedValue<>(
                calls, ValueNames.BACKUP_MARKS, BackupMarks.NONE, BackupMarks::decode, BackupMarks::encode);
        this.clock = clock;
    }

    public BackupAgenda agenda() throws BackupException {
        return boundAgenda().map(Bound::value).orElse(BackupAgenda.EMPTY);
    }

    /** The agenda with the version of the cluster key that has sealed it, as a writer of backups needs it. Empty before the first order. */
    public Optional<Bound<BackupAgenda>> boundAgenda() throws BackupException {
        return agenda.read().map(bound -> bound.with(bound.value().at(clock.millis())));
    }

    /** Whether no backup may be ordered now. */
    public boolean awaitsRenewal() throws BackupException {
        return agenda.awaitsRenewal();
    }

    /** Ends the schedule and the pending job, because an intruder knows their passphrases. */
    public void stopForRenewal() throws BackupException {
        try {
            agenda.renew(before ->
                    before.map(Bound::value).orElse(BackupAgenda.EMPTY).renewed(clock.millis()));
        } catch (RefusedException e) {
            throw failure(e);
        }
    }

    /** The time by which backups expire. */
    public Instant trustedNow() throws BackupException {
        return Instant.ofEpochMilli(TrustedTime.at(calls, clock.millis()));
    }

    public BackupHealth health() throws BackupException {
        return BackupHealth.of(notes.read().value().map(BackupNotes::lastMillis).orElse(0L), agenda(), clock.millis());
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

    /** Stores the progress of a job. Returns false if the job has ended already, or has timed out. */
    public boolean report(long job, BackupJob.Progress progress) throws BackupException {
        return report(job, progress, false);
    }

    /** @param ofSchedule whether the job has the order of the schedule, so that its failure counts as one of the schedule */
    public boolean report(long job, BackupJob.Progress progress, boolean ofSchedule) throws BackupException {
        boolean failsSchedule = ofSchedule && progress.state() == BackupJob.State.FAILED;
        return change(before -> before.active()
                        .filter(active -> active.number() == job)
                        .map(active -> failsSchedule ? active.asScheduled() : active)
                        .map(active -> before.report(active, progress, clock.millis())))
                .isPresent();
    }

    /** Replaces the schedule, or ends it. */
    public void schedule(Optional<BackupSchedule> schedule) throws BackupException {
        change(before -> Optional.of(before.scheduling(schedule)));
    }

    /** Replaces the schedule if the stored one passes a test, and returns whether it has. */
    public boolean schedule(BackupSchedule schedule, Predicate<Optional<BackupSchedule>> replaces)
            throws BackupException {
        return change(before -> replaces.test(before.schedule())
                        ? Optional.of(before.scheduling(Optional.of(schedule)))
                        : Optional.empty())
                .isPresent();
    }

    /** @param rule gives the next value, or nothing to leave it as it is */
    private Optional<BackupAgenda> change(Function<BackupAgenda, Optional<BackupAgenda>> rule) throws BackupException {
        List<Optional<BackupAgenda>> results = new ArrayList<>();
        try {
            var _ = agenda.update(before -> {
                results.add(rule.apply(before.orElse(BackupAgenda.EMPTY).at(clock.millis())));
                return results.getLast().or(() -> before);
            });
        } catch (RefusedException e) {
            throw failure(e);
        }
        return results.getLast();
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
     * @return the marks for {@link #finishKeeping}
     */
    public Map<GroupId, Long> beginKeeping() throws BackupException {
        Map<GroupId, Long> begun = readMarks();
        update(marks, before -> before.begin(begun));
        return begun;
    }

    /** The marks of a backup that begins now. */
    public Map<GroupId, Long> readMarks() throws BackupException {
        Map<GroupId, Long> all = new HashMap<>();
        for (GroupId group :
                ask(GroupId.SYSTEM, new ClusterQuery.GetClusterMap()).map().bucketGroups()) {
            all.put(group, ask(group, ReclaimQuery.MeasureQueue.CLOCK).nowMillis());
        }
        return BackupMarks.bounded(all);
    }

    /** Releases the extents that were kept for earlier backups. Call it when the backup with these marks is complete. */
    public void finishKeeping(Map<GroupId, Long> begun) throws BackupException {
        update(marks, before -> before.finish(begun));
    }

    private BackupNotes changeNotes(UnaryOperator<BackupNotes> rule) throws BackupException {
        return update(
                        notes,
                        before ->
                                Optional.of(rule.apply(before.orElseGet(() -> new BackupNotes(UUID.randomUUID(), 0)))))
                .orElseThrow();
    }

    private static Optional<BackupNotes> decodeNotes(ByteBuffer bytes) throws BackupException {
        try {
            return Optional.of(BackupNotes.decode(bytes));
        } catch (IllegalArgumentException e) {
            throw new BackupException("the notes on backups are damaged, or were written by a newer release");
        }
    }

    private static <T> T update(NamedValue<T, BackupException> value, UnaryOperator<T> rule) throws BackupException {
        try {
            return value.update(rule::apply).value();
        } catch (RefusedException e) {
            throw failure(e);
        }
    }

    /** Asks a group, and waits if it is paused for a split. */
    private <R extends Reply> R ask(GroupId group, Query<R> query) throws BackupException {
        try {
            for (Duration waited = Duration.ZERO; ; waited = waited.plus(SPLIT_PAUSE)) {
                try {
                    return calls.query(group, query);
                } catch (RefusedException e) {
                    if (e.refusal() != Refusal.SPLITTING || waited.compareTo(TIMEOUT) >= 0) {
                        throw failure(e);
                    }
                }
                Thread.sleep(SPLIT_PAUSE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(e);
        }
    }

    private static BackupException failure(Throwable cause) {
        return new BackupException(
                switch (cause) {
                    case InterruptedException _ -> "the backup was given up";
                    case RefusedException refused
                    when refused.refusal() == Refusal.STALE_EPOCH ->
                        "others keep changing the jobs of backups: try again";
                    default -> "the metadata can't keep track of backups now: " + cause.getMessage();
                });
    }
}
