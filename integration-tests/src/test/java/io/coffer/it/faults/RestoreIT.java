package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.server.RestoreCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.release.ManualPage;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;

/** A single node loses its metadata, and gets them back from a backup that was made while clients wrote. Commands as docs/operate have them. */
@OwnStore
@Tag(Suite.UPGRADE)
class RestoreIT {
    private static final String BUCKET = "kept";
    private static final int CLIENTS = 8;
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    @TempDir
    private Path temp;

    private Path backups;
    private Path passphrase;

    private final Set<String> ran = new HashSet<>();

    /** The acknowledged keys. */
    private final ConcurrentSkipListSet<String> keys = new ConcurrentSkipListSet<>();

    @BeforeEach
    void choosePassphrase() throws IOException {
        backups = temp.resolve("backups");
        passphrase = Files.writeString(temp.resolve("passphrase"), "four words and more\n");
    }

    /** The commands of the two pages. */
    private static List<String> commands() throws IOException {
        List<String> commands = new ArrayList<>();
        for (String page : List.of("backup.md", "recover-cluster.md")) {
            new ManualPage("docs/operate/" + page)
                    .calls().stream()
                            // The pages also mention commands of other features.
                            .filter(line -> line.contains(" /backup/coffer")
                                    || (page.equals("backup.md") && line.contains(" backup ")))
                            // RecoverCommandTest has the way back for a cluster.
                            .filter(line -> !line.startsWith("coffer recover"))
                            .forEach(commands::add);
        }
        return commands;
    }

    private record Ended(int code, String output) {}

    /**
     * Runs a command of the pages, in this process, with the paths of this test.
     *
     * @param parts texts that the command's line must all contain
     */
    private Ended run(Map<String, String> names, String... parts) throws IOException {
        String found = commands().stream()
                .filter(line -> Stream.of(parts).allMatch((line + "\n")::contains))
                .findFirst()
                .orElseThrow();
        ran.add(found);
        List<String> words = new ArrayList<>();
        for (String word : found.split(" ")) {
            words.add(
                    switch (word) {
                        case "/backup/coffer" -> backups.toString();
                        case "/etc/coffer/backup.key" -> passphrase.toString();
                        default -> names.getOrDefault(word, word);
                    });
        }
        if (names.containsKey("--admin")) {
            words.addAll(List.of("--admin", names.get("--admin")));
        }
        words.removeIf(String::isEmpty);
        boolean admin = words.get(1).equals("admin");
        if (admin) {
            words.addAll(List.of("--access-key", StoreProcess.ACCESS_KEY, "--secret-key", StoreProcess.SECRET_KEY));
        }
        StringWriter out = new StringWriter();
        int code = (admin ? new AdminCommand().commandLine(words.get(2)) : new CommandLine(new RestoreCommand()))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler((failure, command, result) -> {
                    out.write("coffer: " + failure.getMessage());
                    return 1;
                })
                .execute(words.subList(2, words.size()).toArray(String[]::new));
        return new Ended(code, out.toString());
    }

    private Ended backup(StoreProcess store, String... parts) throws IOException {
        return run(Map.of("--admin", store.admin().toString()), parts);
    }

    private Ended restore(Path one, String other) throws IOException {
        return run(Map.of("/data1", one.toString(), "/data2", other), " restore ");
    }

    private static void succeeded(Ended command, String... mentions) {
        assertThat(command.code()).as(command.output()).isZero();
        for (String mention : mentions) {
            assertThat(command.output()).contains(mention);
        }
    }

    private static void failed(Ended command, String mention) {
        assertThat(command.code()).as(command.output()).isEqualTo(1);
        assertThat(command.output()).contains(mention);
    }

