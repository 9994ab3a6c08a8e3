package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.placement.MemberSizes;
import io.coffer.common.placement.VolumePlan;
import io.coffer.common.repair.RepairCapacity;
import io.coffer.common.sim.Simulation;
import io.coffer.common.suite.Suite;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.repair.RepairQueue;
import io.coffer.dataserver.repair.RepairStep;
import io.coffer.gateway.feature.durability.ProtectionPlan;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.volume.DiskStatuses;
import io.coffer.metaserver.background.volume.MemberReplacer;
import io.coffer.metaserver.memory.LedGroups;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A full disk of 20 TB fails, and the real placement and repair rebuild it in simulated time, which must agree with the protection plan. Bytes and
 * time are scaled down. The disks have the rate that the plan assumes, and the network and the processors take no time.
 */
@Tag(Suite.STORAGE)
final class RebuildTimeSim {
    private static final long DISK_BYTES = 20_000_000_000_000L;
    private static final long DISK_RATE = (long) RepairCapacity.DISK_MIB_PER_SECOND << 20;
    private static final long REAL_CHUNK_BYTES =
            DISK_BYTES / MemberSizes.MEMBERS_PER_DISK / TimedChunks.CHUNKS_PER_MEMBER;

    private final Simulation simulation = new Simulation(1);

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(simulation).upgraded();

    private final Map<NodeId, RepairEngine.Pace> paces = new LinkedHashMap<>();
    private ClusterMap map = ClusterMap.EMPTY;
    private boolean running = true;

    @ParameterizedTest
    @CsvSource({
        "ec-4+2, 16, 200, 0, 8",
        "ec-8+3, 16, 200, 0, 8",
        "replica-3, 16, 200, 0, 8",
        "ec-4+2, 8, 32, 50, 60",
        "ec-4+2, 3, 24, 0, 48"
    })
    void aRebuildTakesThePlannedTime(String scheme, int nodes, int disks, long configuredMib, int maxHours) {
        addHardware(nodes, disks, configuredMib << 20);
        DiskId lost = fillUntilADiskIsFull(VolumeKind.parse(scheme));
        DiskStatuses statuses = this::statuses;
        long planned = ProtectionPlan.of(
                        map,
                        new MemberSizes(statuses.all(map)),
                        ProtectionPolicy.builtIn(scheme).orElseThrow(),
                        scheme)
                .outlook()
                .orElseThrow()
                .rebuildSeconds();
        // The run takes at most six simulated minutes, so that polling neither costs much nor adds much.
        long speedup = 10L * maxHours;
        TimedChunks chunks = new TimedChunks(simulation, map, REAL_CHUNK_BYTES * 1_000_000_000 / DISK_RATE / speedup);

        simulation.run(_ -> {
            paces.keySet().forEach(node -> startRepair(node, chunks, speedup));
            metadata.execute(new NodeCommand.ReportDisk(lost, Disk.State.FAILED, DISK_BYTES, 0, 0));
            replaceUntilHealthy(2 * planned / speedup);
            double taken = simulation.nanos() / 1e9 * speedup;
            running = false;
            simulation.sleep(Duration.ofMinutes(1));

            System.out.printf(
                    Locale.ROOT,
                    "%s on %d disks: planned %.2f h, took %.2f h, used %d disks%n",
                    scheme,
                    disks,
                    planned / 3600.0,
                    taken / 3600,
                    chunks.usedDisks());
            assertThat(chunks.writtenChunks()).isEqualTo(MemberSizes.MEMBERS_PER_DISK * TimedChunks.CHUNKS_PER_MEMBER);
            assertThat(taken / planned).isBetween(0.8, 1.2);
            assertThat(Math.max(taken, (double) planned)).isLessThan(maxHours * 3600.0);
        });
    }

