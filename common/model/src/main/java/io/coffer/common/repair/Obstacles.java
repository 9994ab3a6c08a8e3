package io.coffer.common.repair;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.PerSiteScheme;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.UnsettledMember;
import io.coffer.common.cluster.UnsettledMember.State;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the conditions that block repair, and describes each in a sentence that names the operator's next step. */
final class Obstacles {
    /** The maximum number of nodes or disks that one sentence names. */
    private static final int MAX_NAMES = 5;

    private Obstacles() {}

    static List<String> ofMembers(ClusterMap map, List<UnsettledMember> unsettled) {
        List<String> found = new ArrayList<>();
        long unreadable = volumesOf(map, unsettled.stream().filter(Obstacles::isAbsent))
                .filter(volume -> !RepairStatus.isReadable(map, volume))
                .count();
        if (unreadable > 0) {
            found.add(
                    "too few members are left to rebuild " + volumesInWords(unreadable)
                            + ": bring nodes or disks back; 'coffer admin verify' lists the affected objects."
                            + " If the disks will not return, run 'coffer admin disk lost DISK' and then 'coffer admin volume lost'");
        }
        String awaited = diskNames(
                map,
                volumesOf(map, unsettled.stream())
                        .flatMap(volume -> awaitedDisks(map, volume))
                        .map(Member.Location::disk));
        if (!awaited.isEmpty()) {
            found.add(
                    "the remaining copies cannot prove that they missed no write without disk " + awaited
                            + ": bring the disks back, or declare them lost with 'coffer admin disk lost DISK' and run 'coffer admin verify'");
        }
        String targets = diskNames(
                map,
                volumesOf(map, unsettled.stream())
                        .flatMap(volume -> volume.members().stream()
                                .filter(member -> Completeness.isAwaitedTarget(map, volume, member)))
                        .map(Member::disk));
        if (!targets.isEmpty()) {
            found.add(
                    "members were moving to disk " + targets + ", which may have chunks that are needed:"
                            + " bring the disks back, or declare them lost with 'coffer admin disk lost DISK' and run 'coffer admin verify'");
        }
        withoutDisk(map, unsettled).ifPresent(found::add);
        String maintained = awayNodes(map, unsettled, true);
        if (!maintained.isEmpty()) {
            found.add("members wait for the maintenance of " + maintained
                    + ": finish the work, and they catch up without a rebuild");
        }
        String away = awayNodes(map, unsettled, false);
        if (!away.isEmpty()) {
            found.add(
                    "no answer from " + away
                            + ": start it; its members are rebuilt only once it counts as lost, and if other disks have a place for them");
        }
        String full = diskNames(
                map,
                unsettled.stream()
                        .filter(member -> !isAbsent(member))
                        .map(member -> map.disks().get(member.member().disk()))
                        .filter(disk -> disk != null && disk.state() == Disk.State.READ_ONLY)
                        .map(Disk::id));
        if (!full.isEmpty()) {
            found.add("members cannot be filled on " + full
                    + ", which is full or read-only: they move when another disk has room, so add a disk or make room");
        }
        return found;
    }

    private static String awayNodes(ClusterMap map, List<UnsettledMember> unsettled, boolean inMaintenance) {
        return names(unsettled.stream()
                .filter(member -> member.state() == State.AWAY)
                .flatMap(member ->
                        Stream.ofNullable(map.nodes().get(member.member().node())))
                .filter(node -> node.isInMaintenance() == inMaintenance)
                .map(Node::label));
    }

    /**
     * Returns the disks without which no member of a volume can become current. If none is current, a comparison must cover every write
     * quorum, or an operator must declare the gone disks lost.
     */
    private static Stream<Member.Location> awaitedDisks(ClusterMap map, Volume volume) {
        List<Member> left = volume.members().stream()
                .filter(member -> !map.isGone(member.location()))
                .toList();
        IntPredicate withChunks = volume.slots(member -> left.contains(member) && hasChunks(map, member));
        if (left.stream().anyMatch(Member::isCurrent)
                || Completeness.coversEveryQuorum(volume, source -> !map.isGone(source.location()))
                || !volume.scheme().isReadQuorum(withChunks)) {
            return Stream.empty();
        }
        return volume.members().stream()
                .flatMap(member -> Stream.concat(Stream.of(member.location()), Stream.ofNullable(member.previous())))
                .filter(location -> map.isGone(location) && !map.isAbandoned(location));
    }

    /**
     * Whether a slot has any chunks. A previous disk counts even if it is not known to be complete, as after a second
     * move.
     */
    private static boolean hasChunks(ClusterMap map, Member member) {
        Member.Location previous = member.previous();
        return !member.isBehindFromTheStart() || previous != null && !map.isGone(previous);
    }

