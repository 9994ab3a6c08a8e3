package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.PATIENCE;
import static io.coffer.it.replication.ReplicationSetup.admin;
import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.client;
import static io.coffer.it.replication.ReplicationSetup.command;
import static io.coffer.it.replication.ReplicationSetup.findings;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.replicate;
import static io.coffer.it.replication.ReplicationSetup.status;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.StoredChunk;
import io.coffer.it.identity.Forwarder;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two stores replicate to each other and adopt each other's buckets, while the only disk of one is full, hangs or is damaged. */
@OwnStore
@Tag(Suite.STORAGE)
class ReplicationDisksIT {
    /** Sent at once, sent after an offer, and sent in pieces. */
    private static final Map<String, Integer> SIZES = Map.of("small", 300_000, "medium", 2 << 20, "large", 17 << 20);

    private static final String DAMAGED = "damaged-";

    @TempDir
    private Path directory;

    private LoopFileSystem disk;
    private Side faulty;
    private Side sound;

    /** A store with the line that leads to it, and its buckets: the source and the destination of a replication, and both of an adoption. */
    private static final class Side implements AutoCloseable {
        final Forwarder line = new Forwarder();
        final Path path;
        StoreProcess process;
        Store store;
        final String source;
        final String replica;
        final String old;
        final String adopting;

        Side(Path path) throws Exception {
            this.path = path;
            start();
            open();
            source = versioned(store);
            replica = versioned(store);
            old = store.newBucket();
            adopting = store.newBucket();
        }

        void start() throws Exception {
            process = StoreProcess.start(List.of(path));
            store = client(process);
        }

        void open() {
            line.to(List.of(process.s3().getPort()));
        }

        void connect(Side other) {
            String remote = remote(store, other.store, URI.create("http://127.0.0.1:" + other.line.port()));
            replicate(store, source, remote + "/" + other.replica);
            admin(store, "PUT", "buckets/" + adopting + "/adoption", Map.of("source", remote + "/" + other.old));
        }

        /** Writes an object of each size into both buckets from which the other side gets objects. */
        void write(String prefix) {
            for (String bucket : List.of(source, old)) {
                keys(prefix)
                        .forEach(key -> ok(store.request("PUT", "/" + bucket + "/" + key)
                                .body(content(key))
                                .send()));
            }
        }

        List<String> statuses(String prefix) {
            return keys(prefix).stream()
                    .map(key -> store.request("HEAD", "/" + source + "/" + key)
                            .send()
                            .header("x-amz-replication-status"))
                    .toList();
        }

        void requireObjects(String bucket) {
            for (String key : keys("")) {
                byte[] read = ok(store.request("GET", "/" + bucket + "/" + key).send())
                        .body();
                assertThat(Arrays.equals(read, content(key))).as(key).isTrue();
            }
        }

        void requestProof() {
            admin(store, "POST", "buckets/" + adopting + "/adoption/prove", Map.of());
        }

