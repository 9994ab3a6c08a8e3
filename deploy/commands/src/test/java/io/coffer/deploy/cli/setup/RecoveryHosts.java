package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.backup.log.BackupLog;
import io.coffer.common.backup.log.LogChain;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.dataserver.disk.BackupFiles;
import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.recovery.DiskSeeds;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A cluster of three hosts from {@code coffer setup}, and the steps that lose and recover them. */
abstract class RecoveryHosts {
    private static final String BOUND = "locks:\n  longest-retention: 400d\n";

    /** The small objects of ec-2+1 have two copies too. */
    private static final int COPIES = 2;

    @TempDir
    Path directory;

    private final List<FakeHost> all = new ArrayList<>();
    final List<FakeHost> hosts = new ArrayList<>();
    private final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();
    final ExecutorService background = Executors.newCachedThreadPool();
    String accessKey = "RECOVERCOMMAND";
    String secretKey = "the-secret-of-the-recovery-test";
    String keyFile;
    Path authority;

    @AfterEach
    void stopAll() throws InterruptedException {
        background.shutdownNow();
        assertThat(background.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
        all.forEach(FakeHost::close);
    }

    String newLine() {
        return succeed(hosts.getFirst().admin("token", "create", "--role", "host", "--bare"))
                .out()
                .strip();
    }

    void found() throws Exception {
        String line = "";
        for (int number = 1; number <= 3; number++) {
            FakeHost host = machine("store-" + number);
            hosts.add(host);
            host.mounted("A", "disks/1");
            host.mounted("B", "disks/2");
            if (number == 1) {
                host.environment.putAll(
                        Map.of("COFFER_ROOT_ACCESS_KEY", accessKey, "COFFER_ROOT_SECRET_KEY", secretKey));
                JsonNode founded = succeed(host.setup("--yes", "--json", "--protection", "ec-2+1"))
                        .json();
                line = founded.path("joinLine").asString();
                authority = host.root.resolve("etc/coffer/ca.pem");
                keyFile = Files.writeString(
                                directory.resolve("recovery.key"),
                                "\uFEFF" + founded.path("recoveryKey").asString() + "\r\n")
                        .toString();
            } else {
                succeed(host.join("--yes", line));
            }
        }
        for (FakeHost host : hosts) {
            Files.writeString(host.root.resolve("etc/coffer/node.yaml"), BOUND, StandardOpenOption.APPEND);
            host.close();
        }
        hosts.forEach(FakeHost::start);
        eventually(() -> {
            try (StoreClient s3 = s3(hosts.getFirst())) {
                assertThat(s3.createBucket("data", Map.of()).isOk()).isTrue();
            }
        });
        awaitWhole(6);
    }

    FakeHost machine(String name) throws IOException {
        FakeHost host = new FakeHost(Files.createDirectory(directory.resolve("machine-" + all.size())), name);
        all.add(host);
        return host;
    }

    static Path disk(FakeHost host, int number) {
        return host.root.resolve("disks/" + number);
    }

    /** A fresh system with the name and the ports of a former host, and with some data disks. */
    FakeHost reinstalled(FakeHost former, Path... disks) throws IOException {
        FakeHost host = machine(former.root.getFileName().toString());
        host.ports.putAll(former.ports);
        for (int i = 0; i < disks.length; i++) {
            Path target = host.mounted("DISK" + i, "disks/" + (i + 1));
            Files.delete(target.resolve("lost+found"));
            Files.move(disks[i], target, StandardCopyOption.REPLACE_EXISTING);
        }
        return host;
    }

    String recover(FakeHost host, List<FakeHost> others) throws Exception {
        return recover(host, others, "--yes", "--key-file", keyFile);
    }

    String recover(FakeHost host, List<FakeHost> others, String... options) throws Exception {
        return succeed(attempt(host, others, options)).out();
    }

    FakeHost.Run attempt(FakeHost host, List<FakeHost> others, String... options) throws Exception {
        Path lineFile = directory.resolve("line");
        Files.deleteIfExists(lineFile);
        Future<FakeHost.Run> recovery = background.submit(() ->
                host.recover(Stream.concat(Stream.of(options), Stream.of("--line-file", lineFile.toString()))
                        .toArray(String[]::new)));
        eventually(() -> assertThat(Files.exists(lineFile) || recovery.isDone()).isTrue());
        for (FakeHost other : others) {
            assertThat(recovery.isDone())
                    .as(() -> recovery.resultNow().toString())
                    .isFalse();
            assertThat(succeed(other.join("--yes", "--line-file", lineFile.toString()))
                            .out())
                    .contains("shows its disks");
        }
        FakeHost.Run run = recovery.get(5, TimeUnit.MINUTES);
        System.out.println(run.out());
        return run;
    }

    /** Waits for a backup with all writes so far, and for seeds with the settings of all hosts. */
    void awaitBackup() throws Exception {
        store("before " + all.size());
        Instant stored = Instant.now();
        // Only a cut with new entries is written.
        try (StoreClient s3 = s3(hosts.getFirst())) {
            assertThat(s3.createBucket("after-" + stored.toEpochMilli(), Map.of())
                            .isOk())
                    .isTrue();
        }
        RecoveryKey key = RecoveryKey.parse(Files.readString(Path.of(keyFile)));
        eventually(() -> {
            int copies = 0;
            for (FakeHost host : hosts) {
                for (int number = 1; number <= 2; number++) {
                    SortedMap<Long, ByteBuffer> seeds = DiskSeeds.read(RealFileSystem.at(disk(host, number)));
                    Seed seed = DiskSeeds.open(List.of(seeds), key).orElseThrow(AssertionError::new);
                    assertThat(seed.hosts().byLocation().values())
                            .hasSize(3)
                            .allMatch(settings -> settings.containsKey("locks.longest-retention"));
                    Path files = disk(host, number).resolve("backup/" + seeds.lastKey());
                    if (Files.exists(files.resolve("repository")) && reaches(files, key, stored)) {
                        copies++;
                    }
                }
            }
            assertThat(copies).isEqualTo(COPIES);
        });
    }

    private static boolean reaches(Path copy, RecoveryKey key, Instant time) throws IOException {
        BackupRepository repository =
                BackupRepository.openToRead(new DirectoryTarget(RealFileSystem.at(copy)), key.backupKey());
        for (BackupSummary images : repository.list().backups()) {
            if (LogChain.find(images, BackupLog.of(repository), List.of())
                    .summary()
                    .time()
                    .isAfter(time)) {
                return true;
            }
        }
        return false;
    }

    /** Deletes a directory of the backup from the disks of all hosts. */
    void erase(String name) throws IOException {
        for (FakeHost host : hosts) {
            for (int number = 1; number <= 2; number++) {
                FileSystem backups = RealFileSystem.at(disk(host, number)).subdirectory(BackupFiles.DIRECTORY);
                for (long generation : BackupFiles.generations(backups)) {
                    backups.deleteRecursively(generation + "/" + name);
                }
            }
        }
    }

    /** Gives every host a fresh system with its own data disks. */
    void reinstallAll() throws IOException {
        for (int i = 0; i < hosts.size(); i++) {
            hosts.set(i, reinstalled(hosts.get(i), disk(hosts.get(i), 1), disk(hosts.get(i), 2)));
        }
    }

    /** Writes small objects through a host until it ends, and notes those that were acknowledged. */
    Future<?> writeUntilStopped(FakeHost host, AtomicInteger acknowledged) {
        return background.submit(() -> {
            try (StoreClient s3 = s3(host)) {
                for (int failures = 0; failures < 3; ) {
                    String key = "data/" + UUID.randomUUID();
                    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
                    if (s3.bucket("PUT", key, "", bytes).isOk()) {
                        objects.put(key, bytes);
                        acknowledged.incrementAndGet();
                        Thread.sleep(20);
                    } else {
                        failures++;
                    }
                }
            } catch (IOException e) {
                // The host has closed its port.
            }
            return null;
        });
    }

    /** The cluster no longer has the objects whose keys begin like this. */
    void requireGone(String prefix) throws Exception {
        List<String> keys = objects.keySet().stream()
                .filter(key -> key.startsWith("data/" + prefix))
                .toList();
        assertThat(keys).isNotEmpty();
        keys.forEach(objects::remove);
        eventually(() -> {
            try (StoreClient s3 = s3(hosts.getFirst())) {
                for (String key : keys) {
                    assertThat(s3.bucket("GET", key, "", new byte[0]).status()).isEqualTo(404);
                }
            }
        });
    }

    /** The cluster has its whole hosts, three metaservers and nothing else, serves the old objects with the old key and certificate, and takes new ones. */
    void awaitWhole(int disks) {
        eventually(() -> {
            assertThat(ask("host", "list"))
                    .as(() -> hosts.getFirst().admin("host", "list").out())
                    .map(host -> host.path("name").asString() + " "
                            + host.path("state").asString() + host.path("task").asString())
                    .isEqualTo(IntStream.rangeClosed(1, hosts.size())
                            .mapToObj("store-%d UP"::formatted)
                            .toList());
            assertThat(ask("node", "list")).hasSize(3 + 2 * hosts.size());
            assertThat(ask("disk", "list")).hasSize(disks);
            assertThat(ask("metaserver", "list")).allSatisfy(group -> {
                assertThat(group.path("members")).hasSize(3);
                assertThat(group.path("behind")).isEmpty();
            });
            assertThat(ask("status").path("redundancy").asString()).isEqualTo("WHOLE");
            for (FakeHost host : hosts) {
                check(host);
            }
        });
        store("whole " + all.size());
    }

    void store(String prefix) {
        for (int size : new int[] {10, 200_000, 3 << 20}) {
            byte[] bytes = new byte[size];
            new Random(objects.size()).nextBytes(bytes);
            String key = "data/" + prefix.replace(' ', '-') + "-" + size;
            eventually(() -> {
                try (StoreClient s3 = s3(hosts.getFirst())) {
                    StoreClient.Answer answer = s3.bucket("PUT", key, "", bytes);
                    assertThat(answer.isOk()).as(answer.reason()).isTrue();
                }
            });
            objects.put(key, bytes);
        }
    }

    void check(FakeHost gateway) throws Exception {
        try (StoreClient s3 = s3(gateway)) {
            for (Map.Entry<String, byte[]> object : objects.entrySet()) {
                StoreClient.Answer answer = s3.bucket("GET", object.getKey(), "", new byte[0]);
                assertThat(answer.isOk())
                        .as(object.getKey() + ": " + answer.reason())
                        .isTrue();
                assertThat(answer.body()).isEqualTo(object.getValue());
            }
        }
    }

    private StoreClient s3(FakeHost host) throws IOException {
        return new StoreClient(new StoreClient.Target(
                URI.create("https://localhost:" + host.ports.get("s3")),
                "us-east-1",
                accessKey,
                secretKey,
                "",
                Trust.ofFile(authority.toString()),
                InstantSource.system()));
    }

    JsonNode ask(String... words) {
        return succeed(hosts.getFirst()
                        .admin(Stream.concat(Stream.of(words), Stream.of("--json"))
                                .toArray(String[]::new)))
                .json();
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(Long.getLong("coffer.patience", 240)))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(assertion);
    }

    static FakeHost.Run succeed(FakeHost.Run run) {
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run;
    }
}
