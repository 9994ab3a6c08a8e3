package io.coffer.gateway.api.admin.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.gateway.api.admin.domain.SharedAddressRoutes;
import io.coffer.gateway.api.admin.hardware.DiskOperations;
import io.coffer.gateway.api.admin.monitoring.CapacityReport;
import io.coffer.gateway.api.admin.monitoring.DiskBackupReport;
import io.coffer.gateway.api.admin.monitoring.ListedAlarm;
import io.coffer.gateway.api.admin.monitoring.ListedCause;
import io.coffer.gateway.api.admin.monitoring.ToleratedFailures;
import io.coffer.gateway.api.admin.renewal.RenewalJson;
import io.coffer.gateway.api.admin.route.Meaning;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The documents of the admin interface about the cluster's state and its volumes, as {@code docs/reference/admin-api.md} describes them. */
public final class ClusterJson {
    private ClusterJson() {}

    public record ListedVolume(
            String volumeId,
            long epoch,
            String policy,
            String scheme,
            String state,
            @Meaning("Members that may lack chunks.") int behind,
            List<VolumeMember> members) {
        public record VolumeMember(
                String nodeId,
                String node,
                String diskId,

                @Meaning("The time since which it may lack chunks; empty if it is complete.")
                String behindSince) {}

        static ListedVolume of(ClusterMap map, Volume volume) {
            return new ListedVolume(
                    Long.toString(volume.id().value()),
                    volume.epoch(),
                    volume.policy(),
                    volume.scheme().toString(),
                    volume.state().name(),
                    (int) volume.members().stream()
                            .filter(member -> !member.isCurrent())
                            .count(),
                    volume.members().stream().map(member -> of(map, member)).toList());
        }

        private static VolumeMember of(ClusterMap map, Member member) {
            return new VolumeMember(
                    member.node().toString(),
                    map.label(member.node()),
                    member.disk().toString(),
                    member.isCurrent()
                            ? ""
                            : Instant.ofEpochMilli(member.behindSinceMillis()).toString());
        }
    }

    /** The state of the cluster. */
    public record Status(
            @Meaning("The release of the process that answers.")
            String version,

            String clusterId,
            boolean ready,

            @Meaning("Why it can't serve; empty when it can.")
            String notReady,

            @Meaning(
                    "Redundancy of volumes and metadata groups; not WHOLE (healthy) while temporarily replicated extents or damaged chunks wait.")
            String redundancy,

            long uptimeSeconds,
            int nodes,
            int nodesDown,
            int nodesInMaintenance,
            int healthyDisks,
            int readOnlyDisks,
            int failedDisks,
            int drainingDisks,
            int volumes,
            int openVolumes,
            int degradedVolumes,

            @Meaning("Those with more members in one failure domain than their rule allows.")
            int crowdedVolumes,

            @Meaning("Extents that are kept as copies until they can be coded.")
            long standIns,

            @Meaning("The backlog of each site that writes do not wait for.")
            List<BacklogJson> siteBacklogs,

            @Meaning("The size of the disks that have not failed.")
            long totalBytes,

            long freeBytes,

            @Meaning("The size of the orphan chunks that await an operator's decision.")
            long heldOrphanBytes,

            @Meaning("When the last good backup was made.") String lastBackup,
            @Meaning("Whether a scheduled backup is late.") boolean backupOverdue,
            String backupProblem,

            @Meaning("Says that an upgrade waits to be finished; empty if none does.")
            String unfinishedUpgrade,

            List<SharedAddressRoutes.ListedAddress> sharedAddresses,
            @Meaning("Those that aren't healthy, and why.") List<DiskOperations.ListedDisk> troubledDisks,
            @Meaning("The most urgent come first.") List<ListedAlarm> alarms,

            @Meaning("The state of the store in a few sentences.")
            String summary,

            @Meaning("One entry for each fault, with its consequences. The most urgent come first.")
            List<ListedCause> causes,

            @Meaning("Conditions that are worth knowing but raise no alarm.")
            List<ListedCause> notices,

            List<ToleratedFailures> tolerance,
            CapacityReport capacity,
            int hosts,
            @Meaning("The hosts on which no node is up.") int hostsDown,
            DiskBackupReport diskBackup,

            @Meaning("The renewal of secrets that is running; null if none is.")
            RenewalJson.@Nullable ListedRenewal renewal,

            EncryptionReport encryption) {}
}
