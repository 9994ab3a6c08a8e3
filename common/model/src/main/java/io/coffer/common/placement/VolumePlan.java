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
import java.util.stream.Collectors;

/**
 * Plans the volumes of a kind that have to be opened so that every disk has its share of the open ones: a pure function of the cluster map. The
 * share grows with a disk's size and free space. A new disk gets new volumes, which it shares with the least used of the other disks.
 *
 * <p>One full member prevents writes to its volume. New volumes therefore use only disks with room, and a disk with room gets another volume
 * when each of its volumes has a nearly full or a draining member.
 */
public final class VolumePlan {
    /** The minimum number of open volumes, so that writers do not queue behind one another when there are few disks. */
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

    /** The disks that are in a volume without a nearly full or a draining member. */
    private final Set<DiskId> reachable = new HashSet<>();

    private final Map<DiskId, Integer> firsts = new HashMap<>();
    private final Set<DiskId> avoided;
    private int volumes;

    private VolumePlan(ClusterMap map, VolumeKind kind, Set<VolumeId> closing) {
        this.map = map;
        this.kind = kind;
        this.avoided = map.disks().keySet().stream()
                .filter(disk ->
                        map.isNearlyFull(disk) || map.isDraining(disk) || map.hasOtherClass(disk, kind.diskClass()))
                .collect(Collectors.toSet());
        this.room = new DiskRoom(map);
        this.choice = new DiskChoice(map, disk -> kind.filter().admits(map, disk), true);
        for (Volume volume : map.openVolumes(kind.toString())) {
            if (!closing.contains(volume.id())) {
                count(volume.members());
            }
        }
    }

    private void count(List<Member> members) {
        volumes++;
        firsts.merge(members.getFirst().disk(), 1, Integer::sum);
        choice.count(members);
        if (avoided.isEmpty() || members.stream().noneMatch(member -> avoided.contains(member.disk()))) {
            members.forEach(member -> reachable.add(member.disk()));
        }
    }

    /** Returns the volumes to create, in order and up to the limit; none while too few disks have room for one. */
    public static List<Volume> missing(ClusterMap map, VolumeKind kind, int limit) {
        return missing(map, kind, Set.of(), List.of(), limit);
    }

    /**
     * Returns the volumes to create or to open again. The latter are those that are closed.
     *
     * @param closing open volumes that do not count, because they are about to be closed
     * @param spare closed volumes of the kind that may be opened instead of creating one, which keeps the cluster map small
     */
    public static List<Volume> missing(
            ClusterMap map, VolumeKind kind, Set<VolumeId> closing, List<Volume> spare, int limit) {
        return new VolumePlan(map, kind, closing).missing(new ArrayList<>(spare), limit);
    }

    /** Whether enough disks have room for another volume of a kind. */
    public static boolean hasRoomForOne(ClusterMap map, VolumeKind kind) {
        return new VolumePlan(map, kind, Set.of())
                .next(disk -> true, Disk::hasRoom)
                .isPresent();
    }

    private List<Volume> missing(List<Volume> spare, int limit) {
        List<Volume> missing = new ArrayList<>();
        int disks = choice.usable().size();
        int wanted = Math.max(
                MIN_VOLUMES,
                isCoded()
                        ? Math.ceilDiv(
                                CODED_MEMBERS_PER_DISK * disks, kind.scheme().width())
                        : VOLUMES_PER_DISK * disks);
        while (missing.size() < limit) {
            Predicate<Disk> needsOne =
                    disk -> volumes < wanted || lacksShare(disk.id(), wanted) || !reachable.contains(disk.id());
            Optional<Volume> next = next(needsOne, Disk::hasRoom).map(fresh -> substitute(fresh, spare, needsOne));
            if (next.isEmpty() && volumes == 0) {
                // Use full disks too: without any volume, writers could not detect that the disks are full.
                next = next(disk -> true, disk -> true);
            }
            if (next.isEmpty()) {
                break;
            }
            missing.add(next.get());
            spare.remove(next.get());
            count(next.get().members());
        }
        return missing;
    }

    /** Prefers a spare volume that serves a disk in need, unless it has another slow disk, or less than half the room of the new volume on its fullest disk. */
    private Volume substitute(Volume fresh, List<Volume> spare, Predicate<Disk> needsOne) {
        if (spare.isEmpty()) {
            return fresh;
        }
        double least = map.leastFreeFraction(fresh) / 2;
        Map<DiskId, Disk> withRoom = new HashMap<>();
        choice.usable().stream()
                .filter(disk -> disk.hasRoom() && disk.freeFraction() >= least)
                .filter(disk -> !disk.slow() || fresh.disks().contains(disk.id()))
                .forEach(disk -> withRoom.put(disk.id(), disk));
        return spare.stream()
                .filter(volume -> withRoom.keySet().containsAll(volume.disks()))
                .filter(volume -> volume.disks().stream().map(withRoom::get).anyMatch(needsOne))
                .filter(volume -> choice.spread(kind).isSatisfiedBy(volume.disks()))
                .min(Comparator.comparingDouble(volume ->
                        volume.disks().stream().mapToDouble(choice::load).sum()))
                .orElse(fresh);
    }

    private boolean isCoded() {
        return kind.scheme().layout() instanceof ProtectionScheme.ErasureCoded;
    }

    /**
     * Whether a disk has fewer members than its share. For coded volumes half the share suffices, because each further
     * volume adds a member to many other disks.
     */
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
        members.sort(
                Comparator.<Member>comparingInt(member -> choice.spread(kind).partOf(member.disk()))
                        .thenComparingInt(member -> firsts.getOrDefault(member.disk(), 0)));
        return Optional.of(new Volume(UNNUMBERED, 1, kind.toString(), kind.scheme(), Volume.State.OPEN, members));
    }
}
