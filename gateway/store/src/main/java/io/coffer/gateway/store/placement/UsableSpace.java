package io.coffer.gateway.store.placement;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.PerSiteScheme;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.SiteOutage;
import io.coffer.common.cluster.SiteTerm;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.placement.MemberSizes;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Estimates how many bytes of large objects fit under a protection policy. All members of a volume store the same amount, a disk
 * holds at most one of them, and a failure domain only as many as the placement rule allows. So a disk or domain that is much larger
 * than the others cannot be filled.
 *
 * @param total the capacity of the working disks
 * @param free the remaining capacity of the disks that accept writes
 */
public record UsableSpace(long total, long free) {
    private static final UsableSpace NONE = new UsableSpace(0, 0);

    /** Computes the space for a kind of volume that has one scheme. */
    @FunctionalInterface
    private interface OfPart {
        UsableSpace of(FailureDomains domains, VolumeKind kind);
    }

    /**
     * Computes the space for the named policy. While too many disks are missing to write its code, this is the space for temporary
     * replicas, and during a {@link SiteOutage} that of the remaining sites.
     */
    public static UsableSpace of(ClusterMap map, String policy) {
        return of(map, policy, _ -> 0);
    }

    /** The same if some bytes of each disk must stay free. */
    static UsableSpace of(ClusterMap map, String policy, ToLongFunction<Disk> kept) {
        return ofPolicy(map, policy, (domains, part) -> ofPart(domains, part, kept));
    }

    /**
     * The space that all reports show: the bytes that clients can write while the largest host can still be rebuilt on the others. If these have no place
     * for its members, or less than half of the space, the room is kept for the largest drive instead, on the same terms. Writes continue beyond it.
     */
    public static UsableSpace forClients(ClusterMap map, String policy, MemberSizes reports) {
        return ofPolicy(
                map, policy, (domains, part) -> withRoomToRebuild(domains, part, disk -> dataOn(disk, reports)));
    }

    public static UsableSpace forClients(FailureDomains domains, VolumeKind kind, MemberSizes reports) {
        return ofKind(domains, kind, (all, part) -> withRoomToRebuild(all, part, disk -> dataOn(disk, reports)));
    }

    /**
     * The bytes of chunks on a disk. Only its own report tells them from other files. Otherwise all its used space counts, except for its reserve,
     * which is about as large as the margin of a nearly full disk.
     */
    private static long dataOn(Disk disk, MemberSizes reports) {
        return reports.status(disk.id())
                .map(DiskStatus::liveBytes)
                .orElseGet(() -> Math.max(0, disk.totalBytes() - disk.freeBytes() - disk.nearlyFullBytes()));
    }

    private static UsableSpace ofPolicy(ClusterMap map, String policy, OfPart ofPart) {
        Optional<ProtectionPolicy> found = map.policy(policy);
        if (found.isEmpty()) {
            return NONE;
        }
        FailureDomains domains = new FailureDomains(map);
        VolumeKind large = found.get().kindFor(Long.MAX_VALUE);
        return SiteOutage.of(map, found.get(), large)
                .map(SiteOutage::kinds)
                .orElseGet(() -> found.get().choicesFor(large))
                .stream()
                .map(kind -> ofKind(domains, kind, ofPart))
                .filter(space -> space.total > 0)
                .findFirst()
                .orElse(NONE);
    }

    /** Computes the space for one kind of volume. Volumes that lack members count as long as they have a write quorum. */
    public static UsableSpace of(FailureDomains domains, VolumeKind kind) {
        return ofKind(domains, kind, (all, part) -> ofPart(all, part, _ -> 0));
    }

    private static UsableSpace ofKind(FailureDomains domains, VolumeKind kind, OfPart ofPart) {
        if (!(kind.scheme() instanceof PerSiteScheme(List<SiteTerm> terms))) {
            return ofPart.of(domains, kind);
        }
        // Each site stores everything, so the smallest one decides. Writes go on without an asynchronous site.
        UsableSpace least = new UsableSpace(Long.MAX_VALUE, Long.MAX_VALUE);
        for (int term = 0; term < terms.size(); term++) {
            UsableSpace site = ofPart.of(domains, kind.parts().get(term));
            if (site.total > 0 || !terms.get(term).async()) {
                least = new UsableSpace(Math.min(least.total, site.total), Math.min(least.free, site.free));
            }
        }
        return least;
    }

