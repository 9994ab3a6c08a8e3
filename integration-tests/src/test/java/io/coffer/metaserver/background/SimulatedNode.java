package io.coffer.metaserver.background;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.time.ManualTime;
import io.coffer.dataserver.background.NodeRegistration;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.repair.RepairQueue;
import io.coffer.dataserver.repair.RepairStep;
import io.coffer.dataserver.repair.StrayChunks;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.rpc.RoleRights;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A dataserver: its disks, and while it runs the real registration, repair and sweep of strays on them. */
final class SimulatedNode extends SimulatedNetwork.Host {
    final Node self;
    final List<SimulatedChunks.Content> disks = new ArrayList<>();
    final Map<DiskId, SimulatedChunks.Content> images = new HashMap<>();

    @Nullable
    SimulatedChunks running;

    boolean frozen;
    boolean serving;
    boolean registered;

    /** Whether it never comes back. */
    boolean gone;

    long silentSinceMillis;
    ClusterMap map = ClusterMap.EMPTY;

    private final SimulatedCluster cluster;
    private final SimulatedNetwork network;
    private @Nullable RepairEngine repair;
    private @Nullable StrayChunks strays;

    SimulatedNode(SimulatedCluster cluster, int number, String rack) {
        this.cluster = cluster;
        this.network = cluster.network;
        this.silentSinceMillis = network.time.millis();
        this.self = new Node(
                new NodeId(new UUID(1, number)),
                Node.Role.DATASERVER,
                "data-" + number,
                rack + "/host" + number,
                "",
                "",
                Node.State.UP,
                false);
    }

    String site() {
        return FailureDomains.name(FailureDomain.SITE, self);
    }

    /** Its site and rack, as {@code site/rack}. */
    String rack() {
        return FailureDomains.name(FailureDomain.RACK, self);
    }

    /** Whether its heartbeats arrive. */
    boolean answers() {
        return running != null && registered && !frozen && !cutOff;
    }

    /** The number of single chunks that it reports as damaged or missing. */
    int waitingChunks() {
        return repair == null || !answers() ? 0 : repair.waitingChunks();
    }

    /** Its report on its disks and its repair; empty while it does not answer. */
    List<DiskStatus> statuses() {
        if (!answers()) {
            return List.of();
        }
        List<DiskStatus> statuses = new ArrayList<>();
        for (SimulatedChunks.Content disk : disks) {
            int waiting = statuses.isEmpty() ? waitingChunks() : 0;
            statuses.add(disk.status()
                    .withAccessMicros(cluster.slowSpells.accessMicros(disk.id))
                    .withRepair(new RepairReport(0, waiting, List.of())));
        }
        return statuses;
    }

    /** Whether it can report a chunk as damaged, because a read or a scrub has found the damage since its start. */
    boolean knowsDamage(SimulatedChunks.Stored chunk) {
        return answers() && running != null && running.hasFoundDamaged(chunk);
    }

    void kill() {
        running = null;
        repair = null;
        strays = null;
        serving = false;
        registered = false;
        frozen = false;
    }

    /** Goes from the start of the process to where it serves. It may fail on the way. */
    void start() {
        if (!gone && !registered) {
            network.attempt(this, this, this::register);
        }
    }

    private void register() throws Exception {
        ManualTime time = network.time;
        RepairQueue queue = new RepairQueue(time);
        SimulatedChunks chunks = new SimulatedChunks(List.copyOf(disks), this, network, queue, cluster.flaw);
        running = chunks;
        serving = false;
        // A process that was killed, or is frozen, reaches the metadata no more.
        Interceptor ended = Interceptor.unavailable().when(call -> running != chunks || frozen);
        SystemGroup group = new SystemGroup(
                cluster.metadata.through(ended.andThen(RoleRights.of(Node.Role.DATASERVER, self.id()))),
                time,
                cluster.random);
        NodeRegistration registration = new NodeRegistration(group, chunks);
        registration.learnEpochs(self.id());
        serving = running == chunks;
        map = registration.run(self);
        if (running != chunks) {
            return;
        }
        registered = true;
        disks.forEach(disk -> disk.setBackUnnoticed = false);
        repair = new RepairEngine(
                new RepairEngine.Environment(
                        self.id(), chunks, cluster, () -> map, group, Runnable::run, time, time, cluster.random),
                RepairEngine.Pace.forDisks(
                        1, Long.MAX_VALUE / 4, Duration.ofHours(1), RepairEngine.Pace.DEFAULT_MOVE_PERCENT),
                queue);
        strays = new StrayChunks(self.id(), chunks, cluster, () -> map);
    }

    /** Gets the newest cluster map. */
    void follow() {
        if (answers()) {
            map = cluster.metadata.map();
        }
    }

    /** Takes at most so many steps of any one kind of repair. Others may be under way on the same node. */
    void repairSome(int steps) {
        if (repair != null) {
            repair(
                    repair,
                    repair.steps().get(cluster.random.nextInt(repair.steps().size())),
                    steps);
        }
    }

    /** Goes on with each kind of repair until it would pause. */
    void repairAll() {
        repairEach(1000);
    }

    /** Takes at most so many steps of each kind of repair. */
    void repairEach(int steps) {
        RepairEngine engine = repair;
        if (engine != null) {
            engine.steps().forEach(step -> repair(engine, step, steps));
        }
    }

    private void repair(RepairEngine engine, RepairStep step, int steps) {
        network.attempt(this, step, () -> {
            int left = steps;
            while (left > 0
                    && engine == repair
                    && !frozen
                    && step.hasWork()
                    && step.step().isZero()) {
                left--;
            }
        });
    }

    void sweep() {
        StrayChunks work = strays;
        if (work != null) {
            network.attempt(this, work, () -> {
                if (work.hasWork()) {
                    work.step();
                }
            });
        }
    }

    void scrub() {
        if (running != null) {
            running.scrub();
        }
    }

    /** Lets the commits arrive that were held up. */
    void finishCommits() {
        if (running != null && !frozen) {
            running.finishCommits();
        }
    }

    SimulatedChunks.@Nullable Content disk(DiskId id) {
        for (SimulatedChunks.Content disk : disks) {
            if (disk.id.equals(id)) {
                return disk;
            }
        }
        return null;
    }
}
