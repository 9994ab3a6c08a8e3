package io.coffer.common.cluster;

import io.coffer.common.id.DiskId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The placement rule for one kind of volume in one cluster: all members are in the kind's sites, and no failure domain of one level has more
 * than a maximum number of them. Among the placements that satisfy the rule, less crowded ones are preferred. Immutable.
 *
 * <p>Domains are nested, and the cost of a member only rises with its neighbours. Greedily choosing the least crowded disk therefore never
 * reaches a dead end and yields the best placement, whichever disk comes first (the placements are the bases of a laminar matroid).
 */
public final class Spread {
    /** More than the members of any volume, so that one neighbour at a level outweighs all at the levels that matter less. */
    private static final int LEVEL_WEIGHT = 64;

    private final FailureDomains domains;
    private final FailureDomain level;
    private final int maxPerDomain;

    /** The levels in the order in which it matters to spread over them. */
    private final List<FailureDomain> priorities;

    /** @param widest the widest level at which the cluster can tolerate the failure of a domain; wider levels matter least */
    Spread(FailureDomains domains, FailureDomain level, int maxPerDomain, FailureDomain widest) {
        this.domains = domains;
        this.level = level;
        this.maxPerDomain = maxPerDomain;
        this.priorities = Stream.concat(
                        Stream.of(FailureDomain.values()).filter(other -> other.compareTo(widest) >= 0),
                        Stream.of(FailureDomain.values()).filter(other -> other.compareTo(widest) < 0))
                .toList();
    }

    /** Counts the volumes that violate the rule of their kind, because nodes were relocated or the cluster has grown. */
    public static int crowdedVolumes(ClusterMap map) {
        FailureDomains domains = new FailureDomains(map);
        Map<VolumeKind, Spread> spreads = new HashMap<>();
        return (int) map.volumes().values().stream()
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

    /** Whether a disk is in one of the sites that the members must be in. */
    public boolean isInside(DiskId disk) {
        return domains.includes(disk);
    }

    /** Whether the rule lets a disk join the other members of a volume. */
    public boolean admits(DiskId disk, Collection<DiskId> others) {
        return isInside(disk) && !others.contains(disk) && domains.neighbours(level, disk, others) < maxPerDomain;
    }

    /** Whether the members of a volume satisfy the rule. */
    public boolean isSatisfiedBy(Collection<DiskId> members) {
        return members.stream()
                .allMatch(disk -> isInside(disk) && domains.neighbours(level, disk, members) <= maxPerDomain);
    }

    /** Whether two disks are in one domain of the rule's level. */
    public boolean together(DiskId one, DiskId other) {
        return domains.neighbours(level, one, List.of(other)) > 0;
    }

    /** Scores how close a disk is to the other members of a volume. Lower is better; only the order of the scores is meaningful. */
    public long crowding(DiskId disk, Collection<DiskId> others) {
        int[] neighbours = domains.neighbours(disk, others);
        long crowding = 0;
        for (FailureDomain each : priorities) {
            crowding = crowding * LEVEL_WEIGHT + neighbours[FailureDomains.depth(each)];
        }
        return crowding;
    }
}