    static List<String> ofStandIns(ClusterMap map, StandInBacklog standIns) {
        List<String> found = new ArrayList<>();
        if (standIns.silentGroups() > 0) {
            found.add("stand-ins are not counted in bucket groups that do not answer: " + standIns.silentGroups());
        }
        if (standIns.waiting() == 0) {
            return found;
        }
        Predicate<Volume> isCoded = volume -> volume.scheme().layout() instanceof ProtectionScheme.ErasureCoded;
        Predicate<Volume> isPerSite = volume -> volume.scheme() instanceof PerSiteScheme;
        // The backlog does not record which kinds of volume its extents wait for.
        boolean forSites = map.volumes().values().stream().noneMatch(isCoded)
                && map.volumes().values().stream().anyMatch(isPerSite);
        String none = forSites ? "no volume across the sites" : "no coded volume";
        List<Volume> takers = map.volumes().values().stream()
                .filter((forSites ? isPerSite : isCoded).and(volume -> takesWrites(map, volume)))
                .toList();
        if (takers.isEmpty()) {
            found.add(none + " has enough members to take the stand-ins: bring nodes back, or add some");
        } else if (takers.stream().allMatch(volume -> hasDisk(map, volume, Disk::isFull))) {
            found.add(none + " has room for the stand-ins: add disks or make room");
        } else if (takers.stream()
                .allMatch(volume -> hasDisk(map, volume, disk -> disk.state() == Disk.State.READ_ONLY))) {
            found.add(none + " can take the stand-ins, because each has a read-only or full disk:"
                    + " make it writable, or add a disk");
        }
        return found;
    }

    private static boolean hasDisk(ClusterMap map, Volume volume, Predicate<Disk> which) {
        return volume.members().stream()
                .map(member -> map.disks().get(member.disk()))
                .anyMatch(disk -> disk != null && which.test(disk));
    }

    private static boolean takesWrites(ClusterMap map, Volume volume) {
        return volume.state() == Volume.State.OPEN
                && volume.scheme().isWriteQuorum(RepairStatus.readableSlots(map, volume));
    }

    /**
     * Reports volumes that could be rebuilt if they had a disk. A gone member gets an available disk within seconds, but each disk accepts
     * only a few new members at a time. While other members are being rebuilt, a volume therefore counts only if no disk could ever take it.
     */
    private static Optional<String> withoutDisk(ClusterMap map, List<UnsettledMember> unsettled) {
        List<Disk> usable = map.disks().values().stream()
                .filter(disk -> isUsable(map, disk))
                .toList();
        List<UnsettledMember> gone = unsettled.stream()
                .filter(member -> member.state() == State.GONE && member.spare() >= 0)
                .toList();
        List<Volume> homeless = volumesOf(map, gone.stream())
                .filter(volume -> usable.stream().noneMatch(disk -> couldJoin(disk, volume)))
                .toList();
        if (!homeless.isEmpty()) {
            return Optional.of(noDisk(map, homeless) + " to rebuild " + volumesInWords(homeless.size())
                    + " on: add a node or a disk;"
                    + " a new disk at the path of a failed one is used after 'coffer admin disk lost DISK'");
        }
        if (gone.isEmpty() || unsettled.stream().anyMatch(member -> member.state() == State.REBUILDING)) {
            return Optional.empty();
        }
        List<Volume> waiting = volumesOf(map, gone.stream()).toList();
        return Optional.of(noDisk(map, waiting) + " has been chosen yet for " + volumesInWords(waiting.size())
                + ": if this lasts, no disk with room is in a failure domain that may take them, so add a node");
    }

    private static boolean isUsable(ClusterMap map, Disk disk) {
        Node node = map.nodes().get(disk.node());
        return disk.hasRoom() && node != null && node.state() == Node.State.UP && !map.isDraining(disk.id());
    }

    private static boolean couldJoin(Disk disk, Volume volume) {
        return disk.diskClass().equals(volume.diskClass()) && !volume.disks().contains(disk.id());
    }

    /** Names the classes of some volumes if the cluster has several. */
    private static String noDisk(ClusterMap map, List<Volume> volumes) {
        return map.diskClasses().size() == 1
                ? "no disk"
                : "no disk of class "
                        + names(volumes.stream()
                                .map(volume -> volume.diskClass().name()));
    }

    private static boolean isAbsent(UnsettledMember member) {
        return member.state() == State.GONE || member.state() == State.AWAY;
    }

    private static Stream<Volume> volumesOf(ClusterMap map, Stream<UnsettledMember> members) {
        return members.map(UnsettledMember::volume)
                .distinct()
                .flatMap(id -> Stream.ofNullable(map.volumes().get(id)));
    }

    private static String volumesInWords(long count) {
        return count == 1 ? "1 volume" : count + " volumes";
    }

    /** Names disks as {@code HOST:PATH}. One that has lost its path, or shares it with its successor, keeps its id. */
    private static String diskNames(ClusterMap map, Stream<DiskId> disks) {
        List<DiskId> ids = disks.distinct().toList();
        Map<DiskId, String> names = new HashMap<>();
        for (Host host : ids.isEmpty() ? List.<Host>of() : Host.allOf(map)) {
            host.disks().stream().collect(Collectors.groupingBy(Disk::path)).forEach((path, there) -> {
                if (!path.isEmpty() && there.size() == 1) {
                    names.put(there.getFirst().id(), host.name() + ":" + path);
                }
            });
        }
        return names(ids.stream().map(id -> names.getOrDefault(id, id.toString())));
    }

    private static String names(Stream<String> names) {
        List<String> all = names.distinct().sorted().toList();
        String first = String.join(", ", all.subList(0, Math.min(all.size(), MAX_NAMES)));
        return all.size() > MAX_NAMES ? first + " and " + (all.size() - MAX_NAMES) + " more" : first;
    }
}
