package io.coffer.gateway.feature.upgrade;

import io.coffer.common.backup.job.BackupHealth;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The obstacles to a rolling upgrade that began now, and the remarks that do not block it. Each is a sentence. */
public record UpgradeReadiness(List<String> obstacles, List<String> warnings) {

    /** @param copied whether every directory of a single-node deployment has a copy of the metadata */
    public static UpgradeReadiness of(
            ClusterMap map, MetadataService metadata, ClusterHealth health, BooleanSupplier copied)
            throws RefusedException, RequestException {
        List<String> obstacles = new ArrayList<>();
        for (Node node : map.nodes().values()) {
            if (node.state() != Node.State.UP) {
                obstacles.add("%s %s is away: bring it back, or remove it from the cluster"
                        .formatted(node.role().word(), node.label()));
            }
        }
        if (map.nodes().size() > 1) {
            map.groups().values().stream()
                    .sorted(Comparator.comparing(MetadataGroup::id))
                    .forEach(group -> checkMembers(map, group, obstacles));
        } else if (!copied.getAsBoolean()) {
            obstacles.add("not every directory has a copy of the metadata yet");
        }
        for (GroupId silent : metadata.silent(map.groups().keySet())) {
            obstacles.add("metadata group " + silent.value() + " doesn't answer");
        }
        RepairStatus volumes = RepairStatus.of(map);
        if (!volumes.isHealthy()) {
            obstacles.add("%d of %d volumes lack copies: wait until they are repaired"
                    .formatted(volumes.volumes() - volumes.healthy(), volumes.volumes()));
        }
        BackupHealth backup = health.backups();
        List<String> warnings = new ArrayList<>();
        if (backup.overdue()) {
            obstacles.add("make a backup first: " + backup.problem());
        } else if (backup.lastMillis() == 0) {
            warnings.add("there is no backup of the metadata"
                    + (health.diskBackup().isOn()
                            ? " except that on the data disks, which keeps no state from before the upgrade"
                            : "")
                    + ": 'coffer admin backup create PLACE --key-file FILE' makes one");
        }
        return new UpgradeReadiness(obstacles, warnings);
    }

    private static void checkMembers(ClusterMap map, MetadataGroup group, List<String> obstacles) {
        int members = group.members().size();
        if (members < GroupSize.FOR_ONE_LOSS) {
            obstacles.add("metadata group %d has %s: it doesn't answer while one restarts"
                    .formatted(group.id().value(), members == 1 ? "1 member" : members + " members"));
        }
        for (NodeId behind : group.behind()) {
            obstacles.add("metadata group %d: %s lacks entries, wait until it has them"
                    .formatted(group.id().value(), map.label(behind)));
        }
    }
}
