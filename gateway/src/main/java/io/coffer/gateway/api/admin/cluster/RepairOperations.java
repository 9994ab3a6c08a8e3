package io.coffer.gateway.api.admin.cluster;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.repair.RepairOutlook;
import io.coffer.common.repair.StandInBacklog;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Repair in the admin interface: gathers what the map, the dataservers and the bucket groups know about it. Thread-safe. */
final class RepairOperations {
    /** How long the dataservers are waited for, all at once. */
    private static final long WAIT_SECONDS = 3;

    private final AdminParts parts;
    private final MetadataService metadata;

    RepairOperations(AdminParts parts) {
        this.parts = parts;
        this.metadata = parts.metadata();
    }

    RepairJson status(AdminRequest request) throws RefusedException, RequestException {
        ClusterMap map = metadata.query(new ClusterQuery.GetClusterMap()).map();
        return RepairJson.of(
                map,
                outlook(parts, map, standIns(metadata, map, metadata.silent(map.bucketGroups()))),
                parts.clock().millis());
    }

    /** Asks the dataservers, because the cluster map does not show single chunks that are damaged or missing. */
    static RepairOutlook outlook(AdminParts parts, ClusterMap map, StandInBacklog standIns) {
        Answers answers = ask(parts, map);
        RepairOutlook outlook = RepairOutlook.of(map, answers.disks(), standIns);
        return answers.areComplete() ? outlook : outlook.withUnknownChunks(answers.silent());
    }

    /** @param silent dataservers that count as up and have members of volumes, but did not answer */
    private record Answers(List<DiskStatus> disks, List<Node> silent) {
        boolean areComplete() {
            return silent.isEmpty()
                    && disks.stream().noneMatch(disk -> disk.repair().counting());
        }
    }

    private static Answers ask(AdminParts parts, ClusterMap map) {
        Map<Node, CompletableFuture<Optional<List<DiskStatus>>>> asked = new LinkedHashMap<>();
        map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.DATASERVER && node.state() == Node.State.UP)
                .sorted(Comparator.comparing(Node::label))
                .forEach(node -> asked.put(
                        node,
                        CompletableFuture.supplyAsync(() -> parts.disks().apply(node.id()), Thread::startVirtualThread)
                                .completeOnTimeout(Optional.empty(), WAIT_SECONDS, TimeUnit.SECONDS)));
        List<DiskStatus> disks = new ArrayList<>();
        List<Node> silent = new ArrayList<>();
        asked.forEach((node, answer) -> answer.join().ifPresentOrElse(disks::addAll, () -> silent.add(node)));
        silent.removeIf(node -> !hasMembers(map, node));
        return new Answers(disks, silent);
    }

    private static boolean hasMembers(ClusterMap map, Node node) {
        return map.volumes().values().stream()
                .flatMap(volume -> volume.members().stream())
                .anyMatch(member -> member.node().equals(node.id()));
    }

    /** Counts the stand-ins. A group that fails to answer counts as silent: an operator needs the status most when something is broken. */
    static StandInBacklog standIns(MetadataService metadata, ClusterMap map, Set<GroupId> silent)
            throws RefusedException, RequestException {
        StandInBacklog standIns = StandInBacklog.NONE;
        if (metadata.hasReached(KnownVersions.ERASURE_CODES)) {
            for (GroupId group : map.bucketGroups()) {
                try {
                    standIns = silent.contains(group)
                            ? standIns.plusSilentGroup()
                            : standIns.plus(metadata.query(group, new ListStandIns(null, 0)));
                } catch (RequestException e) {
                    standIns = standIns.plusSilentGroup();
                }
            }
        }
        return standIns;
    }
}
