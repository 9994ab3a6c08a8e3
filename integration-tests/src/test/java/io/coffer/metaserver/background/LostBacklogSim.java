package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.VolumeLoss;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.suite.Suite;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The only synchronous site is destroyed while the other one has a backlog. That loses data, so the checks of {@link Invariants} do not apply. */
@ExtendWith(InSimulatedTime.class)
@Tag(Suite.STORAGE)
final class LostBacklogSim {
    @ParameterizedTest
    @ValueSource(strings = {"a:3,b:2:async", "a:ec-2+2,b:ec-2+2:async"})
    void whatHasArrivedStaysReadableAndIsRebuilt(String scheme) {
        ProtectionPolicy standard = ProtectionPolicy.of(ProtectionScheme.parseWithSites(scheme));
        ProtectionPolicy policy =
                new ProtectionPolicy("simulated", standard.large(), standard.small(), 300, null, standard.sites());
        try (RepairRun run = new RepairRun(0, policy, Flaw.NONE)) {
            SimulatedCluster cluster = run.cluster;
            SimulatedGateway gateway = run.gateways.getLast();
            IntStream.range(0, 20).forEach(_ -> gateway.write(1001));
            assertThat(run.calm()).isTrue();
            List<String> arrived = cluster.ledger.keys();
            IntStream.range(0, 40).forEach(_ -> gateway.write(1001));
            // One member has fetched its chunks, which is too little for a code.
            cluster.nodes.stream()
                    .filter(node -> node.site().equals("b"))
                    .limit(1)
                    .forEach(node -> {
                        node.follow();
                        node.repairAll();
                    });
            List<Disk> destroyed = cluster.metadata.map().disks().values().stream()
                    .filter(disk -> cluster.metadata.map().site(disk.node()).equals("a"))
                    .toList();

            cluster.nodes.stream()
                    .filter(node -> node.site().equals("a"))
                    .toList()
                    .forEach(run.losses::replace);
            repair(run, arrived);
            assertThat(cluster.isHealthy())
                    .as("the destroyed disks may still return with the backlog")
                    .isFalse();

            destroyed.forEach(disk -> cluster.metadata.execute(
                    new NodeCommand.RegisterDisk(new Disk(disk.id(), disk.node(), "", Disk.State.FAILED, 0, 0), 0)));
            repair(run, arrived);
            assertThat(cluster.isHealthy()).isTrue();

            cluster.nodes.forEach(node -> node.cutOff = node.site().equals("b"));
            arrived.forEach(key -> gateway.read(key, true));
        }
    }

    private static void repair(RepairRun run, List<String> arrived) {
        for (int round = 0; round < 20; round++) {
            ClusterMap map = run.cluster.metadata.map();
            assertThat(map.volumes().values()).noneMatch(volume -> VolumeLoss.isBeyondRepair(map, volume));
            run.network.time.advance(Duration.ofMinutes(1));
            run.repairRound();
        }
        arrived.forEach(key -> run.gateways.getLast().read(key, true));
    }
}
