package io.coffer.common.cluster;

/**
 * Counts the volumes of a cluster by their health.
 *
 * @param volumes all volumes
 * @param healthy volumes whose members all answer, and are current or only rebalancing
 * @param degraded volumes that are not healthy, but have a write quorum of fully readable slots
 * @param atRisk volumes without that quorum whose data are still readable
 * @param unavailable volumes whose data are unreadable, or whose absent disks may have the only chunks of some extents
 * @param membersBehind members that may lack chunks
 * @param membersGone members whose node or disk is not expected to return
 */
public record RepairStatus(
        int volumes, int healthy, int degraded, int atRisk, int unavailable, int membersBehind, int membersGone) {
    public static RepairStatus of(ClusterMap map) {
        int healthy = 0;
        int degraded = 0;
        int atRisk = 0;
        int unavailable = 0;
        int behind = 0;
        int gone = 0;
        for (Volume volume : map.volumes().values()) {
            int live = readableSlots(map, volume);
            for (Member member : volume.members()) {
                behind += needsRepair(map, member) ? 1 : 0;
                gone += map.isGone(member.location()) ? 1 : 0;
            }
            // A moving member's previous disk may have missed writes, which the map records only from version 6.
            if (live == volume.scheme().width() && volume.members().stream().noneMatch(member -> needsRepair(map, member))) {
                healthy++;
            } else if (live >= volume.scheme().writeQuorum()) {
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
        ProtectionScheme scheme = volume.scheme();
        int readable = 0;
        int intact = 0;
        for (Member member : volume.members()) {
            if (isFullyReadable(map, member)) {
                readable++;
            } else if (map.answers(member.location())
                    && (member.behindSinceMillis() > Member.BEHIND_AT_ANY_AGE || hasBothDisks(map, member))) {
                intact++;
            }
        }
        int mayHaveMissed = Math.min(intact, scheme.width() - scheme.writeQuorum());
        return readable + intact - mayHaveMissed >= scheme.readQuorum();
    }

    /** Whether a member is behind, except for a rebalancing one whose two disks answer and together hold every extent. */
    public static boolean needsRepair(ClusterMap map, Member member) {
        return !member.isCurrent() && !(member.rebalancing() && isFullyReadable(map, member));
    }

    /** Counts the slots of a volume that are fully readable now. */
    static int readableSlots(ClusterMap map, Volume volume) {
        int readable = 0;
        for (Member member : volume.members()) {
            readable += isFullyReadable(map, member) ? 1 : 0;
        }
        return readable;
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
