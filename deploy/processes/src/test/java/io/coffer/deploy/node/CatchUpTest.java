package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class CatchUpTest {
    private static final Node OWN = node(1, "own");
    private static final Node OTHER = node(2, "other");

    private static Node node(int number, String name) {
        NodeId id = new NodeId(new UUID(0, number));
        return new Node(id, Node.Role.DATASERVER, name, "s/r/" + name, "h:1", "", Node.State.UP, false);
    }

    private static Disk disk(Node node) {
        return new Disk(new DiskId(node.id().value()), node.id(), "/d", Disk.State.HEALTHY, 100, 50);
    }

    private static ClusterMap map(long ownBehindSince, List<NodeId> behindInGroup) {
        List<Member> members = List.of(
                new Member(OWN.id(), disk(OWN).id()).behindSince(ownBehindSince),
                new Member(OTHER.id(), disk(OTHER).id()));
        Volume volume = new Volume(
                new VolumeId(1), 1, "replica-2", VolumeKind.parse("replica-2").scheme(), Volume.State.OPEN, members);
        return ClusterMap.of(
                1,
                List.of(OWN, OTHER),
                List.of(disk(OWN), disk(OTHER)),
                List.of(volume),
                List.of(new MetadataGroup(GroupId.SYSTEM, List.of(OWN.id(), OTHER.id())).withBehind(behindInGroup)));
    }

    @Test
    void onlyTheOwnLagCounts() {
        for (ClusterMap map : List.of(map(1000, List.of()), map(0, List.of(OWN.id())))) {
            assertThat(CatchUp.pending(map, Set.of("own"))).contains("own is catching up");
            assertThat(CatchUp.pending(map, Set.of("other"))).isEmpty();
        }
    }

    @Test
    void aVolumeWithAnAbsentMemberIsNotAwaited() {
        ClusterMap map = map(1000, List.of()).with(OTHER.withState(Node.State.DOWN));
        assertThat(CatchUp.pending(map, Set.of("own"))).isEmpty();
    }
}
