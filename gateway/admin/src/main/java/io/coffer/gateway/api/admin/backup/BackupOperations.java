package io.coffer.gateway.api.admin.backup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupKey;
import io.coffer.common.backup.ExpiryRule;
import io.coffer.common.backup.job.BackupAgenda;
import io.coffer.common.backup.job.BackupJob;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.backup.job.BackupOrder;
import io.coffer.common.backup.job.BackupSchedule;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.text.SecretText;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.feature.inspect.StoredBackups;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.peer.Peers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Backups of the metadata in the admin interface. It only takes orders: a metaserver carries them out. Thread-safe. */
public final class BackupOperations {
    static final String PUT_SCHEDULE = "PutBackupSchedule";

    private static final String SUBJECT = "the metadata backups";

    private final MetadataService metadata;
    private final BackupJobs jobs;

    private final Peers peers;
    private final InstantSource clock;

    BackupOperations(AdminDependencies dependencies, BackupJobs backups, Peers peers) {
        this.peers = peers;
        this.metadata = dependencies.metadata();
        this.jobs = backups;
        this.clock = dependencies.clock();
    }

    public record ListedBackup(
            String id,
            @Meaning("Counts the attempts.") long job,
            String location,

            @Meaning("The metaserver that writes it; empty in a single-node deployment.")
            String node,

            @Meaning("RUNNING, DONE or FAILED.") String state,
            String begun,
            @Meaning("How many of totalBytes are done.") long bytes,
            long totalBytes,

            @Meaning("The bytes that the backup location did not have yet.")
            long newBytes,

            String problem,

            @Meaning(
                    "Whether it has failed before anything was copied, with other values than those of the schedule. That raises no alarm.")
            boolean refused) {
        static ListedBackup of(BackupJob job, ClusterMap map) {
            BackupJob.Progress progress = job.progress();
            return new ListedBackup(
                    progress.backup(),
                    job.number(),
                    job.order().location(),
                    map.groups().isEmpty() ? "" : map.label(job.node()),
                    (progress.hasEnded() ? progress.state() : BackupJob.State.RUNNING).name(),
                    Times.text(job.begunMillis()),
                    progress.bytes(),
                    progress.totalBytes(),
                    progress.newBytes(),
                    progress.problem(),
                    job.isRefused());
        }
    }

    record ListedSchedule(
            String location,
            String node,
            boolean encrypted,
            String every,
            int last,
            int days,
            String next,
            @Meaning(Meaning.REVISION) String revision) {
        static ListedSchedule of(BackupSchedule schedule) {
            BackupOrder order = schedule.order();
            return new ListedSchedule(
                    order.location(),
                    order.node(),
                    !order.key().isEmpty(),
                    Durations.print(schedule.every()),
                    schedule.keep().last(),
                    schedule.keep().days(),
                    Times.text(schedule.nextMillis()),
                    revisionOf(Optional.of(schedule)));
        }
    }

    /** It omits the secrets, which could be guessed from it. */
    private static String revisionOf(Optional<BackupSchedule> stored) {
        return stored.map(schedule -> Revisions.of(List.of(
                        schedule.order().location(),
                        schedule.order().endpoint(),
                        schedule.order().node(),
                        schedule.order().region(),
                        schedule.order().accessKey(),
                        schedule.order().authorities(),
                        Boolean.toString(schedule.order().key().isEmpty()),
                        schedule.every().toString(),
                        schedule.keep().last() + " " + schedule.keep().days())))
                .orElse(Revisions.NONE);
    }

    ListedBackup create(AdminRequest request)
            throws AdminException, RefusedException, RequestException, BackupException {
        BackupOrder order = order(request, request.flag("takeOver"));
        writerOf(order, metadata.clusterMap());
        request.expectedRevision().require(revisionOf(jobs.agenda().schedule()));
        if (!request.has("every") || order.takeOver()) {
            describe(request, order);
            request.protect(Act.CHANGE_BACKUPS, SUBJECT);
        } else if (isNew(wanted(request, order))) {
            describe(request, order);
            request.check().protectTrial(PUT_SCHEDULE, Act.CHANGE_BACKUPS, SUBJECT);
        }
        return begin(order);
    }

