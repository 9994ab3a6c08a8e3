package io.coffer.harddisk;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.remote.SimulatedChunkClient;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.hardware.HardDiskModel;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.io.model.HardDisk;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.placement.VolumePlan;
import io.coffer.common.sim.Simulation;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.DiskConfig;
import io.coffer.dataserver.background.NodeRegistration;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.repair.RepairQueue;
import io.coffer.dataserver.repair.RunningRepair;
import io.coffer.dataserver.rpc.SimulatedChunkServer;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Real data servers on modelled hard disks, with the volumes that a cluster would plan and a gateway's data path. Its tests run in {@link
 * io.coffer.common.sim.SteadyTime}. They talk through the real chunk transport. The network, metadata and computing take no time.
 */
public final class HardDiskRack implements AutoCloseable {
    static final AccountId OWNER = new AccountId("000000000001");
    static final ClusterId CLUSTER = new ClusterId(new UUID(1, 1));

    private final Simulation simulation;
    private final MemoryMetadata metadata;
    private final SystemGroup group;
    private final String policy;
    private final long cacheBytes;
    private final Bucket bucket;
    private final List<Host> hosts = new ArrayList<>();
    private final List<RunningRepair> repairs = new ArrayList<>();

    /** One data server. Its disks are in the order of {@link DataServer#disks}. */
    public record Host(
            NodeId id, DataServer server, List<HardDisk> disks, RepairQueue queue, SimulatedChunkServer transport) {}

    /** @param policy a built-in one, such as {@code ec-4+2} */
    public HardDiskRack(Simulation simulation, String policy, int hostCount, int disksPerHost) throws Exception {
        this(simulation, policy, hostCount, disksPerHost, HardDisk.DEFAULT_CACHE_BYTES);
    }

    /** @param cacheBytes the page cache for each disk */
    public HardDiskRack(Simulation simulation, String policy, int hostCount, int disksPerHost, long cacheBytes)
            throws Exception {
        this.cacheBytes = cacheBytes;
        this.simulation = simulation;
        this.policy = policy;
        metadata = new MemoryMetadata(simulation).upgraded();
        group = new SystemGroup(metadata, simulation, simulation.random());
        metadata.execute(new ClusterCommand.InitializeCluster(CLUSTER));
        metadata.execute(new AccountCommand.CreateAccount(OWNER, "0".repeat(64), "root", "", true));
        bucket = metadata.given().bucket("bucket", OWNER);
        for (int i = 0; i < hostCount; i++) {
            addHost(disksPerHost);
        }
        for (VolumeKind kind : ProtectionPolicy.builtIn(policy).orElseThrow().kinds()) {
            VolumePlan.missing(metadata.map(), kind, Integer.MAX_VALUE)
                    .forEach(volume -> metadata.execute(new VolumeCommand.CreateVolume(volume)));
        }
    }

    /** Starts and registers a data server. It gets no volumes. */
    public Host addHost(int diskCount) throws Exception {
        NodeId id = new NodeId(new UUID(2, hosts.size() + 1));
        List<HardDisk> disks = Stream.generate(
                        () -> new HardDisk(simulation, cacheBytes, HardDisk.DEFAULT_READ_AHEAD_BYTES))
                .limit(diskCount)
                .toList();
        RepairQueue queue = new RepairQueue(simulation);
        DataServer server = DataServer.open(
                IntStream.range(0, diskCount)
                        .mapToObj(index -> DiskConfig.of("/" + index))
                        .toList(),
                CLUSTER,
                id,
                DataServerOptions.DEFAULT,
                new DataServer.Surroundings(
                        path -> disks.get(Integer.parseInt(path.substring(1))).files(),
                        simulation,
                        simulation,
                        simulation.random(),
                        queue,
                        simulation));
        metadata.heard(id, KnownVersions.OWN);
        new NodeRegistration(group, server.chunkStore()).run(new Node(id, "site/rack/host" + hosts.size(), ""));
        hosts.add(new Host(
                id, server, disks, queue, new SimulatedChunkServer(server.chunkStore(), CLUSTER, id, simulation)));
        return hosts.getLast();
    }

    /** Starts a gateway in a process of its own, as in a cluster. It knows the hosts that exist now. */
    public RackGateway gateway() {
        return new RackGateway(simulation, metadata, storesFor(new NodeId(new UUID(3, 1))), bucket, policy);
    }

    /** Starts a gateway that calls the data servers directly, as in {@code coffer server}. */
    public RackGateway gatewayInProcess() {
        ChunkStores direct = node ->
                hosts.stream().filter(host -> host.id.equals(node)).findFirst().map(host -> host.server.chunks());
        return new RackGateway(simulation, metadata, direct, bucket, policy);
    }

    /** Starts the repair of every host at the default pace. It acts on the changes that a test makes to the map. */
    public void startRepair() {
        for (Host host : hosts) {
            RepairEngine.Pace pace = RepairEngine.Pace.forDisks(
                    host.disks.size(), 0, Duration.ofDays(30), RepairEngine.Pace.DEFAULT_MOVE_PERCENT);
            repairs.add(host.server.startRepair(host.id, storesFor(host.id), metadata::map, group, pace, host.queue));
        }
    }

    private ChunkStores storesFor(NodeId caller) {
        Map<NodeId, ChunkStore> stores = new HashMap<>();
        for (Host host : hosts) {
            stores.put(
                    host.id,
                    host.id.equals(caller)
                            ? host.server.chunks()
                            : SimulatedChunkClient.connect(
                                    CLUSTER,
                                    caller,
                                    host.id,
                                    () -> SimulatedSocket.connect(
                                            simulation, channel -> host.transport.accept(caller, channel)),
                                    lane -> host.transport.accept(caller, lane)));
        }
        return node -> Optional.ofNullable(stores.get(node));
    }

    public MemoryMetadata metadata() {
        return metadata;
    }

    public List<Host> hosts() {
        return List.copyOf(hosts);
    }

    public List<HardDisk> disks() {
        return hosts.stream().flatMap(host -> host.disks.stream()).toList();
    }

    public DiskCounts counts() {
        return DiskCounts.of(disks());
    }

    /** Runs several clients at once, and returns the work of the disks meanwhile. */
    public DiskCounts measure(int clients, Simulation.Numbered client) throws InterruptedException, ExecutionException {
        DiskCounts before = counts();
        simulation.inParallel(clients, client);
        return counts().since(before);
    }

    /** Like {@link #measure}, but waits until the disks rest, because a write is acknowledged before its slowest member has it. */
    public DiskCounts measureUntilIdle(int clients, Simulation.Numbered client)
            throws InterruptedException, ExecutionException {
        DiskCounts before = counts();
        simulation.inParallel(clients, client);
        DiskCounts last;
        do {
            last = counts();
            simulation.sleep(HardDiskModel.SEEK.multipliedBy(3));
        } while (counts().busyNanos() > last.busyNanos());
        return last.since(before);
    }

    @Override
    public void close() {
        try {
            for (RunningRepair repair : repairs) {
                repair.close();
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        hosts.forEach(host -> host.transport.close());
        hosts.forEach(host -> host.server.close());
        metadata.close();
    }
}
