package io.coffer.common.placement;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.PerSiteScheme;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.unit.DataSize;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Foresees whether drains and changes of class can finish, by giving each member that has to leave its disk a place among the disks that stay. Lost members choose
 * first, as they do in repair. Nodes that are only down count as returning, and doubts count in favour of the drain.
 */
public final class DrainForecast {
    private final ClusterMap map;
    private final FailureDomains domains;
    private final MemberSizes sizes;
    private final List<Disk> staying;
    private final Map<VolumeKind, Spread> spreads = new HashMap<>();
    private final Map<VolumeId, List<DiskId>> planned = new HashMap<>();
    private final Map<DiskId, Long> received = new HashMap<>();
    private final List<Departure> departures = new ArrayList<>();

    private record Slot(Volume volume, int index, long bytes) {
        Member member() {
            return volume.members().get(index);
        }
    }

    /** @param allowed the disks to which the placement rule lets the member go */
    private record Departure(Slot slot, List<Disk> allowed, boolean fits) {}

    /**
     * @param reports the disk reports of the dataservers that answer. They are needed because the free bytes in the map
     *     do not distinguish chunks from other files
     */
    public DrainForecast(ClusterMap map, Collection<DiskStatus> reports) {
        this.map = map;
        this.domains = new FailureDomains(map);
        this.sizes = new MemberSizes(reports);
        this.staying = domains.serving();
        map.volumes().values().stream()
                .flatMap(this::leaving)
                .sorted(Comparator.comparing(
                                (Slot slot) -> !map.isGone(slot.member().location()))
                        .thenComparingLong(slot -> -slot.bytes()))
                .forEach(this::place);
    }

    private Stream<Slot> leaving(Volume volume) {
        return IntStream.range(0, volume.members().size())
                .filter(index -> mustLeave(volume, volume.members().get(index)))
                .mapToObj(index -> new Slot(volume, index, memberBytes(volume)));
    }

    /** The size of each member of a volume; 0 if none of its disks has reported it. */
    public long memberBytes(Volume volume) {
        return sizes.of(volume).orElse(0);
    }

    private boolean mustLeave(Volume volume, Member member) {
        return map.isGone(member.location()) || map.mustLeave(volume, member);
    }

    private void place(Slot slot) {
        Spread spread = spreads.computeIfAbsent(VolumeKind.of(slot.volume()), domains::spread)
                .at(slot.index());
        List<DiskId> members = planned.computeIfAbsent(
                slot.volume().id(), _ -> new ArrayList<>(slot.volume().disks()));
        DiskId leaving = slot.member().disk();
        List<DiskId> others =
                members.stream().filter(disk -> !disk.equals(leaving)).toList();
        List<Disk> allowed = staying.stream()
                .filter(disk -> spread.isInside(disk.id()) && !others.contains(disk.id()))
                .filter(disk -> spread.admitsMove(leaving, disk.id(), others))
                .toList();
        Optional<Disk> target = allowed.stream()
                .filter(disk -> disk.hasRoom() && (disk.totalBytes() == 0 || left(disk) >= slot.bytes()))
                .max(Comparator.comparingLong(this::left));
        target.ifPresent(disk -> received.merge(disk.id(), slot.bytes(), Long::sum));
        // A member that lacks only space still takes its place in a domain, so that each shortage is named correctly.
        target.or(() -> allowed.stream().findFirst()).ifPresent(disk -> members.set(slot.index(), disk.id()));
        departures.add(new Departure(slot, allowed, target.isPresent()));
    }

    private long left(Disk disk) {
        return disk.spareBytes() - received.getOrDefault(disk.id(), 0L);
    }

    /** Explains, with numbers, why some draining disks cannot be emptied; empty if they can. */
    public Optional<String> obstacle(Predicate<Disk> drained) {
        List<Departure> own = departures.stream()
                .filter(departure -> Optional.ofNullable(
                                map.disks().get(departure.slot().member().disk()))
                        .filter(drained)
                        .isPresent())
                .toList();
        List<Departure> asked =
                Stream.concat(own.stream(), awaitedInOtherSites(own)).distinct().toList();
        if (asked.stream().allMatch(Departure::fits) || isDataserverJoining()) {
            return Optional.empty();
        }
        return lackOfDomains(asked).or(() -> Optional.of(lackOfSpace(asked)));
    }

    /**
     * The lost members in other sites that have no place and so hold up a drain, which waits until the lost members of
     * its volumes are replaced. Those in its own site need no such check, because they compete for the same disks.
     */
    private Stream<Departure> awaitedInOtherSites(List<Departure> own) {
        Set<VolumeId> waiting = own.stream()
                .map(Departure::slot)
                .filter(slot -> slot.volume().scheme() instanceof PerSiteScheme
                        && !map.isGone(slot.member().location()))
                .map(slot -> slot.volume().id())
                .collect(Collectors.toSet());
        return departures.stream()
                .filter(departure -> !departure.fits()
                        && waiting.contains(departure.slot().volume().id())
                        && map.isGone(departure.slot().member().location()));
    }

    /** Whether a dataserver has registered itself, but not yet its disks. */
    private boolean isDataserverJoining() {
        Set<NodeId> withDisks = map.disks().values().stream().map(Disk::node).collect(Collectors.toSet());
        return map.nodes().values().stream()
                .anyMatch(node -> node.role() == Node.Role.DATASERVER
                        && node.state() == Node.State.UP
                        && !node.draining()
                        && !withDisks.contains(node.id()));
    }

    private Optional<String> lackOfDomains(List<Departure> asked) {
        List<VolumeKind> homeless = asked.stream()
                .filter(departure -> departure.allowed().isEmpty())
                .map(departure -> VolumeKind.of(departure.slot().volume()))
                .toList();
        if (homeless.isEmpty()) {
            return Optional.empty();
        }
        String lacks = homeless.stream()
                .distinct()
                .map(kind -> domains.lacks(kind).orElse("no other disk satisfies the placement rule of " + kind))
                .sorted()
                .collect(Collectors.joining(". "));
        return Optional.of("no other disk may take %d of %d volume members: among the remaining hardware, %s"
                .formatted(homeless.size(), asked.size(), lacks));
    }

    private static String lackOfSpace(List<Departure> asked) {
        List<Departure> left =
                asked.stream().filter(departure -> !departure.fits()).toList();
        long spare = left.stream()
                .flatMap(departure -> departure.allowed().stream())
                .distinct()
                .mapToLong(Disk::spareBytes)
                .sum();
        return "there is no space for %d of %d volume members (%s of %s): the disks that may take them have room for %s in all"
                .formatted(
                        left.size(),
                        asked.size(),
                        size(left),
                        size(asked),
                        DataSize.ofBytes(spare).rounded());
    }

    private static String size(List<Departure> departures) {
        return DataSize.ofBytes(departures.stream()
                        .mapToLong(departure -> departure.slot().bytes())
                        .sum())
                .rounded();
    }
}
