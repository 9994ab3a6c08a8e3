package io.coffer.dataserver.sim;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.sim.Simulation;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.DiskConfig;
import io.coffer.dataserver.background.NodeRegistration;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.repair.RepairQueue;
import io.coffer.dataserver.repair.RunningRepair;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.rpc.RoleRights;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A node with one disk, and the process that runs there: a data server with its repair, wired as in the product. */
final class SimulatedNode {
    private static final ClusterId CLUSTER = new ClusterId(new UUID(1, 1));
    private static final Duration BETWEEN_STARTS = Duration.ofSeconds(1);

    /** A running process notices a lost file within seconds, unless its disk hangs or is slow. */
    private static final Duration TO_NOTICE_A_LOSS = Duration.ofMinutes(3);

    private final Surroundings surroundings;
    private final Node self;
    private final String path;
    private final SimulatedDisk disk;
    private @Nullable Process process;
    private boolean startedWithUnreadPlaces;

    /**
     * The environment that all nodes share.
     *
     * @param stores how a node reaches the others
     */
    record Surroundings(
            Simulation simulation,
            WallClock clock,
            SimulatedPlacement placement,
            ChunkStores stores,
            DataServerOptions options,
            RepairEngine.Pace pace) {}

    SimulatedNode(Surroundings surroundings, int number) {
        this.surroundings = surroundings;
        this.self = new Node(new NodeId(new UUID(2, number)), "site/rack/" + number, "");
        this.path = "/disk-" + number;
        this.disk = new SimulatedDisk(surroundings.simulation());
    }

    NodeId id() {
        return self.id();
    }

    SimulatedDisk disk() {
        return disk;
    }

    /** Its chunks, for the other nodes; empty while nobody serves them. */
    Optional<ChunkStore> reached() {
        Process now = process;
        return now == null || now.server == null || !now.serving
                ? Optional.empty()
                : Optional.of(new ReachedChunks(now.server.chunkStore(), () -> now.alive));
    }

    /** The disk statuses in the node's heartbeats; empty while it does not run. */
    List<DiskStatus> statuses() {
        Process now = process;
        return now == null || now.server == null || !now.registered ? List.of() : now.server.disks();
    }

    /** Whether its running process may not have noticed a lost file yet. */
    boolean mayBeUnaware() {
        Process now = process;
        return now != null && surroundings.simulation().nanos() < now.unawareUntil;
    }

    /** Whether it runs and has told the cluster so. */
    boolean isRegistered() {
        return process != null && process.registered;
    }

    /** Segment files are lost under the running process. */
    void loseSegments() throws IOException {
        disk.loseSegments();
        if (process != null) {
            process.unawareUntil = surroundings.simulation().nanos() + TO_NOTICE_A_LOSS.toNanos();
        }
    }

    /** Whether its disk works, and the cluster map must show by now what the disk has lost. */
    boolean isAccountable() {
        return !mayBeUnaware() && statuses().stream().anyMatch(status -> status.state() != Disk.State.FAILED);
    }

    /** The number of chunks that wait for repair. */
    int waitingChunks() {
        return process == null || process.repair == null
                ? 0
                : process.repair.engine().waitingChunks();
    }

    /** Whether a start since {@link #forgetStarts} met a sector that could not be read. The node cannot know what it held. */
    boolean startedWithUnreadPlaces() {
        return startedWithUnreadPlaces;
    }

    void forgetStarts() {
        startedWithUnreadPlaces = false;
    }

    /** Starts processes until one runs. */
    void start() throws InterruptedException {
        while (process == null) {
            Process next = new Process();
            long faults = disk.faults();
            if (next.open()) {
                startedWithUnreadPlaces |= disk.faults() > faults;
                process = next;
                next.join();
            } else {
                surroundings.simulation().sleep(BETWEEN_STARTS);
            }
        }
    }

    /** Ends the process in good order. */
    void stop() throws InterruptedException {
        Process last = process;
        process = null;
        if (last != null) {
            last.serving = false;
            last.close();
            last.alive = false;
        }
        disk.kill(false);
    }

    /** Ends the process at once. */
    void kill(boolean powerCut) throws InterruptedException {
        Process last = process;
        process = null;
        if (last != null) {
            last.alive = false;
        }
        disk.kill(powerCut);
        if (last != null) {
            last.close();
        }
    }

    /** One life of the node, and its connection to the metadata. */
    private final class Process {
        private final SystemGroup group = new SystemGroup(
                surroundings
                        .placement()
                        .metadata
                        .through(Interceptor.unavailable()
                                .when(call -> !this.alive)
                                .andThen(RoleRights.of(Node.Role.DATASERVER, id()))),
                surroundings.clock(),
                surroundings.simulation().random());
        private final RepairQueue queue = new RepairQueue(surroundings.simulation());
        private boolean alive = true;
        private boolean serving;
        private boolean registered;
        private long unawareUntil = Long.MIN_VALUE;
        private @Nullable DataServer server;
        private @Nullable RunningRepair repair;
        private @Nullable AutoCloseable missingDisks;

        /** Returns false if the disk can't be used. */
        boolean open() {
            Simulation simulation = surroundings.simulation();
            try {
                DataServer opened = DataServer.open(
                        List.of(DiskConfig.of(
                                path, id(), surroundings.placement().map())),
                        CLUSTER,
                        id(),
                        surroundings.options(),
                        new DataServer.Surroundings(
                                any -> disk.attach(),
                                surroundings.clock(),
                                simulation,
                                simulation.random(),
                                queue,
                                simulation));
                if (opened.disks().isEmpty()
                        && opened.unavailable().stream().noneMatch(DataServer.Unavailable::missing)) {
                    opened.close();
                    disk.kill(false);
                    return false;
                }
                server = opened;
                return true;
            } catch (DiskRefusedException e) {
                throw new AssertionError(e);
            }
        }

        /** Serves, as soon as the disk knows what has changed meanwhile, and begins to repair. */
        void join() throws InterruptedException {
            DataServer opened = server;
            NodeRegistration registration = new NodeRegistration(group, opened.chunkStore());
            while (alive && !registered) {
                try {
                    registration.learnEpochs(id());
                    serving = true;
                    registration.run(self);
                    registered = true;
                } catch (MetadataUnavailableException | ChunkException e) {
                    surroundings.simulation().sleep(BETWEEN_STARTS);
                } catch (RefusedException e) {
                    throw new AssertionError(e);
                }
            }
            repair = opened.startRepair(
                    id(), this::reach, surroundings.placement()::map, group, surroundings.pace(), queue);
            missingDisks = opened.awaitMissingDisks(id(), group);
        }

        private Optional<ChunkStore> reach(NodeId node) {
            return node.equals(id())
                    ? Optional.of(server.chunkStore())
                    : surroundings.stores().of(node);
        }

        void close() throws InterruptedException {
            try {
                missingDisks.close();
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                throw new AssertionError(e);
            }
            repair.close();
            server.close();
        }
    }
}
