package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.server.RestoreCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/** A single node converts a bucket and packs its small objects while clients write. Then it is restored from a backup before both, and from one after them. */
@OwnStore
@Tag(Suite.STORAGE)
class ConversionIT {
    private static final String BUCKET = "kept";
    private static final List<String> LOCKED = List.of("old/1", "old/101");
    private static final int BUSY_KEYS = 12;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    private Path temp;

    private final Map<String, byte[]> objects = new TreeMap<>();
    private final Random random = new Random(1);
    private final Instant retainUntil = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);

    /** The dates, ETags and version ids before the conversion. */
    private final List<ObjectVersion> versions = new ArrayList<>();

    @Test
    void clientsNoticeNothingAndEachBackupRestoresEveryObject() throws Exception {
        List<Path> disks = IntStream.range(0, 8)
                .mapToObj(disk -> temp.resolve("disk" + disk))
                .toList();
        Path earlier = temp.resolve("earlier");
        Path later = temp.resolve("later");
        try (StoreProcess process = start(disks, Duration.ofMinutes(-14));
                Store store = client(process)) {
            fill(store.s3());
            versions.addAll(versions(store.s3()));
            admin(process, "backup", "create", earlier.toString(), "--unencrypted");
            Map<String, byte[]> busy = new TreeMap<>();
            for (int i = 0; i < BUSY_KEYS; i++) {
                busy.put("busy/" + i, put(store.s3(), "busy/" + i, 300_000));
            }

            AtomicBoolean running = new AtomicBoolean(true);
            CompletableFuture<Void> clients = CompletableFuture.runAsync(
                    () -> churn(store.s3(), busy, running), Thread.ofPlatform().daemon()::start);
            assertThat(admin(process, "protection", "convert", BUCKET, "ec-4+2"))
                    .contains("RUNNING");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> admin(process, "protection", "conversions").contains("DONE"));
            running.set(false);
            clients.join();
            Awaitility.await()
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> metric(process, "coffer_packing_rewritten_bytes_total") >= 96 * (20 << 10));

            admin(process, "backup", "create", later.toString(), "--unencrypted");
            assertThat(process.stop()).isZero();
        }
        // The grace of the replaced extents ends, and nothing keeps them for the backup.
        try (StoreProcess process = start(disks, Duration.ofMinutes(12));
                Store store = client(process)) {
            long bytes = objects.values().stream()
                    .distinct()
                    .mapToLong(content -> content.length)
                    .sum();
            Awaitility.await()
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(metric(process, "coffer_disk_live_bytes") / bytes)
                            .isBetween(1.5, 1.7));
            assertAllThere(process, store.s3());
            assertThat(process.stop()).isZero();
        }
        for (Path backup : List.of(earlier, later)) {
            restore(backup, disks);
            try (StoreProcess process = start(disks, Duration.ofMinutes(12));
                    Store store = client(process)) {
                assertAllThere(process, store.s3());
                assertThat(process.stop()).isZero();
            }
        }
    }

    private static void restore(Path backup, List<Path> disks) throws IOException {
        List<String> words = new ArrayList<>(List.of(backup.toString(), "--unencrypted"));
        for (Path disk : disks) {
            RealFileSystem.at(disk).deleteRecursively("meta");
            words.add(disk.toString());
        }
        assertThat(run(new CommandLine(new RestoreCommand()), words)).contains("Nothing of the backup is lost");
    }

    private void fill(S3Client s3) {
        s3.createBucket(request -> request.bucket(BUCKET).objectLockEnabledForBucket(true));
        for (int i = 0; i < 108; i++) {
            objects.put("old/" + i, put(s3, "old/" + i, i < 96 ? 20 << 10 : 400_000));
        }
        for (String key : LOCKED) {
            s3.putObjectRetention(request -> request.bucket(BUCKET)
                    .key(key)
                    .retention(lock ->
                            lock.mode(ObjectLockRetentionMode.COMPLIANCE).retainUntilDate(retainUntil)));
            s3.putObjectLegalHold(request ->
                    request.bucket(BUCKET).key(key).legalHold(hold -> hold.status(ObjectLockLegalHoldStatus.ON)));
        }
        for (String key : List.of("old/0", "old/100")) {
            copy(s3, key, key + "-copy");
            objects.put(key + "-copy", objects.get(key));
        }
    }

    /** Overwrites, copies and deletes objects that wait to be converted, and deletes them all in the end. */
    private void churn(S3Client s3, Map<String, byte[]> busy, AtomicBoolean running) {
        for (int i = 0; running.get(); i++) {
            String key = "busy/" + i % BUSY_KEYS;
            String source = i % 2 == 0 ? "busy/" + (i + 5) % BUSY_KEYS : "old/" + (90 + i % 18);
            String replaced =
                    s3.headObject(request -> request.bucket(BUCKET).key(key)).versionId();
            if (i % 3 == 0) {
                busy.put(key, put(s3, key, 300_000));
            } else {
                copy(s3, source, key);
                busy.put(key, busy.getOrDefault(source, objects.get(source)));
            }
            s3.deleteObject(request -> request.bucket(BUCKET).key(key).versionId(replaced));
            assertHas(s3, key, busy.get(key));
        }
        busy.forEach((key, content) -> assertHas(s3, key, content));
        s3.listObjectVersions(request -> request.bucket(BUCKET).prefix("busy/"))
                .versions()
                .forEach(version -> s3.deleteObject(
                        request -> request.bucket(BUCKET).key(version.key()).versionId(version.versionId())));
    }

    private byte[] put(S3Client s3, String key, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        s3.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(bytes));
        return bytes;
    }

    private static void assertHas(S3Client s3, String key, byte[] content) {
        assertThat(s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key))
                        .asByteArray())
                .as(key)
                .isEqualTo(content);
    }

    private void assertAllThere(StoreProcess process, S3Client s3) {
        objects.forEach((key, content) -> assertHas(s3, key, content));
        for (String key : LOCKED) {
            HeadObjectResponse head =
                    s3.headObject(request -> request.bucket(BUCKET).key(key));
            assertThat(head.objectLockMode()).isEqualTo(ObjectLockMode.COMPLIANCE);
            assertThat(head.objectLockRetainUntilDate()).isEqualTo(retainUntil);
            assertThat(head.objectLockLegalHoldStatus()).isEqualTo(ObjectLockLegalHoldStatus.ON);
        }
        assertThat(versions(s3)).isEqualTo(versions);
        admin(process, "verify");
    }

    private static void copy(S3Client s3, String source, String key) {
        s3.copyObject(request -> request.sourceBucket(BUCKET)
                .sourceKey(source)
                .destinationBucket(BUCKET)
                .destinationKey(key));
    }

    private static List<ObjectVersion> versions(S3Client s3) {
        return s3.listObjectVersions(request -> request.bucket(BUCKET)).versions();
    }

    /** The clock stays within the tolerance of signatures. */
    private static StoreProcess start(List<Path> disks, Duration ahead) throws Exception {
        return StoreProcess.start(
                disks,
                Map.of(
                        "JAVA_TOOL_OPTIONS",
                        "-Dcoffer.clock-error-millis=" + ahead.toMillis(),
                        "COFFER_STORAGE_PROTECTION",
                        "replica-3",
                        "COFFER_STORAGE_PACK_AFTER",
                        "1s",
                        "COFFER_BACKUP_KEEP_DELETED",
                        "0s"));
    }

    private static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    /** The sum over all labels. */
    private static double metric(StoreProcess process, String name) throws IOException {
        try (InputStream metrics = process.admin().resolve("/metrics").toURL().openStream()) {
            return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }

    private static String admin(StoreProcess process, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of(
                "--admin",
                process.admin().toString(),
                "--access-key",
                StoreProcess.ACCESS_KEY,
                "--secret-key",
                StoreProcess.SECRET_KEY));
        return run(new AdminCommand().commandLine(words[0]), all);
    }

    private static String run(CommandLine command, List<String> words) {
        StringWriter out = new StringWriter();
        int code = command.setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(words.toArray(String[]::new));
        assertThat(code).as("%s: %s", words, out).isZero();
        return out.toString();
    }
}
