package io.coffer.gateway.feature.health;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.backup.job.BackupHealth;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.JobReport;
import io.coffer.common.job.JobStatus;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.split.OutgrownGroups;
import io.coffer.gateway.feature.health.secrecy.EncryptionStatus;
import io.coffer.gateway.feature.health.secrecy.ReencryptionStatus;
import io.coffer.gateway.store.metadata.OutgrownBucket;
import io.coffer.gateway.store.metadata.QuotaUse;
import io.coffer.gateway.store.residency.Exit;
import io.coffer.gateway.store.tier.TierLocks;
import io.coffer.gateway.store.tier.TierState;
import io.coffer.gateway.store.tier.WaitingLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The alarms about backups, orphans, tiers, residency, events, quotas, splits, certificates, jobs and upgrades. */
final class UpkeepAlarms {
    private static final int NAMED_EXITS = 5;

    private final Findings found;
    private final List<Alarm> alarms = new ArrayList<>();

    private UpkeepAlarms(Findings found) {
        this.found = found;
    }

    static List<Alarm> of(Findings found) {
        UpkeepAlarms rules = new UpkeepAlarms(found);
        rules.backups();
        rules.orphans();
        found.tierLocks().stream().filter(TierLocks::exposes).forEach(rules::exposedLocks);
        rules.overdueLock();
        found.tierLosses().forEach(rules::tier);
        rules.exits();
        rules.events();
        rules.encryption();
        found.tightQuotas().forEach(rules::quota);
        found.outgrownBuckets().forEach(rules::outgrown);
        found.certificates().forEach(rules::certificate);
        rules.overlap();
        found.jobs().forEach(rules::jobs);
        rules.upgrade();
        return rules.alarms;
    }

    private void backups() {
        BackupHealth backups = found.backups();
        if (!backups.problem().isEmpty()) {
            AlarmKind kind = backups.overdue() ? AlarmKind.BACKUP_OVERDUE : AlarmKind.BACKUP_FAILED;
            alarms.add(
                    kind.of(
                            "metadata backup",
                            Wording.sentence(backups.problem()),
                            backups.isStopped()
                                    ? "Schedule them with a new location and a new passphrase: 'coffer admin backup schedule PLACE --key-file FILE'."
                                    : "Check the backup location. Then run 'coffer admin backup now', or 'coffer admin backup create' if there is no schedule."));
        }
    }

    private void orphans() {
        for (HeldOrphans.Item item : found.orphans().items()) {
            Disk disk = found.map().disks().get(item.disk());
            if (disk != null && !item.allowed()) {
                String problem = "The disk holds %s of chunks that the metadata do not know."
                        .formatted(Wording.size(item.bytes()));
                String remedy = item.reason() == HeldOrphans.Reason.OLDER
                        ? "Restore the metadata that belong to them, because they are older than the present metadata."
                        : "Make sure that the metadata are not outdated, and then delete the orphans.";
                alarms.add(AlarmKind.ORPHANS_HELD
                        .of(Wording.of(found.map(), disk), problem, remedy)
                        .at(disk));
            }
        }
    }

    private void exposedLocks(TierLocks locks) {
        alarms.add(
                AlarmKind.LOCKED_VERSIONS_EXPOSED.of(
                        "storage class " + locks.storageClass(),
                        "The tier holds the bytes of %s without locking them, such as %s."
                                .formatted(
                                        count(locks.versions(), "locked version"), String.join(", ", locks.examples())),
                        "Recall the class, or give its bucket Object Lock, name it in the setting locks.tiers and take the tier over. A recovery window counts as a lock."));
    }

    /** One alarm covers all buckets, so that an upgrade or a conversion cannot flood the operators. */
    private void exits() {
        List<Exit> exits = found.unallowedExits();
        if (!exits.isEmpty()) {
            List<String> named = exits.stream()
                    .limit(NAMED_EXITS)
                    .map(exit -> exit.source().qualifiedName() + " to " + exit.to())
                    .toList();
            alarms.add(
                    AlarmKind.REPLICATION_LEAVES_SITES.of(
                            "replication rules",
                            "Replication waits for an operator's allowance to take objects out of their sites: "
                                    + String.join(", ", named)
                                    + (exits.size() > named.size()
                                            ? " and " + (exits.size() - named.size()) + " more."
                                            : "."),
                            "Stop each replication that 'coffer admin residency list' names, or allow it with 'coffer admin residency allow'."));
        }
    }

    private void overdueLock() {
        WaitingLock lock = found.overdueLock();
        if (lock != null) {
            alarms.add(
                    AlarmKind.LOCKED_VERSIONS_EXPOSED.of(
                            "new locks",
                            "The bytes of newly locked versions may lie unprotected in a tier. The oldest of these locks, on %s, has waited for %s."
                                    .formatted(lock.name(), count(lock.waited().toMinutes(), "minute")),
                            "Check the last error of the job tier-locks, the remotes of the tiers, and the free space of the cluster. A remote archive needs hours to give bytes back. A new recovery window counts as a lock."));
        }
    }

