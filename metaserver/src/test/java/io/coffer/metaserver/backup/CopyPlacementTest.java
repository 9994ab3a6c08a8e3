package io.coffer.metaserver.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CopyPlacementTest {
    private final List<Node> nodes = new ArrayList<>();
    private final List<Disk> disks = new ArrayList<>();

    private void host(String location, long freeBytes) {
        Node node = new Node(new NodeId(new UUID(1, nodes.size())), location, "h:1");
        nodes.add(node);
        for (int i = 0; i < 2; i++) {
            disks.add(new Disk(
                    new DiskId(new UUID(2, disks.size())), node.id(), "/" + i, Disk.State.HEALTHY, 1000, freeBytes));
        }
    }

    private ClusterMap map(String scheme) {
        ProtectionScheme parsed = ProtectionScheme.parse(scheme);
        List<Member> members = disks.stream()
                .limit(parsed.width())
                .map(disk -> new Member(disk.node(), disk.id()))
                .toList();
        return ClusterMap.of(
                1, nodes, disks, List.of(new Volume(new VolumeId(1), 1, scheme, parsed, Volume.State.OPEN, members)));
    }

    private static List<String> locations(ClusterMap map, List<Disk> chosen) {
        return chosen.stream()
                .map(disk -> map.nodes().get(disk.node()).location())
                .toList();
    }

    @Test
    void thereIsOneCopyMoreThanTheObjectsCanLoseAndTheyAreSpreadWidely() {
        host("a/1/big", 900);
        host("a/1/large", 800);
        host("a/2/small", 100);
        host("b/1/tiny", 10);

        assertThat(Stream.of("replica-1", "replica-3", "ec-2+2", "ec-4+3")
                        .map(this::map)
                        .map(CopyPlacement::copies))
                .containsExactly(2, 3, 3, 4);
        ClusterMap map = map("ec-2+2");
        assertThat(locations(map, CopyPlacement.choose(map, List.of(), Set.of())))
                .containsExactly("a/1/big", "a/2/small", "b/1/tiny");
    }

    @Test
    void hostsWithMetaserversArePreferredUnlessThatNarrowsTheSpread() {
        host("a/1/big", 900);
        host("a/1/first", 100);
        host("a/1/second", 50);
        host("a/2/other", 10);
        for (String location : List.of("a/1/first", "a/1/second")) {
            nodes.add(new Node(
                    new NodeId(new UUID(3, nodes.size())),
                    Node.Role.METASERVER,
                    "",
                    location,
                    "h:2",
                    "h:3",
                    Node.State.UP,
                    false));
        }

        ClusterMap map = map("ec-2+1");
        assertThat(locations(
                        map, CopyPlacement.choose(map, List.of(disks.getFirst().id()), Set.of())))
                .containsExactly("a/1/first", "a/2/other");
    }

    @Test
    void drainsMoveCopiesButLeaveThemAsManyAndAsWidelySpreadAsTheObjects() {
        host("a/1/one", 100);
        host("a/1/two", 100);
        host("a/1/three", 100);
        List<DiskId> present = List.of(disks.get(0).id(), disks.get(2).id());

        nodes.set(0, nodes.getFirst().withDraining(true));
        ClusterMap one = map("ec-2+1");
        assertThat(locations(one, CopyPlacement.choose(one, present, Set.of())))
                .containsExactly("a/1/two", "a/1/three");

        nodes.set(1, nodes.get(1).withDraining(true));
        ClusterMap two = map("ec-2+1");
        assertThat(locations(two, CopyPlacement.choose(two, present, Set.of())))
                .containsExactly("a/1/one", "a/1/three");

        nodes.replaceAll(node -> node.withDraining(true));
        assertThat(CopyPlacement.choose(map("ec-2+1"), present, Set.of()))
                .map(Disk::id)
                .isEqualTo(present);
    }

    @Test
    void aCopyStaysOnAnAbsentDiskAndLeavesALostOrFailingOne() {
        host("a/1/one", 100);
        host("a/1/two", 100);
        host("a/1/three", 900);
        List<DiskId> present = List.of(disks.get(0).id(), disks.get(2).id());
        nodes.set(0, nodes.getFirst().withState(Node.State.DOWN));
        ClusterMap away = map("replica-2");
        nodes.set(0, nodes.getFirst().withState(Node.State.LOST));
        ClusterMap lost = map("replica-2");

        assertThat(CopyPlacement.choose(away, present, Set.of())).map(Disk::id).isEqualTo(present);
        assertThat(locations(lost, CopyPlacement.choose(lost, present, Set.of())))
                .containsExactly("a/1/two", "a/1/three");
        assertThat(CopyPlacement.choose(away, present, Set.of(present.getLast())))
                .map(Disk::id)
                .doesNotContain(present.getLast())
                .hasSize(2);
    }

    @Test
    void aDrainedDiskGetsNoCopyWhenEveryOtherDiskHasOne() {
        host("a/1/one", 100);
        disks.set(1, disks.get(1).withDraining(true));

        assertThat(CopyPlacement.choose(
                        map("replica-1"), disks.stream().map(Disk::id).toList(), Set.of()))
                .containsExactly(disks.getFirst());
    }
}
