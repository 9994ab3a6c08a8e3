package io.coffer.gateway.feature.health;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.backup.job.BackupHealth;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.JobStore;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.usage.UsageFilter;
import io.coffer.common.metadata.usage.UsageQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.placement.MemberSizes;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.repair.StandInBacklog;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import io.coffer.gateway.feature.health.secrecy.EncryptionStatus;
import io.coffer.gateway.feature.health.secrecy.Secrecy;
import io.coffer.gateway.feature.health.window.Incidents;
import io.coffer.gateway.feature.history.MetricHistory;
import io.coffer.gateway.feature.inspect.load.BottleneckWatch;
import io.coffer.gateway.feature.renewal.RenewalProgress;
import io.coffer.gateway.feature.renewal.StoredRenewal;
import io.coffer.gateway.store.metadata.GroupRotation;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.OutgrownBucket;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.metadata.QuotaUse;
import io.coffer.gateway.store.placement.UsableSpace;
import io.coffer.gateway.store.residency.Residency;
import io.coffer.gateway.store.tier.TierLocks;
import io.coffer.gateway.store.tier.Tiers;
import io.coffer.gateway.store.tier.WaitingLock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The only source of alarms. Requests survey the cluster themselves; metrics show the last survey, so a scrape never waits. Thread-safe. */
public final class ClusterHealth implements Measured {
    private static final Duration INTERVAL = Duration.ofSeconds(20);

    private final MetricSet metrics = new MetricSet();
    private final Dependencies dependencies;
    private final MetadataService metadata;
    private final JobStore<RequestException> jobs;
    private final NamedValue<HeldOrphans, RequestException> orphans;
    private final Onsets onsets;
    private final StoredRenewal renewals;

    /** Null before the first survey, and after one that has failed. */
    private volatile @Nullable Surveyed latest;

    private volatile @Nullable GroupAnswers groupAnswers;

    /** @param capacity null while the system group does not answer */
    private record Surveyed(
            Verdict verdict, @Nullable Capacity capacity, List<ClassUse> classes, Optional<Renewal> renewal) {}

    private record GroupAnswers(
            Set<GroupId> silent,
            StandInBacklog standIns,
            long eventsSetAside,
            @Nullable WaitingLock overdueLock,
            EncryptionStatus encryption,
            long millis) {}

    /**
     * The sources of a survey.
     *
     * @param disks the report of a node on its disks; empty if it does not answer
     * @param policy the configured protection scheme
     * @param copied see {@link Findings}
     */
    public record Dependencies(
            MetadataService metadata,
            Protections protections,
            Function<NodeId, Optional<List<DiskStatus>>> disks,
            HardwareInventory hardware,
            Secrecy secrecy,
            String policy,
            BooleanSupplier copied,
            BackupJobs backups,
            DiskBackups diskBackups,
            BooleanSupplier isCluster,
            CertificateInventory certificates,
            MetricHistory history,
            Supplier<List<QuotaUse>> tightQuotas,
            BottleneckWatch bottlenecks,
            Incidents incidents,
            Supplier<List<TargetFitness.State>> unfitTargets,
            Safeguards safeguards,
            Tiers tiers,
            Residency residency,
            InstantSource clock) {}

    /** @param findings empty if the metadata cannot be reached */
    public record Checked(Verdict verdict, Optional<Findings> findings) {
        public List<Alarm> alarms() {
            return verdict.alarms();
        }
    }

    /**
     * @param causes including the notices
     * @param complete false while the system group does not answer, when all other alarms are unknown
     */
    public record Latest(List<Cause> causes, boolean complete) {}

    public ClusterHealth(Dependencies dependencies) {
        this.dependencies = dependencies;
        this.metadata = dependencies.metadata();
        this.jobs = new JobStore<>(metadata);
        this.orphans = new NamedValue<>(
                metadata, ValueNames.HELD_ORPHANS, HeldOrphans.NONE, HeldOrphans::decode, HeldOrphans::encode);
        this.onsets = new Onsets(metadata, dependencies.clock().millis());
        this.renewals = new StoredRenewal(metadata, dependencies.clock());
        metrics.onScrape(now -> {
            Surveyed last = latest;
            HealthMetrics.fill(now, last == null ? null : last.verdict(), last == null ? null : last.capacity());
            GroupAnswers answers = last == null || last.capacity() == null ? null : groupAnswers;
            EncryptionStatus.measure(now, answers == null ? null : answers.encryption());
            HealthMetrics.fillRenewal(
                    now, last != null && last.capacity() != null, last == null ? Optional.empty() : last.renewal());
            if (last != null && last.capacity() != null) {
                HealthMetrics.fillClasses(now, last.capacity(), last.classes());
            }
        });
    }

