package io.coffer.common.cluster;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Counts the volumes of a cluster by their health.
 *
 * @param volumes all volumes
 * @param healthy volumes whose members all answer and need no {@linkplain #needsRepair repair}
 * @param degraded volumes that are not healthy, but {@linkplain #hasQuorum have a write quorum}
 * @param atRisk volumes without that quorum whose data are still readable
 * @param unavailable volumes whose data are unreadable, or whose absent disks may have the only chunks of some extents
 * @param membersBehind members that may lack chunks, apart from that backlog
 * @param membersGone members whose node or disk is not expected to return
 */
public record RepairStatus(
        int volumes, int healthy, int degraded, int atRisk, int unavailable, int membersBehind, int membersGone) {
    public static RepairStatus of(ClusterMap map) {
        List<Volume> unsettled = map.unsettledVolumes();
        int healthy = map.volumes().size() - unsettled.size();
        int degraded = 0;
        int atRisk = 0;
        int unavailable = 0;
        int behind = 0;
        int gone = 0;
        for (Volume volume : unsettled) {
            for (int slot = 0; slot < volume.members().size(); slot++) {
                Member member = volume.members().get(slot);
                behind += needsRepair(map, volume, slot) ? 1 : 0;
                gone += map.isGone(member.location()) ? 1 : 0;
            }
            if (isHealthy(map, volume)) {
                healthy++;
            } else if (hasQuorum(map, volume)) {
                degraded++;
            } else if (isReadable(map, volume)) {
                atRisk++;
            } else {
                unavailable++;
            }
        }
        return new RepairStatus(map.volumes().size(), healthy, degraded, atRisk, unavailable, behind, gone);
    }

    /**
     * Whether the map proves that every acknowledged extent of a volume can be read. A volume can be readable with too few fully readable
     * slots: each restart puts the members of its disks behind, but a member that has lost nothing lacks only writes that a quorum of the
     * others has.
     */
    public static boolean isReadable(ClusterMap map, Volume volume) {
        return volume.scheme()
                .isAlwaysReadable(
                        readableSlots(map, volume),
                        volume.slots(member -> map.answers(member.location())
                                && (member.behindSinceMillis() > Member.BEHIND_AT_ANY_AGE
                                        || hasBothDisks(map, member))));
    }

    /** Whether every acknowledged extent of a volume is on a write quorum of members that answer. */
    public static boolean hasQuorum(ClusterMap map, Volume volume) {
        return volume.scheme().isWriteQuorum(readableSlots(map, volume)) || hasLostNothing(map, volume);
    }

    /**
     * Whether all members answer and still have the chunks that they have acknowledged, as after a restart of the whole cluster. They may be behind, but
     * each extent was acknowledged by a write quorum of them, which is more than a read needs.
     */
    public static boolean hasLostNothing(ClusterMap map, Volume volume) {
        ProtectionScheme scheme = volume.scheme();
        return !(scheme instanceof PerSiteScheme)
                && scheme.writeQuorum() > scheme.readQuorum()
                && volume.members().stream()
                        .allMatch(member -> map.answers(member.location())
                                && (member.isCurrent() || member.behindSinceMillis() > Member.BEHIND_AT_ANY_AGE));
    }

    /** Whether all members of a volume answer and need no repair. */
    public static boolean isHealthy(ClusterMap map, Volume volume) {
        return IntStream.range(0, volume.members().size())
                .allMatch(volume.slots(member -> map.answers(member.location()))
                        .and(slot -> !needsRepair(map, volume, slot)));
    }

    /** Whether a slot is behind for another reason than an asynchronous site or rebalancing. */
    public static boolean needsRepair(ClusterMap map, Volume volume, int slot) {
        return !volume.isOnTrack(slot) && !isRebalancing(map, volume.members().get(slot));
    }

    /** Whether a member moves only for the balance, and its two disks answer and together hold every extent. */
    public static boolean isRebalancing(ClusterMap map, Member member) {
        return member.rebalancing() && isFullyReadable(map, member);
    }

    /** The slots of a volume that are fully readable now. */
    public static IntPredicate readableSlots(ClusterMap map, Volume volume) {
        return volume.slots(member -> isFullyReadable(map, member));
    }

    /** Whether all chunks of a slot are readable now: from a current member, or from the two disks of a move that has missed no write. */
    public static boolean isFullyReadable(ClusterMap map, Member member) {
        return map.answers(member.location())
                && (member.isCurrent() || hasBothDisks(map, member) && !member.missedWrites());
    }

    /** Whether a moving member can still read the chunks that its slot acknowledged before the move. */
    private static boolean hasBothDisks(ClusterMap map, Member member) {
        Member.Location previous = member.previous();
        return previous != null && member.previousComplete() && map.answers(previous);
    }

    /** Whether every volume is healthy. */
    public boolean isHealthy() {
        return healthy == volumes;
    }
}
