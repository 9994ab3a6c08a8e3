package io.coffer.dataserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.fault.Attempt.Operation;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metadata.cluster.SlotSetbacks;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand.MemberCaughtUp;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.time.ManualTime;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.disk.DiskOptions;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.repair.RepairQueue;
import io.coffer.dataserver.repair.RepairStep;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Several disks of one node: opened together, one in trouble, repaired from one another. */
final class DataServerTest {
    private static final ClusterId CLUSTER = new ClusterId(new UUID(1, 1));
    private static final NodeId NODE = new NodeId(new UUID(2, 2));
    private static final NodeId OTHER_NODE = new NodeId(new UUID(2, 3));
    private static final VolumeId VOLUME = new VolumeId(4);
    private static final DataServerOptions OPTIONS = new DataServerOptions(
            new DiskOptions(1 << 20, 64 << 10, 0, 64 << 10, 64 << 10),
            8 << 20,
            8 << 20,
            new MaintenanceRates(64 << 20, Duration.ofSeconds(10), 64 << 20));

    private final Map<String, FileSystem> disks = new HashMap<>();
    private final ManualTime time = new ManualTime(1_700_000_000_000L);

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(time).upgraded();

    private final List<ChunkAddress> damaged = Collections.synchronizedList(new ArrayList<>());
    private final Random random = new Random(5);
    private DataServer server;

    private DataServer open(String... paths) throws DiskRefusedException {
        List<DiskConfig> configs = new ArrayList<>();
        for (String path : paths) {
            disks.computeIfAbsent(path, p -> new CrashableFileSystem());
            configs.add(DiskConfig.of(path));
        }
        return open(configs);
    }

    private DataServer open(List<DiskConfig> configs) throws DiskRefusedException {
        server = DataServer.open(
                configs,
                CLUSTER,
                NODE,
                OPTIONS,
                new DataServer.Surroundings(disks::get, time, time, random, (chunk, what) -> damaged.add(chunk)));
        return server;
    }

    @AfterEach
    void close() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void disksThatAreOpenedForARegistrationTakeNoChangeFromTheFirstMoment() throws Exception {
        server = DataServer.openUnregistered(
                List.of(DiskConfig.of("a")),
                CLUSTER,
                NODE,
                OPTIONS,
                new DataServer.Surroundings(_ -> new CrashableFileSystem(), time, time, random, (_, _) -> {}));
        ChunkAddress chunk = address(volume(), 1, 0);

        assertThatThrownBy(() -> server.chunks().delete(chunk)).hasMessageContaining("not registered");
        server.chunks().refuseChanges(false);
        assertThat(server.chunks().delete(chunk)).isFalse();
    }

    @Test
    void heartbeatsNameNoDiskBeforeTheRegistration() {
        server = DataServer.openOwn(
                List.of(DiskConfig.of("a")),
                CLUSTER,
                NODE,
                OPTIONS,
                new DataServer.Surroundings(_ -> new CrashableFileSystem(), time, time, random, (_, _) -> {}));

        assertThat(server.disks()).hasSize(1);
        assertThat(server.registeredDisks()).isEmpty();
        server.chunks().refuseChanges(false);
        assertThat(server.registeredDisks()).extracting(DiskStatus::path).containsExactly("a");
    }

    private Volume volume() {
        List<Member> members = server.disks().stream()
                .map(disk -> new Member(NODE, disk.disk()))
                .toList();
        return new Volume(
                VOLUME,
                3,
                "replica-" + members.size(),
                new ProtectionScheme.Replicated(members.size()),
                Volume.State.OPEN,
                members);
    }

    private ClusterMap map(Volume volume) {
        return ClusterMap.of(1, List.of(new Node(NODE, "site/rack/node", "")), List.of(), List.of(volume));
    }

    private static byte[] bytes(long number) {
        byte[] bytes = new byte[(int) (number * 40_000 % 300_000)];
        new Random(number).nextBytes(bytes);
        return bytes;
    }

    private static ChunkAddress address(Volume volume, long number, int index) {
        return new ChunkAddress(
                volume.members().get(index).disk(), VOLUME, volume.epoch(), new ExtentId(number << 16, number), index);
    }