    private void tier(String name, TierState.Losses losses) {
        alarms.add(AlarmKind.TIER_OBJECTS_UNREADABLE.of(
                "storage class " + name,
                "Sweeps or reads have found %d lost and %d archived objects at the remote."
                        .formatted(losses.lost(), losses.archived()),
                "Bring them back at the remote, or delete the versions that 'coffer admin verify --quick' names and wait 16 minutes. Then run 'coffer admin tier sweep "
                        + name + "'."));
    }

    /** One alarm covers all targets, so that customers cannot flood the operators. */
    private void events() {
        if (found.eventsSetAside() > 0) {
            alarms.add(
                    AlarmKind.EVENTS_SET_ASIDE.of(
                            "event targets",
                            "Targets have always refused " + count(found.eventsSetAside(), "event")
                                    + ", which the store has set aside.",
                            "Find the targets with 'coffer admin event backlog', correct their consumers, and resend or discard the events."));
        }
    }

    private void encryption() {
        EncryptionStatus status = found.encryption();
        String problem = status.figures().problem();
        ReencryptionStatus again = status.reencryption();
        if (status.paused()) {
            alarms.add(AlarmKind.ENCRYPTION_STALLED.of(
                    JobKind.ENCRYPTION.label(),
                    "Old objects stay unencrypted, because the job is paused.",
                    "Resume the job."));
        } else if (!problem.isEmpty()) {
            alarms.add(AlarmKind.ENCRYPTION_STALLED.of(
                    JobKind.ENCRYPTION.label(),
                    "Some old objects stay unencrypted. " + Wording.sentence("the last step failed: " + problem),
                    "Remove the cause. The job is retried automatically."));
        } else if (again != null && again.isStalled()) {
            alarms.add(AlarmKind.ENCRYPTION_STALLED.of(
                    JobKind.ENCRYPTION.label(),
                    "Old objects keep their former data keys. "
                            + Wording.sentence(
                                    again.paused()
                                            ? "the job is paused"
                                            : "the last step failed: "
                                                    + again.progress().problem()),
                    again.paused() ? "Resume the job." : "Remove the cause. The job is retried automatically."));
        }
    }

    /** Customers cannot raise alarms for the operators, so only the quotas that an operator has set count. */
    private void quota(QuotaUse use) {
        Quota quota = use.quota();
        if (quota.limits().setBy() != QuotaLimits.Authority.OPERATOR) {
            return;
        }
        String subject = quota.holder().kind() + " " + quota.name();
        int percent = use.isRefusing() ? 100 : quota.limits().softPercent();
        List<String> reached = use.reached(percent);
        String remedy = reached.contains(QuotaUse.ENTRIES)
                ? "Raise the quota, or ask its users to delete versions and delete markers by their ids."
                : "Raise the quota, or ask its users to delete data.";
        alarms.add(
                use.isRefusing()
                        ? AlarmKind.QUOTA_EXCEEDED.of(subject, "The quota refuses writes." + use.keptNote(), remedy)
                        : AlarmKind.QUOTA_NEARLY_FULL.of(
                                subject,
                                "The use has reached " + percent + " % of its quota of "
                                        + String.join(" and of ", reached) + "." + use.keptNote(),
                                remedy));
    }

    private void outgrown(OutgrownBucket outgrown) {
        Bucket bucket = outgrown.bucket();
        OutgrownGroups.Entry entry = outgrown.entry();
        String name = bucket.qualifiedName();
        alarms.add(AlarmKind.BUCKET_OUTGROWS_GROUP.of(
                "bucket " + name + " in metadata group " + entry.group().value(),
                "The bucket is too %s for one group, but it is not cut because %s."
                        .formatted(
                                entry.limit() == OutgrownGroups.Limit.SIZE ? "large" : "busy",
                                bucket.isKeptWhole() ? "it is kept whole" : "its clients may rely on atomic renames"),
                "If its owner can do without atomic renames, run 'coffer admin bucket keep-whole " + name
                        + " --off'. Otherwise move a part of its objects to another bucket."));
    }

    private void overlap() {
        if (found.awaitsSwitch()) {
            boolean hasRoots =
                    found.certificates().stream().anyMatch(one -> one.kind() == KnownCertificate.Kind.FORMER_AUTHORITY);
            alarms.add(
                    AlarmKind.CERTIFICATE_SWITCH_DUE.of(
                            "certificates for clients",
                            "Clients still recognise the store by keys from before the renewal. Anybody who has copied those can impersonate it.",
                            hasRoots
                                    ? "Give all clients the output of 'coffer admin certificate authority'. Then run 'coffer admin certificate switch'."
                                    : "Switch with 'coffer admin certificate switch'. Then give clients the new self-signed certificate and SFTP host keys, if they use those."));
        }
    }

