package io.coffer.common.placement;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Plans the volumes of a kind that have to be created so that every disk has its share: a pure function of the cluster map. The plan only adds
 * volumes. A new disk gets new volumes, which it shares with the least used of the other disks.
 *
 * <p>One full member prevents writes to its volume. New volumes therefore use only disks with room, and a disk with room gets another volume
 * when each of its volumes has a nearly full member.
 */
public final class VolumePlan {
    /** Enough volumes that writers do not queue behind one another when there are few disks. */
    private static final int MIN_VOLUMES = 4;

    /** The replicated volumes for each disk. A disk is a member of this number times the width. */
    private static final int VOLUMES_PER_DISK = 2;

    /** The target number of coded members on a disk, regardless of the width. Each is an open file that has to be synced. */
    private static final int CODED_MEMBERS_PER_DISK = 8;

    /** A placeholder: the system group assigns the ids of volumes. */
    private static final VolumeId UNNUMBERED = new VolumeId(1);

    private final ClusterMap map;
    private final VolumeKind kind;
    private final DiskChoice choice;
    private final DiskRoom room;

    /** The disks that are in a volume without a nearly full member. */
    private final Set<DiskId> reachable = new HashSet<>();

    private final Map<DiskId, Integer> firsts = new HashMap<>();
    private int volumes;

    private VolumePlan(ClusterMap map, VolumeKind kind) {
        this.map = map;
        this.kind = kind;
        this.room = new DiskRoom(map);
        this.choice = new DiskChoice(map, kind.sites());
        for (Volume volume : map.volumes().values()) {
            if (volume.policy().equals(kind.toString()) && volume.state() == Volume.State.OPEN) {
                count(volume.members());
            }
        }
    }

    private void count(List<Member> members) {
        volumes++;
        firsts.merge(members.getFirst().disk(), 1, Integer::sum);
        choice.count(members);
        if (members.stream().noneMatch(member -> map.isNearlyFull(member.disk()))) {
            members.forEach(member -> reachable.add(member.disk()));
        }
    }

    /** Returns the volumes to create, in order and up to the limit; none while too few disks have room for one. */
    public static List<Volume> missing(ClusterMap map, VolumeKind kind, int limit) {
        return new VolumePlan(map, kind).missing(limit);
    }

    private List<Volume> missing(int limit) {
        List<Volume> missing = new ArrayList<>();
        int disks = choice.usable().size();
        int wanted = Math.max(
                MIN_VOLUMES,
                isCoded()
                        ? Math.ceilDiv(
                                CODED_MEMBERS_PER_DISK * disks, kind.scheme().width())
                        : VOLUMES_PER_DISK * disks);
        while (missing.size() < limit) {
            Optional<Volume> next = next(
                    disk -> volumes < wanted || lacksShare(disk.id(), wanted) || !reachable.contains(disk.id()),
                    Disk::hasRoom);
            if (next.isEmpty() && volumes == 0) {
                // Without any volume, writers could not tell that the disks are full.
                next = next(disk -> true, disk -> true);
            }
            if (next.isEmpty()) {
                break;
            }
            missing.add(next.get());
            count(next.get().members());
        }
        return missing;
    }

    private boolean isCoded() {
        return kind.scheme() instanceof ProtectionScheme.ErasureCoded;
    }

    /** A disk that comes late gets only half its share of coded volumes, as each of them adds a member to many other disks. */
    private boolean lacksShare(DiskId disk, int wanted) {
        int share = (int) Math.min(
                wanted, choice.share(disk, (long) wanted * kind.scheme().width()));
        return choice.memberships(disk) < Math.max(1, isCoded() ? share / 2 : share);
    }

    /** Builds a volume from the least used disk that may begin one, and the allowed disks that suit it best. Disks with ample room come first. */
    private Optional<Volume> next(Predicate<Disk> mayBegin, Predicate<Disk> allowed) {
        List<DiskId> chosen = new ArrayList<>();
        List<Member> members = new ArrayList<>();
        while (members.size() < kind.scheme().width()) {
            Predicate<Disk> mayJoin = chosen.isEmpty() ? allowed.and(mayBegin) : allowed;
            Optional<Disk> disk = choice.next(kind, chosen, mayJoin.and(candidate -> room.isAmple(candidate, 0)))
                    .or(() -> choice.next(kind, chosen, mayJoin));
            if (disk.isEmpty()) {
                return Optional.empty();
            }
            chosen.add(disk.get().id());
            members.add(new Member(disk.get().node(), disk.get().id()));
        }
        // Writers rotate over the volumes by their first members.
        members.sort(Comparator.comparingInt(member -> firsts.getOrDefault(member.disk(), 0)));
        return Optional.of(new Volume(UNNUMBERED, 1, kind.toString(), kind.scheme(), Volume.State.OPEN, members));
    }
}
