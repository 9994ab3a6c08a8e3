package io.coffer.metaserver.backup;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the data disks that have a copy of the metadata backup. */
public final class CopyPlacement {
    /** The least number of copies. With a single one, the loss of one disk would lose all objects, also those on other disks. */
    private static final int LEAST = 2;

    private CopyPlacement() {}

    /** One more than the number of disks that the best protected objects can lose. */
    public static int copies(ClusterMap map) {
        return map.volumes().values().stream()
                .map(Volume::scheme)
                .distinct()
                .mapToInt(scheme -> {
                    int spare = scheme.spare(_ -> true);
                    // A code that is repeated for each site has every chunk several times.
                    return (spare + 1) * scheme.width() / (spare + scheme.readQuorum());
                })
                .reduce(LEAST, Math::max);
    }

    /**
     * Spreads the copies over as many sites, racks, hosts and drives as possible. A copy stays on an absent disk until that is lost, as a chunk does.
     * Hosts with a metaserver are preferred, because some of them run for as long as anything is acknowledged.
     *
     * @param present the disks that have a copy
     * @param failing the disks that are chosen only if there are no others
     */
    static List<Disk> choose(ClusterMap map, Collection<DiskId> present, Set<DiskId> failing) {
        List<Disk> candidates = new ArrayList<>(map.disks().values().stream()
                .filter(disk -> present.contains(disk.id()) ? !map.isGone(locationOf(disk)) : answers(map, disk))
                .toList());
        Map<String, Integer> used = new HashMap<>();
        Set<DiskId> drained = drained(map);
        Set<String> withMetaservers = map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER)
                .map(Host::locationOf)
                .collect(Collectors.toSet());
        Comparator<Disk> order =
                Comparator.comparing((Disk disk) -> failing.contains(disk.id()) || drained.contains(disk.id()));
        for (int level = 0; level < 4; level++) {
            int at = level;
            order = order.thenComparing(
                    disk -> used.getOrDefault(domains(map, disk).get(at), 0));
        }
        order = order.thenComparing(disk -> map.isDraining(disk.id()))
                .thenComparing(disk -> !withMetaservers.contains(hostOf(map, disk)))
                .thenComparing(disk -> !present.contains(disk.id()))
                .thenComparingLong(disk -> -disk.freeBytes())
                .thenComparing(disk -> disk.id().value());
        List<Disk> chosen = new ArrayList<>();
        for (int left = Math.min(wanted(map, drained), candidates.size()); left > 0; left--) {
            Disk best = Collections.min(candidates, order);
            candidates.remove(best);
            chosen.add(best);
            domains(map, best).forEach(domain -> used.merge(domain, 1, Integer::sum));
        }
        chosen.sort(Comparator.comparing(disk -> disk.id().value()));
        return chosen;
    }

    /**
     * The number of copies to place. It is at most the number of disks that stay, because a copy on a drained disk would protect no data
     * and would keep the drain from ending.
     */
    private static int wanted(ClusterMap map, Set<DiskId> drained) {
        long staying = map.disks().values().stream()
                .filter(disk -> !drained.contains(disk.id()) && !map.isGone(locationOf(disk)))
                .count();
        return staying == 0 ? copies(map) : (int) Math.min(copies(map), staying);
    }

    /**
     * The draining disks that no volume uses any more. Only these lose their copies: a drain needs no approval and may never end, so it
     * must not reduce the spread of the copies earlier.
     */
    static Set<DiskId> drained(ClusterMap map) {
        Set<DiskId> drained =
                map.disks().keySet().stream().filter(map::isDraining).collect(Collectors.toCollection(HashSet::new));
        if (!drained.isEmpty()) {
            map.volumes().values().stream().flatMap(Volume::usedDisks).forEach(drained::remove);
        }
        return drained;
    }

    static boolean answers(ClusterMap map, Disk disk) {
        return map.answers(locationOf(disk));
    }

    private static Member.Location locationOf(Disk disk) {
        return new Member.Location(disk.node(), disk.id());
    }

    private static String hostOf(ClusterMap map, Disk disk) {
        return Host.locationOf(Objects.requireNonNull(map.nodes().get(disk.node())));
    }

    /** The site, rack, host and drive. */
    private static List<String> domains(ClusterMap map, Disk disk) {
        String host = hostOf(map, disk);
        return List.of(
                "site " + host.replaceFirst("/.*", ""),
                "rack " + host.replaceFirst("/[^/]*$", ""),
                "host " + host,
                "drive " + host + " " + (disk.drive().isEmpty() ? disk.id() : disk.drive()));
    }
}
