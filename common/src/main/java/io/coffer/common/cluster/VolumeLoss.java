package io.coffer.common.cluster;

import java.util.List;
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
        int left = 0;
        int complete = 0;
        int behind = 0;
        for (Member member : volume.members()) {
            boolean hasPrevious = member.previous() != null && !map.isAbandoned(member.previous());
            if (!hasPrevious && map.isAbandoned(member.location())) {
                continue;
            }
            left++;
            if (hasPrevious || member.isCurrent() || !map.answers(member.location())) {
                complete++;
            } else if (!member.isBehindFromTheStart()) {
                behind++;
            }
        }
        // Repair continues with any remaining copy, but a code stalls at the first extent that has too few chunks.
        if (scheme.readQuorum() == 1) {
            return left == 0;
        }
        return complete + Math.max(0, behind - (scheme.width() - scheme.writeQuorum())) < scheme.readQuorum();
    }

    /** The disks of a volume that an operator has declared lost. */
    public static List<Member.Location> lostDisks(ClusterMap map, Volume volume) {
        return places(volume).filter(map::isAbandoned).toList();
    }

    /** The disks of a volume that do not answer, but may return. */
    public static List<Member.Location> absentDisks(ClusterMap map, Volume volume) {
        return places(volume).filter(place -> !map.answers(place) && !map.isAbandoned(place)).toList();
    }

    private static Stream<Member.Location> places(Volume volume) {
        return volume.members().stream()
                .flatMap(member -> Stream.concat(Stream.of(member.location()), Stream.ofNullable(member.previous())))
                .distinct();
    }
}
