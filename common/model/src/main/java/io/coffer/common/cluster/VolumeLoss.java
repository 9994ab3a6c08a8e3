package io.coffer.common.cluster;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides from the cluster map whether a volume is beyond repair. Only disks that an operator has declared lost count as lost: every other disk
 * is assumed to return with its chunks, however long it has been away.
 */
public final class VolumeLoss {
    private VolumeLoss() {}

    /** Whether the disks that may still return cannot make up a complete volume. Some of its extents may be readable nonetheless. */
    public static boolean isBeyondRepair(ClusterMap map, Volume volume) {
        if (lostDisks(map, volume).isEmpty()) {
            return false;
        }
        ProtectionScheme scheme = volume.scheme();
        Predicate<Member> hasPrevious = member -> member.previous() != null && !map.isAbandoned(member.previous());
        IntPredicate left = volume.slots(hasPrevious.or(member -> !map.isAbandoned(member.location())));
        // Repair continues with any remaining copy, but a code stalls at the first extent that has too few chunks.
        if (scheme.readQuorum() == 1) {
            return !scheme.isReadQuorum(left);
        }
        IntPredicate complete =
                volume.slots(hasPrevious.or(Member::isCurrent).or(member -> !map.answers(member.location())));
        IntPredicate intact = volume.slots(member -> !member.isBehindFromTheStart());
        // An asynchronous site loses only its backlog, and completes the volume without it.
        return !scheme.isAlwaysReadable(left.and(complete), left.and(intact))
                && !scheme.isReadQuorum(left.and(intact).and(scheme::isAsync));
    }

    /** The disks of a volume that an operator has declared lost. */
    public static List<Member.Location> lostDisks(ClusterMap map, Volume volume) {
        return places(volume).filter(map::isAbandoned).toList();
    }

    /** The disks of a volume that do not answer, but may return. */
    public static List<Member.Location> absentDisks(ClusterMap map, Volume volume) {
        return places(volume)
                .filter(place -> !map.answers(place) && !map.isAbandoned(place))
                .toList();
    }

    private static Stream<Member.Location> places(Volume volume) {
        return volume.members().stream()
                .flatMap(member -> Stream.concat(Stream.of(member.location()), Stream.ofNullable(member.previous())))
                .distinct();
    }
}
