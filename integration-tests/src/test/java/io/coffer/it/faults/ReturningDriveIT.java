package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;

/** Drives fail under a running single node and are mounted again. An unmount succeeds only once the server has closed all its files. */
@OwnStore
@Tag(Suite.STORAGE)
class ReturningDriveIT {
    private static final String BUCKET = "kept";
    private static final int LENGTH = 100_000;

    @TempDir
    private Path temp;

    private final List<LoopFileSystem> drives = new ArrayList<>();
    private final Map<String, byte[]> objects = new HashMap<>();
    private final Random random = new Random(3);
    private StoreProcess store;
    private S3Client s3;

    private void start(LoopFileSystem.Kind kind, int count) throws Exception {
        LoopFileSystem.assumePossible(kind);
        for (int i = 0; i < count; i++) {
            drives.add(LoopFileSystem.make(kind, Files.createDirectory(temp.resolve("drive-" + i)), 1024));
        }
        store = StoreProcess.start(drives.stream().map(LoopFileSystem::root).toList());
        s3 = LostDiskIT.client(store.s3());
        s3.createBucket(request -> request.bucket(BUCKET));
        write(20);
    }

    @AfterEach
    void close() throws IOException {
        if (store != null) {
            s3.close();
            store.close();
        }
        for (LoopFileSystem drive : drives) {
            drive.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDriveGetsOnlyTheWritesThatItMissed(LoopFileSystem.Kind kind) throws Exception {
        start(kind, 3);
        pull(drives.getLast());
        write(5);
        eventually(() -> assertThat(alarms()).contains("DISK_FAILED"));

        drives.getLast().mount();
        awaitWhole();
        // Each object is encrypted in two blocks, which have a tag of 16 bytes each.
        assertThat(metric("coffer_catchup_copied_bytes_total")).isEqualTo(5 * (LENGTH + 2 * 16));

        // The first drive has the metadata in use. The one that returned must suffice for everything.
        Path record = drives.getLast().root().resolve("meta/copies");
        eventually(() -> assertThat(members(record)).isEqualTo(3));
        pull(drives.get(1));
        write(1);
        pull(drives.getFirst());
        eventually(() -> assertThat(store.output()).contains("the store goes on"));
        eventually(this::readAll);
        drives.get(1).mount();
        drives.getFirst().mount();
        awaitWhole();
    }

    @Test
    @Tag(Suite.CI)
    void allDrivesReturnAfterTheResetOfTheirEnclosure() throws Exception {
        start(LoopFileSystem.Kind.XFS, 3);
        for (LoopFileSystem drive : drives) {
            drive.cut();
        }
        drives.forEach(LoopFileSystem::unmount);
        for (LoopFileSystem drive : drives) {
            drive.mount();
        }
        awaitWhole();
        write(5);
    }

    @Test
    void theOnlyDriveReturns() throws Exception {
        start(LoopFileSystem.Kind.EXT4, 1);
        pull(drives.getFirst());
        eventually(() -> assertThat(store.output()).contains("the store waits for the drives of"));
        assertThat(drives.getFirst().root()).isEmptyDirectory();
        drives.getFirst().mount();
        awaitWhole();
    }

    @Test
    void anOldCopyOfTheMetadataIsNotUsedBecauseItsDriveReturnsFirst() throws Exception {
        start(LoopFileSystem.Kind.EXT4, 3);
        pull(drives.getLast());
        write(5);
        pull(drives.get(1));
        pull(drives.getFirst());

        drives.getLast().mount();
        eventually(() -> assertThat(store.output()).contains("are an old copy"));
        try (StoreProcess restarted =
                StoreProcess.launch(drives.stream().map(LoopFileSystem::root).toList(), Map.of())) {
            assertThat(restarted.awaitEnd(Duration.ofMinutes(2))).isOne();
            assertThat(restarted.output()).contains("are an old copy");
        }
        drives.get(1).mount();
        drives.getFirst().mount();
        awaitWhole();
    }

    @Test
    void aDriveThatKeepsFailingStaysOut() throws Exception {
        start(LoopFileSystem.Kind.XFS, 3);
        for (int failure = 0; failure < 4; failure++) {
            awaitWhole();
            pull(drives.getLast());
            drives.getLast().mount();
        }
        eventually(() -> assertThat(store.output()).contains("its disk keeps failing"));
        eventually(() -> assertThat(alarms()).contains("DISK_FAILED", "it keeps failing, and stays out"));
        assertThat(metric("coffer_disk_healthy")).isEqualTo(2);
        write(5);

        pull(drives.getFirst());
        eventually(() -> assertThat(store.output()).contains("the store goes on"));
        eventually(() -> assertThat(alarms()).as("after a failover").contains("it keeps failing, and stays out"));
        eventually(this::readAll);
    }

    /** The last line of a record has a label, the members and a checksum. */
    private static int members(Path record) throws IOException {
        return Files.readAllLines(record).getLast().split(" ", -1).length - 2;
    }

    private void pull(LoopFileSystem drive) throws IOException {
        drive.cut();
        assertThatCode(drive::unmount).as(store::output).doesNotThrowAnyException();
    }

    private void eventually(ThrowingRunnable check) {
        assertThatCode(() -> await().atMost(Duration.ofMinutes(2))
                        .pollInterval(Duration.ofMillis(500))
                        .ignoreExceptions()
                        .untilAsserted(check))
                .as(store::output)
                .doesNotThrowAnyException();
    }

    private void awaitWhole() {
        eventually(() -> {
            assertThat(metric("coffer_disk_healthy")).isEqualTo(drives.size());
            assertThat(ask("status").get("redundancy").asString()).isEqualTo("WHOLE");
            assertThat(alarms()).doesNotContain("DISK_FAILED", "DISK_MISSING");
            readAll();
        });
    }

    private String alarms() throws Exception {
        return ask("health").path("alarms").toString();
    }

    private JsonNode ask(String route) throws Exception {
        try (AdminClient admin = new AdminClient(
                store.admin(),
                StoreProcess.ACCESS_KEY,
                StoreProcess.SECRET_KEY,
                Trust.SYSTEM,
                InstantSource.system())) {
            return admin.get(route);
        }
    }

    /** The sum of all series of a metric. */
    private long metric(String name) throws IOException {
        try (InputStream in = store.admin().resolve("/metrics").toURL().openStream()) {
            return (long) new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            String key = "object-" + objects.size();
            byte[] bytes = new byte[LENGTH];
            random.nextBytes(bytes);
            s3.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(bytes));
            objects.put(key, bytes);
        }
    }

    private void readAll() {
        objects.forEach((key, bytes) -> assertThat(
                        s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key))
                                .asByteArray())
                .as(key)
                .isEqualTo(bytes));
    }
}
