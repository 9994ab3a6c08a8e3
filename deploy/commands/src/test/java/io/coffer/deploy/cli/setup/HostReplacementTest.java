package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.client.StoreClient;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Three hosts that {@code coffer setup} and {@code coffer join} have made, each with a process of {@code coffer node}. */
@Tag(Suite.CLUSTER)
final class HostReplacementTest {
    private static final String ACCESS_KEY = "HOSTREPLACEMENT";
    private static final String SECRET_KEY = "the-secret-of-the-replacement-test";
    private static final int REMOVED = 77;

    @TempDir
    private Path directory;

    private final List<FakeHost> all = new ArrayList<>();
    private final Map<String, byte[]> objects = new TreeMap<>();
    private FakeHost first;
    private FakeHost second;
    private FakeHost third;

    @AfterEach
    void killAll() {
        all.forEach(FakeHost::close);
    }

    @Test
    void theFounderIsReplacedUnderItsNameAndAddressAndThenARunningHost() throws Exception {
        found("ec-4+2");
        destroy(first);
        assertThat(second.admin("host", "remove", "store-1").err()).contains("coffer admin host replace store-1");
        String line = replace("store-1");
        assertThat(line).doesNotContain(":" + first.ports.get("rpc"));
        store("meanwhile");

        FakeHost successor = fresh("store-1");
        successor.ports.putAll(first.ports);
        succeed(successor.join("--yes", line));
        awaitWhole("store-1", "store-2", "store-3");

        succeed(fresh("store-4").join("--yes", replace("store-3")));
        awaitWhole("store-1", "store-2", "store-4");
        assertThat(third.awaitExit()).isEqualTo(REMOVED);
        assertThat(secrets(third)).as(third::log).isEmpty();

        // Only the two successors have the data and the metadata now.
        second.close();
        eventually(() -> check(successor));
    }

    @Test
    void theFounderIsReplacedUnderAnotherNameAndCannotReturn() throws Exception {
        found("replica-3");
        destroy(first);
        String line = replace("store-1");

        first.start();
        eventually(() -> assertThat(show("store-1").path("state").asString()).isEqualTo("UP"));
        assertThat(fresh("store-1").join("--yes", line).err()).contains("already has a node called 'store-1-");
        destroy(first);

        FakeHost successor = fresh("store-9");
        succeed(successor.join("--yes", line));
        awaitWhole("store-2", "store-3", "store-9");

        assertThat(secrets(first)).as("it was down").anyMatch(file -> file.endsWith("cluster.key"));
        first.start();
        assertThat(first.awaitExit()).isEqualTo(REMOVED);
        assertThat(secrets(first)).as(first::log).isEmpty();

        // Its configuration names only the founder and itself.
        second.close();
        second.start();
        awaitWhole("store-2", "store-3", "store-9");
        third.close();
        eventually(() -> check(successor));
    }

    @Test
    void aHostIsDrainedAndRemovedAndAnotherIsReplacedByAStranger() throws Exception {
        found("ec-4+2");
        assertThat(second.admin("host", "drain", "store-1").err()).contains("coffer admin host replace store-1");
        FakeHost fourth = fresh("store-4");
        succeed(fourth.join(
                "--yes",
                succeed(second.admin("token", "create", "--role", "host", "--bare"))
                        .out()
                        .strip()));
        eventually(() -> assertThat(ask("disk", "list")).hasSize(8));

        eventually(() -> assertThat(ask("host", "drain", "store-1").path("task").asString())
                .startsWith("DRAIN"));
        assertThat(second.admin("host", "remove", "store-3").exitCode()).isEqualTo(1);
        store("meanwhile");
        assertThat(ask("host", "drain", "store-1", "--wait", "4min")
                        .path("task")
                        .asString())
                .isEqualTo("DRAINED");
        assertThat(ask("host", "undrain", "store-1").path("task").asString()).isEmpty();

        JsonNode removed = ask("host", "remove", "store-1", "--wait", "4min");
        assertThat(removed.path("task").asString()).isEqualTo("REMOVED");
        assertThat(removed.path("keys").asString()).as(first::log).isEqualTo("DESTROYED");
        assertThat(secrets(first)).isEmpty();
        assertThat(first.awaitExit()).isEqualTo(REMOVED);
        // The founder must not found another cluster on its empty directory.
        first.start();
        assertThat(first.awaitExit()).isEqualTo(REMOVED);
        assertThat(secrets(first)).isEmpty();
        awaitWhole("store-2", "store-3", "store-4");

        succeed(fresh("store-5").join("--yes", replace("store-3")));
        awaitWhole("store-2", "store-4", "store-5");
        second.close();
        eventually(() -> check(fourth));
    }

    @Test
    void aRemovedHostDestroysItsKeysAndStaysOut() throws Exception {
        second = fresh("store-2");
        second.runsProcess = false;
        String line = succeed(second.setup("--yes", "--json", "--hosts", "2", "--protection", "replica-1"))
                .json()
                .path("joinLine")
                .asString();
        first = fresh("store-1");
        succeed(first.join("--yes", line));
        eventually(() -> assertThat(secrets(first))
                .map(file -> file.getFileName().toString())
                .contains("cluster.key", "node.pem", "host", "seed"));

        eventually(() -> assertThat(
                        ask("host", "drain", "store-1", "--force").path("task").asString())
                .startsWith("DRAIN"));
        assertThat(succeed(second.admin("host", "remove", "store-1", "--force", "--wait", "4min"))
                        .out())
                .as(first::log)
                .contains("It has destroyed its keys", "coffer disk erase");
        assertThat(secrets(first)).isEmpty();
        assertThat(first.awaitExit()).isEqualTo(REMOVED);

        first.start();
        assertThat(first.awaitExit()).isEqualTo(REMOVED);
        assertThat(secrets(first)).isEmpty();
    }

