package io.coffer.gateway.feature.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.placement.MemberSizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page about durability has the figures and the assumptions of the model. A failure prints the rows that the page should have. */
final class DurabilityPageTest {
    private static final Path PAGE = Path.of("../../docs/concepts/durability.md");
    private static final int HOSTS = 16;
    private static final int DISKS_PER_HOST = 4;
    private static final long DISK_BYTES = 16L << 40;

    @Test
    void thePageHasWhatTheModelComputesForItsCluster() throws IOException {
        String rows = Stream.of(
                        "replica-1", "replica-2", "replica-3", "replica-4", "ec-2+1", "ec-4+2", "ec-6+2", "ec-8+3")
                .map(DurabilityPageTest::row)
                .collect(Collectors.joining("\n"));
        assertThat(Files.readString(PAGE)).as("%s", rows).contains(rows);
    }

    @Test
    void thePageStatesTheAssumptionsOfTheModel() throws IOException {
        assertThat(Files.readString(PAGE).replaceAll("\\s+", " ")).contains(Durability.ASSUMPTIONS);
    }

    private static String row(String scheme) {
        Durability withFive = durability(scheme, 5);
        return String.format(
                Locale.ROOT,
                "| `%s` | %.0f h | %s | %s | %s |",
                scheme,
                withFive.rebuild().toMinutes() / 60.0,
                figure(withFive.annualLossOfChunks()),
                figure(durability(scheme, 3).annualLoss()),
                figure(withFive.annualLoss()));
    }

    private static String figure(double annualLoss) {
        return String.format(Locale.ROOT, "%.1e (%d)", annualLoss, (int) -Math.log10(annualLoss));
    }

    private static Durability durability(String scheme, int metaservers) {
        ProtectionPolicy policy = ProtectionPolicy.of(ProtectionScheme.parse(scheme));
        return Durability.of(
                new Layout(cluster(metaservers), List.of(), policy, scheme), MemberSizes.UNKNOWN, policy, true);
    }

    private static ClusterMap cluster(int metaservers) {
        List<Node> nodes = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        List<NodeId> members = new ArrayList<>();
        for (int host = 0; host < HOSTS; host++) {
            String location = "site/rack/host" + host;
            Node node = new Node(new NodeId(new UUID(1, host)), location, "");
            nodes.add(node);
            for (int i = 0; i < DISKS_PER_HOST; i++) {
                DiskId id = new DiskId(new UUID(2, disks.size()));
                disks.add(new Disk(id, node.id(), "/d" + i, Disk.State.HEALTHY, DISK_BYTES, DISK_BYTES / 2));
            }
            if (host < metaservers) {
                NodeId id = new NodeId(new UUID(3, host));
                members.add(id);
                nodes.add(new Node(id, Node.Role.METASERVER, "m" + host, location, "h:1", "h:2", Node.State.UP, false));
            }
        }
        return ClusterMap.of(
                1, nodes, disks, List.of(), List.of(new MetadataGroup(GroupId.SYSTEM, members.subList(0, 3))));
    }
}
