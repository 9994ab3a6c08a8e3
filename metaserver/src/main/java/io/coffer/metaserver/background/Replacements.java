package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Exposure;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.placement.DiskChoice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Which members of volumes get another disk: those that are gone, those of nodes that an operator wants empty, and those that {@link Respreading}
 * finds a better place for. A pure function of the cluster map. No move ever adds a member to a domain that has as many as the rule allows.
 *
 * <p>All gone members of a volume are replaced at once, but only while the others can fill the new disks: without sources a new disk would gain
 * nothing, and the one that comes back is worth more. Other members move only while all members of their volume are current, so one at a time;
 * until the new one is, the old disk keeps its chunks and is read as the member's previous place.
 * If the new disk goes before that, the old one may have the member again: it lacks the least, and no other may be left.
 */
final class Replacements {
    private final ClusterMap map;
    private final DiskChoice choice;
    private final Map<DiskId, Integer> filling = new HashMap<>();

    /** New disks for members of one volume: what to give UpdateVolume. */
    record Move(Volume before, Volume after) {
        /** The slots that change. */
        List<Integer> indexes() {
            return IntStream.range(0, before.members().size())
                    .filter(index -> !before.members()
                            .get(index)
                            .isSameDisk(after.members().get(index)))
                    .boxed()
                    .toList();
        }
    }

    /**
     * @param moves repairs before drains before better spreads, and the volumes with the least redundancy first
     * @param waiting volumes whose members have to move and can't now: until a disk is free, far enough from the others, and sources are there
     */
    record Plan(List<Move> moves, int waiting) {
        Plan {
            moves = List.copyOf(moves);
        }
    }

    /** Why a volume has to change, the more urgent reason first. */
    private enum Reason {
        GONE,
        DRAINING
    }

    /** @param slots those that may get another disk now */
    private record Wish(Volume volume, Reason reason, int spare, List<Integer> slots) {}

    private Replacements(ClusterMap map) {
        this.map = map;
        this.choice = new DiskChoice(map);
        for (Volume volume : map.volumes().values()) {
            choice.count(volume.members());
            // A member that waits for its sources takes no bandwidth, and must not keep other volumes from its disk.
            boolean hasSources =
                    DiskChoice.liveCurrent(map, volume) >= volume.scheme().readQuorum()
                            || Exposure.of(map, volume).spare() >= 0;
            for (Member member : volume.members()) {
                if (hasSources && member.isBehindFromTheStart()) {
                    filling.merge(member.disk(), 1, Integer::sum);
                }
            }
        }
    }

    /** @param limit of the moves */
    static Plan of(ClusterMap map, int limit) {
        return new Replacements(map).plan(limit);
    }

    private Plan plan(int limit) {
        List<Wish> wishes = new ArrayList<>();
        List<Volume> settled = new ArrayList<>();
        for (Volume volume : map.volumes().values()) {
            wish(volume).ifPresentOrElse(wishes::add, () -> settled.add(volume));
        }
        wishes.sort(Comparator.comparing(Wish::reason)
                .thenComparingInt(Wish::spare)
                .thenComparing(wish -> wish.volume().id()));
        List<Move> moves = new ArrayList<>();
        for (Wish wish : wishes) {
            if (moves.size() < limit) {
                fulfil(wish).ifPresent(moves::add);
            }
        }
        int waiting = wishes.size() - moves.size();
        moves.addAll(respread(settled, limit - moves.size()));
        return new Plan(moves, waiting);
    }

