package io.coffer.gateway.feature.health;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The hardware of the dataservers' hosts. Readings are asked for and never stored. The drive under each disk is stored, because an operator
 * needs it most when the disk or its node no longer answers. Thread-safe.
 */
public final class HardwareInventory {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /** How long the dataservers are waited for, all at once. */
    private static final long WAIT_SECONDS = 3;

    private final MetadataService metadata;
    private final ChunkStores stores;

    public HardwareInventory(MetadataService metadata, ChunkStores stores) {
        this.metadata = metadata;
        this.stores = stores;
    }

    /**
     * Returns a report for each dataserver. The stored drives stand in for those that a node does not report.
     *
     * @param asked the nodes to ask, if they are up
     */
    public Map<NodeId, HardwareReport> survey(ClusterMap map, Predicate<NodeId> asked) throws RequestException {
        Map<NodeId, HardwareReport> reports = ask(map, asked);
        Map<NodeId, List<DiskId>> disks = disksByNode(map);
        for (Map.Entry<NodeId, HardwareReport> node : reports.entrySet()) {
            HardwareReport report = node.getValue();
            List<DiskId> onMap = disks.getOrDefault(node.getKey(), List.of());
            if (!report.disks().keySet().containsAll(onMap)) {
                HardwareReport stored = storedOf(node.getKey()).read().value();
                node.setValue(report.withDisks(merged(stored, report, onMap)));
            }
        }
        return reports;
    }

    /** The stored serial numbers of the disks on the map. It asks no node. */
    public Map<DiskId, String> serials(ClusterMap map) throws RequestException {
        Map<DiskId, String> serials = new HashMap<>();
        survey(map, _ -> false)
                .values()
                .forEach(report -> report.disks().forEach((disk, drive) -> serials.put(disk, drive.serial())));
        return serials;
    }

    private Map<NodeId, HardwareReport> ask(ClusterMap map, Predicate<NodeId> asked) {
        Map<NodeId, CompletableFuture<HardwareReport>> answers = new HashMap<>();
        for (Node node : map.nodes().values()) {
            if (node.role() == Node.Role.DATASERVER) {
                answers.put(
                        node.id(),
                        node.state() == Node.State.UP && asked.test(node.id())
                                ? CompletableFuture.supplyAsync(() -> ask(node.id()), Thread::startVirtualThread)
                                        .completeOnTimeout(HardwareReport.NONE, WAIT_SECONDS, TimeUnit.SECONDS)
                                : CompletableFuture.completedFuture(HardwareReport.NONE));
            }
        }
        Map<NodeId, HardwareReport> reports = new HashMap<>();
        answers.forEach((node, answer) -> reports.put(node, answer.join()));
        return reports;
    }

    private HardwareReport ask(NodeId node) {
        try {
            Optional<ChunkStore> store = stores.of(node);
            return store.isPresent() ? store.get().hardware() : HardwareReport.NONE;
        } catch (ChunkException e) {
            return HardwareReport.NONE;
        }
    }

    /** @throws IOException with the reason for an operator */
    public void setLocateLed(NodeId node, String serial, boolean on) throws IOException {
        try {
            stores.of(node)
                    .orElseThrow(() -> new IOException("its node cannot be reached"))
                    .setLocateLed(serial, on);
        } catch (ChunkException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    public Job job() {
        return Job.every(JobKind.DRIVE_RECORDS, INTERVAL, this::recordDrives)
                .firstAfter(Duration.ofSeconds(5))
                .abandonedAfter(Duration.ZERO);
    }

    /** Writes only after a change. */
    public void recordDrives() throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Map<NodeId, List<DiskId>> disks = disksByNode(map);
        for (Map.Entry<NodeId, HardwareReport> node : ask(map, _ -> true).entrySet()) {
            if (!node.getValue().disks().isEmpty()) {
                storedOf(node.getKey())
                        .update(stored -> HardwareReport.NONE.withDisks(
                                merged(stored, node.getValue(), disks.getOrDefault(node.getKey(), List.of()))));
            }
        }
    }

    private static Map<DiskId, Drive> merged(HardwareReport stored, HardwareReport reported, List<DiskId> onMap) {
        Map<DiskId, Drive> drives = new HashMap<>(stored.disks());
        drives.putAll(reported.disks());
        drives.keySet().retainAll(onMap);
        return drives;
    }

    private static Map<NodeId, List<DiskId>> disksByNode(ClusterMap map) {
        return map.disks().values().stream()
                .collect(Collectors.groupingBy(Disk::node, Collectors.mapping(Disk::id, Collectors.toList())));
    }

    private NamedValue<HardwareReport, RequestException> storedOf(NodeId node) {
        return new NamedValue<>(
                metadata,
                ValueNames.DRIVES + node,
                HardwareReport.NONE,
                HardwareReport::decode,
                HardwareReport::encode);
    }
}