    /** The alarms of the last survey; empty before the first, and after one that has failed. */
    public Optional<Latest> latest() {
        return Optional.ofNullable(latest).map(last -> new Latest(last.verdict().all(), last.capacity() != null));
    }

    public Job job() {
        return Job.every(JobKind.ALARMS, INTERVAL, this::step)
                .firstAfter(Duration.ofSeconds(2))
                .abandonedAfter(Duration.ZERO);
    }

    /** One step of the job. */
    public void step() throws RefusedException {
        if (check(true).findings().isPresent()) {
            onsets.store(dependencies.clock().millis());
        }
    }

    /** Surveys the cluster. Unreachable metadata are an alarm, not a failure. */
    public Checked check() throws RefusedException {
        return check(false);
    }

    private Checked check(boolean periodic) throws RefusedException {
        try {
            if (metadata.silent(List.of(GroupId.SYSTEM)).isEmpty()) {
                return survey(periodic);
            }
        } catch (RequestException _) {
            // The system group has stopped answering during the survey.
        } catch (RefusedException | RuntimeException e) {
            latest = null;
            throw e;
        }
        Surveyed before = latest;
        long since = before != null && before.capacity() == null
                ? before.verdict().all().getFirst().sinceMillis()
                : dependencies.clock().millis();
        Verdict verdict =
                Verdict.of(RedundancyAlarms.unreachable("the system group", metadata.silentMetaservers()), since);
        latest = new Surveyed(verdict, null, List.of(), Optional.empty());
        return new Checked(verdict, Optional.empty());
    }

    /** Explains a request that has got no answer from the metadata; empty unless silent metaservers can be the reason. It asks nobody. */
    public Optional<String> outage() {
        List<Node> silent = metadata.silentMetaservers();
        Surveyed last = latest;
        if (silent.isEmpty() || (last != null && last.capacity() != null && silent.size() == 1)) {
            return Optional.empty();
        }
        Alarm alarm = RedundancyAlarms.unreachable("", silent);
        return Optional.of(alarm.problem() + " " + alarm.remedy());
    }

    /** Surveys the cluster, and fails if the system group does not answer within the deadline. */
    public Checked survey() throws RefusedException, RequestException {
        return survey(false);
    }

    /** The periodic survey asks the groups less often the more there are. */
    private GroupAnswers askGroups(ClusterMap map, boolean periodic) throws RefusedException, RequestException {
        GroupAnswers answers = groupAnswers;
        long now = dependencies.clock().millis();
        if (!periodic
                || answers == null
                || Math.abs(now - answers.millis())
                        >= GroupRotation.restAfter(map.groups().size()).toMillis()) {
            Set<GroupId> silent = metadata.silent(map.groups().keySet());
            List<GroupId> answering = map.bucketGroups().stream()
                    .filter(group -> !silent.contains(group))
                    .toList();
            answers = new GroupAnswers(
                    silent,
                    RepairSurvey.standIns(metadata, map, silent),
                    eventsSetAside(answering),
                    WaitingLock.overdue(metadata, answering),
                    dependencies
                            .secrecy()
                            .status(map, answering.size() == map.bucketGroups().size()),
                    now);
            groupAnswers = answers;
        }
        return answers;
    }

    private long eventsSetAside(List<GroupId> groups) throws RefusedException, RequestException {
        // The answer about any bucket has the totals of its group.
        return metadata.survey().ask(groups, _ -> new ChangeQuery.GetChangeLog(new BucketId(1))).values().stream()
                .mapToLong(reply -> reply.totals().setAside())
                .sum();
    }

