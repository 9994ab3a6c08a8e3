package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand.ReportDisk;
import io.coffer.common.sim.Simulation;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.disk.DiskOptions;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The life of volumes whose copies or coded chunks are on several nodes: clients write, read and delete while disks fail, hang and lose their power, and while
 * one of them loses segment files, or comes back empty, as it was some time ago, or never. Whoever counts as complete must have all that was acknowledged, at any
 * time; and once the troubles are over, repair must make all members whole again.
 *
 * <p>A current member must have every acknowledged chunk in a file on its disk. A running process gets three minutes to notice a loss, because its
 * disk may hang.
 *
 * <p>Every volume must become healthy without a node that stays away. The exception is a volume in which another member may have lost chunks too,
 * through a bad sector at startup, a segment file that was cut off earlier, or two moves without becoming current. Unless enough members are current,
 * that volume may wait until the node returns, and must become healthy then.
 */
public final class ReplicaLife implements Simulation.Scenario, AutoCloseable {
    private static final int NODES = 4;

    /** Each leaves a node to spare. */
    private static final List<ProtectionScheme> SCHEMES = List.of(
            new ProtectionScheme.Replicated(2),
            new ProtectionScheme.Replicated(3),
            new ProtectionScheme.ErasureCoded(2, 1));

    private static final int VOLUMES = 3;
    private static final int CLIENTS = 3;
    private static final int MAX_PHASES = 3;
    private static final long MAX_THOUGHT_NANOS = 400_000_000;
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);

    /** Nothing takes longer, however slow the disks are. */
    private static final Duration PATIENCE = Duration.ofMinutes(20);

    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final Set<NodeId> withLostSegments = new HashSet<>();
    private final List<Thread> restarts = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private Simulation simulation;
    private final MemoryMetadata metadata = new MemoryMetadata(this::millis).upgraded();
    private Random random;
    private SimulatedPlacement placement;
    private CheckedVolumes volumes;

    /** Time that nobody saw: chunks are hours or days old, and no thread ran meanwhile. */
    private long skippedMillis;

    private boolean calm;
    private boolean over;

    /** Nodes that are being restarted, or stay away for now. */
    private final Set<NodeId> away = new HashSet<>();

    /** Older states of disks. */
    private final Map<NodeId, CrashableFileSystem> images = new HashMap<>();

    /** The one that may lose something for good; another one may when all is whole again. */
    private SimulatedNode victim;

    /** The one that doesn't come back. */
    private @Nullable NodeId lost;

    @Override
    public void run(Simulation chosen) throws InterruptedException {
        simulation = chosen;
        random = chosen.random();
        placement = new SimulatedPlacement(metadata);
        volumes = new CheckedVolumes(metadata, this::node, this::millis, random);
        found();
        Thread reports = start("reports", this::report);
        int phases = 1 + random.nextInt(MAX_PHASES);
        for (int phase = 0; phase < phases; phase++) {
            try {
                live();
                calmDown();
            } catch (IOException | RefusedException e) {
                throw new AssertionError(e);
            }
            skippedMillis += random.nextLong(Duration.ofHours(30).toMillis());
        }
        over = true;
        join(List.of(reports));
        for (SimulatedNode node : nodes) {
            node.stop();
        }
    }

    /** Called outside the simulation, because it may wait for real threads. */
    @Override
    public void close() {
        metadata.close();
    }

    private long millis() {
        return simulation.millis() + skippedMillis;
    }

    private Optional<ChunkStore> reach(NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().flatMap(SimulatedNode::reached);
    }

    private SimulatedNode node(NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    private void found() throws InterruptedException {
        int segmentBytes = (64 << 10) << random.nextInt(3);
        SimulatedNode.Surroundings surroundings = new SimulatedNode.Surroundings(
                simulation,
                this::millis,
                placement,
                this::reach,
                new DataServerOptions(
                        new DiskOptions(segmentBytes, 64 << 10, 0, 16 << 10, 16 << 10, 500),
                        4 << 20,
                        4 << 20,
                        new MaintenanceRates(64 << 20, Duration.ofSeconds(30), 64 << 20)),
                RepairEngine.Pace.forDisks(
                        1, 64 << 20, Duration.ofSeconds(60), RepairEngine.Pace.DEFAULT_MOVE_PERCENT));
        for (int number = 0; number < NODES; number++) {
            SimulatedNode node = new SimulatedNode(surroundings, number);
            nodes.add(node);
            node.start();
        }
        List<Disk> disks = nodes.stream()
                .flatMap(node -> placement.map().disks().values().stream()
                        .filter(disk -> disk.node().equals(node.id())))
                .toList();
        ProtectionScheme scheme = SCHEMES.get(random.nextInt(SCHEMES.size()));
        for (int number = 1; number <= VOLUMES; number++) {
            int first = number;
            List<Member> members = IntStream.range(0, scheme.width())
                    .mapToObj(index -> disks.get((first + index) % NODES))
                    .map(disk -> new Member(disk.node(), disk.id()))
                    .toList();
            metadata.given()
                    .volume(new Volume(new VolumeId(number), 1, scheme.toString(), scheme, Volume.State.OPEN, members));
        }
    }

    private void live() throws InterruptedException, IOException, RefusedException {
        calm = false;
        victim = nodes.get(random.nextInt(nodes.size()));
        boolean losing = random.nextBoolean();
        for (SimulatedNode node : nodes) {
            if (random.nextInt(3) == 0) {
                images.put(node.id(), node.disk().image());
            }
        }
        List<Thread> clients = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            clients.add(start("client " + client, this::work));
        }
        int troubles = 1 + random.nextInt(6);
        int loss = losing ? random.nextInt(troubles) : -1;
        for (int trouble = 0; trouble < troubles; trouble++) {
            simulation.sleep(Duration.ofMillis(random.nextInt(3000)));
            if (trouble == loss && away.add(victim.id())) {
                restarts.add(start("loss", this::lose));
            } else {
                misbehave(nodes.get(random.nextInt(nodes.size())), !losing);
            }
            volumes.checkCurrentMembers();
        }
        join(clients);
        volumes.checkCurrentMembers();
    }

    private void misbehave(SimulatedNode node, boolean mayDamage) {
        if (away.contains(node.id())) {
            return;
        }
        switch (random.nextInt(9)) {
            case 0, 1 -> node.disk().failReads(random.nextInt(20), 1 + random.nextInt(20));
            case 2, 3 -> {
                if (mayDamage) {
                    victim.disk().damage();
                }
            }
            case 4 -> node.disk().hang(Duration.ofMillis(random.nextInt(40_000)));
            case 5 -> node.disk().slow(random.nextBoolean());
            case 6 -> node.disk().failWrite();
            default -> {
                away.add(node.id());
                restarts.add(start("restart", () -> {
                    node.kill(random.nextBoolean());
                    simulation.sleep(Duration.ofMillis(random.nextInt(10_000)));
                    node.start();
                    away.remove(node.id());
                }));
            }
        }
    }

    /** Makes a disk lose its data, or appear to. */
    private void lose() throws InterruptedException, IOException, RefusedException {
        SimulatedNode node = victim;
        if (random.nextInt(3) == 0) {
            loseSegments(node);
            away.remove(node.id());
            return;
        }
        node.kill(random.nextBoolean());
        simulation.sleep(Duration.ofMillis(random.nextInt(10_000)));
        CrashableFileSystem old = images.get(node.id());
        switch (random.nextInt(4)) {
            case 0 -> {
                lost = node.id();
                return; // until all is whole without it
            }
            case 1 -> {
                if (old != null) {
                    node.disk().exchange(old);
                    images.remove(node.id());
                }
                node.start();
            }
            case 2 -> {
                CrashableFileSystem mounted = node.disk().unmount();
                node.start();
                simulation.sleep(Duration.ofMillis(random.nextInt(20_000)));
                requireBlank(node);
                node.disk().exchange(mounted);
                awaitDisk(node);
            }
            default -> replaceDisk(node);
        }
        away.remove(node.id());
    }

    /** Under the running process, after it has stopped, or after a crash. */
    private void loseSegments(SimulatedNode node) throws InterruptedException, IOException {
        int when = random.nextInt(3);
        if (when == 1) {
            node.stop();
        } else if (when == 2) {
            node.kill(random.nextBoolean());
        }
        node.loseSegments();
        withLostSegments.add(node.id());
        node.start();
    }

    /** An empty disk is a new one only when an operator has said so. */
    private void replaceDisk(SimulatedNode node) throws InterruptedException, IOException, RefusedException {
        node.disk().unmount();
        images.remove(node.id());
        node.start();
        simulation.sleep(Duration.ofMillis(random.nextInt(20_000)));
        requireBlank(node);
        placement.giveUpDisks(node.id());
        awaitDisk(node);
    }

    private static void requireBlank(SimulatedNode node) throws IOException {
        assertThat(node.disk().isBlank())
                .as("nothing is written where the disk isn't mounted")
                .isTrue();
    }

    private void awaitDisk(SimulatedNode node) {
        long end = simulation.nanos() + PATIENCE.toNanos();
        while (node.statuses().isEmpty()) {
            assertThat(simulation.nanos()).as("until a disk is taken in").isLessThan(end);
            simulation.sleep(BETWEEN_LOOKS);
        }
    }

    /** Without further troubles everything becomes whole, at first without the node that stays away. */
    private void calmDown() throws InterruptedException, IOException, RefusedException {
        calm = true;
        join(restarts);
        restarts.clear();
        for (SimulatedNode node : nodes) {
            node.disk().recover();
            if (node.disk().writesFailed() && !node.id().equals(lost)) {
                node.stop();
                node.start();
            }
        }
        boolean isLostNodeNeeded = !awaitWhole();
        if (lost != null) {
            lost = null;
            if (random.nextBoolean() && !isLostNodeNeeded) {
                replaceDisk(victim);
            } else {
                victim.start();
            }
            away.remove(victim.id());
            awaitWhole();
        }
        nodes.forEach(SimulatedNode::forgetStarts);
    }

    /** Returns false if, after all patience, everything is whole but for volumes that have to wait for the lost node. */
    private boolean awaitWhole() throws RefusedException {
        long end = simulation.nanos() + PATIENCE.toNanos();
        String flaw = flaw(Set.of());
        while (flaw != null) {
            if (simulation.nanos() > end) {
                Set<VolumeId> waiting = placement.map().volumes().values().stream()
                        .filter(this::needsLostNode)
                        .map(Volume::id)
                        .collect(Collectors.toSet());
                String unexcused = waiting.isEmpty() ? flaw : flaw(waiting);
                if (unexcused != null) {
                    fail("all is well again, and still: " + unexcused);
                }
                return false;
            }
            volumes.collectOrphans();
            volumes.checkCurrentMembers();
            simulation.sleep(BETWEEN_LOOKS);
            flaw = flaw(Set.of());
        }
        return true;
    }

    /**
     * A sector that went bad in an earlier phase stays bad. A node that meets it at a start may have lost acknowledged chunks, so its member is
     * behind from the start. The same holds for an unused segment file that was cut off earlier, which is noticed only after it has taken chunks.
     * And where two disks of a slot failed one after the other, the map no longer names one that may have acknowledged
     * chunks. Either makes two losses together with the lost node, and unless enough members are current, the volume must wait.
     */
    private boolean needsLostNode(Volume volume) {
        boolean hasLostPlace = volume.members().stream()
                .anyMatch(member -> member.node().equals(lost)
                        || member.previous() != null && member.previous().node().equals(lost));
        List<Member> left = volume.members().stream()
                .filter(member -> !member.node().equals(lost))
                .toList();
        return hasLostPlace
                && left.stream().anyMatch(member -> isDoubtful(member) || placement.hasMovedTwice(volume, member))
                && left.stream().filter(Member::isCurrent).count()
                        < volume.scheme().readQuorum();
    }

    private boolean isDoubtful(Member member) {
        return member.isBehindFromTheStart()
                && nodes.stream()
                        .anyMatch(node -> node.id().equals(member.node())
                                && (node.startedWithUnreadPlaces() || withLostSegments.contains(node.id())));
    }

    private @Nullable String flaw(Set<VolumeId> excused) {
        for (Volume volume : placement.map().volumes().values()) {
            if (!excused.contains(volume.id()) && !volume.members().stream().allMatch(Member::isCurrent)) {
                return volume + " isn't whole";
            }
        }
        for (SimulatedNode node : nodes) {
            // The count does not tell volumes apart. It is checked when the lost node is back.
            if (excused.isEmpty() && node.waitingChunks() > 0) {
                return node.waitingChunks() + " chunks have to be repaired";
            }
        }
        return volumes.firstFlaw(excused);
    }

    /** Reports the state of the nodes and their disks to the cluster, which reacts to it. */
    private void report() throws RefusedException {
        while (!over) {
            simulation.sleep(BETWEEN_LOOKS);
            for (SimulatedNode node : nodes) {
                placement.see(
                        node.id(),
                        node.isRegistered()
                                ? Node.State.UP
                                : node.id().equals(lost) ? Node.State.LOST : Node.State.DOWN);
                if (calm || random.nextInt(4) == 0) {
                    for (DiskStatus disk : node.statuses()) {
                        metadata.attempt(
                                GroupId.SYSTEM,
                                new ReportDisk(
                                        disk.disk(),
                                        disk.state(),
                                        disk.totalBytes(),
                                        disk.freeBytes(),
                                        disk.sequence()));
                    }
                }
            }
            if (calm || random.nextInt(4) == 0) {
                placement.replaceLostMembers();
            }
        }
    }

    /** The workload of one client. */
    private void work() throws InterruptedException {
        ClusterMap map = placement.map();
        int steps = 10 + random.nextInt(40);
        for (int step = 0; step < steps; step++) {
            if (random.nextInt(3) == 0) {
                simulation.sleep(Duration.ofNanos(random.nextLong(MAX_THOUGHT_NANOS)));
            }
            switch (random.nextInt(8)) {
                case 0, 1, 2, 3 -> {
                    int length = random.nextInt(1, random.nextBoolean() ? 2000 : CheckedDisk.MAX_LENGTH);
                    if (!volumes.write(map, length) || random.nextInt(4) == 0) {
                        map = placement.map();
                    }
                }
                case 4 -> volumes.deleteAny();
                default -> read();
            }
        }
    }

    /** A read must succeed if no disk fails and no node is away at any time during it. */
    private void read() {
        long faults = faults();
        boolean allPresent = away.isEmpty();
        int departures = restarts.size();
        volumes.readAny(() -> allPresent && restarts.size() == departures && away.isEmpty() && faults() == faults);
    }

    private long faults() {
        return nodes.stream()
                .mapToLong(node -> node.disk().faults() + (node.disk().writesFailed() ? simulation.nanos() : 0))
                .sum();
    }

    private interface Task {
        void run() throws InterruptedException, IOException, RefusedException;
    }

    private Thread start(String name, Task task) {
        return simulation.start(name, () -> {
            try {
                task.run();
            } catch (Throwable e) {
                failures.add(e);
            }
        });
    }

    private void join(List<Thread> threads) throws InterruptedException {
        for (Thread thread : threads) {
            if (!thread.join(PATIENCE)) {
                fail(thread.getName() + " waits for ever:\n" + simulation.stacks());
            }
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(failures.getFirst());
        }
    }
}