    @Test
    void whatTheBackupHasIsThereByteByByteAndLaterObjectsAreReported() throws Exception {
        Path one = temp.resolve("one");
        Path two = temp.resolve("two");
        List<String> before;
        try (StoreProcess store = StoreProcess.start(List.of(one, two));
                S3Client s3 = client(store.s3())) {
            s3.createBucket(request -> request.bucket(BUCKET));
            List<Thread> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                String prefix = "client-" + i + "/";
                clients.add(Thread.ofPlatform().start(() -> putUntilItFails(s3, prefix)));
            }
            awaitObjects(100);
            before = List.copyOf(keys);
            succeeded(backup(store, " create "), "DONE");
            awaitObjects(keys.size() + 100);
            store.kill();
            for (Thread client : clients) {
                client.join();
            }
        }
        for (Path directory : List.of(one, two)) {
            for (String name : List.of("meta", "keys", "store")) {
                delete(directory.resolve(name));
            }
        }
        succeeded(restore(one, two.toString()), "Nothing of the backup is lost", "are not in the backup, stored from");
        try (StoreProcess store = StoreProcess.start(List.of(two, one));
                S3Client s3 = client(store.s3())) {
            for (String key : before) {
                assertThat(read(s3, key)).as(key).isEqualTo(content(key));
            }
            put(s3, "after");
            s3.createBucket(request -> request.bucket("another"));
            assertThat(read(s3, "after")).isEqualTo(content("after"));
            failed(backup(store, " create "), "before a restore");
            succeeded(backup(store, " create ", " --take-over"), "DONE");
            Ended list = run(Map.of(), " list ");
            succeeded(list, "NEW BYTES");
            succeeded(run(Map.of(), " verify "), "is whole");
            String id = list.output().lines().toList().getLast().split(" ")[0];
            succeeded(run(Map.of("ID", id), " delete "));
            assertThat(run(Map.of(), " list ").output()).doesNotContain(id);
            succeeded(run(Map.of(), " expire "));
            succeeded(backup(store, " schedule ", " --every "), "1 h");
            succeeded(backup(store, " schedule\n"), backups.toString());
            succeeded(backup(store, " now"), "DONE");
            succeeded(backup(store, " status"), "DONE");
            succeeded(backup(store, " --off"));
            failed(backup(store, " schedule\n"), "no backups are scheduled");
            assertThat(ran).containsAll(commands());
            assertThat(store.stop()).isZero();
        }
        failed(restore(one, two.toString()), "still has metadata");
    }

    /** The clock moves by more than the grace of deleted bytes between the starts, and stays within that of signatures. */
    @Test
    void anObjectThatWasOverwrittenLongAfterTheBackupComesBack() throws Exception {
        Path one = temp.resolve("one");
        byte[] large = new byte[1 << 20];
        new Random(1).nextBytes(large);
        try (StoreProcess store = startWithClock(one, Duration.ofMinutes(-14));
                S3Client s3 = client(store.s3())) {
            s3.createBucket(request -> request.bucket(BUCKET));
            s3.putObject(request -> request.bucket(BUCKET).key("gone"), RequestBody.fromBytes(new byte[3 << 20]));
            s3.putObject(request -> request.bucket(BUCKET).key("k"), RequestBody.fromBytes(large));
            succeeded(backup(store, " create "), "DONE");
            s3.putObject(request -> request.bucket(BUCKET).key("k"), RequestBody.empty());
            s3.deleteObject(request -> request.bucket(BUCKET).key("gone"));
            assertThat(store.stop()).isZero();
        }
        try (StoreProcess store = startWithClock(one, Duration.ofMinutes(2));
                S3Client s3 = client(store.s3())) {
            Awaitility.await().atMost(PATIENCE).untilAsserted(() -> {
                // Kept bytes are counted up to the last command.
                s3.putObject(request -> request.bucket(BUCKET).key("tick"), RequestBody.empty());
                try (InputStream metrics =
                        store.admin().resolve("/metrics").toURL().openStream()) {
                    // The two objects have 4 MiB, and their encryption adds 16 bytes for every 64 KiB.
                    assertThat(new String(metrics.readAllBytes(), StandardCharsets.UTF_8))
                            .contains("coffer_backup_kept_bytes " + ((4 << 20) + 64 * 16));
                }
            });
            assertThat(store.stop()).isZero();
        }
        delete(one.resolve("meta"));

        succeeded(restore(one, ""), "Nothing of the backup is lost");
        try (StoreProcess store = StoreProcess.start(List.of(one));
                S3Client s3 = client(store.s3())) {
            assertThat(read(s3, "k")).isEqualTo(large);
        }
    }

    /** The disk of the test may be nearly full. */
    private static StoreProcess startWithClock(Path directory, Duration ahead) throws Exception {
        return StoreProcess.start(
                List.of(directory),
                Map.of(
                        "JAVA_TOOL_OPTIONS",
                        "-Dcoffer.clock-error-millis=" + ahead.toMillis(),
                        "COFFER_BACKUP_MIN_FREE_PERCENT",
                        "1"));
    }

    @Test
    void objectsWhoseDiskIsLostAreNamedAndSmallOnesAreThere() throws Exception {
        Path first = temp.resolve("first");
        try (StoreProcess store = StoreProcess.start(List.of(first));
                S3Client s3 = client(store.s3())) {
            s3.createBucket(request -> request.bucket(BUCKET));
            s3.putObject(request -> request.bucket(BUCKET).key("large"), RequestBody.fromBytes(new byte[100_000]));
            s3.putObject(request -> request.bucket(BUCKET).key("small"), RequestBody.fromString("small"));
            Path broken = Files.createDirectories(temp.resolve("broken"));
            Files.createFile(broken.resolve("pieces"));
            Path good = backups;
            backups = broken;
            failed(backup(store, " create "), "coffer: ");
            backups = good;
            succeeded(backup(store, " create "), "DONE");
            succeeded(backup(store, " create "), "DONE");
            assertThat(store.stop()).isZero();
        }
        Path empty = Files.createDirectory(temp.resolve("empty"));
        Path piece = somePiece();
        byte[] whole = Files.readAllBytes(piece);
        Files.write(piece, new byte[whole.length]);
        Map<String, Long> untouched = sizes(temp);
        failed(restore(empty, ""), "coffer: ");
        assertThat(sizes(temp)).isEqualTo(untouched);
        Files.write(piece, whole);

        succeeded(restore(empty, ""), empty + " has no disk of this store", "lost: kept/large", "1 of 2 objects");
        try (StoreProcess store = StoreProcess.start(List.of(empty));
                S3Client s3 = client(store.s3())) {
            assertThat(s3.getObjectAsBytes(request -> request.bucket(BUCKET).key("small"))
                            .asUtf8String())
                    .isEqualTo("small");
        }
    }

    /** The largest: the newest backup has it. */
    private Path somePiece() throws IOException {
        try (Stream<Path> pieces = Files.walk(backups.resolve("pieces"))) {
            return pieces.filter(Files::isRegularFile)
                    .max(Comparator.comparingLong(piece -> piece.toFile().length()))
                    .orElseThrow();
        }
    }

    private static Map<String, Long> sizes(Path root) throws IOException {
        Map<String, Long> sizes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            files.forEach(file -> sizes.put(
                    file.toString(), file.toFile().isFile() ? file.toFile().length() : 0L));
        }
        return sizes;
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

    /** One in four is too large to be kept in the metadata. */
    private static byte[] content(String key) {
        byte[] content = new byte[key.hashCode() % 4 == 0 ? 50_000 : 100];
        new Random(key.hashCode()).nextBytes(content);
        return content;
    }

    private void put(S3Client s3, String key) {
        s3.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(content(key)));
        keys.add(key);
    }

    private static byte[] read(S3Client s3, String key) {
        return s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asByteArray();
    }

    private void awaitObjects(int count) {
        Awaitility.await().atMost(PATIENCE).until(() -> keys.size() >= count);
    }

    private static void delete(Path path) throws IOException {
        RealFileSystem.at(path.getParent()).deleteRecursively(path.getFileName().toString());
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
