package io.coffer.dataserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterDisk;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.time.ManualTime;
import io.coffer.dataserver.background.NodeRegistration;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks that the cluster map knows at a path where there is nothing. */
final class MissingDisksTest {
    private static final ClusterId CLUSTER = new ClusterId(new UUID(1, 1));
    private static final NodeId NODE = new NodeId(new UUID(2, 2));

    private static final DiskClass FLASH = new DiskClass("flash");

    private final Map<String, FileSystem> mounted =
            new HashMap<>(Map.of("/a", new CrashableFileSystem(), "/b", new CrashableFileSystem()));
    private final ManualTime time = new ManualTime(1_700_000_000_000L);
    private final Random random = new Random(5);

    @AutoClose
    private final MemoryMetadata known = new MemoryMetadata(time).upgraded();

    private DataServer server;
    private DiskId lost;

    @BeforeEach
    void unmount() throws Exception {
        known.given().node(new Node(NODE, "site/rack/node", ""));
        server = open();
        for (DiskStatus disk : server.disks()) {
            known.given().disk(new Disk(disk.disk(), NODE, disk.path(), disk.state(), 100, 50));
        }
        lost = server.disks().get(1).disk();
        server.close();
    }

    @AfterEach
    void close() {
        server.close();
    }

    private DataServer open() throws Exception {
        return DataServer.open(
                Stream.of("/a", "/b")
                        .map(path -> DiskConfig.of(path, NODE, known.map()))
                        .toList(),
                CLUSTER,
                NODE,
                DataServerOptions.DEFAULT,
                new DataServer.Surroundings(mounted::get, time, time, random, (chunk, what) -> {}));
    }

    private MissingDisks missing() {
        return new MissingDisks(server, NODE, new SystemGroup(known, time, random), Threads.PLATFORM);
    }

    private List<DiskId> served() {
        return server.disks().stream().map(DiskStatus::disk).toList();
    }

    @Test
    void aDiskThatIsMountedLaterIsServedAgain() throws Exception {
        FileSystem disk = mounted.put("/b", new CrashableFileSystem());
        server = open();
        MissingDisks missing = missing();
        missing.look();
        assertThat(served()).doesNotContain(lost);
        assertThat(mounted.get("/b").list("")).as("nothing is written there").isEmpty();

        mounted.put("/b", disk);
        known.intercept(Interceptor.unavailable().when(MetadataCall::isCommand));
        missing.look();
        known.intercept(Interceptor.NONE);
        known.forgetCalls();
        assertThat(served()).as("the cluster has to know first").doesNotContain(lost);
        missing.look();
        assertThat(served()).hasSize(2).contains(lost);
        assertThat(server.unavailable()).isEmpty();
        assertThat(server.counters()).hasSize(2);
        assertThat(known.commands()).singleElement().isInstanceOf(RegisterDisk.class);
    }

    @Test
    void aNewDiskTakesItsPlaceOnceAnOperatorCalledItLost() throws Exception {
        mounted.put("/b", new CrashableFileSystem());
        server = open();
        known.given().disk(new Disk(lost, NODE, "", Disk.State.FAILED, 100, 50));
        missing().look();
        assertThat(served()).hasSize(2).doesNotContain(lost);
    }

    @Test
    void thePathThatShiftedMountsLeaveEmptyWaitsUntilTheDeadDiskIsCalledLost() throws Exception {
        Disk dead = known.map().disks().values().stream()
                .filter(disk -> disk.path().equals("/a"))
                .findFirst()
                .orElseThrow();
        mounted.put("/a", mounted.put("/b", new CrashableFileSystem()));
        for (int start = 0; start < 2; start++) {
            server.close();
            server = open();
            new NodeRegistration(new SystemGroup(known, time, random), server.chunkStore())
                    .run(new Node(NODE, "site/rack/node", ""));
            missing().look();
            assertThat(served()).hasSize(1);
            assertThat(mounted.get("/b").list("")).isEmpty();
        }
        known.given().disk(new Disk(dead.id(), NODE, "", Disk.State.FAILED, 100, 50));
        missing().look();
        assertThat(served()).hasSize(2);
    }

