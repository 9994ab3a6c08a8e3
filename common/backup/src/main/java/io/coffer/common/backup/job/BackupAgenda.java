package io.coffer.common.backup.job;

import static com.google.common.base.Preconditions.checkState;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.Bound;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.seal.Sealer;
import io.coffer.proto.backup.JobMessages;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The last job and the schedule of a cluster: a named value of the system group, sealed because orders hold secrets. Its methods are the rules by
 * which it changes. See docs/internals/formats/backup-jobs.md.
 *
 * <p>Invariant: at most one job is waiting or running.
 *
 * @param stopped whether a renewal of the secrets has ended the backups, and none has taken their place
 * @param retired the {@linkplain BackupOrder#keyDigest digests} of the passphrases that were stored before a renewal
 */
public record BackupAgenda(
        Optional<BackupJob> job, Optional<BackupSchedule> schedule, boolean stopped, List<String> retired) {
    public static final BackupAgenda EMPTY = new BackupAgenda(Optional.empty(), Optional.empty(), false, List.of());

    /** The schedule leaves a job that has ended in place for this long, so that whoever waits for it sees its result. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private static final String SEALED_OF = "document:" + ValueNames.BACKUP_JOBS;

    public BackupAgenda {
        retired = List.copyOf(retired);
    }

    /** The agenda after a renewal of the secrets. */
    public BackupAgenda renewed(long nowMillis) {
        Stream<String> known = Stream.concat(
                        job.map(BackupJob::order).stream(), schedule.map(BackupSchedule::order).stream())
                .flatMap(order -> order.keyDigest().stream());
        return new BackupAgenda(
                active().map(pending -> pending.reporting(pending.progress().failed(Bound.PAUSED), nowMillis))
                        .or(() -> job),
                Optional.empty(),
                stopped || job.isPresent() || schedule.isPresent(),
                Stream.concat(retired.stream(), known).distinct().toList());
    }

    /** Whether an intruder may know the passphrase of an order. */
    public boolean hasRetired(BackupOrder order) {
        return order.keyDigest().filter(retired::contains).isPresent();
    }

    /** Whether an order has the location and the secrets of the schedule. */
    public boolean isOfSchedule(BackupOrder order) {
        return schedule.filter(planned -> planned.order().equals(order)).isPresent();
    }

    BackupAgenda scheduling(Optional<BackupSchedule> next) {
        return new BackupAgenda(job, next, stopped && next.isEmpty(), retired);
    }

    BackupAgenda at(long nowMillis) {
        return new BackupAgenda(job.map(last -> last.at(nowMillis)), schedule, stopped, retired);
    }

    /** The job that waits or runs. */
    public Optional<BackupJob> active() {
        return job.filter(last -> !last.progress().hasEnded());
    }

    /** The schedule, if its next backup should begin now. */
    public Optional<BackupSchedule> due(long nowMillis) {
        boolean idle = job.map(last ->
                        last.progress().hasEnded() && Math.abs(nowMillis - last.reportedMillis()) >= PAUSE.toMillis())
                .orElse(true);
        return schedule.filter(planned -> idle && planned.isDue(nowMillis));
    }

    /**
     * Chooses who writes a backup. It stays the same metaserver for as long as that one is up: a directory is on its host, and the files of other members
     * differ from those that the location already has.
     */
    public Optional<NodeId> writerOf(BackupOrder order, ClusterMap map) {
        boolean oneProcess = map.groups().isEmpty();
        Optional<NodeId> last = job.map(BackupJob::node);
        return map.nodes().values().stream()
                .filter(node -> oneProcess || node.role() == Node.Role.METASERVER && node.state() == Node.State.UP)
                .filter(node -> order.node().isEmpty() || order.node().equals(node.name()))
                .min(Comparator.comparing((Node node) -> !last.equals(Optional.of(node.id())))
                        .thenComparing(Node::label))
                .map(Node::id);
    }

    BackupAgenda begin(BackupOrder order, boolean scheduled, NodeId writer, long nowMillis) {
        checkState(active().isEmpty(), "another backup is under way");
        long number = job.map(BackupJob::number).orElse(0L) + 1;
        // An order that turns out to be mistyped must not end the alarm of a real failure.
        BackupJob.Progress waiting = job.filter(
                        last -> !scheduled && last.progress().state() == BackupJob.State.FAILED && !last.isRefused())
                .map(last -> BackupJob.Progress.WAITING.withProblem(
                        BackupHealth.LAST_ATTEMPT + last.progress().problem()))
                .orElse(BackupJob.Progress.WAITING);
        return new BackupAgenda(
                Optional.of(new BackupJob(number, order, scheduled, writer, nowMillis, nowMillis, waiting)),
                scheduled ? schedule.map(planned -> planned.afterAttempt(nowMillis)) : schedule,
                stopped,
                retired);
    }

    BackupAgenda report(BackupJob running, BackupJob.Progress progress, long nowMillis) {
        boolean served = running.scheduled() && progress.state() == BackupJob.State.DONE;
        String earlier = running.progress().problem();
        BackupJob reported =
                running.reporting(progress.hasEnded() ? progress : progress.withProblem(earlier), nowMillis);
        if (progress.state() == BackupJob.State.FAILED && !earlier.isEmpty()) {
            reported = reported.asScheduled();
        }
        return new BackupAgenda(
                Optional.of(reported),
                served ? schedule.map(planned -> planned.afterSuccess(running.begunMillis())) : schedule,
                stopped && progress.state() != BackupJob.State.DONE,
                retired);
    }

    /** The agenda for restored metadata, in which the job that made their backup still seems to run. */
    public BackupAgenda withoutJob() {
        return new BackupAgenda(Optional.empty(), schedule, stopped, retired);
    }

    public ByteBuffer seal(Sealer sealer) {
        JobMessages.Agenda.Builder m =
                JobMessages.Agenda.newBuilder().setStopped(stopped).addAllRetired(retired);
        job.ifPresent(last -> m.setJob(last.encode()));
        schedule.ifPresent(planned -> m.setSchedule(planned.encode()));
        return sealer.seal(SEALED_OF, m.build().toByteArray());
    }

    public static BackupAgenda open(ByteBuffer sealed, Sealer sealer) throws BackupException {
        try {
            JobMessages.Agenda m = JobMessages.Agenda.parseFrom(sealer.open(SEALED_OF, sealed));
            return new BackupAgenda(
                    m.hasJob() ? Optional.of(BackupJob.decode(m.getJob())) : Optional.empty(),
                    m.hasSchedule() ? Optional.of(BackupSchedule.decode(m.getSchedule())) : Optional.empty(),
                    m.getStopped(),
                    m.getRetiredList());
        } catch (GeneralSecurityException | InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new BackupException("the jobs and the schedule of backups can't be read: " + e.getMessage());
        }
    }
}
