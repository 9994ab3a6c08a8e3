package io.coffer.it.tier;

import static io.coffer.it.tier.TierSetup.PATIENCE;
import static io.coffer.it.tier.TierSetup.addRemote;
import static io.coffer.it.tier.TierSetup.admin;
import static io.coffer.it.tier.TierSetup.assertHas;
import static io.coffer.it.tier.TierSetup.awaitNoBacklog;
import static io.coffer.it.tier.TierSetup.bytes;
import static io.coffer.it.tier.TierSetup.keys;
import static io.coffer.it.tier.TierSetup.put;
import static io.coffer.it.tier.TierSetup.restore;
import static io.coffer.it.tier.TierSetup.tier;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.StoredChunk;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A store and the store that has its tiers. Each has one disk, which becomes full, hangs and is damaged. The last tests leave damage behind. */
@OwnStore
@Tag(Suite.STORAGE)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TierFaultsIT {

    private static final int LENGTH = 300_000;
    private static final String BUCKET = "media";

    @TempDir
    private static Path directory;

    private static final Deque<AutoCloseable> OPENED = new ArrayDeque<>();
    private static Site here;
    private static Site far;
    private static Store store;

    private record Site(LoopFileSystem disk, StoreProcess process, Store client) {

        static Site start(String name) throws Exception {
            LoopFileSystem disk =
                    LoopFileSystem.make(LoopFileSystem.Kind.EXT4, Files.createDirectory(directory.resolve(name)), 1024);
            OPENED.push(disk);
            StoreProcess process = StoreProcess.start(List.of(disk.root().resolve("data")));
            OPENED.push(process);
            Store client = TierSetup.client(process);
            OPENED.push(client);
            client.s3().createBucket(create -> create.bucket(BUCKET));
            return new Site(disk, process, client);
        }

        /** Fills the disk, and the room that the store had set aside. */
        AutoCloseable fill() throws IOException {
            Path file = disk.fill();
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> write("filler/" + UUID.randomUUID()) == 507);
            return () -> Files.delete(file);
        }

        int write(String key) {
            return client.request("PUT", "/" + BUCKET + "/" + key)
                    .body(bytes("filler", LENGTH))
                    .send()
                    .status();
        }

        /** Lets the process answer nothing. */
        AutoCloseable suspend() throws Exception {
            signal("-STOP");
            return () -> signal("-CONT");
        }

        private void signal(String name) throws Exception {
            assertThat(new ProcessBuilder("kill", name, Long.toString(process.pid()))
                            .start()
                            .waitFor())
                    .isZero();
        }

        List<StoredChunk> chunks() throws IOException {
            return StoredChunk.below(disk.root());
        }

        /** Damages each chunk of an object that was stored after the earlier chunks. */
        void damageSince(List<StoredChunk> earlier) throws IOException {
            List<StoredChunk> added = StoredChunk.addedBelow(disk.root(), earlier).stream()
                    .filter(chunk -> chunk.holds(LENGTH))
                    .toList();
            assertThat(added).isNotEmpty();
            for (StoredChunk chunk : added) {
                chunk.destroy(1000);
            }
        }
    }

    @BeforeAll
    static void start() throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        far = Site.start("far");
        here = Site.start("here");
        store = here.client();
        addRemote(store, "far", far.client());
        admin(store, "tier add WARM --at far/media/warm");
        admin(store, "tier add COLD --at far/media/cold --archive");
        putTiered("old", "WARM");
    }

    @AfterAll
    static void stop() throws Exception {
        while (!OPENED.isEmpty()) {
            OPENED.pop().close();
        }
    }

    private static void putTiered(String key, String storageClass) {
        put(store, BUCKET, key, bytes(key, LENGTH), storageClass);
        awaitNoBacklog(store);
    }

    private static void assertReadable(String key) {
        assertHas(store, BUCKET, key, bytes(key, LENGTH));
    }

    private static JsonNode verify(String key) throws Exception {
        return admin(store, "verify " + BUCKET + "/" + key + " --read-tiers").path("summary");
    }

    /** A verification that has finished prints no error. */
    private static void assertVerifyEndsWith(int code, String key) {
        assertThatThrownBy(() -> verify(key)).hasMessageEndingWith("ended with " + code + ": ");
    }

    private static String failingMoves() {
        return tier(store, "WARM").path("failingMoves").asString();
    }

    @Test
    @Order(1)
    void movesWaitForAFullRemoteAndSaySo() throws Exception {
        try (AutoCloseable full = far.fill()) {
            put(store, BUCKET, "waits", bytes("waits", LENGTH), "WARM");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(failingMoves()).startsWith("bucket media: "));
            assertReadable("waits");
            assertReadable("old");
        }
        awaitNoBacklog(store);
        await().atMost(PATIENCE).until(() -> failingMoves().isEmpty());
        assertThat(verify("waits").path("remoteObjects").asInt()).isOne();
    }

    @Test
    @Order(2)
    void clientsWriteAndReadWhileTheDiskOfTheRemoteHangs() throws Exception {
        try (AutoCloseable frozen = far.disk().freeze()) {
            put(store, BUCKET, "held up", bytes("held up", LENGTH), "WARM");
            await().during(Duration.ofSeconds(4))
                    .until(() -> admin(store, "tier backlog").path("queuedKeys").asInt() == 1);
            assertReadable("held up");
            assertReadable("old");
        }
        awaitNoBacklog(store);
        assertReadable("held up");
    }

    @Test
    @Order(3)
    void aRemoteThatDoesNotAnswerIsNotChecked() throws Exception {
        try (AutoCloseable silent = far.suspend()) {
            assertVerifyEndsWith(1, "");
        }
        assertThat(verify("old").path("whole").asInt()).isOne();
    }

    @Test
    @Order(4)
    void aDamagedCopyIsReadFromTheTierAndFetchedAgain() throws Exception {
        List<StoredChunk> earlier = here.chunks();
        putTiered("damaged", "COLD");
        restore(store, BUCKET, "damaged", 1);
        awaitNoBacklog(store);
        here.damageSince(earlier);

        assertReadable("damaged");

        awaitNoBacklog(store);
        try (AutoCloseable silent = far.suspend()) {
            assertReadable("damaged");
        }
    }

    @Test
    @Order(5)
    void aRestoreWaitsForAHangingDiskAndForAFullOne() throws Exception {
        putTiered("hangs", "COLD");
        putTiered("full", "COLD");
        assertThat(restore(store, BUCKET, "hangs", 1).status()).isEqualTo(202);
        try (AutoCloseable frozen = here.disk().freeze()) {
            await().during(Duration.ofSeconds(4)).untilAsserted(() -> assertReadable("old"));
        }
        awaitNoBacklog(store);
        assertReadable("hangs");

        AutoCloseable full;
        try (AutoCloseable silent = far.suspend()) {
            assertThat(restore(store, BUCKET, "full", 1).status()).isEqualTo(202);
            full = here.fill();
        }
        try (full) {
            await().during(Duration.ofSeconds(4)).untilAsserted(() -> {
                assertThat(store.request("GET", "/" + BUCKET + "/full").send().status())
                        .isEqualTo(403);
                assertReadable("old");
            });
        }
        awaitNoBacklog(store);
        assertReadable("full");
    }

    @Test
    @Order(6)
    void bytesThatTheRemoteHasDamagedOrLostAreNeverCalledWhole() throws Exception {
        await().atMost(PATIENCE).until(() -> here.write("probe") == 200);
        List<String> before = keys(far.client(), BUCKET);
        List<StoredChunk> earlier = far.chunks();
        putTiered("rotten", "WARM");
        String name = keys(far.client(), BUCKET).stream()
                .filter(key -> !before.contains(key))
                .findFirst()
                .orElseThrow();
        far.damageSince(earlier);

        assertThat(store.request("GET", "/" + BUCKET + "/rotten").send().status())
                .isEqualTo(503);
        assertVerifyEndsWith(1, "rotten");

        far.client().s3().deleteObject(delete -> delete.bucket(BUCKET).key(name));

        assertVerifyEndsWith(4, "rotten");
        admin(store, "tier sweep WARM");
        await().atMost(PATIENCE)
                .until(() -> tier(store, "WARM").path("unreadableObjects").asInt() == 1);
        assertThat(store.admin("GET", "/v1/health").send().text()).contains("TIER_OBJECTS_UNREADABLE");
    }

    @Test
    @Order(7)
    void aRestoreOfTheMetadataSaysThatItHasNotCheckedTheTiers() throws Exception {
        String backup = directory.resolve("backup").toString();
        admin(store, "backup create " + backup + " --unencrypted");
        assertThat(here.process().stop()).isZero();
        Path data = here.disk().root().resolve("data");
        RealFileSystem.at(data).deleteRecursively("meta");

        assertThat(CofferCommand.run(Map.of(), "restore", backup, data.toString(), "--unencrypted"))
                .contains("Not checked: the bytes that", "admin verify --quick")
                .doesNotContain("Nothing of the backup is lost");
    }
}