    private void put(Volume volume, long number, int index) throws Exception {
        byte[] bytes = bytes(number);
        BlockChecksums checksums = new BlockChecksums();
        checksums.update(ByteBuffer.wrap(bytes));
        ChunkDescriptor descriptor =
                new ChunkDescriptor(address(volume, number, index), volume.scheme(), bytes.length, bytes.length);
        try (ChunkWriter writer = server.chunkStore().create(descriptor)) {
            writer.write(ByteBuffer.wrap(bytes));
            writer.commit(checksums.result()).get();
        }
    }

    private byte[] get(ChunkAddress address, int length) throws ChunkException {
        ByteBuffer target = ByteBuffer.allocate(length);
        server.chunkStore().read(address, 0, target);
        return target.array();
    }

    @Test
    void severalDisksServeTheCopiesOfAVolume() throws Exception {
        open("/a", "/b", "/c");
        Volume volume = volume();
        for (int index = 0; index < 3; index++) {
            put(volume, 5, index);
        }
        server.close();
        open("/a", "/b", "/c");
        for (int index = 0; index < 3; index++) {
            assertThat(get(address(volume, 5, index), bytes(5).length)).isEqualTo(bytes(5));
        }
        assertThat(server.counters()).hasSize(3);
        assertThat(server.unavailable()).isEmpty();
    }

    @Test
    void aDiskThatCannotBeReadDoesNotKeepTheOthersFromOpening() throws Exception {
        open("/a", "/b");
        DiskId healthy = server.disks().get(1).disk();
        server.close();
        FaultyFileSystem broken = new FaultyFileSystem(disks.get("/a"));
        broken.inject(Operation.READ, new Fault.InputOutputError());
        disks.put("/a", broken);
        open("/a", "/b");
        assertThat(server.disks()).extracting(DiskStatus::disk).containsExactly(healthy);
        assertThat(server.unavailable())
                .singleElement()
                .satisfies(disk -> assertThat(disk.path()).isEqualTo("/a"));
    }

    @Test
    void aDiskThatFailsLeavesTheOthersAlone() throws Exception {
        FaultyFileSystem failing = new FaultyFileSystem(new CrashableFileSystem());
        disks.put("/a", failing);
        open("/a", "/b");
        Volume volume = volume();
        put(volume, 1, 0);
        put(volume, 1, 1);
        failing.inject(Operation.SYNC, new Fault.InputOutputError());
        assertThatThrownBy(() -> put(volume, 2, 0)).hasMessageContaining("failed");
        put(volume, 2, 1);
        assertThat(server.disks()).extracting(DiskStatus::state).containsExactly(Disk.State.FAILED, Disk.State.HEALTHY);
    }

    @Test
    void aDiskRemembersTheHighestClusterMapThatWasObeyed() throws Exception {
        open("/a");
        for (long revision : new long[] {40, 70, 60}) {
            ClusterMap map = ClusterMap.of(revision, List.of(), List.of(), List.of());
            assertThat(server.obeying(() -> map).get()).isEqualTo(map);
        }
        server.close();
        assertThat(disks.get("/a").readSmall("obeyed", 1000))
                .asString(StandardCharsets.US_ASCII)
                .isEqualTo("coffer-obeyed: 1\nrevision: 70\n");
        open("/a");
        assertThat(server.disks()).extracting(DiskStatus::obeyedRevision).containsExactly(70L);
    }

