package io.coffer.common.placement;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * Plans all moves that widen the spread of volumes and even out the disks: a pure function of the cluster map and the members' sizes. The job
 * and the preview both use it. Each class of disks is planned by itself.
 *
 * <p>The emptiest disk takes a member from the fullest one that has a suitable member, until no two disks differ by more than
 * {@link #TOLERANCE}. Each such move lowers the sum over all disks of size times fill squared, and none makes a volume more crowded, so the
 * moves end. See {@code docs/internals/decisions/0041-rebalancing.md}.
 */
public final class RebalancePlanner {
    /** Two disks are in balance if their used parts differ by no more than this. */
    static final double TOLERANCE = 0.04;

    /** A move must narrow the difference between its disks by this much, so that an inexact report cannot make it worth reversing. */
    private static final double MARGIN = 0.01;

    /** A member below the smaller disk's size divided by this number is not worth a move. */
    private static final int SMALLEST_MOVE_FRACTION = 1024;

    /** No move fills its target further than this. */
    private static final double MAX_FILL = 0.97;

    private final DiskChoice choice;
    private final DiskRoom room;
    private final DiskFill fill;
    private final double meanFill;
    private final Map<DiskId, Disk> usable = new HashMap<>();
    private final List<PlannedVolume> volumes = new ArrayList<>();
    private final Map<DiskId, List<PlannedVolume>> onDisk = new HashMap<>();
    private final List<RebalancePlan.Move> moves = new ArrayList<>();

    /**
     * Caches whether the placement rules let any member go from a disk to a node. Without it, every move would search
     * the same sources in vain.
     */
    private final Map<Route, Boolean> openRoutes = new HashMap<>();

    private record Route(DiskId source, NodeId target) {}

    /**
     * A member that may move.
     *
     * @param crowding the change of its volume's crowding
     * @param overshoot the bytes by which it is larger than needed
     */
    private record Candidate(PlannedVolume volume, int index, long crowding, long overshoot) {
        static final Comparator<Candidate> BEST_FIRST = Comparator.comparingLong(Candidate::crowding)
                .thenComparingLong(Candidate::overshoot)
                .thenComparing(candidate -> candidate.volume.volume.state() == Volume.State.OPEN)
                .thenComparingLong(candidate -> -candidate.volume.bytes);
    }

    private RebalancePlanner(ClusterMap map, MemberSizes sizes, DiskClass diskClass) {
        choice = new DiskChoice(map, diskClass);
        room = new DiskRoom(map, sizes);
        fill = new DiskFill(map, sizes, choice.usable());
        meanFill = fill.mean();
        choice.usable().forEach(disk -> usable.put(disk.id(), disk));
        for (Volume volume : new TreeMap<>(map.volumes()).values()) {
            if (!volume.diskClass().equals(diskClass)) {
                continue;
            }
            choice.count(volume.members());
            if (usable.keySet().containsAll(volume.disks()) && RepairStatus.isHealthy(map, volume)) {
                PlannedVolume planned = new PlannedVolume(volume, choice, room.memberBytes(volume));
                volumes.add(planned);
                planned.disks.forEach(disk ->
                        onDisk.computeIfAbsent(disk, _ -> new ArrayList<>()).add(planned));
            }
        }
    }

    /** @param sizes without them, members move only for a wider spread */
    public static RebalancePlan plan(ClusterMap map, MemberSizes sizes, RebalancePreference preference) {
        boolean mayCrowd = preference == RebalancePreference.SPACE;
        List<RebalancePlan.Move> moves = new ArrayList<>();
        Map<DiskId, Double> fills = new LinkedHashMap<>();
        for (DiskClass diskClass : map.diskClasses()) {
            RebalancePlanner planner = new RebalancePlanner(map, sizes, diskClass);
            // Where moves may crowd a volume, those that spread it must even out the disks too, or the two could
            // alternate.
            planner.respread(mayCrowd ? 0 : TOLERANCE / 2);
            planner.evenOut(false);
            if (mayCrowd) {
                planner.evenOut(true);
            }
            planner.fill.emptiestFirst().forEach(disk -> fills.put(disk, planner.fill.of(disk)));
            moves.addAll(planner.moves);
        }
        return new RebalancePlan(map, sizes, moves, fills);
    }

    private void respread(double excess) {
        Respreading respreading = new Respreading(choice, room, fill, excess);
        // One member of each volume in a round, so that all volumes gain before a new host is filled.
        for (int before = -1; before < moves.size(); ) {
            before = moves.size();
            for (PlannedVolume volume : volumes) {
                respreading
                        .of(volume)
                        .ifPresent(swap -> add(volume, swap.index(), swap.disk(), RebalancePlan.Reason.SPREAD));
            }
        }
    }

    private void evenOut(boolean mayCrowd) {
        // A search that has failed is repeated only in the next round, because it is costly.
        for (int before = -1; before < moves.size(); ) {
            before = moves.size();
            openRoutes.clear();
            Set<DiskId> done = new HashSet<>();
            boolean moved = true;
            while (moved) {
                moved = moveToEmptiest(done, mayCrowd);
            }
        }
    }

    /** @param done the disks for which no source was found; this method adds to the set */
    private boolean moveToEmptiest(Set<DiskId> done, boolean mayCrowd) {
        for (DiskId target : fill.emptiestFirst()) {
            if (!done.contains(target) && moveTo(Objects.requireNonNull(usable.get(target)), mayCrowd)) {
                return true;
            }
            done.add(target);
        }
        return false;
    }

    private boolean moveTo(Disk target, boolean mayCrowd) {
        if (!choice.takesOptionalMoves(target)) {
            return false;
        }
        for (DiskId source : fill.emptiestFirst().reversed()) {
            if (fill.of(source) - fill.of(target.id()) <= TOLERANCE) {
                return false;
            }
            if (!openRoutes.computeIfAbsent(new Route(source, target.node()), route -> isOpen(route, mayCrowd))) {
                continue;
            }
            Optional<Candidate> best = onDisk.getOrDefault(source, List.of()).stream()
                    .flatMap(volume -> candidate(volume, source, target.id(), mayCrowd).stream())
                    .min(Candidate.BEST_FIRST);
            if (best.isPresent()) {
                add(best.get().volume(), best.get().index(), target, RebalancePlan.Reason.BYTES);
                return true;
            }
        }
        return false;
    }

    private boolean isOpen(Route route, boolean mayCrowd) {
        return onDisk.getOrDefault(route.source(), List.of()).stream().anyMatch(volume -> {
            int index = volume.disks.indexOf(route.source());
            return index >= 0
                    && choice.hasFree(
                            route.target(),
                            volume.disks,
                            disk -> addedCrowding(volume, index, disk, mayCrowd).isPresent());
        });
    }

    /** The change of a volume's crowding if a member moves; empty if the move is not allowed. */
    private static OptionalLong addedCrowding(PlannedVolume volume, int index, DiskId target, boolean mayCrowd) {
        List<DiskId> others = new ArrayList<>(volume.disks);
        DiskId source = others.remove(index);
        long added = volume.spread.crowding(target, others) - volume.spread.crowding(source, others);
        return (mayCrowd || added <= 0) && volume.spread.at(index).admits(target, others)
                ? OptionalLong.of(added)
                : OptionalLong.empty();
    }

    private Optional<Candidate> candidate(PlannedVolume volume, DiskId source, DiskId target, boolean mayCrowd) {
        int index = volume.disks.indexOf(source);
        long bytes = volume.bytes;
        double gap = fill.of(source) - fill.of(target);
        if (index < 0
                || !volume.mayMove(index)
                || bytes <= Math.min(fill.totalBytes(source), fill.totalBytes(target)) / SMALLEST_MOVE_FRACTION
                || fill.after(target, bytes) > MAX_FILL
                || fill.after(target, bytes) - fill.after(source, -bytes) > gap - MARGIN
                || volume.volume.disks().contains(target)
                || room.hasRemains(target, volume.volume)) {
            return Optional.empty();
        }
        OptionalLong crowding = addedCrowding(volume, index, target, mayCrowd);
        if (crowding.isEmpty()) {
            return Optional.empty();
        }
        double needed = gap / (1.0 / fill.totalBytes(source) + 1.0 / fill.totalBytes(target));
        if (fill.of(source) > meanFill) {
            needed = Math.min(needed, (fill.of(source) - meanFill + TOLERANCE / 2) * fill.totalBytes(source));
        }
        return Optional.of(new Candidate(volume, index, crowding.getAsLong(), Math.max(0, bytes - (long) needed)));
    }

    private void add(PlannedVolume volume, int index, Disk target, RebalancePlan.Reason reason) {
        DiskId source = volume.disks.set(index, target.id());
        fill.add(source, -volume.bytes);
        fill.add(target.id(), volume.bytes);
        room.reserve(target.id(), volume.bytes);
        choice.count(target.id(), volume.volume.members());
        moves.add(new RebalancePlan.Move(volume.volume, index, source, target, volume.bytes, reason));
    }
}