    private static UsableSpace withRoomToRebuild(FailureDomains domains, VolumeKind kind, ToLongFunction<Disk> data) {
        List<Disk> all = domains.within(kind.filter()).serving();
        Spread spread = domains.spread(kind);
        long whole = ofDisks(domains, kind, all, _ -> 0).total;
        List<Disk> lost = Stream.of(FailureDomain.HOST, FailureDomain.DISK)
                .flatMap(level -> split(domains, level, all).stream()
                        .max(Comparator.comparingLong(disks -> sum(disks, Disk::totalBytes)))
                        .stream())
                .filter(disks ->
                        spread.room(without(disks, all).stream().map(Disk::id).toList())
                                >= kind.scheme().width())
                .filter(disks -> 2 * ofDisks(domains, kind, without(disks, all), _ -> 0).total >= whole)
                .findFirst()
                .orElse(List.of());
        UsableSpace left = ofDisks(domains, kind, without(lost, all), UsableSpace::margin);
        if (left.total == 0) {
            return NONE;
        }
        double objectsPerByte =
                (double) kind.scheme().readQuorum() / kind.scheme().width();
        long free = left.free - (long) (objectsPerByte * sum(lost, data));
        long stored = (long) (objectsPerByte * sum(all, data));
        return new UsableSpace(Math.clamp(free + stored, 1, left.total), Math.max(0, free));
    }

    /** A nearly full disk takes no rebuilt member. Half as much again is allowed for the headers, tags and index of the chunks. */
    private static long margin(Disk disk) {
        return disk.nearlyFullBytes() * 3 / 2;
    }

    private static List<Disk> without(List<Disk> some, List<Disk> all) {
        Set<Disk> left = Set.copyOf(some);
        return all.stream().filter(disk -> !left.contains(disk)).toList();
    }

    private static long sum(List<Disk> disks, ToLongFunction<Disk> bytes) {
        return disks.stream().mapToLong(bytes).sum();
    }

    private static UsableSpace ofPart(FailureDomains domains, VolumeKind kind, ToLongFunction<Disk> kept) {
        return ofDisks(domains, kind, domains.within(kind.filter()).serving(), kept);
    }

    private static UsableSpace ofDisks(
            FailureDomains domains, VolumeKind kind, List<Disk> disks, ToLongFunction<Disk> kept) {
        Spread spread = domains.spread(kind);
        int members = Math.min(
                kind.scheme().width(), spread.room(disks.stream().map(Disk::id).toList()));
        if (members < kind.scheme().writeQuorum()) {
            return NONE;
        }
        Collection<Collection<List<Disk>>> groups = split(domains, spread.level(), disks).stream()
                .map(group -> split(domains, FailureDomain.DISK, group))
                .toList();
        long total = slotBytes(groups, spread, members, Disk::totalBytes);
        long free = slotBytes(
                groups,
                spread,
                members,
                disk -> disk.state() == Disk.State.HEALTHY
                        ? Math.max(0, disk.freeBytes() - kept.applyAsLong(disk))
                        : 0);
        // As many members as a read needs hold exactly the bytes of the objects.
        return new UsableSpace(
                total * kind.scheme().readQuorum(), free * kind.scheme().readQuorum());
    }

    private static Collection<List<Disk>> split(FailureDomains domains, FailureDomain level, List<Disk> disks) {
        return disks.stream()
                .collect(Collectors.groupingBy(disk -> domains.domain(level, disk.id())))
                .values();
    }

    /**
     * The most bytes that each slot can have, summed over all volumes; found by bisection.
     *
     * @param domains the disks of each drive of each domain
     */
    private static long slotBytes(
            Collection<Collection<List<Disk>>> domains, Spread spread, int members, ToLongFunction<Disk> bytes) {
        long all = domains.stream()
                .flatMap(Collection::stream)
                .flatMap(List::stream)
                .mapToLong(bytes)
                .sum();
        long fits = 0;
        long tooMuch = all / members + 1;
        while (tooMuch - fits > 1) {
            long slot = fits + (tooMuch - fits) / 2;
            long taken = 0;
            for (Collection<List<Disk>> domain : domains) {
                long inDomain = 0;
                for (List<Disk> drive : domain) {
                    long onDrive = 0;
                    for (Disk disk : drive) {
                        onDrive += Math.min(slot, bytes.applyAsLong(disk));
                    }
                    inDomain += Math.min(spread.maxPerDrive() * slot, onDrive);
                }
                taken += Math.min(spread.maxPerDomain() * slot, inDomain);
            }
            if (taken >= members * slot) {
                fits = slot;
            } else {
                tooMuch = slot;
            }
        }
        return fits;
    }
}