    /** All files in the roles' directories but the harmless ones, and the seeds on the disks. */
    private static List<Path> secrets(FakeHost host) throws IOException {
        try (Stream<Path> state = Files.walk(host.root.resolve("var/lib/coffer"));
                Stream<Path> disks = Files.walk(host.root.resolve("disks"))) {
            return Stream.concat(state, disks.filter(file -> file.endsWith("seed")))
                    .filter(Files::isRegularFile)
                    // The audit log has no secrets, and a removal must not erase the record of changes.
                    .filter(file -> !file.getParent().endsWith("audit"))
                    .filter(file -> Stream.of("lock", "metaservers", "removed-nodes", "removed-in-order")
                            .noneMatch(file::endsWith))
                    .toList();
        }
    }

    private void found(String protection) throws Exception {
        first = fresh("store-1");
        first.environment.putAll(Map.of("COFFER_ROOT_ACCESS_KEY", ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", SECRET_KEY));
        String line = succeed(first.setup("--yes", "--json", "--protection", protection))
                .json()
                .path("joinLine")
                .asString();
        second = fresh("store-2");
        third = fresh("store-3");
        succeed(second.join("--yes", line));
        succeed(third.join("--yes", line));
        awaitWhole("store-1", "store-2", "store-3");
        try (StoreClient s3 = s3(second)) {
            assertThat(s3.createBucket("data", Map.of()).isOk()).isTrue();
        }
        store("before");
    }

    private FakeHost fresh(String name) throws IOException {
        FakeHost host = new FakeHost(Files.createDirectory(directory.resolve("machine-" + all.size())), name);
        all.add(host);
        host.runsProcess = true;
        host.mounted("A", "disks/1");
        host.mounted("B", "disks/2");
        return host;
    }

    private void destroy(FakeHost host) {
        host.close();
        eventually(() -> assertThat(show("store-1").path("state").asString()).isEqualTo("DOWN"));
    }

    private JsonNode show(String host) {
        return ask("host", "show", host).path("host");
    }

    private String replace(String host) {
        return succeed(second.admin("host", "replace", host))
                .out()
                .lines()
                .filter(line -> line.startsWith("coffer join "))
                .findFirst()
                .orElseThrow();
    }

    private void awaitWhole(String... hosts) throws Exception {
        eventually(() -> {
            assertThat(ask("host", "list"))
                    .as(() -> second.admin("host", "list").out())
                    .map(host -> host.path("name").asString() + " "
                            + host.path("state").asString() + host.path("task").asString())
                    .containsExactlyElementsOf(
                            Stream.of(hosts).map(host -> host + " UP").toList());
            assertThat(ask("node", "list")).hasSize(9);
            assertThat(ask("disk", "list")).hasSize(6);
            assertThat(ask("metaserver", "list")).hasSize(4).allSatisfy(group -> {
                assertThat(group.path("members")).hasSize(3);
                assertThat(group.path("behind")).isEmpty();
            });
            JsonNode status = ask("status");
            assertThat(status.path("redundancy").asString()).isEqualTo("WHOLE");
            assertThat(status.path("crowdedVolumes").asInt()).isZero();
            // The missing backup and the free space of the test's file system are not its subject.
            assertThat(status.path("alarms"))
                    .filteredOn(alarm -> !alarm.path("kind").asString().matches(".*(BACKUP|FULL).*"))
                    .isEmpty();
        });
        check(second);
    }

    private void store(String prefix) {
        for (int size : new int[] {10, 200_000, 5 << 20}) {
            byte[] bytes = new byte[size];
            new Random(objects.size()).nextBytes(bytes);
            String key = "data/" + prefix + size;
            eventually(() -> {
                try (StoreClient s3 = s3(second)) {
                    StoreClient.Answer answer = s3.bucket("PUT", key, "", bytes);
                    assertThat(answer.isOk()).as(answer.reason()).isTrue();
                }
            });
            objects.put(key, bytes);
        }
    }

    private void check(FakeHost gateway) throws Exception {
        try (StoreClient s3 = s3(gateway)) {
            for (Map.Entry<String, byte[]> object : objects.entrySet()) {
                StoreClient.Answer answer = s3.bucket("GET", object.getKey(), "", new byte[0]);
                assertThat(answer.isOk()).as(answer.reason()).isTrue();
                assertThat(answer.body()).isEqualTo(object.getValue());
            }
        }
    }

    private static StoreClient s3(FakeHost host) throws IOException {
        return new StoreClient(new StoreClient.Target(
                URI.create("https://localhost:" + host.ports.get("s3")),
                "us-east-1",
                ACCESS_KEY,
                SECRET_KEY,
                "",
                Trust.ofFile(host.root.resolve("etc/coffer/ca.pem").toString()),
                InstantSource.system()));
    }

    private JsonNode ask(String... words) {
        return succeed(second.admin(
                        Stream.concat(Stream.of(words), Stream.of("--json")).toArray(String[]::new)))
                .json();
    }

    private void eventually(ThrowingRunnable assertion) {
        try {
            await().atMost(Duration.ofSeconds(Long.getLong("coffer.patience", 240)))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreException(IOException.class)
                    .untilAsserted(assertion);
        } catch (RuntimeException e) {
            all.forEach(host -> System.err.println("== " + host.root + "\n" + host.log()));
            throw e;
        }
    }

    private static FakeHost.Run succeed(FakeHost.Run run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run;
    }
}