        void awaitAdoption(String state) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(store.admin("GET", "/v1/buckets/" + adopting + "/adoption")
                                    .send()
                                    .text())
                            .containsPattern("\"state\": ?\"" + state));
        }

        @Override
        public void close() throws IOException {
            store.close();
            process.close();
            line.close();
        }
    }

    private static List<String> keys(String prefix) {
        return SIZES.keySet().stream().map(name -> prefix + name).toList();
    }

    private static byte[] content(String key) {
        byte[] bytes = new byte[SIZES.get(key.replace(DAMAGED, ""))];
        new Random(key.hashCode()).nextBytes(bytes);
        return bytes;
    }

    /** The lines are cut afterwards, so that all transfers wait for the fault. */
    @BeforeEach
    void connect() throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        disk = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, directory, 1024);
        faulty = new Side(disk.root().resolve("store"));
        sound = new Side(directory.resolve("sound"));
        faulty.connect(sound);
        sound.connect(faulty);
        for (Side side : List.of(faulty, sound)) {
            side.awaitAdoption("proved");
        }
        for (Side side : List.of(faulty, sound)) {
            side.line.to(List.of());
            side.write("");
        }
    }

    @AfterEach
    void stop() throws IOException {
        try (LoopFileSystem files = disk;
                Side first = faulty;
                Side second = sound) {
            // They are closed in reverse order, and the missing ones are left out.
        }
    }

    private void openLines() {
        faulty.open();
        sound.open();
    }

    @Test
    void aFullDiskDelaysTheTransfersAndLosesNothing() throws Exception {
        faulty.requestProof();
        Path filler = disk.fill();
        await().atMost(PATIENCE)
                .until(() -> faulty.store
                                .request("PUT", "/" + faulty.replica + "/probe")
                                .body(content("small"))
                                .send()
                                .status()
                        == 507);
        openLines();

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(status(sound.store, sound.source)
                                .path("failure")
                                .asString())
                        .contains("InsufficientStorage"));
        assertThat(sound.statuses("")).containsOnly("PENDING");
        command(faulty.store, 1, "adopt finish " + faulty.adopting);
        sound.requestProof();
        sound.awaitAdoption("proved");

        Files.delete(filler);
        await().atMost(PATIENCE)
                .until(() -> faulty.store
                                .request("PUT", "/" + faulty.old + "/small")
                                .body(content("small"))
                                .send()
                                .status()
                        == 200);
        requireEverythingArrives();
    }

    @Test
    void aHangingDiskDelaysTheTransfersAndLosesNothing() throws Exception {
        faulty.requestProof();
        try (AutoCloseable frozen = disk.freeze()) {
            long before = faulty.line.sent();
            openLines();
            await().atMost(PATIENCE).until(() -> faulty.line.sent() - before > SIZES.get("small") / 2);
            sound.requestProof();
            sound.awaitAdoption("proved");
            assertThat(sound.statuses("")).doesNotContain("COMPLETED");
            assertThat(status(sound.store, sound.source).path("state").asString())
                    .isNotEqualTo("current");
        }
        requireEverythingArrives();
    }

    private void requireEverythingArrives() {
        for (Side side : List.of(faulty, sound)) {
            awaitState(side.store, side.source, "current");
            assertThat(findings(side.store, side.source)).noneMatch(one -> !one.contains(" probe "));
            side.awaitAdoption("proved");
            command(side.store, 0, "adopt finish " + side.adopting);
            side.requireObjects(side.adopting);
        }
        faulty.requireObjects(faulty.replica);
        sound.requireObjects(sound.replica);
    }

    @Test
    void aDamagedVersionIsNamedAndTheOthersArrive() throws Exception {
        faulty.open();
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(sound.statuses("")).containsOnly("COMPLETED"));
        List<StoredChunk> intact = StoredChunk.below(faulty.path);
        sound.write(DAMAGED);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(sound.statuses(DAMAGED)).containsOnly("COMPLETED"));
        faulty.line.to(List.of());
        faulty.write(DAMAGED);
        faulty.store.close();
        assertThat(faulty.process.stop()).isZero();
        assertThat(damageSince(intact))
                .as("in the source, the replica and the old bucket")
                .isGreaterThanOrEqualTo(3 * SIZES.size());
        faulty.start();
        openLines();

        awaitState(faulty.store, faulty.source, "failing");
        assertThat(faulty.statuses(DAMAGED)).containsOnly("FAILED");
        assertThat(faulty.statuses("")).containsOnly("COMPLETED");
        assertThat(sound.store.request("GET", "/" + sound.replica).send().elements("Key"))
                .containsExactlyInAnyOrderElementsOf(keys(""));
        sound.requireObjects(sound.replica);

        sound.requestProof();
        sound.awaitAdoption("failing");
        assertThat(command(sound.store, 1, "adopt finish " + sound.adopting)).contains(keys(DAMAGED));
        sound.requireObjects(sound.adopting);

        assertThat(findings(sound.store, sound.source))
                .hasSize(SIZES.size())
                .allMatch(one -> one.startsWith("different " + DAMAGED) && one.contains("cannot be compared"));
    }

    /** Damages each later chunk near its end, so that a transfer is under way when it meets the damage. Returns their number. */
    private int damageSince(List<StoredChunk> intact) throws IOException {
        List<StoredChunk> added = StoredChunk.addedBelow(faulty.path, intact);
        for (StoredChunk chunk : added) {
            chunk.destroy(Math.max(0, chunk.length() - 100_000));
        }
        return added.size();
    }
}
