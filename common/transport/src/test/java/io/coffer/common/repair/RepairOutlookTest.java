package io.coffer.common.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.chunk.wire.ChunkCodec;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MemberProgress;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.common.metadata.wire.RpcCodec;
import io.coffer.common.repair.RepairOutlook.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A cluster of nodes with one disk each, and volumes of {@code ec-2+1}. */
class RepairOutlookTest {
    private final Map<Integer, Node.State> nodes = new TreeMap<>();
    private final List<Volume> volumes = new ArrayList<>();
    private final Map<Integer, RepairReport> reports = new HashMap<>();
    private StandInBacklog standIns = StandInBacklog.NONE;

    /** The free bytes of the first disk if it is read-only, or else -1. */
    private long readOnlyWith = -1;

    @Test
    void waitingMembersAreEstimatedAndTheSlowestNodeDecides() {
        volume(current(0), current(1), empty(2));
        volume(current(0), current(1), empty(2));
        volume(current(0), current(1), empty(3));
        assertThat(outlook().leftBytes())
                .as("a third of a source's disk for each")
                .isEqualTo(3000);
        assertThat(outlook().secondsLeft()).as("without a rate").isEmpty();

        reports.put(2, new RepairReport(10, 0, List.of(new MemberProgress(new VolumeId(1), 2, 600, 200))));
        reports.put(3, new RepairReport(100, 0, List.of()));
        assertThat(outlook().state()).isEqualTo(State.RUNNING);
        assertThat(outlook().leftBytes()).isEqualTo(2200);
        assertThat(outlook().bytesPerSecond()).isEqualTo(110);
        assertThat(outlook().secondsLeft()).hasValue(120);
        assertThat(outlook().describe()).endsWith("expected end: in 2 min");
    }

    @Test
    void whatAReturningMemberHasMissedIsNotGuessed() {
        volume(current(0), current(1), current(2).behindSince(5000));
        reports.put(2, new RepairReport(10, 0, List.of()));
        assertThat(outlook().uncountedMembers()).isOne();
        assertThat(outlook().secondsLeft()).isEmpty();
    }

    @Test
    void obstaclesAreNamedAndMakeTheEndUnknown() {
        volume(current(0), current(1), current(2));
        nodes.put(2, Node.State.DOWN);
        assertHeldUpBy("no answer from n2");
        nodes.put(2, Node.State.LOST);
        assertHeldUpBy("no disk to rebuild 1 volume on: add a node");
        assertThat(outlook().describe()).contains("'coffer admin disk lost DISK'");
        current(3);
        assertHeldUpBy("no disk has been chosen yet for 1 volume");
        nodes.put(1, Node.State.LOST);
        assertHeldUpBy("too few members are left to rebuild 1 volume");
    }

