package io.coffer.common.placement;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a better disk for one member of a volume that was created when the cluster was smaller, or whose nodes were relocated. A move either
 * corrects a violation of the placement rule (a forbidden site or an overfull domain), or satisfies the rule and makes the volume less
 * crowded. These moves therefore end. Those of the second kind are made only while they leave the disks in balance.
 */
final class Respreading {
    private final DiskChoice choice;
    private final DiskRoom room;
    private final DiskFill fill;
    private final double excess;
    private final Map<VolumeKind, Long> leastCrowding = new HashMap<>();

    /** A slot and its better disk. */
    record Swap(int index, Disk disk) {}

    /** @param excess how much fuller than its source a move that only widens the spread may leave its target */
    Respreading(DiskChoice choice, DiskRoom room, DiskFill fill, double excess) {
        this.fill = fill;
        this.excess = excess;
        this.room = room;
        this.choice = choice;
    }

    Optional<Swap> of(PlannedVolume volume) {
        VolumeKind kind = volume.kind;
        Spread spread = volume.spread;
        List<DiskId> disks = volume.disks;
        if (spread.isSatisfiedBy(disks)
                && crowding(spread, disks) <= leastCrowding.computeIfAbsent(kind, this::leastCrowding)) {
            return Optional.empty();
        }
        return IntStream.range(0, disks.size())
                .filter(volume::mayMove)
                .boxed()
                .sorted(Comparator.<Integer>comparingLong(index -> spread.crowding(disks.get(index), disks))
                        .thenComparingDouble(index -> fill.of(disks.get(index)))
                        .thenComparingInt(index -> choice.memberships(disks.get(index)))
                        .reversed())
                .flatMap(index -> better(volume, index).map(disk -> new Swap(index, disk)).stream())
                .findFirst();
    }

    private Optional<Disk> better(PlannedVolume volume, int index) {
        Spread spread = volume.spread.at(index);
        List<DiskId> disks = volume.disks;
        List<DiskId> others = new ArrayList<>(disks);
        DiskId leaving = others.remove(index);
        boolean breaksRule = !spread.admits(leaving, others);
        long crowding = spread.crowding(leaving, others);
        long bytes = volume.bytes;
        Predicate<DiskId> isBetter =
                disk -> (breaksRule || spread.crowding(disk, others) < crowding) && spread.admits(disk, others);
        Stream<Disk> allowed = choice.usableByNode().entrySet().stream()
                .filter(node -> choice.hasFree(node.getKey(), disks, isBetter))
                .flatMap(node -> node.getValue().stream())
                .filter(disk -> (breaksRule ? disk.hasRoom() : isWorthwhile(leaving, disk, bytes))
                        && !disks.contains(disk.id())
                        && (breaksRule || !room.hasRemains(disk.id(), volume.volume))
                        && room.isAmple(disk, bytes)
                        && isBetter.test(disk.id()));
        return choice.best(spread, others, allowed);
    }

    private boolean isWorthwhile(DiskId source, Disk target, long bytes) {
        return keepsBalance(source, target.id(), bytes)
                && !choice.isOverloaded(target.id())
                && choice.takesOptionalMoves(target);
    }

    private boolean keepsBalance(DiskId source, DiskId target, long bytes) {
        return bytes == 0
                || !fill.knows(source)
                || !fill.knows(target)
                || fill.after(target, bytes) <= fill.after(source, -bytes) + excess;
    }

    /** Returns the lowest crowding that the usable disks allow. Volumes that already reach it need no search. */
    private long leastCrowding(VolumeKind kind) {
        Spread spread = choice.spread(kind);
        List<DiskId> chosen = new ArrayList<>();
        while (chosen.size() < kind.scheme().width()) {
            Optional<DiskId> next = choice.usable().stream()
                    .map(Disk::id)
                    .filter(disk -> spread.admits(disk, chosen))
                    .min(Comparator.comparingLong(disk -> spread.crowding(disk, chosen)));
            if (next.isEmpty()) {
                return 0;
            }
            chosen.add(next.get());
        }
        return crowding(spread, chosen);
    }

    private static long crowding(Spread spread, List<DiskId> disks) {
        return IntStream.range(0, disks.size())
                .mapToLong(index -> spread.crowding(disks.get(index), disks.subList(0, index)))
                .sum();
    }
}
