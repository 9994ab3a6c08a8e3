package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.rules.Checkout;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;

/** Follows docs/start/to-cluster.md. Both stores have their built-in encryption keys. */
@OwnCluster
@Tag(Suite.CLUSTER)
class ToClusterPageIT {
    private static final String BUCKET = "ledger";

    @TempDir
    private Path directory;

    private final Deque<String> commands = new ArrayDeque<>();
    private Map<String, String> words = Map.of();

    @Test
    void theClusterHasTheUsersVersionsAndLocksOfTheSingleNode() throws Exception {
        Files.readAllLines(Checkout.directory().resolve("docs/start/to-cluster.md")).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("coffer "))
                .forEach(commands::add);
        try (ClusterProcesses cluster = ClusterProcesses.start(directory.resolve("cluster"), 1, 1, 1);
                StoreProcess single = StoreProcess.start(List.of(directory.resolve("single")))) {
            words = Map.of(
                    "coffer", CofferCommand.program().toString(),
                    "https://s3.example.com:9000", cluster.gateways().getFirst().toString(),
                    "https://store-1:9001", cluster.admin(0).toString(),
                    "https://single.example.com:9000", single.s3().toString(),
                    "ROOT_KEY", StoreProcess.ACCESS_KEY);
            String admin = single.admin().toString();
            CofferCommand.admin(admin, "account", "create", "shop");
            CofferCommand.admin(admin, "user", "create", "till", "--account", "shop");
            CofferCommand.admin(admin, "policy", "attach", "AmazonS3FullAccess", "--user", "till", "--account", "shop");
            JsonNode key = CofferCommand.admin(admin, "key", "create", "--account", "shop", "--user", "till");
            Instant until = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
            try (Store before = client(single.s3(), key);
                    Store after = client(cluster.gateways().getFirst(), key)) {
                before.s3().createBucket(create -> create.bucket(BUCKET).objectLockEnabledForBucket(true));
                String locked = before.s3()
                        .putObject(
                                put -> put.bucket(BUCKET)
                                        .key("day")
                                        .objectLockMode(ObjectLockMode.COMPLIANCE)
                                        .objectLockRetainUntilDate(until),
                                RequestBody.fromString("first".repeat(50_000)))
                        .versionId();

                run("pair start", admin);
                before.s3().putObject(put -> put.bucket(BUCKET).key("day"), RequestBody.fromString("second"));
                await().pollInterval(Duration.ofSeconds(1))
                        .until(() -> CofferCommand.admin(admin, "pair", "status")
                                .path("state")
                                .asString()
                                .equals("CURRENT"));
                assertThat(run("pair status", admin)).contains("CURRENT");
                assertThat(run("pair verify", admin)).contains("are equal");
                run("pair stop", admin);
                assertThat(commands).isEmpty();
                single.kill();

                assertThat(after.s3()
                                .getObjectAsBytes(get -> get.bucket(BUCKET).key("day"))
                                .asUtf8String())
                        .isEqualTo("second");
                var first = after.s3()
                        .getObjectAsBytes(get -> get.bucket(BUCKET).key("day").versionId(locked));
                assertThat(first.asUtf8String()).isEqualTo("first".repeat(50_000));
                assertThat(first.response().objectLockRetainUntilDate()).isEqualTo(until);
                assertThatThrownBy(() -> after.s3()
                                .deleteObject(delete ->
                                        delete.bucket(BUCKET).key("day").versionId(locked)))
                        .isInstanceOfSatisfying(
                                S3Exception.class,
                                e -> assertThat(e.statusCode()).isEqualTo(403));
            }
        }
    }

    private static Store client(URI s3, JsonNode key) {
        return new Store(
                s3, s3, key.path("accessKey").asString(), key.path("secretKey").asString());
    }

    /** Runs the page's next command on the single node. It must have these words in it, and succeed. */
    private String run(String expected, String admin) throws Exception {
        String command = commands.remove();
        assertThat(command).contains(expected);
        ProcessBuilder builder = CofferCommand.process(Stream.of(command.split(" "))
                        .map(word -> words.getOrDefault(word, word))
                        .toList())
                .redirectErrorStream(true)
                .redirectInput(Files.writeString(directory.resolve("input"), StoreProcess.SECRET_KEY + "\n")
                        .toFile());
        builder.environment().put("COFFER_ADMIN", admin);
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s:%n%s", command, printed).isZero();
        return printed;
    }
}