    @Test
    void theDisksThatTheLastCopyWaitsForAfterARestartAreNamed() {
        Member first =
                new Member(current(1).node(), current(1).disk(), 1, current(3).location(), true);
        Member second =
                new Member(current(2).node(), current(2).disk(), 1, current(4).location(), true);
        nodes.put(3, Node.State.LOST);
        nodes.put(4, Node.State.LOST);
        copies(current(0), first, second);
        assertThat(outlook().state()).isEqualTo(State.RUNNING);

        copies(current(0).behindSince(5000), first, second);
        assertHeldUpBy("the remaining copies cannot prove that they missed no write without disk 3:/d, 4:/d");
        nodes.put(4, Node.State.UP);
        assertThat(outlook().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void theGoneTargetOfAMoveIsNamedIfNoMemberCanStandInForIt() {
        Member moving =
                new Member(current(1).node(), current(1).disk(), 1, current(2).location(), true);
        nodes.put(1, Node.State.LOST);
        copies(current(0), moving);
        assertThat(outlook().obstacles()).noneMatch(obstacle -> obstacle.startsWith("members were moving"));
        copies(current(0).behindSince(5000), moving);
        assertThat(outlook().obstacles()).anyMatch(obstacle -> obstacle.startsWith("members were moving to disk 1:/d"));
    }

    @Test
    void theDiskThatACopyWaitsForAfterItsSecondMoveIsNamed() {
        copies(
                current(0),
                new Member(current(1).node(), current(1).disk(), 1, current(2).location(), false));
        nodes.put(0, Node.State.LOST);
        assertThat(outlook().obstacles()).anyMatch(obstacle -> obstacle.contains("missed no write without disk 0:/d:"));

        nodes.put(2, Node.State.LOST);
        assertHeldUpBy("too few members are left to rebuild 1 volume");
    }

    @Test
    void membersThatHaveOnlyRestartedAreNotTooFew() {
        copies(current(0).behindSince(5000), current(1).behindSince(5000), current(2));
        nodes.put(2, Node.State.LOST);
        assertThat(outlook().obstacles()).isEmpty();
    }

    @Test
    void aMemberThatWaitsForItsTurnOnABusyDiskIsNoObstacle() {
        volume(current(0), current(1), current(2));
        volume(current(0), current(1), empty(3));
        nodes.put(2, Node.State.LOST);
        reports.put(3, new RepairReport(100, 0, List.of()));
        assertThat(outlook().obstacles()).isEmpty();
        assertThat(outlook().secondsLeft()).hasValue(30);
    }

    @Test
    void itIsNotDoneWhileChunksOrStandInsWaitOrCannotBeCounted() {
        volume(current(0), current(1), current(2));
        assertThat(outlook().state()).isEqualTo(State.DONE);
        reports.put(0, new RepairReport(0, 1, List.of()));
        assertThat(outlook().state()).isEqualTo(State.RUNNING);
        reports.clear();
        standIns = StandInBacklog.NONE.plusSilentGroup();
        assertHeldUpBy("stand-ins are not counted");
        standIns = new StandInBacklog(2, 100, 0);
        assertThat(outlook().state()).isEqualTo(State.RUNNING);
        assertThat(outlook().secondsLeft()).isEmpty();
        readOnlyWith = 6000;
        assertHeldUpBy("no coded volume can take the stand-ins, because each has a read-only");
        readOnlyWith = 0;
        assertHeldUpBy("no coded volume has room");
        volumes.clear();
        assertHeldUpBy("no coded volume has enough members");
    }

    private void assertHeldUpBy(String obstacle) {
        assertThat(outlook().state()).isEqualTo(State.HELD_UP);
        assertThat(outlook().obstacles()).singleElement().asString().startsWith(obstacle);
        assertThat(outlook().secondsLeft()).isEmpty();
    }

    private Member current(int number) {
        nodes.putIfAbsent(number, Node.State.UP);
        return new Member(new NodeId(new UUID(1, number)), new DiskId(new UUID(2, number)));
    }

    private Member empty(int number) {
        return current(number).behindSince(Member.BEHIND_FROM_THE_START);
    }

    private void volume(Member... members) {
        volume(new ProtectionScheme.ErasureCoded(2, 1), members);
    }

    private void copies(Member... members) {
        volume(new ProtectionScheme.Replicated(members.length), members);
    }

    private void volume(ProtectionScheme scheme, Member... members) {
        volumes.add(new Volume(
                new VolumeId(volumes.size() + 1), 1, scheme.toString(), scheme, Volume.State.OPEN, List.of(members)));
    }

    /** Every disk that answers holds 3000 bytes. Its report goes through the wire's encoding. */
    private RepairOutlook outlook() {
        List<Node> all = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        List<DiskStatus> statuses = new ArrayList<>();
        nodes.forEach((number, state) -> {
            Member at = current(number);
            all.add(new Node(at.node(), Node.Role.DATASERVER, "n" + number, "s/r/" + number, "", "", state, false));
            Disk disk = new Disk(at.disk(), at.node(), "/d", Disk.State.HEALTHY, 9000, 6000);
            disks.add(
                    readOnlyWith >= 0 && number == 0
                            ? disk.withReport(Disk.State.READ_ONLY, 9000, readOnlyWith)
                            : disk);
            if (state == Node.State.UP) {
                statuses.add(TestValues.diskStatus(at.disk(), "/d", Disk.State.HEALTHY, 9000, 6000, 3000, 1, "")
                        .withRepair(reports.getOrDefault(number, RepairReport.IDLE)));
            }
        });
        List<DiskStatus> heard = RpcCodec.decode(
                        RpcCodec.encode(new Heartbeat(all.getFirst().id(), statuses, 0)))
                .disks();
        return RepairOutlook.of(
                ClusterMap.of(1, all, disks, volumes), ChunkCodec.decode(ChunkCodec.encodeStatuses(heard)), standIns);
    }
}
