package io.coffer.common.cluster;

import io.coffer.common.id.DiskId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The placement rule for one kind of volume in one cluster: all members pass the kind's {@link DiskFilter}, and no failure domain of one level has more
 * than a maximum number of them, nor has any drive. Among the placements that satisfy the rule, less crowded ones are preferred. Immutable.
 *
 * <p>Domains are nested, and the cost of a member only rises with its neighbours. Greedily choosing the least crowded disk therefore never
 * reaches a dead end and yields the best placement, whichever disk comes first (the placements are the bases of a laminar matroid).
 *
 * <p>A scheme for each site has a separate rule for the members of each site. {@link #at} returns the rule of one slot.
 */
public final class Spread {
    /**
     * The factor between the weights of two levels. It exceeds the width of any volume, so that one neighbour at a
     * level outweighs all neighbours at the less important levels.
     */
    private static final int LEVEL_WEIGHT = 64;

    private final FailureDomains domains;
    private final VolumeKind kind;

    /** The rules of the kind's parts; empty unless it has a scheme for each site. */
    private final List<Spread> parts;

    private final FailureDomain level;
    private final int maxPerDomain;
    private final int maxPerDrive;

    /** The levels in the order in which it matters to spread over them. */
    private final List<FailureDomain> priorities;

    /** @param widest the widest level at which the cluster can tolerate the failure of a domain; wider levels matter least */
    Spread(
            FailureDomains domains,
            VolumeKind kind,
            FailureDomain level,
            int maxPerDomain,
            int maxPerDrive,
            FailureDomain widest) {
        this.kind = kind;
        this.parts = List.of();
        this.domains = domains;
        this.level = level;
        this.maxPerDomain = maxPerDomain;
        this.maxPerDrive = maxPerDrive;
        this.priorities = Stream.concat(
                        Stream.of(FailureDomain.values()).filter(other -> other.compareTo(widest) >= 0),
                        Stream.of(FailureDomain.values()).filter(other -> other.compareTo(widest) < 0))
                .toList();
    }

    /** Combines the rules of several sites. Its level and its maximum are those of the first. */
    Spread(VolumeKind kind, List<Spread> parts) {
        Spread first = parts.getFirst();
        this.kind = kind;
        this.parts = parts;
        this.domains = first.domains;
        this.level = first.level;
        this.maxPerDomain = first.maxPerDomain;
        this.maxPerDrive = first.maxPerDrive;
        this.priorities = first.priorities;
    }

    /** The rule for the member in one slot. */
    public Spread at(int slot) {
        return parts.isEmpty() ? this : parts.get(kind.partOf(slot));
    }

    /** The position of the part whose site a disk is in, or else 0. The slots of a volume are in this order. */
    public int partOf(DiskId disk) {
        for (int part = 1; part < parts.size(); part++) {
            if (parts.get(part).isInside(disk)) {
                return part;
            }
        }
        return 0;
    }

    private Spread ruleOf(DiskId disk) {
        return parts.isEmpty() ? this : parts.get(partOf(disk));
    }

    /** Counts the volumes that violate the rule of their kind, because nodes were relocated or the cluster has grown. A change of class is reported as a drain. */
    public static int crowdedVolumes(ClusterMap map) {
        FailureDomains domains = new FailureDomains(map);
        Map<VolumeKind, Spread> spreads = new HashMap<>();
        return (int) map.volumes().values().stream()
                .filter(volume ->
                        volume.disks().stream().noneMatch(disk -> map.hasOtherClass(disk, volume.diskClass())))
                .filter(volume -> !spreads.computeIfAbsent(VolumeKind.of(volume), domains::spread)
                        .isSatisfiedBy(
                                volume.members().stream().map(Member::disk).toList()))
                .count();
    }

    /** The level at which the rule holds. */
    public FailureDomain level() {
        return level;
    }

    /** The maximum number of a volume's members in one domain of that level. */
    public int maxPerDomain() {
        return maxPerDomain;
    }

    /** The maximum number of a volume's members on the disks of one drive. */
    public int maxPerDrive() {
        return maxPerDrive;
    }

    /** Counts the members of one volume that the rule allows on some disks. */
    public int room(Collection<DiskId> disks) {
        return domains.room(level, maxPerDomain, maxPerDrive, disks);
    }

    /** Whether a disk is in the class and in one of the sites that the members must be in. */
    public boolean isInside(DiskId disk) {
        return ruleOf(disk).domains.includes(disk);
    }

    /** Whether the rule lets a disk join the other members of a volume. */
    public boolean admits(DiskId disk, Collection<DiskId> others) {
        if (!parts.isEmpty()) {
            Spread rule = ruleOf(disk);
            return rule.admits(disk, others)
                    && others.stream().filter(rule::isInside).count()
                            < rule.kind.scheme().width();
        }
        return isInside(disk) && !others.contains(disk) && freePlaces(disk, others) > 0;
    }

    /** The further members that both the domain and the drive of a disk may take; negative if one of them has too many. */
    private int freePlaces(DiskId disk, Collection<DiskId> members) {
        int[] neighbours = domains.neighbours(disk, members);
        return Math.min(
                maxPerDomain - neighbours[FailureDomains.depth(level)],
                maxPerDrive - neighbours[FailureDomains.depth(FailureDomain.DISK)]);
    }

    /** Whether the members of a volume, in the order of their slots, satisfy the rule. */
    public boolean isSatisfiedBy(Collection<DiskId> members) {
        int slot = 0;
        for (DiskId disk : members) {
            Spread rule = at(slot++);
            if (!rule.isInside(disk) || rule.freePlaces(disk, members) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether a member may move to a disk. It may stay in its present domain even if that is overfull, as long as the drive has a place. */
    public boolean admitsMove(DiskId leaving, DiskId disk, Collection<DiskId> others) {
        Spread rule = ruleOf(disk);
        return admits(disk, others)
                || (domains.neighbours(rule.level, disk, List.of(leaving)) > 0
                        && domains.neighbours(FailureDomain.DISK, disk, others) < rule.maxPerDrive);
    }

    /** Scores how close a disk is to the other members of a volume. Lower is better; only the order of the scores is meaningful. */
    public long crowding(DiskId disk, Collection<DiskId> others) {
        int[] neighbours = domains.neighbours(disk, others);
        long crowding = 0;
        for (FailureDomain each : ruleOf(disk).priorities) {
            crowding = crowding * LEVEL_WEIGHT + neighbours[FailureDomains.depth(each)];
        }
        return crowding;
    }
}