    /** A backup contains the cluster key, and the caller chooses its location and its passphrase. */
    private static void describe(AdminRequest request, BackupOrder order) {
        request.note("endpoint", order.endpoint());
        request.note("region", order.region());
        request.note("accessKey", order.accessKey());
        request.note("encrypted", Boolean.toString(!order.key().isEmpty()));
    }

    /** Needs no passphrase, because the schedule stores it. */
    ListedBackup runSchedule(AdminRequest request)
            throws AdminException, RefusedException, RequestException, BackupException {
        refuseAmidRenewal(jobs.awaitsRenewal());
        BackupOrder order = schedule().order();
        return begin(request.switchedOn("takeOver") ? order.takingOver() : order);
    }

    private ListedBackup begin(BackupOrder order)
            throws AdminException, RefusedException, RequestException, BackupException {
        ClusterMap map = metadata.clusterMap();
        BackupJob job = jobs.begin(order, writerOf(order, map))
                .orElseThrow(() -> new AdminException(
                        409, "BackupRunning", "another backup is under way: wait until it has ended"));
        return ListedBackup.of(job, map);
    }

    /** The last backup that was begun, whether it has ended or not. */
    ListedBackup get(AdminRequest request) throws AdminException, RefusedException, RequestException, BackupException {
        return ListedBackup.of(
                jobs.agenda()
                        .job()
                        .orElseThrow(() -> new AdminException(404, "NoSuchBackup", "no backup has been begun")),
                metadata.clusterMap());
    }

    /** @param verify the id of a backup to verify, or empty */
    StoredBackups askWriter(String verify) throws AdminException, RefusedException, RequestException, BackupException {
        BackupAgenda agenda = jobs.agenda();
        BackupOrder order = agenda.schedule()
                .map(BackupSchedule::order)
                .or(() -> agenda.job().map(BackupJob::order))
                .orElseThrow(() -> new AdminException(404, "NoSuchSchedule", "no backups are scheduled"));
        return peers.ask(writerOf(order, metadata.clusterMap()), StoredBackups.TOPIC, verify, StoredBackups.class)
                .orElseThrow(() -> new BackupException("the metaserver that writes the backups does not answer"));
    }

