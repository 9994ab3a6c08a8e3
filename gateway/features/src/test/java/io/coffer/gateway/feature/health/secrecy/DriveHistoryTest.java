package io.coffer.gateway.feature.health.secrecy;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.suite.ProcessorTime;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class DriveHistoryTest {
    private static final int DISKS_OF_HOST = 4;
    private static final Plaintext NEVER = new Plaintext(EncryptionProgress.NOT_NEEDED, PlaintextTraces.NONE);

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(System::currentTimeMillis).upgraded();

    private final DriveHistory history = new DriveHistory(
            new MetadataService(group, InstantSource.system(), Random::new, Duration.ofMinutes(1)),
            node -> Optional.of(report(node)));

    private static List<DiskId> disksOf(NodeId node) {
        return IntStream.range(0, DISKS_OF_HOST)
                .mapToObj(i -> new DiskId(new UUID(node.value().getLeastSignificantBits(), i + 1)))
                .toList();
    }

    private static DriveReport report(NodeId node) {
        return new DriveReport(
                "machine of " + node,
                disksOf(node).stream()
                        .map(disk -> new DriveReport.Directory(
                                disk.toString(), "/d", 1, List.of(), List.of(disk.toString()), ""))
                        .toList());
    }

    private static ClusterMap cluster(int hosts) {
        List<Node> nodes = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        for (int host = 1; host <= hosts; host++) {
            NodeId node = new NodeId(new UUID(1, host));
            nodes.add(new Node(node, "site/rack/host-" + host, ""));
            disksOf(node).forEach(disk -> disks.add(new Disk(disk, node, "/d", Disk.State.HEALTHY, 1000, 900)));
        }
        return ClusterMap.of(1, nodes, disks, List.of());
    }

    @Test
    void aHostCostsAboutTheSameInALargeCluster() throws Exception {
        ClusterMap large = cluster(2000);
        ClusterMap small = cluster(20);
        long ofRecording = ProcessorTime.of(3, _ -> record(large, 1));
        assertThat(ofRecording).isLessThan(4 * ProcessorTime.of(3, _ -> record(small, 100)));
        long ofReading = ProcessorTime.of(3, _ -> read(large, 1));
        assertThat(ofReading).isLessThan(4 * ProcessorTime.of(3, _ -> read(small, 100)));
    }

    private void record(ClusterMap map, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            assertThat(history.record(map, NEVER, Map.of(), 1)).isTrue();
        }
    }

    private void read(ClusterMap map, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            assertThat(history.all(map)).hasSize(map.disks().size());
        }
    }
}
