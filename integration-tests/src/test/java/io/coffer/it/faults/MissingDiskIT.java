package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;

/** Disks of a one-process store that aren't mounted at a start, come back, are replaced, or are added later. */
@OwnStore
@Tag(Suite.STORAGE)
class MissingDiskIT {
    private static final String BUCKET = "kept";
    private static final int LENGTH = 100_000;

    @TempDir
    private Path temp;

    private final Map<String, byte[]> objects = new HashMap<>();
    private final Random random = new Random(7);

    @Test
    void aDiskThatIsNotMountedIsNotMadeAnewAndComesBackWhileTheStoreRuns() throws Exception {
        Path a = temp.resolve("a");
        Path b = temp.resolve("b");
        withStore(List.of(a, b), (store, s3) -> write(s3, 10));
        Path away = temp.resolve("away");
        Files.move(b, away);
        Files.createDirectory(b); // the place to mount it at
        withOneOfTwo(List.of(a, b), (store, s3) -> {
            readAll(s3);
            assertThatThrownBy(() -> write(s3, 1))
                    .as("two copies can't be made")
                    .isInstanceOf(S3Exception.class);
            JsonNode troubled = status(store).get("troubledDisks");
            assertThat(troubled).hasSize(1);
            assertThat(troubled.get(0).get("reason").asString()).contains("not mounted");
            assertThat(b).as("nothing is written there").isEmptyDirectory();

            Files.delete(b);
            Files.move(away, b);
            awaiting().until(() -> status(store).get("troubledDisks").isEmpty());
            // The gateway tries the disk again a moment later.
            awaiting().ignoreExceptionsInstanceOf(S3Exception.class).untilAsserted(() -> write(s3, 1));
            write(s3, 9);
            awaiting().until(() -> isWhole(store));
        });
        readWithout(a, List.of(a, b));
    }

    @Test
    void aLostDiskIsReplacedWhenAnOperatorSaysSo() throws Exception {
        Path a = temp.resolve("a");
        Path b = temp.resolve("b");
        withStore(List.of(a, b), (store, s3) -> write(s3, 10));
        Files.move(b, temp.resolve("lost"));
        withOneOfTwo(List.of(a, b), (store, s3) -> {
            String lost =
                    status(store).get("troubledDisks").get(0).get("diskId").asString();
            assertThat(b).doesNotExist();
            try (AdminClient admin = admin(store)) {
                admin.submit("POST", "disks", lost, "replace");
            }
            awaiting().until(() -> isWhole(store));
            awaiting().until(() -> status(store).get("troubledDisks").isEmpty());
            write(s3, 10);
        });
        readWithout(a, List.of(a, b));
    }

    @Test
    void whatWasThereBeforeDirectoriesWereAddedGetsItsCopies() throws Exception {
        Path a = temp.resolve("a");
        List<Path> all = List.of(a, temp.resolve("b"), temp.resolve("c"));
        withStore(List.of(a), (store, s3) -> write(s3, 10));
        withStore(all, (store, s3) -> {
            awaiting().until(() -> isWhole(store));
            readAll(s3);
            write(s3, 10);
        });
        readWithout(a, all);
    }

    @Test
    void aDirectoryThatIsAddedToTheConfigurationIsUsedWithoutARestart() throws Exception {
        Path a = temp.resolve("a");
        Path b = temp.resolve("b");
        Path config = Files.writeString(temp.resolve("coffer.yaml"), "directories: [%s]".formatted(a));
        try (StoreProcess store = StoreProcess.start(List.of(), "--config", config.toString());
                S3Client s3 = client(store.s3());
                AdminClient admin = admin(store)) {
            write(s3, 5);
            Files.writeString(config, "directories: [%s, %s".formatted(a, b));
            awaiting().until(() -> store.output().contains("new disks cannot be read from"));

            Path foreign = Files.createDirectories(temp.resolve("home/photos")).getParent();
            Files.writeString(config, "directories: [%s, %s, %s/, %s]".formatted(a, b, a, foreign));
            awaiting()
                    .untilAsserted(() -> assertThat(store.output())
                            .contains("there is no such directory", "it overlaps with", "which is not Coffer's"));
            assertThat(b).doesNotExist();

            Files.createDirectory(b);
            awaiting().until(() -> admin.list(Map.of(), "disks").size() == 2);
            awaiting().until(() -> store.output().contains("has a copy of the metadata"));
            write(s3, 5);
            assertThat(store.stop()).isZero();
        }
        Files.move(a.resolve("meta"), temp.resolve("without"));
        withOneOfTwo(List.of(a, b), (store, s3) -> readAll(s3));
    }

    /** Reads everything without the chunks of one directory. */
    private void readWithout(Path directory, List<Path> all) throws Exception {
        Files.move(directory.resolve("disk"), temp.resolve("without"));
        withStore(all, (store, s3) -> readAll(s3));
    }

    /** The test's work with a running store. */
    private interface Use {
        void with(StoreProcess store, S3Client s3) throws Exception;
    }

    private static void withOneOfTwo(List<Path> directories, Use use) throws Exception {
        withStore(directories, use, "--accept-older-metadata");
    }

    private static void withStore(List<Path> directories, Use use, String... options) throws Exception {
        try (StoreProcess store = StoreProcess.start(directories, options);
                S3Client s3 = client(store.s3())) {
            use.with(store, s3);
            assertThat(store.stop()).isZero();
        }
    }

    private static ConditionFactory awaiting() {
        return Awaitility.await().atMost(Duration.ofSeconds(90));
    }

    private static boolean isWhole(StoreProcess store) throws Exception {
        return status(store).get("redundancy").asString().equals("WHOLE");
    }

    private static JsonNode status(StoreProcess store) throws Exception {
        try (AdminClient admin = admin(store)) {
            return admin.get("status");
        }
    }

    private static AdminClient admin(StoreProcess store) {
        return new AdminClient(
                store.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY, Trust.SYSTEM, InstantSource.system());
    }

    private void write(S3Client s3, int count) {
        if (objects.isEmpty()) {
            s3.createBucket(request -> request.bucket(BUCKET));
        }
        for (int i = 0; i < count; i++) {
            String key = "object-" + objects.size();
            byte[] bytes = new byte[LENGTH];
            random.nextBytes(bytes);
            s3.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(bytes));
            objects.put(key, bytes);
        }
    }

    private void readAll(S3Client s3) {
        objects.forEach((key, bytes) -> assertThat(
                        s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key))
                                .asByteArray())
                .as(key)
                .isEqualTo(bytes));
    }

    private static S3Client client(URI endpoint) {
        return S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .overrideConfiguration(configuration -> configuration.retryStrategy(DefaultRetryStrategy.doNotRetry()))
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)))
                .build();
    }
}
