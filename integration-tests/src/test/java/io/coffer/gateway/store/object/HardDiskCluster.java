package io.coffer.gateway.store.object;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.erasure.Striping;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.io.model.HardDisk;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.sim.Simulation;
import io.coffer.common.trace.Work;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.DiskConfig;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.repair.RepairQueue;
import io.coffer.dataserver.repair.RunningRepair;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.extent.RemoteExtents;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MemberHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Real dataservers with one modelled hard disk each, and a real gateway's readers. All objects consist of zeros, which are their own parity. */
final class HardDiskCluster implements AutoCloseable {
    static final int MIB = 1 << 20;
    private static final ClusterId CLUSTER = new ClusterId(new UUID(3, 1));
    private static final AccountId OWNER = new AccountId("000000000001");
    private static final Bucket BUCKET = TestValues.bucket(
            new BucketId(1),
            "bucket",
            OWNER,
            "us-east-1",
            0,
            Bucket.State.ACTIVE,
            Versioning.UNVERSIONED,
            "",
            List.of(new Partition(new PartitionId(1), "", "", new GroupId(1), 1)));
    private static final ObjectVersion VERSION = TestValues.objectVersion(
            "k", new VersionId(1), true, true, false, OWNER, "", 0, 0, 0, null, ObjectAttributes.EMPTY);

    /** A round trip with one cell at 10 Gbit/s. */
    private static final Duration CALL = Duration.ofNanos(300_000);

    final List<HardDisk> disks = new ArrayList<>();
    final List<Volume> volumes = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final Map<NodeId, DataServer> servers = new LinkedHashMap<>();
    private final Map<NodeId, ChunkStore> stores = new HashMap<>();
    private final ByteBuffer zeros = ByteBuffer.allocateDirect(Striping.CELL_BYTES);
    private final Simulation simulation;
    private final MemoryMetadata metadata;
    private final ObjectReader reader;
    private ClusterMap map;
    private long downloaded;

    /** @param remote whether the dataservers count as other processes, whose reads are hedged */
    HardDiskCluster(Simulation simulation, String scheme, int size, boolean remote) throws Exception {
        this.simulation = simulation;
        metadata = new MemoryMetadata(simulation).upgraded();
        for (int i = 0; i < size; i++) {
            addNode(remote);
        }
        ProtectionScheme layout = ProtectionScheme.parse(scheme);
        for (int i = 0; i < size; i++) {
            List<Member> chosen = IntStream.range(i, i + layout.width())
                    .mapToObj(at -> members.get(at % size))
                    .toList();
            volumes.add(new Volume(new VolumeId(i + 1), 1, scheme, layout, Volume.State.OPEN, chosen));
            metadata.given().volume(volumes.getLast());
        }
        map = metadata.map();
        InstantSource clock = () -> Instant.ofEpochMilli(simulation.millis());
        MetadataService service = new MetadataService(metadata, clock, simulation::random, Duration.ofSeconds(1));
        ChunkPlaces places = new ChunkPlaces(
                new ClusterMapCache(service, clock, () -> map),
                this::store,
                new MemberHealth(simulation),
                (_, _, _) -> {},
                "",
                new MetricSet(),
                RemoteExtents.NONE);
        reader =
                new ObjectReader(service, places, BufferPool.ofCount(BufferPool.DEFAULT_BUFFER_BYTES, 512), simulation);
    }

    private Optional<ChunkStore> store(NodeId node) {
        return Optional.of(stores.get(node));
    }

    private void addNode(boolean remote) throws DiskRefusedException {
        NodeId node = new NodeId(new UUID(1, disks.size()));
        HardDisk disk = new HardDisk(simulation);
        disk.instant(true);
        DataServer server = DataServer.open(
                List.of(DiskConfig.of("/d")),
                CLUSTER,
                node,
                DataServerOptions.DEFAULT,
                new DataServer.Surroundings(
                        _ -> disk.files(), simulation, simulation, simulation.random(), (_, _) -> {}, simulation));
        DiskId id = server.disks().getFirst().disk();
        metadata.given().node(new Node(node, "s/r/" + disks.size(), remote ? "host:" + disks.size() : ""));
        metadata.given().disk(new Disk(id, node, "/d", Disk.State.HEALTHY, 1L << 44, 1L << 43));
        disks.add(disk);
        members.add(new Member(node, id));
        servers.put(node, server);
        stores.put(node, remote ? overNetwork(server.chunks()) : server.chunks());
    }

