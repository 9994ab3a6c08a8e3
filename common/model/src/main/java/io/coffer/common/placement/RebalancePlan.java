package io.coffer.common.placement;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.UnsettledMember;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The moves of rebalancing that are under way and that are planned, and their outcome. Immutable. */
public final class RebalancePlan {
    /** The rate of one disk that is assumed until the dataservers report theirs. */
    private static final long ASSUMED_BYTES_PER_SECOND = 50L << 20;

    /** Disks count as balanced up to this difference, which leaves the planner's tolerance a margin. */
    private static final double BALANCED = 0.05;

    /** The purpose of a move. */
    public enum Reason {
        /** It spreads a volume over more failure domains, or corrects a violation of the placement rule. */
        SPREAD,
        /** It evens out two disks. */
        BYTES
    }

    /** The overall state of rebalancing. */
    public enum State {
        BALANCED,
        RUNNING,
        /** No move begins while members are being repaired or drained. */
        WAITING,
        /** The disks differ, but no move is allowed or would help. */
        LIMITED
    }

    /** @param volume as the cluster map has it, without earlier moves of the plan */
    public record Move(Volume volume, int index, DiskId from, Disk to, long bytes, Reason reason) {}

    /** The members that leave or join a disk, and their bytes that are still to be copied. */
    public record Traffic(int members, long bytes) {
        public static final Traffic NONE = new Traffic(0, 0);

        public Traffic plus(Traffic other) {
            return new Traffic(members + other.members, bytes + other.bytes);
        }
    }

    /**
     * @param now the used part of the disk, from 0 to 1
     * @param planned the same after all moves
     */
    public record Outcome(Disk disk, double now, double planned, long incomingBytes, long outgoingBytes) {}

    private final List<Move> moves;
    private final List<Outcome> disks = new ArrayList<>();
    private final Map<DiskId, Traffic> arriving = new HashMap<>();
    private final Map<DiskId, Traffic> leaving = new HashMap<>();
    /** The groups of disks that are expected to have the same fill. */
    private final Collection<List<Outcome>> peers;

    private final boolean repairRuns;
    private final long bytesPerSecond;

    RebalancePlan(ClusterMap map, MemberSizes sizes, List<Move> moves, Map<DiskId, Double> fills) {
        this.moves = List.copyOf(moves);
        for (Volume volume : map.volumesBehind()) {
            for (Member member : volume.members()) {
                Member.Location previous = member.previous();
                if (previous != null && RepairStatus.isRebalancing(map, member)) {
                    Traffic one = new Traffic(1, sizes.lacking(volume, member));
                    arriving.merge(member.disk(), one, Traffic::plus);
                    leaving.merge(previous.disk(), one, Traffic::plus);
                }
            }
        }
        Map<DiskId, Long> in = new HashMap<>();
        Map<DiskId, Long> out = new HashMap<>();
        for (Move move : moves) {
            in.merge(move.to().id(), move.bytes(), Long::sum);
            out.merge(move.from(), move.bytes(), Long::sum);
        }
        fills.forEach((id, planned) -> {
            DiskStatus status = sizes.status(id).orElseThrow();
            Disk disk = Objects.requireNonNull(map.disks().get(id))
                    .withReport(status.state(), status.totalBytes(), status.freeBytes());
            disks.add(new Outcome(
                    disk,
                    1 - disk.freeFraction(),
                    planned,
                    in.getOrDefault(id, 0L) + arriving(id).bytes(),
                    out.getOrDefault(id, 0L) + leaving(id).bytes()));
        });
        boolean bySite = keepsDataFromASite(map);
        peers = disks.stream()
                .collect(Collectors.groupingBy(one -> List.of(
                        one.disk().diskClass(), bySite ? map.site(one.disk().node()) : "")))
                .values();
        repairRuns = UnsettledMember.of(map).stream().anyMatch(member -> isBeingFilled(map, member));
        bytesPerSecond = arriving.isEmpty() || repairRuns ? 0 : sizes.filledBytesPerSecond();
    }

    /** Whether some members may not move to every site, so that the sites differ in fill by design. */
    private boolean keepsDataFromASite(ClusterMap map) {
        Set<String> sites =
                disks.stream().map(one -> map.site(one.disk().node())).collect(Collectors.toSet());
        return sites.size() > 1
                && map.volumes().values().stream()
                        .map(VolumeKind::of)
                        .distinct()
                        .flatMap(kind -> kind.parts().stream())
                        .anyMatch(part ->
                                !part.sites().isAny() && !part.sites().names().containsAll(sites));
    }

    /**
     * Whether repair is copying data to a member now. Repair that lacks sources or room takes no bandwidth, and
     * rebalancing may even make room for it.
     */
    private static boolean isBeingFilled(ClusterMap map, UnsettledMember unsettled) {
        Disk disk = map.disks().get(unsettled.member().disk());
        return unsettled.spare() >= 0
                && map.answers(unsettled.member().location())
                && disk != null
                && disk.state() == Disk.State.HEALTHY;
    }

    /** The moves that have not begun. Those of one volume are valid only in this order. */
    public List<Move> moves() {
        return moves;
    }

    /** The disks that take part, in the order of their classes and their planned fill. */
    public List<Outcome> disks() {
        return List.copyOf(disks);
    }

    /** The moves under way to a disk. */
    public Traffic arriving(DiskId disk) {
        return arriving.getOrDefault(disk, Traffic.NONE);
    }

    /** The moves under way from a disk. */
    public Traffic leaving(DiskId disk) {
        return leaving.getOrDefault(disk, Traffic.NONE);
    }

    /** All moves under way. */
    public Traffic moving() {
        return arriving.values().stream().reduce(Traffic.NONE, Traffic::plus);
    }

    /** The bytes that the moves under way and the planned ones have yet to copy. */
    public long leftBytes() {
        return moving().bytes() + moves.stream().mapToLong(Move::bytes).sum();
    }

    /** The measured rate; 0 while nothing moves, and while repair shares it. */
    public long bytesPerSecond() {
        return bytesPerSecond;
    }

    /** The time at the measured rate, or else the time that the busiest disk needs at an assumed one. */
    public long secondsLeft() {
        if (bytesPerSecond > 0) {
            return Math.ceilDiv(leftBytes(), bytesPerSecond);
        }
        long busiest = disks.stream()
                .mapToLong(disk -> disk.incomingBytes() + disk.outgoingBytes())
                .max()
                .orElse(0);
        return Math.ceilDiv(busiest, ASSUMED_BYTES_PER_SECOND);
    }

    /** The difference between the used parts of the fullest and the emptiest disk of a class; within one site if policies keep data in their sites. */
    public double imbalance() {
        return range(Outcome::now);
    }

    /** The {@link #imbalance} after all moves. */
    public double plannedImbalance() {
        return range(Outcome::planned);
    }

    private double range(ToDoubleFunction<Outcome> fill) {
        return peers.stream()
                .map(group -> group.stream().mapToDouble(fill).summaryStatistics())
                .mapToDouble(group -> group.getMax() - group.getMin())
                .max()
                .orElse(0);
    }

    public State state() {
        boolean isUneven = plannedImbalance() > BALANCED;
        if (repairRuns && (isUneven || !moves.isEmpty())) {
            return State.WAITING;
        }
        if (!moves.isEmpty() || !arriving.isEmpty()) {
            return State.RUNNING;
        }
        return isUneven ? State.LIMITED : State.BALANCED;
    }
}