    StoredBackups.StoredBackup verify(AdminRequest request)
            throws AdminException, RefusedException, RequestException, BackupException {
        String id = request.path("backup");
        StoredBackups list = askWriter(id);
        StoredBackups.StoredBackup backup = list.items().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> unlisted(list, id));
        if (backup.state() != StoredBackups.State.VERIFYING) {
            throw new AdminException(409, "VerificationRunning", "another backup is being verified: wait for it");
        }
        return backup;
    }

    /** Only a list that was read, and is not being read again, proves that a backup does not exist. */
    private static AdminException unlisted(StoredBackups list, String id) {
        if (list.reading()) {
            return new AdminException(503, "ServiceUnavailable", "the list of backups is being read: try again");
        }
        return list.problem().isEmpty()
                ? new AdminException(404, "NoSuchBackup", "the list has no backup '" + id + "'")
                : new AdminException(503, "ServiceUnavailable", "the backups cannot be listed: " + list.problem());
    }

    ListedSchedule getSchedule(AdminRequest request) throws AdminException, BackupException {
        return ListedSchedule.of(schedule());
    }

    private BackupSchedule schedule() throws AdminException, BackupException {
        return jobs.agenda()
                .schedule()
                .orElseThrow(() -> new AdminException(404, "NoSuchSchedule", "no backups are scheduled"));
    }

    ListedSchedule putSchedule(AdminRequest request)
            throws AdminException, RefusedException, RequestException, BackupException {
        if (!request.optional("sessionToken").isEmpty()) {
            throw AdminException.invalid("a schedule outlasts temporary keys: give permanent ones");
        }
        BackupOrder order = order(request, false);
        if (order.hasShortPassphrase() && !isInUse(order)) {
            throw AdminException.invalid(BackupKey.TOO_SHORT);
        }
        BackupSchedule schedule = wanted(request, order);
        writerOf(order, metadata.clusterMap());
        if (!isNew(schedule)) {
            return ListedSchedule.of(schedule());
        }
        ExpectedRevision expected = request.expectedRevision();
        expected.require(revisionOf(jobs.agenda().schedule()));
        describe(request, order);
        request.protect(Act.CHANGE_BACKUPS, SUBJECT);
        if (!jobs.schedule(schedule, stored -> expected.matches(revisionOf(stored)))) {
            throw expected.refusal();
        }
        return ListedSchedule.of(schedule);
    }

    /** Whether the passphrase of an order is not new: the schedule has it, or the last backup has shown that its location has one. */
    private boolean isInUse(BackupOrder order) throws BackupException {
        BackupAgenda agenda = jobs.agenda();
        return agenda.schedule()
                        .filter(old -> old.order().key().equals(order.key()))
                        .isPresent()
                || agenda.job()
                        .filter(last -> last.progress().state() == BackupJob.State.DONE
                                && last.order().location().equals(order.location()))
                        .isPresent();
    }

    private BackupSchedule wanted(AdminRequest request, BackupOrder order) throws AdminException, BackupException {
        try {
            Duration every = BackupSchedule.parseInterval(request.required("every"));
            ExpiryRule keep = new ExpiryRule(request.count("last"), request.count("days"));
            return new BackupSchedule(
                    order, every, keep, Math.max(clock.millis(), jobs.health().lastMillis() + every.toMillis()));
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
    }

    private boolean isNew(BackupSchedule schedule) throws BackupException {
        return jobs.agenda()
                .schedule()
                .filter(old -> old.order().equals(schedule.order())
                        && old.every().equals(schedule.every())
                        && old.keep().equals(schedule.keep()))
                .isEmpty();
    }

    void deleteSchedule(AdminRequest request) throws BackupException, RequestException {
        if (jobs.agenda().schedule().isPresent()) {
            request.protect(Act.CHANGE_BACKUPS, SUBJECT);
            jobs.schedule(Optional.empty());
        }
    }

    /** A backup contains the new cluster key, so a stolen credential must neither order one nor get its key. */
    static void refuseAmidRenewal(boolean isAwaited) throws AdminException {
        if (isAwaited) {
            throw new AdminException(
                    409,
                    "RenewalRunning",
                    "the secrets are being renewed: try again when 'coffer admin secrets renew' has finished");
        }
    }

    private BackupOrder order(AdminRequest request, boolean takeOver) throws AdminException, BackupException {
        refuseAmidRenewal(jobs.awaitsRenewal());
        String sessionToken = SecretText.strip(request.optional("sessionToken"));
        String authorities = request.optional("authorities");
        BackupOrder order = new BackupOrder(
                request.required("location"),
                request.optional("key"),
                takeOver,
                request.optional("endpoint"),
                request.optional("region"),
                SecretText.strip(request.optional("accessKey")),
                SecretText.strip(request.optional("secretKey")),
                request.optional("node"),
                sessionToken,
                authorities);
        if (jobs.agenda().hasRetired(order)) {
            throw AdminException.invalid(
                    "this passphrase was stored before the secrets were renewed, so an intruder may know it: use a new location and a new passphrase");
        }
        return order;
    }

    private NodeId writerOf(BackupOrder order, ClusterMap map) throws AdminException, BackupException {
        return jobs.agenda()
                .writerOf(order, map)
                .orElseThrow(() -> new AdminException(
                        404,
                        "NoSuchNode",
                        order.node().isEmpty()
                                ? "no metaserver is up"
                                : "no metaserver called '" + order.node() + "' is up"));
    }
}
