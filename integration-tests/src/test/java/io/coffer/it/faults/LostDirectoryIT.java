package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** A store of one process with several directories loses the first one, and nothing else: the others have all metadata, too. */
@OwnStore
@Tag(Suite.STORAGE)
class LostDirectoryIT {
    private static final String BUCKET = "kept";

    /** Objects of the one length are in the metadata, those of the other one in chunks. */
    private static final int[] LENGTHS = {100, 100, 100, 50_000};

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path temp;

    /** The acknowledged keys, with their lengths. */
    private final Map<String, Integer> objects = new ConcurrentHashMap<>();

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void whatWasAcknowledgedSurvivesTheLossOfTheFirstDirectoryUnderLoad(int count) throws Exception {
        List<Path> directories = directories(count);
        try (StoreProcess store = StoreProcess.start(directories);
                S3Client s3 = client(store.s3())) {
            s3.createBucket(request -> request.bucket(BUCKET));
            List<Thread> clients = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                String prefix = "client-" + i + "/";
                clients.add(Thread.ofPlatform().start(() -> putUntilItFails(s3, prefix)));
            }
            awaitObjects(100);
            Files.move(directories.getFirst(), temp.resolve("gone"));
            // Those that are acknowledged while the directory is gone, if any are.
            clients.getFirst().join(Duration.ofSeconds(1));
            store.kill();
            for (Thread client : clients) {
                client.join();
            }
        }
        String[] options = count == 2 ? new String[] {"--accept-older-metadata"} : new String[0];
        try (StoreProcess store = StoreProcess.start(directories.reversed(), options);
                S3Client s3 = client(store.s3())) {
            requireAll(s3);
            s3.putObject(request -> request.bucket(BUCKET).key("later"), RequestBody.fromString("later"));
            assertThat(store.stop()).isZero();
        }
    }

    @Test
    void theStoreGoesOnByItselfWhenTheDirectoryWithTheMetadataInUseIsGone() throws Exception {
        List<Path> directories = directories(3);
        int length = 100_000;
        // So that the log soon needs a new file.
        Map<String, String> inline = Map.of("COFFER_STORAGE_INLINE_LIMIT", "128 KiB");
        try (StoreProcess store = StoreProcess.start(directories, inline);
                S3Client s3 = builder(store.s3()).build()) {
            s3.createBucket(request -> request.bucket(BUCKET));
            put(s3, "before", length);
            Files.move(directories.getFirst(), temp.resolve("gone"));
            // The Raft log is still open, but the audit file is opened by its name.
            s3.createBucket(request -> request.bucket("made-during-the-loss"));
            Awaitility.await()
                    .atMost(PATIENCE.multipliedBy(4))
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        // With its default retries, the client reports no error.
                        put(s3, "during/" + objects.size(), length);
                        return store.output().contains("the store goes on");
                    });
            try {
                put(s3, "after", length);
                requireAll(s3);
            } catch (SdkException e) {
                throw new AssertionError("it said:\n" + store.output(), e);
            }
            Awaitility.await()
                    .atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(CofferCommand.admin(store.admin().toString(), "audit", "search")
                                            .toString())
                                    .contains(BUCKET, "made-during-the-loss"));
            assertThat(store.stop()).isZero();
        }
    }

    @Test
    void aDirectoryThatWasAwayServesNothingUntilTheOthersReturn() throws Exception {
        List<Path> directories = directories(3);
        try (StoreProcess store = StoreProcess.start(directories);
                S3Client s3 = client(store.s3())) {
            s3.createBucket(request -> request.bucket(BUCKET));
            assertThat(store.stop()).isZero();
        }
        try (StoreProcess store = StoreProcess.start(directories.subList(0, 2));
                S3Client s3 = client(store.s3())) {
            put(s3, "later", 100);
            assertThat(store.stop()).isZero();
        }
        try (StoreProcess store = StoreProcess.launch(directories.subList(2, 3), Map.of())) {
            assertThat(store.awaitEnd(PATIENCE)).isOne();
            assertThat(store.output()).contains("only 1 of the 3 directories", "--accept-older-metadata");
        }
        try (StoreProcess store = StoreProcess.start(directories.reversed());
                S3Client s3 = client(store.s3())) {
            requireAll(s3);
        }
    }

    @Test
    void aStoreThatLosesTwoOfThreeDirectoriesAtOnceWaitsForOneOfThem() throws Exception {
        List<Path> directories = directories(3);
        Path enclosure = temp.resolve("enclosure");
        List<Path> placed = List.of(directories.getFirst(), enclosure.resolve("two"), enclosure.resolve("three"));
        try (StoreProcess store = StoreProcess.start(placed);
                S3Client s3 = client(store.s3())) {
            s3.createBucket(request -> request.bucket(BUCKET));
            put(s3, "before", 100);
            Files.move(enclosure, temp.resolve("gone"));
            Awaitility.await().atMost(PATIENCE).until(() -> store.output().contains("the store waits for the drives"));

            Files.createDirectory(enclosure);
            Files.move(temp.resolve("gone/two"), enclosure.resolve("two"));
            Awaitility.await()
                    .atMost(PATIENCE.multipliedBy(2))
                    .untilAsserted(() -> assertThat(store.output()).contains("the store goes on"));
            requireAll(s3);
        }
    }

    @Test
    void aDrainedDirectoryIsNotNeededAtTheNextStart() throws Exception {
        List<Path> directories = directories(2);
        Map<String, String> oneCopy = Map.of("COFFER_STORAGE_PROTECTION", "replica-1");
        try (StoreProcess store = StoreProcess.start(directories, oneCopy);
                S3Client s3 = client(store.s3())) {
            s3.createBucket(request -> request.bucket(BUCKET));
            put(s3, "kept", 50_000);
            String admin = store.admin().toString();
            String disk = CofferCommand.admin(admin, "disk", "list")
                    .valueStream()
                    .filter(one -> one.path("path").asString().endsWith("one/disk"))
                    .findFirst()
                    .orElseThrow()
                    .path("diskId")
                    .asString();
            CofferCommand.admin(admin, "disk", "drain", disk);
            Awaitility.await()
                    .atMost(PATIENCE.multipliedBy(2))
                    .ignoreExceptions() // the store fails over to the other directory
                    .until(() -> CofferCommand.admin(admin, "disk", "drains")
                            .toString()
                            .contains("EMPTY"));
            assertThat(directories.getFirst().resolve("keys")).isEmptyDirectory();
            assertThat(directories.getFirst().resolve("meta")).isEmptyDirectory();
            assertThat(store.stop()).isZero();
        }
        try (StoreProcess store = StoreProcess.start(directories.subList(1, 2), oneCopy);
                S3Client s3 = client(store.s3())) {
            requireAll(s3);
            assertThat(CofferCommand.admin(store.admin().toString(), "audit", "search")
                            .toString())
                    .as("the audit log of the directory that was in use")
                    .contains("CreateBucket");
        }
    }

    @Test
    void aStoreOfAnOlderReleaseGetsCopiesAtItsNextStart() throws Exception {
        List<Path> directories = directories(2);
        try (StoreProcess store = StoreProcess.start(directories);
                S3Client s3 = client(store.s3())) {
            s3.createBucket(request -> request.bucket(BUCKET));
            put(s3, "old");
            assertThat(store.stop()).isZero();
        }
        // As earlier releases left it: one directory has the metadata, and no word of others.
        Files.delete(directories.getFirst().resolve("meta/copies"));
        for (String name : List.of("meta", "keys", "store")) {
            delete(directories.getLast().resolve(name));
        }
        try (StoreProcess store = StoreProcess.start(directories);
                S3Client s3 = client(store.s3())) {
            Awaitility.await().atMost(PATIENCE).until(() -> isComplete(directories.getLast()));
            put(s3, "new");
            store.kill();
        }
        delete(directories.getFirst());
        try (StoreProcess store = StoreProcess.start(directories.reversed(), "--accept-older-metadata");
                S3Client s3 = client(store.s3())) {
            requireAll(s3);
            assertThat(store.stop()).isZero();
        }
    }

    /** Whether a directory's record of complete copies names itself. */
    private static boolean isComplete(Path directory) throws IOException {
        Path record = directory.resolve("meta/copies");
        if (!Files.exists(record)) {
            return false;
        }
        List<String> lines = Files.readAllLines(record);
        return lines.getLast().contains(lines.get(1).substring("directory: ".length()));
    }

    private List<Path> directories(int count) {
        return List.of("one", "two", "three").subList(0, count).stream()
                .map(temp::resolve)
                .toList();
    }

    private void putUntilItFails(S3Client s3, String prefix) {
        try {
            for (int i = 0; ; i++) {
                put(s3, prefix + i);
            }
        } catch (SdkException e) {
            // The store is gone.
        }
    }

    private void put(S3Client s3, String key) {
        put(s3, key, LENGTHS[Math.floorMod(key.hashCode(), LENGTHS.length)]);
    }

    private void put(S3Client s3, String key, int length) {
        s3.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(new byte[length]));
        objects.put(key, length);
    }

    private void awaitObjects(int count) {
        Awaitility.await().atMost(PATIENCE).until(() -> objects.size() >= count);
    }

    private void requireAll(S3Client s3) {
        objects.forEach((key, length) -> assertThat(
                        s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key))
                                .asByteArray())
                .as(key)
                .hasSize(length));
    }

    private static void delete(Path directory) throws IOException {
        RealFileSystem.at(directory.getParent())
                .deleteRecursively(directory.getFileName().toString());
    }

    private static S3Client client(URI endpoint) {
        return builder(endpoint)
                .overrideConfiguration(configuration -> configuration.retryStrategy(DefaultRetryStrategy.doNotRetry()))
                .build();
    }

    private static S3ClientBuilder builder(URI endpoint) {
        return S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)));
    }
}
