package io.coffer.gateway.feature.renewal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.suite.ProcessorTime;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RenewalProgressTest {
    @Test
    void aHostCostsAboutTheSameInALargeCluster() throws Exception {
        long large = costOfLooks(2000, 1);
        assertThat(large).isLessThan(8 * costOfLooks(20, 100));
    }

    private static long costOfLooks(int hosts, int looks) throws Exception {
        List<Node> nodes = IntStream.range(0, hosts)
                .mapToObj(i -> new Node(new NodeId(new UUID(2, i)), "site/rack/host-" + i, ""))
                .toList();
        ClusterMap map = ClusterMap.of(1, nodes, List.of(), List.of());
        List<Renewal.Member> members = nodes.stream()
                .map(node -> new Renewal.Member(node.id(), "", "", true))
                .toList();
        UUID id = new UUID(2, 0);
        Renewal renewal =
                new Renewal(id, Renewal.Scope.CLUSTER, new NodeId(id), "", members, RenewalStep.TRUST, "", 1, 1, 0);
        return ProcessorTime.of(5, _ -> {
            for (int i = 0; i < looks; i++) {
                assertThat(new RenewalProgress(renewal, map).awaited()).hasSize(hosts);
            }
        });
    }
}
