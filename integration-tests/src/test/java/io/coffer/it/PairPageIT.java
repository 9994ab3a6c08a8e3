package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import tools.jackson.databind.JsonNode;

/** Follows {@code docs/operate/pair.md}: two sites replicate under load, one is destroyed, and a new one is filled and proved equal. */
@OwnCluster
@Tag(Suite.CLUSTER)
class PairPageIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String BUCKET = "orders";

    @TempDir
    Path directory;

    private final Queue<String> commands = new ConcurrentLinkedQueue<>();
    private final Map<String, String> words =
            new HashMap<>(Map.of("$EAST_KEY", StoreProcess.ACCESS_KEY, "$WEST_KEY", StoreProcess.ACCESS_KEY));

    private record Written(String key, String version, String content) {}

    @Test
    void clientsGoOnAtTheSurvivorAndTheRebuiltSiteIsEqual() throws Exception {
        Files.readAllLines(Checkout.directory().resolve("docs/operate/pair.md")).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("coffer "))
                .forEach(commands::add);
        List<Written> safe = new CopyOnWriteArrayList<>();
        try (ClusterProcesses west = ClusterProcesses.start(directory.resolve("west"), rootKey("west"), 1, 1, 2);
                StoreProcess east = startEast("east")) {
            URI westS3 = west.gateways().getLast();
            words.putAll(Map.of(
                    "https://s3.west.example.com",
                    westS3.toString(),
                    "$WEST",
                    west.admin(1).toString()));
            JsonNode key = prepare(east);
            assertThat(run("pair start")).contains("are paired");
            awaitCurrent();
            assertThat(run("pair status")).contains("CURRENT");

            try (Load _ = new Load(client(east.s3(), key), safe);
                    Load _ = new Load(client(westS3, key), safe)) {
                awaitMore(safe);
            }
            awaitCurrent();
            CofferCommand.admin(words.get("$WEST"), "pair", "verify");

            List<Written> unsafe = new CopyOnWriteArrayList<>();
            try (Load _ = new Load(client(east.s3(), key), unsafe)) {
                awaitMore(unsafe);
                east.kill();
            }
            assertThat(run("pair status")).contains("UNREACHABLE");

            Load survivor = new Load(client(westS3, key), safe);
            try (survivor) {
                awaitMore(safe);
                assertThat(run("pair stop")).contains("was not told");
                try (StoreProcess rebuilt = startEast("rebuilt");
                        Store returned = client(rebuilt.s3(), key)) {
                    run("pair start");
                    awaitMore(safe);
                    survivor.close();
                    assertThat(survivor.failures).hasValue(0);
                    awaitCurrent();
                    assertThat(run("pair status")).contains("CURRENT");
                    assertThat(run("pair verify")).contains("are equal", "with their bytes");
                    assertThat(commands).isEmpty();

                    for (Written written : safe) {
                        assertThat(returned.s3()
                                        .getObjectAsBytes(get -> get.bucket(BUCKET)
                                                .key(written.key())
                                                .versionId(written.version()))
                                        .asUtf8String())
                                .isEqualTo(written.content());
                    }
                    checkOthers(rebuilt);

                    Written gone = safe.getFirst();
                    returned.s3()
                            .deleteObject(delete ->
                                    delete.bucket(BUCKET).key(gone.key()).versionId(gone.version()));
                    CofferCommand.Ended differing =
                            CofferCommand.end(Map.of("COFFER_ADMIN", words.get("$WEST")), "admin", "pair", "verify");
                    assertThat(differing.code()).isOne();
                    assertThat(differing.output()).contains(gone.version());
                    assertThat(east.output() + rebuilt.output() + west.logs(1000))
                            .doesNotContain(key.path("secretKey").asString());
                }
            }
        }
    }

    private Map<String, String> rootKey(String site) throws IOException {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        Path file = Files.createFile(
                directory.resolve(site + ".key"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Map.of(
                "COFFER_ENCRYPTION_ROOT_KEY_FILE",
                Files.writeString(file, Base64.getEncoder().encodeToString(key)).toString());
    }

    private StoreProcess startEast(String name) throws Exception {
        StoreProcess east = StoreProcess.start(List.of(directory.resolve(name)), rootKey(name));
        words.putAll(Map.of(
                "https://s3.east.example.com",
                east.s3().toString(),
                "$EAST",
                east.admin().toString()));
        return east;
    }

    private static Store root(StoreProcess site) {
        return new Store(site.s3(), site.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private static Store client(URI site, JsonNode key) {
        return new Store(
                site,
                site,
                key.path("accessKey").asString(),
                key.path("secretKey").asString());
    }

    /** Creates an account with a user and its bucket, and a locked and encrypted object of the root account. Returns the user's key. */
    private static JsonNode prepare(StoreProcess site) throws Exception {
        String admin = site.admin().toString();
        CofferCommand.admin(admin, "account", "create", "shop");
        CofferCommand.admin(admin, "user", "create", "till", "--account", "shop");
        JsonNode key = CofferCommand.admin(admin, "key", "create", "--account", "shop", "--user", "till");
        try (Store root = root(site);
                Store till = client(site.s3(), key)) {
            assertThat(root.admin("PUT", "/v1/accounts/shop/users/till/policies/AmazonS3FullAccess")
                            .send()
                            .status())
                    .isLessThan(300);
            till.s3().createBucket(create -> create.bucket(BUCKET));
            till.s3().putObject(put -> put.bucket(BUCKET).key("unversioned"), RequestBody.fromString("from before"));
            root.newKey("vault");
            root.s3().createBucket(create -> create.bucket("vault").objectLockEnabledForBucket(true));
            root.s3()
                    .putObject(
                            put -> put.bucket("vault")
                                    .key("sealed")
                                    .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                                    .ssekmsKeyId("alias/vault")
                                    .objectLockMode(ObjectLockMode.COMPLIANCE)
                                    .objectLockRetainUntilDate(Instant.now().plus(Duration.ofDays(1))),
                            RequestBody.fromString("secret"));
        }
        return key;
    }

    private static void checkOthers(StoreProcess site) throws Exception {
        try (Store root = root(site)) {
            var sealed = root.s3().getObjectAsBytes(get -> get.bucket("vault").key("sealed"));
            assertThat(sealed.asUtf8String()).isEqualTo("secret");
            assertThat(sealed.response().objectLockMode()).isEqualTo(ObjectLockMode.COMPLIANCE);
            assertThat(sealed.response().ssekmsKeyId())
                    .endsWith(CofferCommand.admin(site.admin().toString(), "kms", "key", "list")
                            .valueStream()
                            .filter(key -> key.path("alias").asString().endsWith("vault"))
                            .findFirst()
                            .orElseThrow()
                            .path("keyId")
                            .asString());
        }
    }

    /** Runs the page's next command, which must have these words in it and succeed. */
    private String run(String expected) throws Exception {
        String command = commands.remove();
        assertThat(command).contains(expected);
        List<String> line = Stream.of(command.split(" "))
                .map(word ->
                        word.equals("coffer") ? CofferCommand.program().toString() : words.getOrDefault(word, word))
                .toList();
        Path input = Files.writeString(directory.resolve("input"), StoreProcess.SECRET_KEY + "\n");
        Path output = directory.resolve("output");
        Process process = CofferCommand.process(line)
                .redirectErrorStream(true)
                .redirectInput(input.toFile())
                .redirectOutput(output.toFile())
                .start();
        boolean ended = process.waitFor(PATIENCE);
        process.destroyForcibly();
        String printed = Files.readString(output);
        System.out.println("$ " + command + "\n" + printed);
        assertThat(ended && process.exitValue() == 0)
                .as("%s:%n%s", command, printed)
                .isTrue();
        return printed;
    }

    private void awaitCurrent() {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            JsonNode status = CofferCommand.admin(words.get("$WEST"), "pair", "status");
            assertThat(status.path("state").asString()).as(status.toString()).isEqualTo("CURRENT");
        });
    }

    private static void awaitMore(List<Written> written) {
        int wanted = written.size() + 100;
        await().atMost(PATIENCE).until(() -> written.size() >= wanted);
    }

    /** Overwrites a few keys, which every load shares, until it is closed. */
    private static final class Load implements AutoCloseable {
        final AtomicInteger failures = new AtomicInteger();

        private final Thread thread;
        private volatile boolean stopping;

        Load(Store client, List<Written> written) {
            thread = Thread.ofPlatform().start(() -> {
                try (client) {
                    for (int i = 0; !stopping; i++) {
                        String key = "key-" + i % 7;
                        String content = UUID.randomUUID().toString().repeat(i % 10 == 0 ? 10_000 : 1);
                        try {
                            written.add(new Written(
                                    key,
                                    client.s3()
                                            .putObject(
                                                    put -> put.bucket(BUCKET).key(key), RequestBody.fromString(content))
                                            .versionId(),
                                    content));
                        } catch (SdkException e) {
                            failures.incrementAndGet();
                        }
                        LockSupport.parkNanos(Duration.ofMillis(30).toNanos());
                    }
                }
            });
        }

        @Override
        public void close() throws InterruptedException {
            stopping = true;
            thread.join();
        }
    }
}