    private Optional<Wish> wish(Volume volume) {
        int spare = Exposure.of(map, volume).spare();
        List<Integer> gone = new ArrayList<>();
        List<Integer> draining = new ArrayList<>();
        for (int index = 0; index < volume.members().size(); index++) {
            Member member = volume.members().get(index);
            Node node = map.nodes().get(member.node());
            if (DiskChoice.isGone(map, member)) {
                gone.add(index);
            } else if (node != null && node.draining()) {
                draining.add(index);
            }
        }
        if (!gone.isEmpty()) {
            List<Integer> slots = gone.stream()
                    .filter(index -> mayReplace(volume, volume.members().get(index), gone.size()))
                    .toList();
            return Optional.of(new Wish(volume, Reason.GONE, spare, slots));
        }
        if (draining.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> slots = draining.stream()
                .filter(index -> isAllCurrent(volume) && isUp(volume.members().get(index)))
                .toList();
        return Optional.of(new Wish(volume, Reason.DRAINING, spare, slots));
    }

    /**
     * Members that are behind have most chunks, so they may be enough to fill a new disk. That is tried only if the gone disk can be remembered
     * as the slot's previous place, because it may have chunks that turn out to be needed.
     */
    private boolean mayReplace(Volume volume, Member member, int gone) {
        int current = DiskChoice.liveCurrent(map, volume);
        int needed = volume.scheme().readQuorum();
        return current >= needed
                || member.previous() == null
                        && (current >= 1 ? volume.members().size() - gone >= needed : isUnprovable(volume));
    }

    /**
     * Whether the members that are left can be read, but are too few to prove that they missed no write. None of them will be current until a
     * disk comes back or is abandoned, and what they have must not go without redundancy for so long.
     */
    private boolean isUnprovable(Volume volume) {
        long left = volume.members().stream()
                .filter(member -> !DiskChoice.isGone(map, member) && !member.isBehindFromTheStart())
                .count();
        return left >= volume.scheme().readQuorum() && left < volume.scheme().inEveryQuorum();
    }

    private boolean isAllCurrent(Volume volume) {
        return volume.members().stream().allMatch(Member::isCurrent);
    }

    private boolean isUp(Member member) {
        Node node = map.nodes().get(member.node());
        return node != null && node.state() == Node.State.UP;
    }

    private Optional<Move> fulfil(Wish wish) {
        // A volume that the next loss would hurt does not queue behind those that have more left.
        boolean isUrgent = wish.reason() == Reason.GONE && wish.spare() <= 0;
        int mostFilling = isUrgent ? Limits.URGENT_FILLING_PER_DISK : Limits.FILLING_PER_DISK;
        Volume after = wish.volume();
        for (int index : wish.slots()) {
            Optional<Disk> disk = target(after, index, mostFilling);
            if (disk.isPresent()) {
                after = with(after, index, disk.get());
                if (wish.reason() == Reason.DRAINING) {
                    break;
                }
            }
        }
        return after.equals(wish.volume()) ? Optional.empty() : Optional.of(new Move(wish.volume(), after));
    }

    /** Gone members count for the rule until they are replaced, as they may come back. A member may always stay in the domain that it is in. */
    private Optional<Disk> target(Volume volume, int index, int mostFilling) {
        DiskId leaving = volume.members().get(index).disk();
        List<DiskId> taken = new ArrayList<>(List.of(leaving));
        List<DiskId> others = new ArrayList<>();
        List<DiskId> staying = new ArrayList<>();
        for (Member member : volume.members()) {
            if (member.disk().equals(leaving)) {
                continue;
            }
            others.add(member.disk());
            taken.add(member.disk());
            if (member.previous() != null) {
                taken.add(member.previous().disk());
            }
            if (!DiskChoice.isGone(map, member)) {
                staying.add(member.disk());
            }
        }
        Spread spread = choice.spread(VolumeKind.of(volume));
        return choice.best(
                spread,
                staying,
                disk -> canFill(disk, mostFilling)
                        && !taken.contains(disk.id())
                        && (spread.admits(disk.id(), others) || spread.together(disk.id(), leaving)));
    }

    /** These moves can wait, so they go only to disks that fill nothing else. */
    private List<Move> respread(List<Volume> volumes, int limit) {
        Respreading respreading = new Respreading(map, choice);
        List<Move> moves = new ArrayList<>();
        for (Volume volume : volumes) {
            if (moves.size() < limit
                    && isAllCurrent(volume)
                    && volume.members().stream().allMatch(this::isUp)) {
                respreading
                        .of(volume, disk -> canFill(disk, 1))
                        .ifPresent(swap -> moves.add(new Move(volume, with(volume, swap.index(), swap.disk()))));
            }
        }
        return moves;
    }

    private boolean canFill(Disk disk, int mostFilling) {
        return disk.state() == Disk.State.HEALTHY && filling.getOrDefault(disk.id(), 0) < mostFilling;
    }

    private Volume with(Volume volume, int index, Disk disk) {
        List<Member> members = new ArrayList<>(volume.members());
        members.set(index, new Member(disk.node(), disk.id()));
        filling.merge(disk.id(), 1, Integer::sum);
        choice.count(disk.id(), members);
        return new Volume(volume.id(), volume.epoch(), volume.policy(), volume.scheme(), volume.state(), members);
    }
}
