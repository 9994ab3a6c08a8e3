package io.coffer.it.tier;

import static io.coffer.it.tier.TierSetup.PATIENCE;
import static io.coffer.it.tier.TierSetup.addRemote;
import static io.coffer.it.tier.TierSetup.admin;
import static io.coffer.it.tier.TierSetup.assertHas;
import static io.coffer.it.tier.TierSetup.awaitNoBacklog;
import static io.coffer.it.tier.TierSetup.bytes;
import static io.coffer.it.tier.TierSetup.client;
import static io.coffer.it.tier.TierSetup.keys;
import static io.coffer.it.tier.TierSetup.put;
import static io.coffer.it.tier.TierSetup.putInParts;
import static io.coffer.it.tier.TierSetup.restore;
import static io.coffer.it.tier.TierSetup.tier;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.server.RestoreCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.identity.Minio;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import software.amazon.awssdk.core.sync.RequestBody;

/** A real MinIO is the tier of a store that is killed, and restored from a backup. It needs minio on the PATH. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class MinioTierIT {

    private static final String BUCKET = "data";
    private static final List<String> CLASSES = List.of("WARM", "GLACIER");
    private static final String SECRET_TEXT = "a line that only the cluster may see\n".repeat(10_000);
    private static final String CUSTOMER_KEY = Base64.getEncoder().encodeToString(new byte[32]);

    /** Encryption adds 16 bytes to each 64 KiB. */
    private static final long SEALED_BYTES = (6 << 20) + 96 * 16;

    @TempDir
    private Path directory;

    private final Map<String, byte[]> objects = new TreeMap<>();
    private StoreProcess process;
    private Store store;

    /** Signatures allow the clock to be wrong by 15 minutes, and replaced bytes stay for as long. */
    private void start(int minutesAhead) throws Exception {
        process = StoreProcess.start(
                List.of(directory.resolve("coffer")),
                Map.of(
                        "JAVA_TOOL_OPTIONS",
                        "-Dcoffer.clock-error-millis="
                                + Duration.ofMinutes(minutesAhead).toMillis(),
                        "COFFER_ENCRYPTION_CUSTOMER_KEYS",
                        "always",
                        "COFFER_ENCRYPTION_ROOT_KEY",
                        Base64.getEncoder().encodeToString(bytes("root", 32)),
                        "COFFER_BACKUP_KEEP_DELETED",
                        "0s"));
        store = client(process);
    }

    @AfterEach
    void kill() {
        if (process != null) {
            store.close();
            process.close();
        }
    }

    @Test
    void objectsSurviveKillsAndABackupAndLeaveNothingBehind() throws Exception {
        try (Minio minio = new Minio(directory)) {
            Store there = minio.store();
            there.s3().createBucket(create -> create.bucket("tier"));
            start(-14);
            addRemote(store, "minio", there);
            admin(store, "tier add WARM --at minio/tier/warm");
            admin(store, "tier add GLACIER --at minio/tier/cold --archive");
            store.s3().createBucket(create -> create.bucket(BUCKET));

            moveWithAKill(there);
            restoreWithAKill();
            restoreTheMetadata();
            removeEverything(there);
        }
    }

    private void moveWithAKill(Store there) throws Exception {
        String key = admin(store, "kms key create --alias tiered").path("keyId").asString();
        admin(store, "job pause tier-moves");
        objects.put("managed", SECRET_TEXT.getBytes(StandardCharsets.UTF_8));
        store.s3()
                .putObject(
                        put -> put.bucket(BUCKET)
                                .key("managed")
                                .storageClass("WARM")
                                .serverSideEncryption("aws:kms")
                                .ssekmsKeyId("alias/tiered"),
                        RequestBody.fromString(SECRET_TEXT));
        for (int i = 0; i < 6; i++) {
            objects.put("parts-" + i, bytes("parts-" + i, 6 << 20));
            putInParts(store, BUCKET, "parts-" + i, objects.get("parts-" + i), i == 0 ? "GLACIER" : "WARM");
        }
        store.s3()
                .putObject(
                        put -> put.bucket(BUCKET)
                                .key("a b+c/ü=1")
                                .storageClass("WARM")
                                .sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(CUSTOMER_KEY)
                                .sseCustomerKeyMD5("cLyPS3KoaSFGi/joRB3OUQ=="),
                        RequestBody.fromString(SECRET_TEXT));
        admin(store, "job resume tier-moves");
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> keys(there, "tier").size() > 4);
        kill();
        start(-14);
        awaitNoBacklog(store);

        assertThat(tier(store, "GLACIER").path("storedBytes").asLong()).isEqualTo(SEALED_BYTES);
        assertThat(keys(there, "tier").stream()
                        .map(name -> there.request("GET", "/tier/" + name).send()))
                .noneMatch(object -> object.text().contains("only the cluster"))
                .extracting(object -> object.header("x-amz-meta-coffer-key"))
                .contains("managed", "a%20b%2Bc/%C3%BC%3D1");
        admin(store, "kms key rotate " + key);
        admin(store, "kms key rewrap " + key);
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(admin(store, "kms key rewraps").toString()).contains("\"state\":\"done\""));
    }

    private void restoreWithAKill() throws Exception {
        assertThat(restore(store, BUCKET, "parts-0", 1).status()).isEqualTo(202);
        kill();
        start(-14);
        awaitNoBacklog(store);
        assertHasAll();
    }

    /** One object moves after the backup, and its local extent is deleted. */
    private void restoreTheMetadata() throws Exception {
        objects.put("late", bytes("late", 1 << 20));
        put(store, BUCKET, "late", objects.get("late"), "STANDARD");
        String backup = directory.resolve("backups") + " --key-file "
                + Files.writeString(directory.resolve("key"), "four words and more\n");
        admin(store, "backup create " + backup);
        store.s3()
                .copyObject(copy -> copy.sourceBucket(BUCKET)
                        .sourceKey("late")
                        .destinationBucket(BUCKET)
                        .destinationKey("late")
                        .storageClass("WARM"));
        awaitNoBacklog(store);
        kill();
        start(2);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(liveBytes())
                        .as("only the restored copy is left")
                        .isBetween(SEALED_BYTES, SEALED_BYTES + (1 << 19)));
        kill();
        RealFileSystem.at(directory.resolve("coffer")).deleteRecursively("meta");
        StringWriter report = new StringWriter();
        assertThat(new CommandLine(new RestoreCommand())
                        .setOut(new PrintWriter(report))
                        .execute(backup.replace(" --key-file", " " + directory.resolve("coffer") + " --key-file")
                                .split(" ")))
                .isZero();
        assertThat(report.toString()).contains("lost: data/late").doesNotContain("lost: data/parts");

        start(0);
        assertHas(store, BUCKET, "parts-1", objects.get("parts-1"));
        await().atMost(PATIENCE)
                .until(() -> tier(store, "WARM").path("problem").asString().contains("only read"));
        for (String name : CLASSES) {
            admin(store, "tier take-over " + name);
            await().atMost(PATIENCE)
                    .until(() -> tier(store, name).path("state").asString().equals("ACTIVE"));
        }
        assertHasAll();
        await().atMost(PATIENCE)
                .until(() -> tier(store, "WARM").path("heldObjects").asLong() > 0);
    }

    /** Some objects are deleted, and the others recalled. */
    private void removeEverything(Store there) throws Exception {
        for (String key : List.of("parts-1", "parts-2")) {
            store.s3().deleteObject(delete -> delete.bucket(BUCKET).key(key));
            objects.remove(key);
        }
        for (String name : CLASSES) {
            admin(store, "tier sweep --delete-held " + name);
            admin(store, "tier recall " + name);
            admin(store, "tier remove " + name);
        }
        await().atMost(PATIENCE)
                .until(() -> store.request("GET", "/" + BUCKET).send().elements("StorageClass").stream()
                        .allMatch("STANDARD"::equals));
        awaitNoBacklog(store);
        kill();
        start(30);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(keys(there, "tier")).isEmpty());
        kill();
        start(0);
        await().atMost(PATIENCE).until(() -> admin(store, "tier list").isEmpty());
        admin(store, "remote remove minio");
        assertHasAll();
    }

    private long liveBytes() throws IOException {
        try (InputStream metrics = process.admin().resolve("/metrics").toURL().openStream()) {
            return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("coffer_disk_live_bytes"))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }

    private void assertHasAll() {
        objects.forEach((key, bytes) -> assertHas(store, BUCKET, key, bytes));
        assertThat(store.s3()
                        .getObjectAsBytes(get -> get.bucket(BUCKET)
                                .key("a b+c/ü=1")
                                .sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(CUSTOMER_KEY)
                                .sseCustomerKeyMD5("cLyPS3KoaSFGi/joRB3OUQ=="))
                        .asUtf8String())
                .isEqualTo(SECRET_TEXT);
    }
}
