package io.coffer.gateway.store.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.placement.MemberSizes;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UsableSpaceTest {
    private static final NodeId NODE = new NodeId(new UUID(1, 1));

    private static DiskId id(int number) {
        return new DiskId(new UUID(2, number));
    }

    private static Disk disk(int number, Disk.State state, long total, long free) {
        return new Disk(id(number), NODE, "/disk" + number, state, total, free);
    }

    /** Each disk has 1,000 bytes, of which 20 are its reserve, and it is nearly full with 20 free. */
    private static ClusterMap cluster(int hosts, int disksOfHost, long free) {
        List<Node> nodes = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        for (int host = 0; host < hosts; host++) {
            nodes.add(new Node(new NodeId(new UUID(1, host)), "site/rack/host-" + host, ""));
            for (int i = 0; i < disksOfHost; i++) {
                disks.add(new Disk(id(disks.size()), nodes.getLast().id(), "", Disk.State.HEALTHY, 1000, free));
            }
        }
        return ClusterMap.of(1, nodes, disks, List.of());
    }

    @Test
    void clientsGetTheSpaceThatLeavesRoomToRebuildAHostOrElseADisk() {
        assertThat(UsableSpace.forClients(cluster(4, 2, 980), "ec-4+2", MemberSizes.UNKNOWN))
                .isEqualTo(new UsableSpace(4 * 950, 4 * 950));
        assertThat(UsableSpace.forClients(cluster(4, 2, 680), "ec-4+2", MemberSizes.UNKNOWN))
                .isEqualTo(new UsableSpace(4 * 950, 4 * 950 - 1600));
        assertThat(UsableSpace.forClients(cluster(4, 2, 200), "ec-4+2", MemberSizes.UNKNOWN)
                        .free())
                .isZero();
        assertThat(UsableSpace.forClients(cluster(3, 2, 980), "replica-3", MemberSizes.UNKNOWN)
                        .free())
                .as("one disk of a host")
                .isEqualTo(950);
        assertThat(UsableSpace.forClients(cluster(3, 1, 980), "replica-3", MemberSizes.UNKNOWN)
                        .free())
                .as("nothing can be rebuilt")
                .isEqualTo(950);
    }

    @Test
    void aSmallDiskDoesNotShrinkTheSpaceToItsOwnSize() {
        List<Disk> disks = List.of(
                disk(1, Disk.State.HEALTHY, 1000, 980),
                disk(2, Disk.State.HEALTHY, 1000, 980),
                disk(3, Disk.State.HEALTHY, 50, 49));
        ClusterMap map = ClusterMap.of(1, List.of(new Node(NODE, "site/rack/node", "")), disks, List.of());
        assertThat(UsableSpace.forClients(map, "replica-2", MemberSizes.UNKNOWN).free())
                .isEqualTo(974);
    }

    @Test
    void everyDiskCountsOnlyForWhatItCanDo() {
        ClusterMap map = ClusterMap.of(
                1,
                List.of(new Node(NODE, "site/rack/node", "")),
                List.of(
                        disk(1, Disk.State.HEALTHY, 1000, 600),
                        disk(2, Disk.State.HEALTHY, 1000, 400),
                        disk(3, Disk.State.READ_ONLY, 1000, 500),
                        disk(4, Disk.State.FAILED, 1000, 900),
                        disk(5, Disk.State.HEALTHY, 7000, 7000)),
                List.of());
        assertThat(UsableSpace.of(map, "replica-1")).isEqualTo(new UsableSpace(10_000, 8000));
        assertThat(UsableSpace.of(map, "replica-2")).isEqualTo(new UsableSpace(3000, 1000));
        assertThat(UsableSpace.of(map, "ec-2+1")).isEqualTo(new UsableSpace(3000, 800));
        assertThat(UsableSpace.of(map, "none")).isEqualTo(new UsableSpace(0, 0));
    }
}
