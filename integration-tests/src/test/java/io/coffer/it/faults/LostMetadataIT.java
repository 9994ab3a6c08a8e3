package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A store whose metadata are missing, or an old copy, doesn't start, and changes nothing. A new one is founded as a whole or not at all. */
@OwnStore
@Tag(Suite.STORAGE)
class LostMetadataIT {
    private static final Duration END = Duration.ofSeconds(60);
    private static final String BUCKET = "kept";
    private static final byte[] LARGE = new byte[100_000];

    @TempDir
    private Path temp;

    @Test
    void missingMetadataAreNoNewStore() throws Exception {
        Path directory = temp.resolve("store");
        startAndPut(directory, "one");
        Path away = temp.resolve("away");
        Files.move(directory.resolve("meta"), away);
        assertRefusedAndUnchanged("metadata of this store are gone", directory);
        Files.move(away, directory.resolve("meta"));
        startAndRead(directory, "one");
    }

    @Test
    void anOldCopyOfTheMetadataIsRefusedUntilTheOperatorAcceptsIt() throws Exception {
        Path directory = temp.resolve("store");
        startAndPut(directory, "one");
        Path old = temp.resolve("old");
        copy(directory.resolve("meta"), old);
        startAndPut(directory, "two");
        Files.move(directory.resolve("meta"), temp.resolve("current"));
        Files.move(old, directory.resolve("meta"));
        assertRefusedAndUnchanged("older than the objects", directory);
        startAndRead(directory, "one", "--accept-older-metadata");
        startAndRead(directory, "one");
    }

    @Test
    void theFirstStartThatServesLogsWhereTheRootSecretIs() throws Exception {
        Path directory = temp.resolve("store");
        Map<String, String> noKeys = Map.of("COFFER_ROOT_ACCESS_KEY", "", "COFFER_ROOT_SECRET_KEY", "");
        for (String port : List.of("--s3", "--admin")) {
            try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                    StoreProcess store =
                            StoreProcess.launch(List.of(directory), noKeys, port, "127.0.0.1:" + busy.getLocalPort())) {
                assertThat(store.awaitEnd(END)).isEqualTo(1);
            }
            assertThat(directory.resolve("store")).doesNotExist();
        }
        try (StoreProcess store = StoreProcess.start(List.of(directory), noKeys)) {
            Path file = directory.resolve("keys/root");
            RootCredentials kept =
                    RootCredentials.parse(Files.readAllBytes(file)).orElseThrow();
            assertThat(store.output()).contains(file.toString()).doesNotContain(kept.secretKey());
        }
    }

    @Test
    void aStartWithoutTheVariablesMakesNoRootKeyForAStoreThatHasOne() throws Exception {
        Path directory = temp.resolve("store");
        startAndPut(directory, "one");
        Map<String, String> noKeys = Map.of("COFFER_ROOT_ACCESS_KEY", "", "COFFER_ROOT_SECRET_KEY", "");
        try (StoreProcess store = StoreProcess.start(List.of(directory), noKeys)) {
            assertThat(store.output())
                    .contains("keeps its key " + StoreProcess.ACCESS_KEY)
                    .doesNotContain("the root access key and its secret");
        }
    }

    private static void assertRefusedAndUnchanged(String mention, Path directory) throws IOException {
        List<String> before = content(directory);
        try (StoreProcess store = StoreProcess.launch(List.of(directory), Map.of())) {
            assertThat(store.awaitEnd(END))
                    .as("exit code; it said:%n%s", store.output())
                    .isEqualTo(1);
            assertThat(store.output()).contains(mention);
        }
        assertThat(content(directory)).isEqualTo(before);
    }

    private static void startAndPut(Path directory, String key) throws Exception {
        try (StoreProcess store = StoreProcess.start(List.of(directory));
                S3Client s3 = client(store.s3())) {
            if (s3.listBuckets().buckets().isEmpty()) {
                s3.createBucket(request -> request.bucket(BUCKET));
            }
            s3.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(LARGE));
            assertThat(store.stop()).isZero();
        }
    }

    private static void startAndRead(Path directory, String key, String... options) throws Exception {
        try (StoreProcess store = StoreProcess.start(List.of(directory), options);
                S3Client s3 = client(store.s3())) {
            assertThat(s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key))
                            .asByteArray())
                    .isEqualTo(LARGE);
            assertThat(store.stop()).isZero();
        }
    }

    private static S3Client client(URI endpoint) {
        return S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)))
                .build();
    }

    private static List<String> content(Path root) throws IOException {
        try (var files = Files.walk(root)) {
            return files.map(file -> file + " " + file.toFile().length() + " "
                            + file.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                Files.createDirectories(to.resolve(from.relativize(directory)));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.copy(file, to.resolve(from.relativize(file)));
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
