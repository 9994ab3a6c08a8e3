package io.coffer.metaserver.background;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.placement.DiskChoice;
import io.coffer.common.placement.DiskRoom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds a better disk for one member of a volume that was created when the cluster was smaller, or whose nodes were relocated. A move either
 * corrects a violation of the placement rule (a forbidden site or an overfull domain), or satisfies the rule and makes the volume less
 * crowded. Rebalancing therefore terminates.
 */
final class Rebalancing {
    private final DiskChoice choice;
    private final DiskRoom room;
    private final Map<VolumeKind, Long> leastCrowding = new HashMap<>();

    /** A slot and its better disk. */
    record Swap(int index, Disk disk) {}

    Rebalancing(DiskChoice choice, DiskRoom room) {
        this.room = room;
        this.choice = choice;
    }

    /** @param allowed false for disks that can't take a member now */
    Optional<Swap> of(Volume volume, Predicate<Disk> allowed) {
        VolumeKind kind = VolumeKind.of(volume);
        Spread spread = choice.spread(kind);
        List<DiskId> disks = volume.members().stream().map(Member::disk).toList();
        if (spread.isSatisfiedBy(disks)
                && crowding(spread, disks) <= leastCrowding.computeIfAbsent(kind, this::leastCrowding)) {
            return Optional.empty();
        }
        return IntStream.range(0, disks.size())
                .boxed()
                .sorted(Comparator.<Integer>comparingLong(index -> spread.crowding(disks.get(index), disks))
                        .thenComparingInt(index -> choice.memberships(disks.get(index)))
                        .reversed())
                .flatMap(index -> better(spread, disks, index, allowed).map(disk -> new Swap(index, disk)).stream())
                .findFirst();
    }

    private Optional<Disk> better(Spread spread, List<DiskId> disks, int index, Predicate<Disk> allowed) {
        List<DiskId> others = new ArrayList<>(disks);
        DiskId leaving = others.remove(index);
        boolean breaksRule = !spread.admits(leaving, others);
        long crowding = spread.crowding(leaving, others);
        long bytes = room.meanBytes(leaving);
        // All disks of a node that are not members are equally far from the members.
        Map<NodeId, Boolean> isBetter = new HashMap<>();
        return choice.best(
                spread,
                others,
                disk -> allowed.test(disk)
                        && !disks.contains(disk.id())
                        && room.isAmple(disk, bytes)
                        && (breaksRule || !choice.isOverloaded(disk.id()))
                        && isBetter.computeIfAbsent(
                                disk.node(),
                                _ -> spread.admits(disk.id(), others)
                                        && (breaksRule || spread.crowding(disk.id(), others) < crowding)));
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
