package io.coffer.dataserver.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.metadata.cluster.VolumeCommand.MemberCaughtUp;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.time.ManualTime;
import io.coffer.dataserver.chunk.OpenStore;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

/** The repair of one node, beside the disk of another node and the metadata in memory. */
abstract class RepairFixture {
    static final NodeId HERE = new NodeId(new UUID(1, 1));
    static final NodeId THERE = new NodeId(new UUID(1, 2));
    static final int CHUNK_BYTES = 10_000;
    static final Duration DAY = Duration.ofDays(1);

    final FaultyFileSystem otherFiles = new FaultyFileSystem(new CrashableFileSystem());
    final CrashableFileSystem ownFiles = new CrashableFileSystem();
    final ManualTime time = new ManualTime(
            OpenStore.extent(1000).birthMillis() + DAY.multipliedBy(2).toMillis());
    final RepairQueue queue = new RepairQueue(time);

    @AutoClose
    final MemoryMetadata metadata = new MemoryMetadata(time).upgraded();

    final Map<NodeId, ChunkStore> reachable = new HashMap<>();
    final ExecutorService copyThreads = Executors.newCachedThreadPool();
    OpenStore here;
    OpenStore there;
    volatile boolean otherIsAway;

    @BeforeEach
    void open() throws Exception {
        here = OpenStore.numbered(1, ownFiles);
        there = OpenStore.numbered(2, otherFiles);
        reachable.put(HERE, here.store);
        reachable.put(THERE, there.store);
        metadata.given().node(new Node(HERE, "", ""));
        metadata.given().node(new Node(THERE, "", ""));
        metadata.given().disk(new Disk(here.id(), HERE, "", Disk.State.HEALTHY, 1, 1));
        metadata.given().disk(new Disk(there.id(), THERE, "", Disk.State.HEALTHY, 1, 1));
    }

    @AfterEach
    void close() throws Exception {
        otherFiles.clear();
        copyThreads.shutdown();
        copyThreads.awaitTermination(10, TimeUnit.SECONDS);
        here.close();
        there.close();
    }

    Member mine() {
        return new Member(HERE, here.id());
    }

    void add(long volume, Member mine) {
        add(volume, mine, new Member(THERE, there.id()));
    }

    void add(long volume, Member mine, Member other) {
        VolumeId id = new VolumeId(volume);
        metadata.given()
                .volume(new Volume(
                        id,
                        OpenStore.EPOCH,
                        "replica-2",
                        new ProtectionScheme.Replicated(2),
                        Volume.State.OPEN,
                        List.of(mine, other)));
    }

    /** One that has run long enough to compare at once. */
    RepairEngine engine() {
        RepairEngine engine = justStarted();
        time.advance(ChunkStore.COMMIT_LEASE);
        return engine;
    }

    RepairEngine justStarted() {
        ChunkStores stores =
                node -> otherIsAway && node.equals(THERE) ? Optional.empty() : Optional.ofNullable(reachable.get(node));
        return new RepairEngine(
                new RepairEngine.Environment(
                        HERE,
                        here.store,
                        stores,
                        metadata::map,
                        new SystemGroup(metadata, time, new Random(1)),
                        copyThreads,
                        time,
                        time,
                        new Random(1)),
                RepairEngine.Pace.forDisks(1, 1L << 40, Duration.ofDays(7), RepairEngine.Pace.DEFAULT_MOVE_PERCENT),
                queue);
    }

    List<MemberCaughtUp> caughtUp() {
        return metadata.calls(MemberCaughtUp.class);
    }

    void runUntil(RepairEngine engine, BooleanSupplier isDone) throws InterruptedException {
        for (int round = 0; !isDone.getAsBoolean(); round++) {
            assertThat(round).isLessThan(100_000);
            for (RepairStep step : engine.steps()) {
                if (step.hasWork()) {
                    step.step();
                }
            }
            time.advance(Duration.ofSeconds(1));
            Thread.onSpinWait();
        }
    }

    ChunkAddress chunk(OpenStore store, long volume, long number) {
        return new ChunkAddress(
                store.id(), new VolumeId(volume), OpenStore.EPOCH, OpenStore.extent(number), store == here ? 0 : 1);
    }

    void put(OpenStore store, long volume, long number) throws ChunkException {
        store.put(chunk(store, volume, number), OpenStore.bytes(number, CHUNK_BYTES));
    }

    void assertIsHere(long volume, long number) throws ChunkException {
        assertThat(here.get(chunk(here, volume, number), CHUNK_BYTES)).isEqualTo(OpenStore.bytes(number, CHUNK_BYTES));
    }

    /** Reads of the other disk wait until so many are there at the same time. */
    CountDownLatch gatherReads(int count) {
        CountDownLatch together = new CountDownLatch(count);
        otherFiles.inject(Attempt.Operation.READ, new Fault.Before(() -> {
            together.countDown();
            try {
                together.await(5, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
        return together;
    }

    Member onTheMap(long volume) {
        return metadata.map().volumes().get(new VolumeId(volume)).members().getFirst();
    }
}
