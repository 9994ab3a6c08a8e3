package io.coffer.gateway.feature.inspect.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.trace.Timing.Phase;
import io.coffer.gateway.feature.inspect.ProcessView.ProcessorUse;
import io.coffer.gateway.feature.inspect.load.Bottleneck.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Four hosts with two disks each, as the gateway on the first sees them. Its slow requests have taken 100 seconds. */
final class DiagnosisTest {
    private static final int HOSTS = 4;

    private final Map<DiskId, LoadRow> calls = new HashMap<>();
    private final Map<DiskId, Long> access = new HashMap<>();
    private final Map<NodeId, ProcessorUse> processors = new HashMap<>();
    private long bytes = 1 << 20;

    DiagnosisTest() {
        for (int host = 1; host <= HOSTS; host++) {
            use(host, 0.2, 0.1);
            disk(host, 1, 20, 8_000);
            disk(host, 2, 20, 8_000);
        }
    }

    private static NodeId node(int host) {
        return new NodeId(new UUID(1, host));
    }

    private static DiskId disk(int host, int number) {
        return new DiskId(new UUID(host, number));
    }

    private void disk(int host, int number, double meanMillis, long accessMicros) {
        calls.put(disk(host, number), new LoadRow("", "", 50, 0, 0, meanMillis, ""));
        access.put(disk(host, number), accessMicros);
    }

    private void allDisks(double meanMillis, long accessMicros) {
        for (int host = 1; host <= HOSTS; host++) {
            disk(host, 1, meanMillis, accessMicros);
            disk(host, 2, meanMillis, accessMicros);
        }
    }

    private void use(int host, double busy, double own) {
        processors.put(node(host), new ProcessorUse("machine " + host, "process " + host, busy, own));
    }

    private Optional<Bottleneck> causeOfWaitsFor(Phase phase) {
        List<Node> nodes = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        for (int host = 1; host <= HOSTS; host++) {
            nodes.add(new Node(node(host), "site/rack/store-" + host, ""));
            for (int number = 1; number <= 2; number++) {
                disks.add(new Disk(disk(host, number), node(host), "/disks/" + number, Disk.State.HEALTHY, 100, 50));
            }
        }
        ClusterMap map =
                ClusterMap.of(1, nodes, disks, List.of(), List.of(new MetadataGroup(GroupId.SYSTEM, List.of(node(1)))));
        Map<Phase, Long> slow = Map.of(phase, 100_000_000_000L, Phase.ADMISSION, 900_000_000_000L);
        return new Diagnosis(
                        new SlowRequests.Minute(50, bytes, slow),
                        map,
                        calls,
                        access,
                        processors,
                        node(1),
                        "192.0.2.7",
                        "lab")
                .bottleneck();
    }

    @Test
    void aDiskIsNamedIfItsOwnNodeFindsItSlow() {
        disk(3, 2, 1500, 900_000);
        assertThat(causeOfWaitsFor(Phase.DISKS))
                .isEqualTo(Bottleneck.of(Kind.DISK, disk(3, 2).toString()));
    }

    @Test
    void aLinkIsNamedIfAllDisksOfAHostAreSlowOnlyFromAfar() {
        disk(3, 1, 1400, 8_000);
        disk(3, 2, 1500, 8_000);
        assertThat(causeOfWaitsFor(Phase.DISKS)).isEqualTo(Bottleneck.of(Kind.LINK, "store-3"));

        use(3, 1, 0.05);
        assertThat(causeOfWaitsFor(Phase.DISKS)).isEqualTo(Bottleneck.of(Kind.PROCESSORS, "store-3"));
    }

    @Test
    void theOwnLinkIsNamedIfAllOtherHostsAreSlow() {
        allDisks(1500, 8_000);
        disk(1, 1, 20, 8_000);
        disk(1, 2, 20, 8_000);
        assertThat(causeOfWaitsFor(Phase.DISKS)).isEqualTo(Bottleneck.of(Kind.LINK, "store-1"));
    }

    @Test
    void aStoreWithLittleLoadBlamesThePartyForWhichItWaits() {
        assertThat(causeOfWaitsFor(Phase.METADATA)).isEqualTo(Bottleneck.of(Kind.METADATA, ""));
        assertThat(causeOfWaitsFor(Phase.CLIENT)).isEqualTo(Bottleneck.of(Kind.CLIENT, "192.0.2.7"));
        assertThat(causeOfWaitsFor(Phase.LIMIT)).isEqualTo(Bottleneck.of(Kind.LIMIT, "lab"));
        assertThat(causeOfWaitsFor(Phase.TIER)).isEqualTo(Bottleneck.of(Kind.TIER, ""));
        allDisks(1500, 400_000);
        assertThat(causeOfWaitsFor(Phase.DISKS)).isEqualTo(Bottleneck.of(Kind.ALL_DISKS, ""));
    }

    @Test
    void fullLoadBlamesNothing() {
        allDisks(1500, 60_000);
        bytes = 60L << 30;
        for (Phase phase : List.of(Phase.CLIENT, Phase.METADATA, Phase.DISKS, Phase.GATEWAY)) {
            assertThat(causeOfWaitsFor(phase)).as("%s", phase).isEmpty();
        }
    }

    @Test
    void aSlowClientIsNamedOnABusyMachineToo() {
        use(1, 1, 0.02);
        assertThat(causeOfWaitsFor(Phase.CLIENT)).isEqualTo(Bottleneck.of(Kind.CLIENT, "192.0.2.7"));
    }

    @Test
    void processesThatShareAMachineDoNotStarveOneAnother() {
        for (int host = 1; host <= HOSTS; host++) {
            processors.put(node(host), new ProcessorUse("one machine", "process " + host, 1, 0.2));
        }
        assertThat(causeOfWaitsFor(Phase.GATEWAY)).isEmpty();

        processors.replaceAll((_, use) -> new ProcessorUse(use.machine(), use.process(), 1, 0.03));
        assertThat(causeOfWaitsFor(Phase.GATEWAY)).isEqualTo(Bottleneck.of(Kind.PROCESSORS, "store-1"));
    }
}
