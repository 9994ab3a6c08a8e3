package io.coffer.dataserver.repair;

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
import io.coffer.common.time.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BehindMembersTest {
    private static final NodeId NODE = new NodeId(new UUID(1, 1));

    private final BehindMembers members = new BehindMembers(NODE, new ManualTime(1000), 4);

    /** Volumes of one copy that is behind, in this order on these disks. A negative number stands for a move from the last disk. */
    private static ClusterMap map(int disks, int... places) {
        List<Volume> volumes = new ArrayList<>();
        for (int location : places) {
            Member behind = location > 0
                    ? new Member(NODE, disk(location)).behindSince(5)
                    : new Member(NODE, disk(-location), 1, new Member.Location(NODE, disk(disks)), true);
            volumes.add(new Volume(
                    new VolumeId(volumes.size() + 1),
                    1,
                    "replica-1",
                    new ProtectionScheme.Replicated(1),
                    Volume.State.OPEN,
                    List.of(behind)));
        }
        return ClusterMap.of(
                1,
                List.of(new Node(NODE, "", "")),
                IntStream.rangeClosed(1, disks)
                        .mapToObj(number -> new Disk(disk(number), NODE, "", Disk.State.HEALTHY, 1, 1))
                        .toList(),
                volumes);
    }

    private static DiskId disk(int number) {
        return new DiskId(new UUID(2, number));
    }

    private List<Long> takeAll(ClusterMap map) {
        List<Long> taken = new ArrayList<>();
        for (var next = members.take(map); next.isPresent(); next = members.take(map)) {
            taken.add(next.get().volume().value());
        }
        return taken;
    }

    /** A member that was taken on a hung disk is never returned. */
    @Test
    void aDiskLeavesRoomForTheMembersOnOthers() {
        assertThat(takeAll(map(3, 1, 1, 1, 1, 1, 1))).hasSize(2);
        assertThat(takeAll(map(3, 1, 1, 1, 1, 1, 1, 2, 2))).containsExactly(7L);
        assertThat(takeAll(map(3, 1, 1, 1, 1, 1, 1, 2, 2, 3))).containsExactly(9L);
    }

    @Test
    void movesLeaveAWorkerToRepairAndGiveUpTheirsForMore() {
        assertThat(takeAll(map(9, -1, -2, -3, -4))).containsExactly(1L, 2L, 3L);
        assertThat(takeAll(map(9, -1, -2, -3, -4, 1)))
                .as("beside a move on its disk")
                .containsExactly(5L);
        assertThat(members.isWorkerWanted(map(9, -1, -2, -3, -4, 1))).isFalse();

        ClusterMap twoRepairs = map(9, -1, -2, -3, -4, 1, 5);
        assertThat(members.isWorkerWanted(twoRepairs)).isTrue();
        members.isNewObstacle(new BehindMembers.Slot(new VolumeId(6), 0), "its source is away");
        assertThat(members.isWorkerWanted(twoRepairs)).isFalse();
        members.release(new BehindMembers.Slot(new VolumeId(2), 0), Duration.ZERO);
        assertThat(members.take(twoRepairs)).contains(new BehindMembers.Slot(new VolumeId(6), 0));
    }

    @Test
    void theOnlyDiskMayHaveAll() {
        assertThat(takeAll(map(1, 1, 1, 1, 1))).hasSize(4);
    }

    @Test
    void anObstacleIsNewsOnceUntilItChangesOrIsOver() {
        BehindMembers.Slot slot = new BehindMembers.Slot(new VolumeId(1), 0);
        assertThat(members.isNewObstacle(slot, "the disk isn't here")).isTrue();
        assertThat(members.isNewObstacle(slot, "the disk isn't here")).isFalse();
        assertThat(members.isNewObstacle(new BehindMembers.Slot(new VolumeId(1), 1), "the disk isn't here"))
                .isTrue();
        assertThat(members.isNewObstacle(slot, "the node can't be reached")).isTrue();
        members.forget(slot);
        assertThat(members.isNewObstacle(slot, "the node can't be reached")).isTrue();
    }
}
