package io.coffer.gateway.feature.health;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.backup.job.BackupHealth;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.JobReport;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.repair.RepairOutlook;
import io.coffer.gateway.access.safeguard.Approvals;
import io.coffer.gateway.access.safeguard.Weakenings;
import io.coffer.gateway.feature.durability.SharedDevices;
import io.coffer.gateway.feature.durability.Tolerance;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import io.coffer.gateway.feature.health.secrecy.EncryptionStatus;
import io.coffer.gateway.feature.health.window.Incidents;
import io.coffer.gateway.feature.inspect.load.Bottleneck;
import io.coffer.gateway.feature.renewal.RenewalProgress;
import io.coffer.gateway.store.metadata.OutgrownBucket;
import io.coffer.gateway.store.metadata.QuotaUse;
import io.coffer.gateway.store.placement.WriteNeed;
import io.coffer.gateway.store.residency.Exit;
import io.coffer.gateway.store.tier.TierLocks;
import io.coffer.gateway.store.tier.TierState;
import io.coffer.gateway.store.tier.WaitingLock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of the cluster at one time. Alarms are a function of it alone.
 *
 * @param policy the configured protection scheme
 * @param lostAfter how long a node may be down before its data are rebuilt; zero if that is unknown
 * @param silentGroups the metadata groups that do not answer
 * @param groupSize the members that a metadata group should have if there are enough metaservers
 * @param copied whether every directory of a single-node deployment has a copy of the metadata; true in a cluster
 * @param overdueLock the oldest of the new locks that have waited too long; null if none has
 * @param awaitsSwitch whether clients still see the certificates or host keys from before a finished renewal
 * @param classes empty in a store with one disk class
 * @param tierLosses by the names of storage classes
 */
public record Findings(
        long millis,
        ClusterMap map,
        ClusterIdReply identity,
        String policy,
        Duration lostAfter,
        List<Disk> disks,
        RepairSurvey dataservers,
        Map<NodeId, HardwareReport> hardware,
        RepairOutlook repair,
        Set<GroupId> silentGroups,
        int groupSize,
        boolean copied,
        ClockAlarms clock,
        BackupHealth backups,
        DiskBackupHealth diskBackup,
        HeldOrphans orphans,
        Collection<TierLocks> tierLocks,
        @Nullable WaitingLock overdueLock,
        long eventsSetAside,
        EncryptionStatus encryption,
        Optional<RenewalProgress> renewal,
        Map<Node, JobReport> jobs,
        List<KnownCertificate> certificates,
        boolean awaitsSwitch,
        Capacity capacity,
        List<ClassUse> classes,
        List<QuotaUse> tightQuotas,
        List<Bottleneck> bottlenecks,
        Map<String, TierState.Losses> tierLosses,
        List<Exit> unallowedExits,
        SharedAddresses sharedAddresses,
        List<OutgrownBucket> outgrownBuckets,
        Incidents.Survey incidents,
        List<TargetFitness.State> unfitTargets,
        List<Approvals.Listed> requests,
        Weakenings.Book weakenings) {
    /** Whether some writes fail because of the volumes that are at risk. Other volumes of the same kind may take them. */
    boolean risksStopWrites() {
        Set<VolumeKind> kinds = map.unsettledVolumes().stream()
                .filter(volume -> !RepairStatus.hasQuorum(map, volume))
                .map(VolumeKind::of)
                .collect(Collectors.toSet());
        return WriteNeed.servedBy(kinds, map, policy).anyMatch(need -> need.fails(map));
    }

    /** The most urgent come first. */
    public List<Alarm> alarms() {
        return Stream.of(
                        HardwareAlarms.of(this),
                        ClassAlarms.of(this),
                        HostAlarms.of(this),
                        SharedDriveAlarms.of(this),
                        UnusablePathAlarms.of(map, hardware),
                        DrainAlarms.of(map, dataservers),
                        AddressAlarms.of(sharedAddresses, map, millis),
                        RedundancyAlarms.of(this),
                        clock.at(millis),
                        WindowAlarms.of(incidents, millis),
                        TargetAlarms.of(unfitTargets),
                        SafeguardAlarms.of(requests, weakenings),
                        DiskBackupAlarms.of(diskBackup, millis),
                        RenewalAlarms.of(renewal, millis),
                        SpeedAlarms.of(this),
                        UpkeepAlarms.of(this))
                .flatMap(List::stream)
                .sorted(Alarm.MOST_URGENT_FIRST)
                .toList();
    }

    /** The class that is the subject of an alarm. */
    Optional<ClassUse> classOf(Alarm alarm) {
        return classes.stream()
                .filter(use -> use.subject().equals(alarm.subject()))
                .findFirst();
    }

    /** A dataserver that does not answer counts as down, although its heartbeats may still arrive. */
    List<Tolerance> tolerance() {
        ClusterMap answering = SharedDevices.asDrives(map, dataservers.disks());
        for (Node node : dataservers.silent()) {
            answering = answering.with(node.withState(Node.State.DOWN));
        }
        return Tolerance.of(answering, silentGroups, copied, repair.waitingChunks() > 0);
    }
}