    private Checked survey(boolean periodic) throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        GroupAnswers groups = askGroups(map, periodic);
        RepairSurvey dataservers = RepairSurvey.ask(map, dependencies.disks());
        List<Disk> disks = DiskStates.now(map, dataservers::of);
        long now = dependencies.clock().millis();
        String clusterDefault = map.diskClasses().stream().allMatch(DiskClass::isDefault)
                ? ""
                : dependencies.protections().defaults().cluster();
        List<ProtectionPolicy> policies = ClassUse.policiesInUse(map, dependencies.policy(), clusterDefault);
        Findings findings = new Findings(
                now,
                map,
                metadata.query(new ClusterQuery.GetClusterId()),
                dependencies.policy(),
                lostAfter(map),
                disks,
                dataservers,
                dependencies.hardware().survey(map, dataservers.answers()::containsKey),
                dataservers.outlook(map, groups.standIns()),
                groups.silent(),
                GroupSize.wanted(map, List.of(dependencies.policy())),
                dependencies.copied().getAsBoolean(),
                ClockAlarms.survey(metadata, now),
                backups(),
                diskBackup(),
                orphans.read().value(),
                TierLocks.stored(metadata).read().value().values(),
                groups.overdueLock(),
                groups.eventsSetAside(),
                groups.encryption(),
                renewals.last().map(renewal -> new RenewalProgress(renewal, map)),
                dataservers.withChecks(jobs.reports(map), map, now),
                dependencies.certificates().all(map),
                dependencies.certificates().awaitsSwitch(),
                Capacity.of(
                        disks,
                        dataservers.disks(),
                        policies.isEmpty()
                                ? 0
                                : UsableSpace.forClients(
                                                map, policies.getFirst().name(), new MemberSizes(dataservers.disks()))
                                        .free(),
                        keptBytes(),
                        dependencies.history().growthPerDay(),
                        now),
                ClassUse.allOf(map, policies, disks, dataservers.disks(), dependencies.history(), now),
                dependencies.tightQuotas().get(),
                dependencies.bottlenecks().current(),
                dependencies.tiers().losses(),
                dependencies.residency().recentlyUnallowed(),
                SharedAddresses.stored(metadata).read().value(),
                OutgrownBucket.find(metadata),
                dependencies.incidents().survey(),
                dependencies.unfitTargets().get(),
                dependencies.safeguards().approvals().toAnnounce(),
                dependencies.safeguards().weakenings().active());
        List<Alarm> alarms = findings.alarms();
        Map<String, Long> known = alarms.isEmpty() ? Map.of() : onsets.read();
        Verdict verdict = Verdict.of(findings, alarms, id -> known.getOrDefault(id, now));
        onsets.note(verdict.all());
        latest = new Surveyed(
                verdict,
                findings.capacity(),
                findings.classes(),
                findings.renewal().map(RenewalProgress::renewal));
        return new Checked(verdict, Optional.of(findings));
    }

    /** The latest total of the usage records. */
    private long keptBytes() throws RefusedException, RequestException {
        return metadata
                .query(new UsageQuery.ReadUsage(
                        UsageFilter.ALL, 0, List.of(Integer.MAX_VALUE), ByteBuffer.allocate(0), 1))
                .subjects()
                .stream()
                .mapToLong(cluster -> cluster.totals().getFirst().size().keptBytes())
                .sum();
    }

    private Duration lostAfter(ClusterMap map) throws RequestException {
        String seconds = map.nodes().values().stream().anyMatch(node -> node.state() == Node.State.DOWN)
                ? NamedValue.ofText(metadata, ValueNames.LOST_AFTER).read().value()
                : "";
        return Duration.ofSeconds(seconds.isEmpty() ? 0 : Long.parseLong(seconds));
    }

    /** Unreadable notes are a problem of the backups, and must not hide the rest of the survey. */
    public BackupHealth backups() {
        try {
            return dependencies.backups().health();
        } catch (BackupException e) {
            return new BackupHealth(0, false, String.valueOf(e.getMessage()));
        }
    }

    public DiskBackupHealth diskBackup() {
        return dependencies.isCluster().getAsBoolean()
                ? DiskBackupHealth.read(
                        dependencies.diskBackups(), dependencies.clock().millis())
                : DiskBackupHealth.UNAVAILABLE;
    }

    public Secrecy secrecy() {
        return dependencies.secrecy();
    }

    public HardwareInventory hardware() {
        return dependencies.hardware();
    }

    public CertificateInventory certificates() {
        return dependencies.certificates();
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