    @Test
    void aPathThatCannotBeUsedIsReportedAndTriedAgain() throws Exception {
        server = open();
        FileSystem third = new CrashableFileSystem();
        third.replace("stray", new byte[1]);
        mounted.put("/c", third);
        server.lookFor("/c");
        assertThat(server.chunkStore().hardware().unusable()).isEmpty();

        missing().look();
        assertThat(server.chunkStore().hardware().unusable().get("/c")).contains("it has stray");

        third.delete("stray");
        missing().look();
        assertThat(served()).hasSize(3);
        assertThat(server.chunkStore().hardware().unusable()).isEmpty();
    }

    @Test
    void aWorkingDiskIsReleasedOnlyIfItIsNotNeeded() throws Exception {
        server = open();
        assertThat(server.release("/b", _ -> false)).isFalse();
        assertThat(served()).contains(lost);

        assertThat(server.release("/b", lost::equals)).isTrue();
        assertThat(served()).hasSize(1).doesNotContain(lost);
        server.close();
        server = open();
        assertThat(served()).as("its lock was given back").contains(lost);
    }

    @Test
    void aCopyOfADiskThatIsThereIsNotServed() throws Exception {
        mounted.put("/b", new CrashableFileSystem());
        server = open();
        mounted.put("/b", mounted.get("/a"));
        missing().look();
        assertThat(served()).hasSize(1);
        assertThat(server.unavailable())
                .singleElement()
                .satisfies(disk -> assertThat(disk.missing()).isFalse());
    }

    private void addLabelled(String path, String text) throws Exception {
        mounted.put(path, new CrashableFileSystem());
        mounted.get(path).replace("class", text.getBytes(StandardCharsets.US_ASCII));
        server.lookFor(path);
        missing().look();
    }

    private DiskClass classOfNewest() {
        return known.map().disks().get(served().getLast()).diskClass();
    }

    @Test
    void aNewDiskRegistersWithTheClassOfItsFile() throws Exception {
        server = open();
        addLabelled("/c", "flash");
        assertThat(classOfNewest()).isEqualTo(FLASH);
        addLabelled("/d", "Flash\r\n");
        assertThat(classOfNewest()).isEqualTo(FLASH);
        addLabelled("/e", "very fast");
        assertThat(served()).hasSize(4);
        assertThat(server.chunkStore().hardware().unusable().get("/e")).contains("one word");
        assertThat(mounted.get("/e").list("")).containsExactly("class");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplacementGetsTheClassOfItsPredecessor(boolean isForgottenMeanwhile) throws Exception {
        known.execute(new NodeCommand.SetDiskClass(lost, FLASH));
        mounted.put("/b", new CrashableFileSystem());
        server = open();
        MissingDisks missing = missing();
        if (isForgottenMeanwhile) {
            missing.look();
            known.execute(new NodeCommand.RemoveDisk(lost));
        } else {
            known.execute(new RegisterDisk(new Disk(lost, NODE, "", Disk.State.FAILED, 100, 50), 0));
        }
        missing.look();
        assertThat(classOfNewest()).isEqualTo(FLASH);
    }

    @Test
    void aStopDoesNotServeADiskThatIsNotRegisteredYet() throws Exception {
        FileSystem disk = mounted.put("/b", new CrashableFileSystem());
        server = open();
        mounted.put("/b", disk);
        known.intercept(Interceptor.unavailable().when(MetadataCall::isCommand));
        try (MissingDisks missing = missing()) {
            missing.look();
        }
        assertThat(served()).doesNotContain(lost);

        server.close();
        server = open();
        assertThat(served()).as("its lock was given back").contains(lost);
    }
}