    private void certificate(KnownCertificate certificate) {
        String subject = certificate.name() + (certificate.node().isEmpty() ? "" : " on " + certificate.node());
        String day = Wording.day(certificate.expiresMillis());
        String remedy = switch (certificate.kind()) {
            case TLS ->
                "Replace its files, which are read again within seconds. A restart renews a self-signed certificate.";
            case INSTALLED -> "Install its successor with 'coffer admin certificate install'.";
            case DOMAIN -> "Give the domain a new certificate with 'coffer admin domain set-certificate'.";
            case NODE -> "Check the node's log and clock, because its automatic renewal has failed.";
            case AUTHORITY ->
                "Its automatic renewal has not finished, and nodes cannot connect without it. Run 'coffer admin secrets status' to see why.";
            case FORMER_AUTHORITY ->
                "Check the metaservers' logs, because the automatic switch to the new authority has failed.";
            case ACME -> "Remove the cause of the failed order, and retry it with 'coffer admin certificate renew'.";
        };
        if (!certificate.lastError().isEmpty()) {
            alarms.add(AlarmKind.CERTIFICATE_ORDER_FAILED.of(
                    subject, Wording.sentence("the last order failed: " + certificate.lastError()), remedy));
        }
        switch (certificate.stateAt(found.millis())) {
            case EXPIRED ->
                alarms.add(
                        AlarmKind.CERTIFICATE_EXPIRED.of(subject, "The certificate expired on " + day + ".", remedy));
            case EXPIRING ->
                alarms.add(
                        AlarmKind.CERTIFICATE_EXPIRING.of(subject, "The certificate expires on " + day + ".", remedy));
            case VALID, PENDING, FAILING -> {}
        }
    }

    private static String remedyOfStop(JobStatus job) {
        return switch (job.kind()) {
            case PAIRING -> "Remove the cause, because these objects would be lost with this site.";
            case KEY_STORE -> "Give every gateway the same encryption key, and remove the hosts that will not return.";
            default -> "Remove the cause, or have the bucket's owner store the configuration again or remove it.";
        };
    }

    private static String listOfStops(JobStatus job) {
        String command = switch (job.kind()) {
            case REPLICATION -> "replication status";
            case EVENT_DELIVERY -> "event backlog";
            case ADOPTION -> "adopt status";
            case INVENTORY -> "inventory list";
            case PAIRING -> "pair status";
            default -> "";
        };
        return command.isEmpty() ? "" : " 'coffer admin " + command + "' shows all buckets.";
    }

    private void jobs(Node node, JobReport report) {
        for (JobStatus job : report.jobs()) {
            if (job.state() == JobStatus.State.FAILING) {
                alarms.add(failing(job, Wording.of(node)).at(node));
            }
            if (!job.stopped().isEmpty()) {
                alarms.add(AlarmKind.WORK_STOPPED
                        .of(
                                job.kind().label() + " on " + Wording.of(node),
                                job.stopped(),
                                remedyOfStop(job) + listOfStops(job))
                        .at(node));
            }
            long lateHours = Duration.ofSeconds(job.lateSeconds()).toHours();
            if (lateHours > 0) {
                alarms.add(AlarmKind.JOB_LATE
                        .of(
                                job.kind().label() + " on " + Wording.of(node),
                                "Its oldest work is overdue by " + count(lateHours, "hour") + ".",
                                job.state() == JobStatus.State.PAUSED
                                        ? "Resume the job."
                                        : "Check the job's progress and last error, and look for slow disks and overloaded nodes.")
                        .at(node));
            }
        }
    }

    private static Alarm failing(JobStatus job, String node) {
        if (job.kind() == JobKind.KEY_STORE) {
            return AlarmKind.ROOT_KEY_UNUSABLE.of(
                    job.kind().label() + " on " + node,
                    Wording.sentence("the last step failed: " + job.lastError()),
                    "Configure the encryption key that wrapped the master keys, and do not restart other gateways until then.");
        }
        return job.kind() == JobKind.ROOT_KEY_WATCH
                ? AlarmKind.ROOT_KEY_UNUSABLE.of(
                        node,
                        "An encryption key cannot be used, so encrypted objects will be unreadable after a restart.",
                        "Restore the access to Vault or renew its token, and do not restart the process until then.")
                : AlarmKind.JOB_FAILING.of(
                        job.kind().label() + " on " + node,
                        Wording.sentence("the last step failed: " + job.lastError()),
                        "Remove the cause, which the node's log describes. The job is retried automatically.");
    }

    private void upgrade() {
        if (found.identity().unfinishedUpgrade().isPresent()) {
            alarms.add(AlarmKind.UPGRADE_UNFINISHED.of(
                    "cluster version " + found.identity().version(),
                    "The upgrade is unfinished, and new features wait for it.",
                    "Run 'coffer admin upgrade finish' once all nodes run the new release."));
        }
    }
}
