package io.coffer.deploy.recovery;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes the dataservers and disks that have not returned out of restored metadata, so that repair does not wait for them.
 *
 * @param before the map of the backup
 * @param present the dataservers that answer, with their disks
 * @param admitted the dataservers of reinstalled hosts by their names, also those that have not started
 */
record MissingHardware(ClusterMap before, Map<Node, List<DiskStatus>> present, Map<String, NodeId> admitted) {
    private Set<DiskId> found() {
        return present.values().stream()
                .flatMap(List::stream)
                .map(DiskStatus::disk)
                .collect(Collectors.toSet());
    }

    /** The former dataservers whose names or disks now belong to other dataservers. */
    private Set<NodeId> replaced() {
        Map<String, NodeId> successors = new HashMap<>(admitted);
        present.keySet().forEach(node -> successors.put(node.name(), node.id()));
        Set<NodeId> former = new LinkedHashSet<>();
        found().stream()
                .flatMap(disk -> Stream.ofNullable(before.disks().get(disk)))
                .forEach(disk -> former.add(disk.node()));
        before.nodes().values().stream()
                .filter(node -> successors.containsKey(node.name()))
                .forEach(node -> former.add(node.id()));
        former.removeAll(successors.values());
        return former;
    }

    /** The hosts with a gateway and without a dataserver, for which no recovery waits. */
    List<String> gatewayHosts() {
        return Host.allOf(before).stream()
                .filter(host -> host.nodes().stream().anyMatch(node -> node.role() == Node.Role.GATEWAY)
                        && host.nodes().stream().noneMatch(node -> node.role() == Node.Role.DATASERVER))
                .map(Host::name)
                .toList();
    }

    /**
     * Does the work of {@code node lost} and {@code disk lost}. Absent hosts count as down, so that they can come at once, and keep their disks.
     *
     * @param isWhole whether every object can be read without the missing disks; otherwise none is given up
     * @return the number of missing disks that the cluster still waits for
     */
    int dismiss(RestoredMetadata states, boolean isWhole) throws RefusedException {
        Set<NodeId> replaced = replaced();
        for (NodeId node : replaced) {
            states.apply(new NodeCommand.SetNodeState(node, Node.State.LOST));
            states.apply(new NodeCommand.SetDeparture(List.of(node), Node.Departure.LEAVING));
        }
        Set<NodeId> here = present.keySet().stream().map(Node::id).collect(Collectors.toSet());
        for (Node node : before.nodes().values()) {
            if (node.role() == Node.Role.DATASERVER
                    && node.state() == Node.State.UP
                    && !here.contains(node.id())
                    && !replaced.contains(node.id())) {
                states.apply(new NodeCommand.SetNodeState(node.id(), Node.State.DOWN));
            }
        }
        Set<DiskId> found = found();
        int awaited = 0;
        for (Disk disk : before.disks().values()) {
            if (found.contains(disk.id()) || disk.path().isEmpty()) {
                continue;
            }
            if (isWhole && (replaced.contains(disk.node()) || admitted.containsValue(disk.node()))) {
                states.apply(new NodeCommand.RegisterDisk(
                        new Disk(disk.id(), disk.node(), "", Disk.State.FAILED, disk.totalBytes(), disk.freeBytes()),
                        0));
            } else {
                awaited++;
            }
        }
        return awaited;
    }
}
