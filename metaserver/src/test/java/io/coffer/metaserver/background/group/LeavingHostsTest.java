package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class LeavingHostsTest {
    private final Node meta = node(1, Node.Role.METASERVER, "old").withDeparture(Node.Departure.LEAVING);
    private final Node data = node(2, Node.Role.DATASERVER, "old").withDeparture(Node.Departure.LEAVING);
    private final Node gateway = node(3, Node.Role.GATEWAY, "old").withDeparture(Node.Departure.LEAVING);
    private final Node otherGateway = node(4, Node.Role.GATEWAY, "new");
    private final Node otherMeta = node(5, Node.Role.METASERVER, "new");

    private static Node node(int number, Node.Role role, String host) {
        return new Node(new NodeId(new UUID(1, number)), role, "", "s/r/" + host, "", "", Node.State.UP, false);
    }

    private ClusterMap map(List<Volume> volumes, Node member) {
        return ClusterMap.of(
                1,
                List.of(meta, data, gateway, otherGateway, otherMeta),
                List.of(),
                volumes,
                List.of(new MetadataGroup(GroupId.SYSTEM, List.of(member.id()))));
    }

    @Test
    void aHostLeavesAsAWholeWhenNothingNeedsIt() {
        ClusterMap empty = map(List.of(), otherMeta);
        assertThat(LeavingHosts.removable(empty, (_, _) -> true)).containsExactlyInAnyOrder(meta, data, gateway);
        assertThat(LeavingHosts.removable(empty, (_, _) -> false)).isEmpty();

        Volume volume = new Volume(
                new VolumeId(1),
                1,
                "replica-1",
                new ProtectionScheme.Replicated(1),
                Volume.State.OPEN,
                List.of(new Member(data.id(), new DiskId(new UUID(2, 1)))));
        assertThat(List.of(
                        map(List.of(volume), otherMeta),
                        map(List.of(), meta),
                        empty.with(otherGateway.withState(Node.State.DOWN))))
                .allSatisfy(map ->
                        assertThat(LeavingHosts.removable(map, (_, _) -> true)).isEmpty());
    }

    @Test
    void aHostStaysUntilTheBackupOnItsWorkingDisksIsDestroyed() {
        Disk disk = new Disk(new DiskId(new UUID(2, 1)), data.id(), "/1", Disk.State.HEALTHY, 9, 9);
        ClusterMap map = map(List.of(), otherMeta).with(data.withDraining(true)).with(disk);
        List<Node> unused = LeavingHosts.removable(map, (_, _) -> true);
        DiskBackupState backup =
                new DiskBackupState(Optional.of(otherMeta.id()), 1, List.of(), Map.of(), 1, 1, 0, "", List.of());

        assertThat(LeavingHosts.withoutBackup(map, backup, unused)).isEmpty();
        assertThat(LeavingHosts.withoutBackup(map, backup.withCleared(List.of(disk.id())), unused))
                .hasSize(3);
        assertThat(LeavingHosts.withoutBackup(map, DiskBackupState.NONE, unused))
                .hasSize(3);
        assertThat(LeavingHosts.withoutBackup(map.with(disk.withReport(Disk.State.FAILED, 9, 9)), backup, unused))
                .hasSize(3);
    }
}
