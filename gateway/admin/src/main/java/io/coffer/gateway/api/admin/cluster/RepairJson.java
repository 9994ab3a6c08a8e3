package io.coffer.gateway.api.admin.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Exposure;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.UnsettledMember;
import io.coffer.common.id.DiskId;
import io.coffer.common.repair.RepairOutlook;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.feature.health.Redundancy;
import java.util.List;

/** How whole the volumes are, and what is being done about those that aren't. */
public record RepairJson(
        @Meaning("Redundancy in one word, of the volumes alone; never WHOLE before repair is done.")
        String redundancy,

        @Meaning("DONE, RUNNING or HELD_UP.") String repair,

        int volumes,
        @Meaning("Volumes that have all their copies.") int whole,

        @Meaning("Volumes that lack copies but still accept writes.")
        int degraded,

        @Meaning("Volumes that take no writes, and can be read.")
        int atRisk,

        @Meaning("Volumes that can't be read, or not all of them.")
        int unavailable,

        @Meaning("Volumes with more members in one failure domain than their rule allows.")
        int crowded,

        @Meaning("Members that lack data.") int membersBehind,

        @Meaning("Members whose node or disk isn't expected back.")
        int membersGone,

        long leftBytes,
        int uncountedMembers,
        long bytesPerSecond,
        @Meaning("-1 if it is unknown.") long secondsLeft,

        @Meaning("A time, unknown, or empty when repair is done.")
        String expectedEnd,

        long waitingChunks,
        long standIns,
        long standInBytes,
        List<String> obstacles,

        @Meaning("The volumes by how many members they can still lose, the most exposed first.")
        List<Exposed> exposure,

        @Meaning("The members that await repair, most exposed volumes first.")
        List<UnsettledSlot> members,

        @Meaning("How many of them the list leaves out.") int moreMembers) {
    /** More help nobody who reads them; programs that want all have the list of volumes. */
    static final int MAX_MEMBERS = 1000;

    /** @see Exposure */
    public record Exposed(int spare, int missing, int volumes) {}

    public record UnsettledSlot(
            String volumeId,
            int index,
            int spare,
            String state,
            @Meaning("The node that holds the member now.") String node,
            String diskId,
            String path,

            @Meaning("Its previous node, while that is still being read; otherwise empty.")
            String from,

            @Meaning("The time since which it may lack chunks; empty if it is complete, or starts from nothing.")
            String behindSince,

            @Meaning("The age of behindSince; -1 if that is empty.")
            long behindSeconds) {
        static UnsettledSlot of(ClusterMap map, UnsettledMember unsettled, long nowMillis) {
            Member member = unsettled.member();
            Member.Location previous = member.previous();
            boolean dated = !member.isCurrent() && !member.isBehindFromTheStart();
            return new UnsettledSlot(
                    Long.toString(unsettled.volume().value()),
                    unsettled.index(),
                    unsettled.spare(),
                    unsettled.state().name(),
                    map.label(member.node()),
                    member.disk().toString(),
                    path(map, member.disk()),
                    previous == null ? "" : map.label(previous.node()),
                    dated ? Times.text(member.behindSinceMillis()) : "",
                    dated ? Math.max(0, (nowMillis - member.behindSinceMillis()) / 1000) : -1);
        }

        private static String path(ClusterMap map, DiskId id) {
            Disk disk = map.disks().get(id);
            return disk == null ? "" : disk.path();
        }
    }

    static RepairJson of(ClusterMap map, RepairOutlook outlook, long nowMillis) {
        RepairStatus status = RepairStatus.of(map);
        List<UnsettledMember> unsettled = UnsettledMember.of(map);
        boolean done = outlook.state() == RepairOutlook.State.DONE;
        long seconds = outlook.secondsLeft().orElse(-1);
        return new RepairJson(
                Redundancy.ofData(map, () -> outlook).name(),
                outlook.state().name(),
                status.volumes(),
                status.healthy(),
                status.degraded(),
                status.atRisk(),
                status.unavailable(),
                Spread.crowdedVolumes(map),
                status.membersBehind(),
                status.membersGone(),
                outlook.leftBytes(),
                outlook.uncountedMembers(),
                outlook.bytesPerSecond(),
                seconds,
                done ? "" : seconds < 0 ? "unknown" : Times.text(nowMillis + 1000 * seconds),
                outlook.waitingChunks(),
                outlook.standIns().waiting(),
                outlook.standIns().bytes(),
                outlook.obstacles(),
                Exposure.of(map).stream()
                        .map(alike -> new Exposed(alike.spare(), alike.missing(), alike.volumes()))
                        .toList(),
                unsettled.stream()
                        .limit(MAX_MEMBERS)
                        .map(member -> UnsettledSlot.of(map, member, nowMillis))
                        .toList(),
                Math.max(0, unsettled.size() - MAX_MEMBERS));
    }
}
