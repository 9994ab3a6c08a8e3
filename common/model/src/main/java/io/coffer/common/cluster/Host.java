package io.coffer.common.cluster;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A machine of the cluster, which consists of all nodes with the same location.
 *
 * @param name the last part of the location, or the whole location if another host has the same last part
 * @param nodes in the order of their labels
 * @param disks in the order of their paths
 */
public record Host(String name, String location, List<Node> nodes, List<Disk> disks) {
    /** The hosts of a cluster, in the order of their locations. */
    public static List<Host> allOf(ClusterMap map) {
        Map<String, List<Node>> located = map.nodes().values().stream()
                .sorted(Comparator.comparing(Node::label))
                .collect(Collectors.groupingBy(Host::locationOf, TreeMap::new, Collectors.toList()));
        Map<String, List<Disk>> disks = map.disks().values().stream()
                .filter(disk -> map.nodes().containsKey(disk.node()))
                .sorted(Comparator.comparing(Disk::path))
                .collect(Collectors.groupingBy(
                        disk -> locationOf(Objects.requireNonNull(map.nodes().get(disk.node())))));
        Map<String, String> names = names(located.keySet());
        return located.entrySet().stream()
                .map(entry -> {
                    String location = entry.getKey();
                    return new Host(
                            names.getOrDefault(location, location),
                            location,
                            List.copyOf(entry.getValue()),
                            List.copyOf(disks.getOrDefault(location, List.of())));
                })
                .toList();
    }

    /** The names of all hosts of a cluster, by their locations. */
    public static Map<String, String> names(Set<String> locations) {
        Map<String, Integer> uses = new HashMap<>();
        locations.forEach(location -> uses.merge(lastPart(location), 1, Integer::sum));
        return locations.stream().collect(Collectors.toMap(location -> location, location -> {
            String last = lastPart(location);
            return last.isEmpty() || uses.getOrDefault(last, 1) > 1 ? location : last;
        }));
    }

    /** Whether it runs a gateway, and no other host runs one that clients can rely on. */
    public boolean hasLastGateway(ClusterMap map) {
        return nodes.stream().anyMatch(Host::servesClients)
                && map.nodes().values().stream()
                        .noneMatch(node -> servesClients(node)
                                && !nodes.contains(node)
                                && !node.isInMaintenance()
                                && node.departure() != Node.Departure.LEAVING);
    }

    private static boolean servesClients(Node node) {
        return node.role() == Node.Role.GATEWAY && node.state() == Node.State.UP;
    }

    /** The location of the host that runs a node. */
    public static String locationOf(Node node) {
        return FailureDomains.name(FailureDomain.HOST, node);
    }

    private static String lastPart(String location) {
        return location.substring(location.lastIndexOf('/') + 1);
    }
}