    private ChunkStore overNetwork(ChunkStore store) {
        return (ChunkStore) Proxy.newProxyInstance(
                ChunkStore.class.getClassLoader(), new Class<?>[] {ChunkStore.class}, (_, method, arguments) -> {
                    if (method.getName().equals("readCached")) {
                        return false;
                    }
                    if (!method.getName().equals("openRun")) { // It never waits.
                        simulation.sleep(CALL);
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** Stores objects as if they were uploaded at the same time, with each extent in a random volume. */
    List<List<ExtentSlice>> upload(int objects, int extents, int extentBytes) throws ChunkException {
        List<List<ExtentSlice>> all = Stream.<List<ExtentSlice>>generate(ArrayList::new)
                .limit(objects)
                .toList();
        for (int i = 0; i < objects * extents; i++) {
            all.get(i % objects).add(write(volumes.get(simulation.random().nextInt(volumes.size())), extentBytes));
        }
        return all;
    }

    ExtentSlice write(Volume volume, int length) throws ChunkException {
        simulation.sleep(Duration.ofMillis(1));
        ExtentId extent = ExtentId.create(simulation.millis(), simulation.random());
        int chunkLength = length / volume.scheme().readQuorum();
        for (int index = 0; index < volume.members().size(); index++) {
            Member member = volume.members().get(index);
            ChunkAddress address = new ChunkAddress(member.disk(), volume.id(), 1, extent, index);
            BlockChecksums checksums = new BlockChecksums();
            try (ChunkWriter writer = servers.get(member.node())
                    .chunks()
                    .create(new ChunkDescriptor(address, volume.scheme(), chunkLength, length))) {
                for (int at = 0; at < chunkLength; at += zeros.capacity()) {
                    ByteBuffer cell = zeros.slice(0, Math.min(zeros.capacity(), chunkLength - at));
                    checksums.update(cell.duplicate());
                    writer.write(cell);
                }
                writer.commit(checksums.result()).join();
            }
        }
        return new ExtentSlice(extent, volume.id(), new GroupId(1), length, 0, length);
    }

    /** Ends the preparation: the caches are empty, and the disks take their time. */
    void coolDown() {
        simulation.sleep(Duration.ofSeconds(2));
        for (HardDisk disk : disks) {
            disk.dropPages();
            disk.instant(false);
        }
    }

    void download(List<ExtentSlice> slices, BooleanSupplier goesOn) throws Exception {
        ObjectReply found = new ObjectReply(
                VERSION,
                0,
                slices.stream().mapToLong(ExtentSlice::length).sum(),
                slices.stream().<DataRun>map(DataRun.ExtentRun::new).toList());
        try (Work.Scope _ = new Work("GET").enter();
                SourceBody body = reader.source(BUCKET, "k", found, null)) {
            for (ByteBuffer piece = body.read(); piece != null && goesOn.getAsBoolean(); piece = body.read()) {
                downloaded += piece.remaining();
            }
        }
    }

    long downloaded() {
        return downloaded;
    }

    DiskCounts counts() {
        return DiskCounts.of(disks);
    }

    /** Gives the last members of some volumes to a new disk, and returns when its node has rebuilt them. */
    void rebuild(List<Volume> damaged, RepairEngine.Pace pace) throws Exception {
        addNode(true);
        disks.getLast().instant(false);
        Member target = members.getLast();
        for (Volume volume : damaged) {
            List<Member> now = new ArrayList<>(volume.members());
            now.set(now.size() - 1, target.behindSince(Member.BEHIND_FROM_THE_START));
            metadata.given()
                    .volume(new Volume(
                            volume.id(), 1, volume.scheme().toString(), volume.scheme(), Volume.State.OPEN, now));
        }
        map = metadata.map();
        try (RunningRepair _ = servers.get(target.node())
                .startRepair(
                        target.node(),
                        this::store,
                        () -> map,
                        new SystemGroup(metadata, simulation, simulation.random()),
                        pace,
                        new RepairQueue(simulation))) {
            while (!map.volumesBehindOn(target.node()).isEmpty()) {
                if (simulation.nanos() > Duration.ofSeconds(50).toNanos()) {
                    throw new AssertionError("the rebuild does not end; its target: "
                            + disks.getLast().counts());
                }
                simulation.sleep(Duration.ofMillis(100));
                map = metadata.map();
            }
        }
    }

    /** Volumes on the disks of the existing ones, which the map does not have until {@link #rebuild}. */
    List<Volume> furtherVolumes(int count) {
        return volumes.stream()
                .limit(count)
                .map(volume -> new Volume(
                        new VolumeId(volume.id().value() + volumes.size()),
                        1,
                        volume.scheme().toString(),
                        volume.scheme(),
                        Volume.State.OPEN,
                        volume.members()))
                .toList();
    }

    @Override
    public void close() {
        simulation.sleep(Duration.ofSeconds(5));
        servers.values().forEach(DataServer::close);
        metadata.close();
    }
}