    private void addHardware(int nodes, int disks, long bandwidth) {
        metadata.execute(new ClusterCommand.InitializeCluster(new ClusterId(new UUID(3, 1))));
        for (int number = 0; number < nodes; number++) {
            Node node = new Node(new NodeId(new UUID(1, number)), "site/rack/host" + number, "");
            metadata.given().node(node);
            int own = Math.ceilDiv(disks - number, nodes);
            for (int disk = 0; disk < own; disk++) {
                metadata.given()
                        .disk(new Disk(
                                new DiskId(new UUID(2, simulation.random().nextLong())),
                                node.id(),
                                "/d" + disk,
                                Disk.State.HEALTHY,
                                DISK_BYTES,
                                DISK_BYTES / 2));
            }
            paces.put(node.id(), RepairEngine.Pace.forDisks(own, bandwidth, Duration.ofDays(365), 5));
        }
    }

    private List<DiskStatus> statuses(Node node) {
        RepairReport report =
                new RepairReport(0, 0, List.of(), false, paces.get(node.id()).bytesPerSecond());
        return map.disks().values().stream()
                .filter(disk -> disk.node().equals(node.id()))
                .map(disk -> TestValues.diskStatus(disk.id(), "", disk.state(), DISK_BYTES, disk.freeBytes(), 0, 1, "")
                        .withRepair(report))
                .toList();
    }

    /** Volumes close one at a time, the oldest first, which leaves placement the least choice. */
    private DiskId fillUntilADiskIsFull(VolumeKind kind) {
        map = metadata.map();
        Set<VolumeId> closing = Set.of();
        for (long oldest = 1; ; oldest++) {
            for (Volume volume : VolumePlan.missing(map, kind, closing, List.of(), Integer.MAX_VALUE)) {
                metadata.execute(new VolumeCommand.CreateVolume(volume));
                map = metadata.map();
                for (DiskId disk : volume.disks()) {
                    if (map.volumesOn(disk).size() == MemberSizes.MEMBERS_PER_DISK) {
                        return disk;
                    }
                }
            }
            closing.forEach(id -> metadata.execute(
                    new VolumeCommand.UpdateVolume(map.volumes().get(id).with(Volume.State.CLOSED), 1)));
            map = metadata.map();
            closing = Set.of(new VolumeId(oldest));
        }
    }

    private void startRepair(NodeId node, TimedChunks chunks, long speedup) {
        RepairEngine.Pace real = paces.get(node);
        RepairEngine engine = new RepairEngine(
                new RepairEngine.Environment(
                        node,
                        chunks,
                        _ -> Optional.of(chunks),
                        () -> map,
                        new SystemGroup(metadata, simulation, simulation.random()),
                        copy -> simulation.start("copy", copy),
                        simulation,
                        simulation,
                        simulation.random()),
                new RepairEngine.Pace(
                        real.bytesPerSecond() * speedup * TimedChunks.CHUNK_BYTES / REAL_CHUNK_BYTES,
                        real.crossCheckPeriod(),
                        real.movePercent(),
                        real.workers(),
                        TimedChunks.CHUNK_BYTES,
                        real.sharesDisks()),
                new RepairQueue(simulation));
        for (RepairStep worker : engine.steps().subList(0, real.workers())) {
            simulation.start("repair", () -> {
                try {
                    while (running) {
                        simulation.sleep(worker.step());
                    }
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
            });
        }
    }

    private void replaceUntilHealthy(long maxSeconds) throws InterruptedException {
        MemberReplacer replacer = new MemberReplacer(
                new Calls(metadata, simulation, simulation.random()), LedGroups.of(), this::statuses, simulation);
        do {
            try {
                while (replacer.run() == Step.Progress.MORE) {}
            } catch (MetadataUnavailableException | RefusedException e) {
                throw new AssertionError(e);
            }
            map = metadata.map();
            simulation.sleep(Duration.ofSeconds(1));
        } while (!RepairStatus.of(metadata.map()).isHealthy() && simulation.nanos() / 1e9 < maxSeconds);
    }
}
