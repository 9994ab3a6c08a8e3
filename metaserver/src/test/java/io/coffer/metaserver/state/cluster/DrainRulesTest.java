package io.coffer.metaserver.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeMaintenance;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The stored state of disk drains and of maintenance. */
final class DrainRulesTest {
    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(new ManualTime(1_800_000_000_000L));

    private static Node node(int number) {
        return new Node(new NodeId(new UUID(1, number)), "site/rack/host" + number, "host:1");
    }

    private static Disk disk(int number) {
        return new Disk(new DiskId(new UUID(2, number)), node(number).id(), "/d", Disk.State.HEALTHY, 1000, 900);
    }

    private static Volume volumeOn(int number) {
        return new Volume(
                new VolumeId(1),
                1,
                "replica-1",
                new ProtectionScheme.Replicated(1),
                Volume.State.OPEN,
                List.of(new Member(node(number).id(), disk(number).id())));
    }

    @BeforeEach
    void twoNodes() {
        metadata.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_3));
        for (int number = 1; number <= 2; number++) {
            metadata.execute(new NodeCommand.RegisterNode(node(number)));
            metadata.execute(new NodeCommand.RegisterDisk(disk(number), 0));
        }
    }

    @Test
    void aDrainOutlastsReportsRestartsAndAdoptions() {
        DiskId id = disk(1).id();
        metadata.execute(new NodeCommand.SetDiskDraining(id, true));
        metadata.execute(new NodeCommand.ReportDisk(id, Disk.State.HEALTHY, 1000, 800, 1));
        metadata.execute(new NodeCommand.RegisterDisk(disk(1), 1));
        metadata.execute(new NodeCommand.SetNodeState(node(1).id(), Node.State.DOWN));
        metadata.execute(new NodeCommand.ReassignDisk(id, node(2).id()));
        assertThat(metadata.map().isDraining(id)).isTrue();
        assertThat(metadata.map().isDraining(disk(2).id())).isFalse();

        metadata.execute(new NodeCommand.SetDiskDraining(id, false));
        assertThat(metadata.map().isDraining(id)).isFalse();
    }

    @Test
    void aDrainingDiskGetsNoMemberButMayKeepOne() {
        metadata.execute(new VolumeCommand.CreateVolume(volumeOn(1)));
        metadata.execute(new NodeCommand.SetDiskDraining(disk(1).id(), true));
        metadata.execute(new VolumeCommand.UpdateVolume(volumeOn(1), 1));
        metadata.execute(new VolumeCommand.UpdateVolume(volumeOn(2), 2));

        assertThatThrownBy(() -> metadata.execute(new VolumeCommand.UpdateVolume(volumeOn(1), 3)))
                .hasStackTraceContaining("is being drained");
        assertThatThrownBy(() -> metadata.execute(new VolumeCommand.CreateVolume(volumeOn(1))))
                .hasStackTraceContaining("is being drained");
    }

    @Test
    void maintenanceOutlastsRestartsAndEndsWhenTheNodeIsLost() {
        NodeId id = node(1).id();
        metadata.execute(SetNodeMaintenance.of(metadata.map(), id, 77));
        metadata.execute(new NodeCommand.SetNodeState(id, Node.State.DOWN));
        metadata.execute(new NodeCommand.RegisterNode(node(1)));
        assertThat(metadata.map().nodes().get(id).maintenanceUntilMillis()).isEqualTo(77);

        metadata.execute(new NodeCommand.SetNodeState(id, Node.State.LOST));
        assertThat(metadata.map().nodes().get(id).isInMaintenance()).isFalse();
        assertThatThrownBy(() -> metadata.execute(SetNodeMaintenance.of(metadata.map(), id, 77)))
                .hasStackTraceContaining("counts as lost already");
    }

    @Test
    void ofTwoMaintenancesThatWereCheckedAgainstOneMapTheSecondIsRefused() {
        ClusterMap known = metadata.map();
        metadata.execute(SetNodeMaintenance.of(known, node(1).id(), 77));
        assertThatThrownBy(() -> metadata.execute(SetNodeMaintenance.of(known, node(2).id(), 77)))
                .hasStackTraceContaining("has changed");
        metadata.execute(SetNodeMaintenance.of(metadata.map(), node(2).id(), 77));
    }
}