    /** All repair of the node asks for the map again and again. */
    @Test
    void aDiskThatHangsHoldsUpNobodyWhoAsksForTheClusterMap() throws Exception {
        FaultyFileSystem hanging = new FaultyFileSystem(new CrashableFileSystem());
        disks.put("/a", hanging);
        open("/a", "/b");
        CountDownLatch answering = new CountDownLatch(1);
        for (Operation operation : Operation.values()) {
            hanging.inject(operation, new Fault.Before(() -> {
                try {
                    answering.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }));
        }
        try {
            ClusterMap map = ClusterMap.of(40, List.of(), List.of(), List.of());
            Supplier<ClusterMap> maps = server.obeying(() -> map);
            assertThat(CompletableFuture.supplyAsync(maps).get(1, TimeUnit.MINUTES))
                    .isEqualTo(map);
        } finally {
            answering.countDown();
        }
    }

    @Test
    void aCopiedDirectoryIsRefused() throws Exception {
        open("/a");
        server.close();
        CrashableFileSystem copy = new CrashableFileSystem();
        byte[] identity = disks.get("/a").readSmall("identity", 1000);
        copy.replace("identity", identity);
        disks.put("/b", copy);
        assertThatThrownBy(() -> open("/a", "/b"))
                .isInstanceOf(DiskRefusedException.class)
                .hasMessage("/b: is the same disk as /a: one of them is a copy");
        open("/a"); // nothing was left locked
    }

    @Test
    void aForeignDirectoryIsRefusedAndNothingStaysOpen() throws Exception {
        disks.put("/b", new CrashableFileSystem());
        disks.get("/b").replace("holiday.jpg", new byte[3]);
        assertThatThrownBy(() -> open("/a", "/b"))
                .isInstanceOf(DiskRefusedException.class)
                .hasMessageContaining("holiday.jpg");
        open("/a");
    }

    @Test
    void aKnownDiskThatIsGoneIsUnavailableNotNew() throws Exception {
        open("/a", "/b");
        DiskId first = server.disks().getFirst().disk();
        server.close();
        disks.put("/a", new CrashableFileSystem()); // not mounted: an empty directory
        open(List.of(new DiskConfig("/a", Optional.of(first)), DiskConfig.of("/b")));
        assertThat(server.unavailable()).hasSize(1);
        assertThat(disks.get("/a").list("")).isEmpty();
    }

    @Test
    void aDamagedCopyIsRepairedFromAnother() throws Exception {
        open("/a", "/b");
        Volume volume = volume();
        for (long number = 1; number < 6; number++) {
            put(volume, number, 0);
            put(volume, number, 1);
        }
        server.close();
        for (String name : disks.get("/a").list("segments")) {
            try (StorageFile file = disks.get("/a").open("segments/" + name, OpenMode.READ_WRITE)) {
                for (long at = 8192 + 4096; at < file.size(); at += 20_000) {
                    file.write(ByteBuffer.wrap(new byte[] {9, 9, 9}), at);
                }
            }
        }
        open("/a", "/b");
        RepairQueue queue = new RepairQueue(time);
        RepairEngine engine = engine(volume, queue);
        int repaired = 0;
        for (long number = 1; number < 6; number++) {
            ChunkAddress chunk = address(volume, number, 0);
            try {
                get(chunk, bytes(number).length);
            } catch (ChunkException e) {
                assertThat(e.error()).isEqualTo(ChunkError.CORRUPT);
                queue.damaged(chunk, "it doesn't verify");
                repaired++;
            }
            run(engine, () -> engine.waitingChunks() == 0);
            assertThat(get(chunk, bytes(number).length)).isEqualTo(bytes(number));
        }
        assertThat(repaired).isPositive();
        assertThat(engine.done().repaired.sum()).isEqualTo(repaired);
        assertThat(damaged).hasSizeGreaterThanOrEqualTo(repaired);
    }

    private RepairEngine engine(Volume volume, RepairQueue queue) {
        group.given().map(map(volume));
        return engine(queue);
    }

    @Test
    void aDamagedChunkKeepsWaitingWhileTheMapIsUnknown() throws Exception {
        open("/a", "/b");
        RepairQueue queue = new RepairQueue(time);
        queue.damaged(address(volume(), 1, 0), "it does not verify");
        RepairEngine engine = engine(queue);
        run(engine, () -> engine.done().failed.sum() == 1);
        assertThat(engine.waitingChunks()).isOne();
    }

    private RepairEngine engine(RepairQueue queue) {
        return new RepairEngine(
                new RepairEngine.Environment(
                        NODE,
                        server.chunkStore(),
                        node -> Optional.of(server.chunkStore()),
                        group::map,
                        new SystemGroup(group, time, random),
                        Runnable::run,
                        time,
                        time,
                        random),
                RepairEngine.Pace.forDisks(1, 1 << 20, Duration.ofDays(7), RepairEngine.Pace.DEFAULT_MOVE_PERCENT),
                queue);
    }

    private void run(RepairEngine engine, BooleanSupplier isDone) throws InterruptedException {
        for (int round = 0; !isDone.getAsBoolean(); round++) {
            assertThat(round).isLessThan(10_000);
            for (RepairStep step : engine.steps()) {
                step.step();
            }
            time.advance(Duration.ofMillis(100));
        }
    }

    @Test
    void anEmptyDiskIsFilledFromTheOthers() throws Exception {
        open("/a", "/b", "/c");
        Volume before = volume();
        for (long number = 1; number < 30; number++) {
            for (int index = 0; index < 3; index++) {
                if (number % 3 != index) { // no member has all
                    put(before, number, index);
                }
            }
        }
        server.close();
        disks.put("/b", new CrashableFileSystem());
        open("/a", "/b", "/c");
        Volume now = volume();
        List<Member> members = new ArrayList<>(now.members());
        for (int index = 0; index < 3; index++) {
            // None has all, as after a power cut: whoever compares goes through all the others.
            members.set(
                    index,
                    index == 1
                            ? members.get(index).behindSince(Member.BEHIND_FROM_THE_START)
                            : new Member(OTHER_NODE, members.get(index).disk()).behindSince(2));
        }
        Volume after = new Volume(VOLUME, 4, now.policy(), now.scheme(), now.state(), members);
        RepairEngine engine = engine(after, new RepairQueue(time));
        int marks = 7;
        group.execute(new VolumeCommand.MarkBehind(Collections.nCopies(marks, new MissedWrite(VOLUME, 4, 1, 2))));
        run(engine, () -> !group.commands().isEmpty());
        assertThat(group.commands()).singleElement().isInstanceOfSatisfying(MemberCaughtUp.class, told -> {
            assertThat(told)
                    .isEqualTo(new MemberCaughtUp(
                            VOLUME,
                            1,
                            4,
                            marks,
                            told.sequence(),
                            List.of(new SlotSetbacks(0, 0), new SlotSetbacks(2, 0))));
            assertThat(told.sequence()).as("behind what was copied").isGreaterThanOrEqualTo(29);
        });
        for (long number = 1; number < 30; number++) {
            assertThat(get(address(after, number, 1), bytes(number).length)).isEqualTo(bytes(number));
        }
    }

    @Test
    void upkeepHappensByItself() throws Exception {
        open("/a");
        Volume volume = volume();
        for (long number = 1; number < 60; number++) {
            put(volume, number, 0);
        }
        for (long number = 1; number < 60; number++) {
            if (number % 10 != 0) {
                assertThat(server.chunkStore().delete(address(volume, number, 0)))
                        .isTrue();
            }
        }
        Awaitility.await().untilAsserted(() -> {
            time.advance(Duration.ofSeconds(1));
            var counters = server.counters().getFirst();
            assertThat(counters.erasedRecords.sum()).isGreaterThanOrEqualTo(50);
            assertThat(counters.freedSegments.sum()).isPositive();
            assertThat(counters.scrubbedBytes.sum()).isPositive();
        });
        for (long number = 10; number < 60; number += 10) {
            assertThat(get(address(volume, number, 0), bytes(number).length)).isEqualTo(bytes(number));
        }
    }

    @Test
    void aDiskThatHangsDoesNotStopTheUpkeepOfTheOthers() throws Exception {
        FaultyFileSystem hanging = new FaultyFileSystem(new CrashableFileSystem());
        disks.put("/hanging", hanging);
        open("/hanging", "/well");
        Volume volume = volume();
        CountDownLatch hangs = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        hanging.inject(Operation.SPACE, new Fault.Before(() -> {
            hangs.countDown();
            awaitQuietly(goOn);
        }));
        try {
            Awaitility.await().untilAsserted(() -> {
                time.advance(Duration.ofSeconds(1)); // after which the upkeep looks at the space
                assertThat(hangs.getCount()).isZero();
            });
            for (long number = 1; number < 60; number++) {
                put(volume, number, 1);
            }
            for (long number = 1; number < 60; number++) {
                assertThat(server.chunkStore().delete(address(volume, number, 1)))
                        .isTrue();
            }
            Awaitility.await()
                    .untilAsserted(() -> assertThat(
                                    server.counters().get(1).freedSegments.sum())
                            .isPositive());
        } finally {
            goOn.countDown();
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
