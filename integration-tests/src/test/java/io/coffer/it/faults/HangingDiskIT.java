package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.cluster.LoopbackPorts;
import io.coffer.it.CofferCommand;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** One of three disks of a store of one process blocks all writes, without an error. */
@OwnStore
@Tag(Suite.STORAGE)
class HangingDiskIT {
    private static final String BUCKET = "kept";
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final int MEBIBYTES = 1024;

    /** Inlined, short, and long enough to be written in pieces. */
    private static final int[] LENGTHS = {100, 30_000, 300_000, 1_500_000};

    /** More than there are carriers of virtual threads. */
    private static final int WRITERS = LENGTHS.length * Runtime.getRuntime().availableProcessors();

    @TempDir
    private Path temp;

    @BeforeEach
    void assumeRoot() {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
    }

    @Test
    void requestsGoOnAndTheDiskIsTakenBackWhenItAnswers() throws Exception {
        try (LoopFileSystem files = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, temp, MEBIBYTES);
                StoreProcess store = StoreProcess.start(List.of(
                        temp.resolve("one"), temp.resolve("two"), files.root().resolve("hangs")));
                S3Client s3 = client(store.s3())) {
            s3.createBucket(request -> request.bucket(BUCKET));
            try (AutoCloseable frozen = files.freeze()) {
                IntStream.range(0, WRITERS)
                        .mapToObj(
                                number -> CompletableFuture.runAsync(() -> put(s3, number), Thread.ofPlatform()::start))
                        .toList()
                        .forEach(CompletableFuture::join);
                IntStream.range(0, WRITERS).forEach(number -> requireThere(s3, number));
                Awaitility.await().atMost(SOON).until(() -> healthyDisks(store) == 2);
                assertThat(get(store, "/readyz").statusCode()).isEqualTo(200);
            }
            Awaitility.await().atMost(SOON).until(() -> healthyDisks(store) == 3);
            IntStream.range(0, WRITERS).forEach(number -> requireThere(s3, number));
            assertThat(store.stop()).isZero();
        }
    }

    @Test
    void aRecoveryLeavesTheDiskOutAndExitsWhileItHangs() throws Exception {
        try (LoopFileSystem files = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, temp, MEBIBYTES);
                AutoCloseable frozen = files.freeze()) {
            Path config = Files.writeString(
                    temp.resolve("node.yaml"),
                    "{node: {name: one, directory: %s, metaservers: ['127.0.0.1:%d']}, disks: [%s]}"
                            .formatted(temp.resolve("state"), LoopbackPorts.free(new HashSet<>()), files.root()));
            Path output = temp.resolve("output");
            Process recovery = CofferCommand.process(List.of(
                            CofferCommand.program().toString(), "recover", "--dry-run", "--config", config.toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();

            assertThat(recovery.waitFor(SOON)).isTrue();
            assertThat(output).content().contains(files.root() + " does not answer, and is left out");
        }
    }

    @Test
    void theStoreGoesOnElsewhereWhenTheDiskOfTheMetadataInUseHangs() throws Exception {
        try (LoopFileSystem files = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, temp, MEBIBYTES)) {
            Path hangs = files.root().resolve("hangs");
            try (StoreProcess store = StoreProcess.start(List.of(hangs, temp.resolve("one"), temp.resolve("two")));
                    S3Client s3 = client(store.s3())) {
                s3.createBucket(request -> request.bucket(BUCKET));
                put(s3, 1);
                try (AutoCloseable frozen = files.freeze()) {
                    CompletableFuture<Void> waiting =
                            CompletableFuture.runAsync(() -> put(s3, 0), Thread.ofPlatform()::start);
                    Awaitility.await()
                            .atMost(SOON)
                            .until(() -> get(store, "/readyz").statusCode() == 503);
                    assertThat(get(store, "/readyz").body()).contains("waits for its disk, which does not answer");
                    assertThat(get(store, "/metrics").body())
                            .containsPattern("coffer_raft_log_stalled_seconds\\S* [1-9]");
                    requireThere(s3, 1);

                    awaitOutput(store, "the store goes on");
                    waiting.exceptionally(refused -> null).join();
                    assertThat(get(store, "/readyz").statusCode()).isEqualTo(200);
                    assertThat(completeCopies(temp.resolve("one"))).isEqualTo(2);
                    requireThere(s3, 1);
                    IntStream.range(2, 6).forEach(number -> put(s3, number));
                }
                Awaitility.await().atMost(SOON).until(() -> completeCopies(temp.resolve("one")) == 3);
                Awaitility.await().atMost(SOON).until(() -> healthyDisks(store) == 3);
                put(s3, 6);
                assertThat(store.stop()).isZero();
            }
            // Without the other copies, the metadata can only come from the directory that had hung.
            Files.move(temp.resolve("one/meta"), temp.resolve("meta-of-one"));
            Files.move(temp.resolve("two/meta"), temp.resolve("meta-of-two"));
            try (StoreProcess store = StoreProcess.start(
                            List.of(hangs, temp.resolve("one"), temp.resolve("two")), "--accept-older-metadata");
                    S3Client s3 = client(store.s3())) {
                IntStream.range(1, 7).forEach(number -> requireThere(s3, number));
            }
        }
    }

    @Test
    void aStartGoesOnWithoutADirectoryThatHangs() throws Exception {
        try (LoopFileSystem files = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, temp, MEBIBYTES)) {
            Path hangs = files.root().resolve("hangs");
            List<Path> directories = List.of(hangs, temp.resolve("one"), temp.resolve("two"));
            try (StoreProcess store = StoreProcess.start(directories);
                    S3Client s3 = client(store.s3())) {
                s3.createBucket(request -> request.bucket(BUCKET));
                put(s3, 1);
                assertThat(store.stop()).isZero();
            }
            StoreProcess started = null;
            try {
                try (AutoCloseable frozen = files.freeze()) {
                    started = StoreProcess.start(directories);
                    assertThat(started.output()).contains("going on without " + hangs);
                    try (S3Client s3 = client(started.s3())) {
                        requireThere(s3, 1);
                        put(s3, 2);
                    }
                }
                StoreProcess store = started;
                Awaitility.await().atMost(SOON).until(() -> completeCopies(temp.resolve("one")) == 3);
                Awaitility.await().atMost(SOON).until(() -> healthyDisks(store) == 3);
                assertThat(store.stop()).isZero();
            } finally {
                if (started != null) {
                    started.close();
                }
            }
        }
    }

    /** The number of directories that have all metadata, according to the record in one of them. Its last word is a checksum. */
    private static int completeCopies(Path directory) throws IOException {
        String members = Files.readAllLines(directory.resolve("meta/copies")).getLast();
        return members.substring("members: ".length()).split(" ").length - 1;
    }

    private static void awaitOutput(StoreProcess store, String text) {
        Awaitility.await()
                .atMost(SOON)
                .untilAsserted(() -> assertThat(store.output()).contains(text));
    }

    private static long healthyDisks(StoreProcess store) throws IOException, InterruptedException {
        return get(store, "/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("coffer_disk_healthy{") && line.endsWith(" 1.0"))
                .count();
    }

    private static HttpResponse<String> get(StoreProcess store, String path) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(store.admin().resolve(path))
                    .timeout(SOON)
                    .build();
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }

    private static byte[] body(int number) {
        byte[] body = new byte[LENGTHS[number % LENGTHS.length]];
        new Random(number).nextBytes(body);
        return body;
    }

    private static void put(S3Client s3, int number) {
        s3.putObject(request -> request.bucket(BUCKET).key("key-" + number), RequestBody.fromBytes(body(number)));
    }

    private static void requireThere(S3Client s3, int number) {
        assertThat(s3.getObjectAsBytes(request -> request.bucket(BUCKET).key("key-" + number))
                        .asByteArray())
                .isEqualTo(body(number));
    }

    private static S3Client client(URI endpoint) {
        return S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(Duration.ofMinutes(1)))
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)))
                .build();
    }
}
