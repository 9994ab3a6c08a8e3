package io.coffer.gateway.api.admin.cluster;

import io.coffer.common.backup.job.BackupHealth;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ClusterId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.api.admin.domain.SharedAddressRoutes;
import io.coffer.gateway.api.admin.hardware.DiskOperations;
import io.coffer.gateway.api.admin.monitoring.CapacityReport;
import io.coffer.gateway.api.admin.monitoring.DiskBackupReport;
import io.coffer.gateway.api.admin.monitoring.ListedAlarm;
import io.coffer.gateway.api.admin.monitoring.ListedCause;
import io.coffer.gateway.api.admin.monitoring.ToleratedFailures;
import io.coffer.gateway.api.admin.renewal.RenewalJson;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.health.Findings;
import io.coffer.gateway.feature.health.Redundancy;
import io.coffer.gateway.feature.health.Verdict;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The cluster's state and its volumes in the admin interface. Thread-safe. */
final class ClusterOperations {
    private final ClusterHealth health;
    private final Supplier<Optional<String>> readiness;
    private final String version;
    private final DiskOperations disks;
    private final MetadataService metadata;
    private final InstantSource clock;
    private final long startedMillis;

    ClusterOperations(
            AdminDependencies dependencies,
            DiskOperations disks,
            ClusterHealth health,
            Supplier<Optional<String>> readiness,
            String version) {
        this.disks = disks;
        this.health = health;
        this.readiness = readiness;
        this.version = version;
        this.metadata = dependencies.metadata();
        this.clock = dependencies.clock();
        this.startedMillis = clock.millis();
    }

    Page<ClusterJson.ListedVolume> listVolumes(AdminRequest request) throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        return Page.all(map.volumes().values().stream()
                .sorted(Comparator.comparing(Volume::id))
                .map(volume -> ClusterJson.ListedVolume.of(map, volume))
                .toList());
    }

    ClusterJson.Status status(AdminRequest request) throws RefusedException, RequestException {
        ClusterHealth.Checked checked = health.survey();
        Findings found = checked.findings().orElseThrow();
        ClusterMap map = found.map();
        ClusterId cluster = found.identity().cluster();
        List<Disk> now = found.disks();
        List<Host> hosts = Host.allOf(map);
        Verdict verdict = checked.verdict();
        String notReady = readiness.get().orElse("");
        BackupHealth backup = found.backups();
        Redundancy redundancy =
                Redundancy.of(map, found::repair, found.silentGroups(), found.copied(), found.groupSize());
        return new ClusterJson.Status(
                version,
                cluster == null ? "" : cluster.toString(),
                notReady.isEmpty(),
                notReady,
                redundancy.name(),
                (clock.millis() - startedMillis) / 1000,
                map.nodes().size(),
                count(map.nodes().values(), node -> node.state() != Node.State.UP),
                count(map.nodes().values(), Node::isInMaintenance),
                count(now, disk -> disk.state() == Disk.State.HEALTHY),
                count(now, disk -> disk.state() == Disk.State.READ_ONLY),
                count(now, disk -> disk.state() == Disk.State.FAILED),
                count(now, disk -> map.isDraining(disk.id())),
                map.volumes().size(),
                count(map.volumes().values(), volume -> volume.state() == Volume.State.OPEN),
                count(map.volumes().values(), volume -> !RepairStatus.isHealthy(map, volume)),
                Spread.crowdedVolumes(map),
                found.repair().standIns().waiting(),
                BacklogJson.of(map, found.millis()),
                found.capacity().totalBytes(),
                found.capacity().freeBytes(),
                found.orphans().bytes(),
                backup.lastMillis() == 0 ? "" : Times.text(backup.lastMillis()),
                backup.overdue(),
                backup.problem(),
                found.identity().unfinishedUpgrade().orElse(""),
                SharedAddressRoutes.ListedAddress.allOf(found.sharedAddresses(), map),
                disks.troubled(map),
                ListedAlarm.of(verdict, request.language()),
                verdict.summary(),
                ListedCause.of(verdict.causes(), request.language()),
                ListedCause.of(verdict.notices(), request.language()),
                ToleratedFailures.of(verdict, request.language()),
                CapacityReport.of(found),
                hosts.size(),
                count(hosts, host -> host.nodes().stream().noneMatch(node -> node.state() == Node.State.UP)),
                DiskBackupReport.of(found),
                found.renewal()
                        .filter(last -> last.renewal().isRunning())
                        .map(RenewalJson.ListedRenewal::of)
                        .orElse(null),
                EncryptionReport.of(found.encryption()));
    }

    EncryptionReport encryption(AdminRequest request) throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        return EncryptionReport.of(
                health.secrecy().status(map, metadata.silent(map.bucketGroups()).isEmpty()));
    }

    private static <T> int count(Collection<T> values, java.util.function.Predicate<T> which) {
        return (int) values.stream().filter(which).count();
    }
}
