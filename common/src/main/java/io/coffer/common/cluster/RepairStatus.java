package io.coffer.common.cluster;

/**
 * How whole the volumes of a cluster are.
 *
 * @param volumes all of them
 * @param healthy every member is there and has everything
 * @param degraded some members aren't, but as many as a write needs
 * @param atRisk fewer than that, but what is stored can be read
 * @param unavailable what is stored can't be read, or the disks that are absent may have the only chunks of some of it
 * @param membersBehind members that lack something
 * @param membersGone members whose node or disk isn't expected back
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
                behind += member.isCurrent() ? 0 : 1;
                gone += map.isGone(member.location()) ? 1 : 0;
            }
            // A moving member's previous disk may have missed writes, which the map records only from version 6.
            if (live == volume.scheme().width() && volume.members().stream().allMatch(Member::isCurrent)) {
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
     * Whether the map proves that every acknowledged extent of a volume can be read. Each start puts the members of its disks behind, so too few whole slots do not
     * mean the opposite: a member that has lost nothing lacks only writes that a quorum of the others has taken.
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

    /** How many slots of a volume can be read whole now. */
    static int readableSlots(ClusterMap map, Volume volume) {
        int readable = 0;
        for (Member member : volume.members()) {
            readable += isFullyReadable(map, member) ? 1 : 0;
        }
        return readable;
    }

    /** Whether everything of a slot can be read now: from its member, or with the disk before it while the two have every extent. */
    private static boolean isFullyReadable(ClusterMap map, Member member) {
        return map.answers(member.location())
                && (member.isCurrent() || hasBothDisks(map, member) && !member.missedWrites());
    }

    /** Whether a moving member can still read the chunks that its slot acknowledged before the move. */
    private static boolean hasBothDisks(ClusterMap map, Member member) {
        Member.Location previous = member.previous();
        return previous != null && member.previousComplete() && map.answers(previous);
    }

    /** Whether nothing is left to do. */
    public boolean isHealthy() {
        return healthy == volumes;
    }
}
