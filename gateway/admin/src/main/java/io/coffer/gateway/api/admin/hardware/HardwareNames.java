package io.coffer.gateway.api.admin.hardware;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.id.NodeId;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.HardwareInventory;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the host, node or disk that an operator names. Thread-safe. */
public final class HardwareNames {
    private final HardwareInventory hardware;

    HardwareNames(HardwareInventory hardware) {
        this.hardware = hardware;
    }

    /** Finds a host by its name, by its location or the end of that, or by the name or id of one of its nodes. */
    public static Host host(ClusterMap map, String named) throws AdminException {
        List<Host> found = hosts(map, named);
        if (found.isEmpty()) {
            throw new AdminException(
                    404, "NoSuchHost", "there is no host '" + named + "'; 'coffer admin host list' shows the names");
        }
        if (found.size() > 1) {
            throw AdminException.invalid("'" + named + "' fits several hosts; give one of "
                    + found.stream().map(Host::location).collect(Collectors.joining(", ")));
        }
        return found.getFirst();
    }

    /** Finds a node by its name or id. */
    static Node node(ClusterMap map, String named) throws AdminException {
        return map.nodes().values().stream()
                .filter(node ->
                        node.name().equals(named) || node.id().toString().equals(named))
                .findFirst()
                .orElseThrow(() -> new AdminException(
                        404,
                        "NoSuchNode",
                        "there is no node '" + named + "'; 'coffer admin node list' shows the names and ids"));
    }

    private static List<Host> hosts(ClusterMap map, String named) {
        return Host.allOf(map).stream()
                .filter(host -> !named.isEmpty() && ("/" + host.location()).endsWith("/" + named)
                        || host.nodes().stream().anyMatch(node -> isCalled(map, node, named)))
                .toList();
    }

    private static boolean isCalled(ClusterMap map, Node node, String named) {
        return node.id().toString().equals(named)
                || nameOrServer(map, node.id()).equals(named);
    }

    /** Finds a disk by its id, its serial number, its path, or {@code HOST:PATH}. A failed disk yields to its successor at the same path. */
    Disk disk(ClusterMap map, String named) throws AdminException, RequestException {
        return find(map, named, disk -> disk.state() != Disk.State.FAILED);
    }

    /** Like {@link #disk}, but the successor yields to the failed disk. */
    Disk failedDisk(ClusterMap map, String named) throws AdminException, RequestException {
        return find(map, named, disk -> disk.state() == Disk.State.FAILED);
    }

    boolean isSerialNumber(ClusterMap map, String named) throws RequestException {
        return !withSerial(map, named).isEmpty();
    }

    private Disk find(ClusterMap map, String named, Predicate<Disk> preferred) throws AdminException, RequestException {
        List<Disk> found = where(map, disk -> disk.id().toString().equals(named));
        if (found.isEmpty()) {
            found = atPath(map, named);
        }
        if (found.isEmpty()) {
            found = withSerial(map, named);
        }
        if (found.isEmpty()) {
            throw new AdminException(
                    404,
                    "NoSuchDisk",
                    "there is no disk '" + named
                            + "': give HOST:PATH, a serial number or an id from 'coffer admin disk list'");
        }
        List<Disk> best = found.stream().filter(preferred).toList();
        boolean sharePath = found.stream().map(Disk::node).distinct().count() == 1
                && found.stream().map(Disk::path).distinct().count() == 1;
        if (sharePath && best.size() == 1) {
            return best.getFirst();
        }
        if (found.size() > 1) {
            throw AdminException.invalid("'" + named + "' fits " + found.size() + " disks; give one of "
                    + found.stream()
                            .map(disk -> sharePath || disk.path().isEmpty()
                                    ? disk.id().toString()
                                    : nameOrServer(map, disk.node()) + ":" + disk.path())
                            .sorted()
                            .collect(Collectors.joining(", ")));
        }
        return found.getFirst();
    }

    private static List<Disk> atPath(ClusterMap map, String named) {
        String plain = named.replaceFirst("(?<!/)/++$", "");
        int colon = plain.startsWith("/") ? -1 : plain.indexOf(':');
        String path = plain.substring(colon + 1);
        // A single-node deployment keeps its chunks in the subdirectory "disk" of each configured path.
        List<Disk> found = where(
                map,
                disk -> !path.isEmpty()
                        && (disk.path().equals(path) || disk.path().equals(path + "/disk")));
        if (colon < 0) {
            return found;
        }
        String owner = plain.substring(0, colon);
        List<Disk> ofNode = found.stream()
                .filter(disk -> map.label(disk.node()).equals(owner))
                .toList();
        return ofNode.isEmpty()
                ? hosts(map, owner).stream()
                        .flatMap(host -> host.disks().stream())
                        .filter(found::contains)
                        .toList()
                : ofNode;
    }

    private List<Disk> withSerial(ClusterMap map, String serial) throws RequestException {
        Map<NodeId, HardwareReport> reports = hardware.survey(map, _ -> true);
        return where(
                map,
                disk -> !serial.isEmpty()
                        && reports.getOrDefault(disk.node(), HardwareReport.NONE)
                                .disks()
                                .getOrDefault(disk.id(), Drive.UNKNOWN)
                                .serial()
                                .equals(serial));
    }

    private static List<Disk> where(ClusterMap map, Predicate<Disk> test) {
        return map.disks().values().stream().filter(test).toList();
    }

    /** A single-node deployment has no name on the map, and commands call it {@code server}. */
    static String nameOrServer(ClusterMap map, NodeId id) {
        Node node = map.nodes().get(id);
        return node != null && node.name().isEmpty() && map.nodes().size() == 1 ? "server" : map.label(id);
    }
}
