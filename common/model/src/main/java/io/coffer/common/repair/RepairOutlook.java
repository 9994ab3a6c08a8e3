package io.coffer.common.repair;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.UnsettledMember;
import io.coffer.common.unit.DataSize;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.StringJoiner;

/**
 * The remaining repair work of the whole cluster, and its expected end. Bytes are chunk bytes, so a member of a coded volume counts with its
 * share of the extents.
 *
 * @param members the number of members that are behind, away or gone
 * @param leftBytes the bytes that these members lack, counted or estimated, excluding the uncounted members
 * @param uncountedMembers the members whose missing bytes are not known yet
 * @param bytesPerSecond the recent repair rate of all dataservers together
 * @param secondsLeft the time until every member is current, excluding the conversion of temporarily replicated extents; empty if unknown
 * @param waitingChunks the number of single damaged or missing chunks
 * @param chunksUnknown whether more single chunks may wait than were counted
 * @param obstacles a sentence for each condition that blocks repair
 */
public record RepairOutlook(
        int members,
        long leftBytes,
        int uncountedMembers,
        long bytesPerSecond,
        OptionalLong secondsLeft,
        long waitingChunks,
        boolean chunksUnknown,
        StandInBacklog standIns,
        List<String> obstacles) {

    /** The overall state of repair. */
    public enum State {
        /** Every member is current, and no chunk or temporarily replicated extent waits. */
        DONE,
        RUNNING,
        /** Some of the work is blocked. The rest continues. */
        HELD_UP
    }

    public RepairOutlook {
        obstacles = List.copyOf(obstacles);
    }

    /** @param disks the disk statuses of the dataservers that answer */
    public static RepairOutlook of(ClusterMap map, List<DiskStatus> disks, StandInBacklog standIns) {
        List<UnsettledMember> unsettled = UnsettledMember.of(map);
        Workload work = new Workload(map, unsettled.isEmpty() ? List.of() : disks, unsettled);
        List<String> obstacles = new ArrayList<>(Obstacles.ofMembers(map, unsettled));
        OptionalLong seconds = obstacles.isEmpty() ? work.secondsLeft() : OptionalLong.empty();
        obstacles.addAll(Obstacles.ofStandIns(map, standIns));
        long chunks =
                disks.stream().mapToLong(disk -> disk.repair().waitingChunks()).sum();
        boolean onlyOtherWork = unsettled.isEmpty() && (chunks > 0 || !standIns.equals(StandInBacklog.NONE));
        return new RepairOutlook(
                unsettled.size(),
                work.leftBytes(),
                work.uncounted(),
                unsettled.isEmpty() ? 0 : work.bytesPerSecond(),
                onlyOtherWork ? OptionalLong.empty() : seconds,
                chunks,
                false,
                standIns,
                obstacles);
    }

    /**
     * Returns the same outlook with the number of waiting chunks marked as unknown.
     *
     * @param silent the dataservers that do not answer; empty if some are only still counting
     */
    public RepairOutlook withUnknownChunks(List<Node> silent) {
        List<String> all = new ArrayList<>(obstacles);
        silent.forEach(
                node -> all.add(node.label() + " does not answer, so its damaged and missing chunks are unknown"));
        OptionalLong seconds = members > 0 && silent.isEmpty() ? secondsLeft : OptionalLong.empty();
        return new RepairOutlook(
                members, leftBytes, uncountedMembers, bytesPerSecond, seconds, waitingChunks, true, standIns, all);
    }

    public State state() {
        if (!obstacles.isEmpty()) {
            return State.HELD_UP;
        }
        return members == 0 && waitingChunks == 0 && !chunksUnknown && standIns.waiting() == 0
                ? State.DONE
                : State.RUNNING;
    }

    /** Summarizes the outlook in one line, for the log. */
    public String describe() {
        StringJoiner line = new StringJoiner("; ").setEmptyValue("nothing is left to do");
        if (members > 0) {
            line.add("members to fill: %d, lacking %s %s, at %s/s, expected end: %s"
                    .formatted(
                            members,
                            uncountedMembers > 0 ? "at least" : "about",
                            DataSize.ofBytes(leftBytes).rounded(),
                            DataSize.ofBytes(bytesPerSecond).rounded(),
                            secondsLeft.isPresent() ? "in " + roughly(secondsLeft.getAsLong()) : "unknown"));
        }
        if (waitingChunks > 0) {
            line.add("single chunks to rebuild: " + waitingChunks);
        }
        if (standIns.waiting() > 0) {
            line.add("stand-ins to rewrite: %d, of %s"
                    .formatted(
                            standIns.waiting(),
                            DataSize.ofBytes(standIns.bytes()).rounded()));
        }
        obstacles.forEach(line::add);
        return line.toString();
    }

    private static String roughly(long seconds) {
        if (seconds < 120) {
            return seconds + " s";
        }
        return seconds < 2 * 3600 ? Math.ceilDiv(seconds, 60) + " min" : Math.ceilDiv(seconds, 3600) + " h";
    }
}
