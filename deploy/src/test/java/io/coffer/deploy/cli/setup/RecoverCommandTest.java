package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.Reachability;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.recovery.DiskSeeds;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Hosts from {@code coffer setup} lose their system disks, and {@code coffer recover} and {@code coffer join} bring their cluster back. */
@Tag(Suite.UPGRADE)
final class RecoverCommandTest {
    private static final String ACCESS_KEY = "RECOVERCOMMAND";
    private static final String SECRET_KEY = "the-secret-of-the-recovery-test";
    private static final String BOUND = "locks:\n  longest-retention: 400d\n";

    /** The small objects of ec-2+1 have two copies too. */
    private static final int COPIES = 2;

    @TempDir
    private Path directory;

    private final List<FakeHost> all = new ArrayList<>();
    private final List<FakeHost> hosts = new ArrayList<>();
    private final Map<String, byte[]> objects = new TreeMap<>();
    private final ExecutorService background = Executors.newCachedThreadPool();
    private String keyFile;
    private Path authority;

    @AfterEach
    void stopAll() throws InterruptedException {
        background.shutdownNow();
        assertThat(background.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
        all.forEach(FakeHost::close);
    }

    @Test
    @Tag(Suite.CI)
    void theDataDisksAloneBringTheClusterBackInOtherHosts() throws Exception {
        found();
        assertThat(hosts.get(1).recover("--yes", "--key-file", keyFile).err()).contains("needs no recovery");
        awaitBackup();
        List<FakeHost> former = List.copyOf(hosts);
        former.forEach(FakeHost::close);
        hosts.set(0, reinstalled(former.get(0), disk(former.get(2), 2), disk(former.get(1), 1)));
        hosts.set(1, reinstalled(former.get(1), disk(former.get(0), 1), disk(former.get(2), 1)));
        hosts.set(2, reinstalled(former.get(2), disk(former.get(1), 2)));

        Path wrong = Files.writeString(
                directory.resolve("wrong.key"),
                RecoveryKey.make(new SecureRandom()).text());
        assertThat(hosts.get(2).recover("--yes", "--key-file", wrong.toString()).err())
                .contains("does not open");
        assertThat(hosts.get(2).recover("--yes").err()).contains("--key-file");
        assertThat(hosts.get(2).configuration().keySet()).noneMatch(file -> file.endsWith("node.yaml"));

        String report = recover(hosts.get(2), List.of(hosts.get(0), hosts.get(1)));
        assertThat(report)
                .contains(
                        "locks.longest-retention: 400", "Taking the backup on store-", "Nothing of the backup is lost");
        hosts.forEach(host -> assertThat(host.commands).noneMatch(line -> line.startsWith("mkfs")));
        assertThat(hosts.getFirst().root.resolve("etc/coffer/node.yaml"))
                .content()
                .contains("longest-retention: \"400");
        awaitWhole(5);
        assertThat(ask("recovery-key", "confirm", "--key-file", keyFile)).isNotNull();
    }

    @Test
    void aSurvivingMetaserverOnAnotherHostGivesTheLastWritesAndAnInterruptionCostsNothing() throws Exception {
        found();
        awaitBackup();
        store("last");
        hosts.get(1).close();
        hosts.get(2).close();
        for (int i = 1; i <= 2; i++) {
            hosts.set(i, reinstalled(hosts.get(i), disk(hosts.get(i), 1), disk(hosts.get(i), 2)));
        }
        Path lineFile = directory.resolve("first.line");
        FakeHost declining = hosts.get(1);
        declining.replies.addAll(List.of("y", "n"));
        Future<FakeHost.Run> declined =
                background.submit(() -> declining.recover("--key-file", keyFile, "--line-file", lineFile.toString()));
        eventually(() -> assertThat(Files.exists(lineFile) || declined.isDone()).isTrue());
        succeed(hosts.get(2).join("--yes", "--line-file", lineFile.toString()));
        assertThat(succeed(hosts.get(0).join("--yes", "--line-file", lineFile.toString()))
                        .out())
                .contains("as one of its sources");
        assertThat(declined.get().err()).contains("not confirmed");

        assertThat(recover(hosts.get(1), List.of())).contains("Taking the metaserver store-1-metaserver");
        awaitWhole(6);
    }

    @Test
    void aReinstalledHostGetsItsNameAndDisksBackAndALateSurvivorItsMetaserver() throws Exception {
        found();
        FakeHost lost = hosts.get(2);
        lost.close();
        eventually(() -> assertThat(
                        ask("host", "show", "store-3").at("/host/state").asString())
                .isEqualTo("DOWN"));
        List<String> disks = ask("disk", "list").findValuesAsString("diskId");
        hosts.set(2, reinstalled(lost, disk(lost, 2), disk(lost, 1)));
        assertThat(succeed(hosts.get(2).join("--yes", newLine())).out()).contains("adopt", "locks.longest-retention");
        awaitWhole(6);
        assertThat(ask("disk", "list").findValuesAsString("diskId"))
                .hasSize(6)
                .containsExactlyInAnyOrderElementsOf(disks);

        // Two hosts are off, and the third recovers from its own metaserver. They return with their former ones.
        awaitBackup();
        hosts.get(1).close();
        hosts.get(2).close();
        Path lineFile = directory.resolve("line");
        Future<FakeHost.Run> recovery = background.submit(() -> hosts.get(0)
                .recover("--yes", "--key-file", keyFile, "--wait", "20s", "--line-file", lineFile.toString()));
        eventually(() -> assertThat(Files.exists(lineFile) || recovery.isDone()).isTrue());
        succeed(hosts.get(1).join("--yes", "--line-file", lineFile.toString()));
        assertThat(succeed(recovery.get()).out()).contains("2 of 3 hosts", "Taking the metaserver");
        assertThat(succeed(hosts.get(2).join("--yes", "--line-file", lineFile.toString()))
                        .out())
                .contains("lost track");
        awaitWhole(6);
    }

    @Test
    void aSurvivorAndAnOutsideBackupNeedNoRecoveryKey() throws Exception {
        found();
        for (int i = 1; i <= 2; i++) {
            hosts.get(i).close();
            hosts.set(i, reinstalled(hosts.get(i), disk(hosts.get(i), 1), disk(hosts.get(i), 2)));
        }
        FakeHost founder = hosts.getFirst();
        founder.replies.addAll(List.of("y", "n"));
        FakeHost.Run declined = founder.recover("--wait", "1s");
        assertThat(declined.err()).contains("not confirmed");
        assertThat(declined.out()).contains("is put back");
        assertThat(founder.root.resolve("var/lib/coffer/metaserver/keys/node.pem"))
                .exists();
        assertThat(recover(hosts.get(0), hosts.subList(1, 3), "--yes"))
                .contains("Taking the metaserver store-1-metaserver");
        awaitWhole(6);

        String outside = directory.resolve("outside").toString();
        succeed(hosts.getFirst().admin("backup", "create", outside, "--unencrypted"));
        hosts.forEach(FakeHost::close);
        for (int i = 0; i <= 2; i++) {
            hosts.set(i, reinstalled(hosts.get(i), disk(hosts.get(i), 1), disk(hosts.get(i), 2)));
            for (int number = 1; number <= 2; number++) {
                RealFileSystem.at(disk(hosts.get(i), number)).deleteRecursively("backup");
            }
        }
        assertThat(hosts.get(1).recover("--yes", "--key-file", keyFile).err()).contains("--from");
        assertThat(recover(hosts.get(1), List.of(hosts.get(0), hosts.get(2)), "--yes", "--from", outside))
                .contains(outside);
        awaitWhole(6);
    }

    @Test
    void formerMetaserversGetNoHostThatHasJoinedUnlessTheRecoveryIsDeclined() throws Exception {
        found();
        FakeHost fourth = machine("store-4");
        fourth.mounted("A", "disks/1");
        succeed(fourth.join("--yes", "--roles", "gateway,dataserver", newLine()));
        hosts.add(fourth);
        awaitWhole(7);
        RecoveryKey key = RecoveryKey.parse(Files.readString(Path.of(keyFile)));
        FakeHost first = hosts.getFirst();
        eventually(() -> assertThat(DiskSeeds.open(List.of(DiskSeeds.read(RealFileSystem.at(disk(first, 1)))), key))
                .hasValueSatisfying(seed -> assertThat(seed.map().disks()).hasSize(7)));
        List<FakeHost> majority = hosts.subList(1, 3);

        majority.forEach(FakeHost::close);
        first.replies.addAll(List.of("y", "n"));
        assertThat(attempt(first, List.of(fourth), "--key-file", keyFile, "--wait", "20s")
                        .err())
                .contains("not confirmed");
        hosts.subList(0, 3).forEach(FakeHost::start);
        eventually(() -> succeed(fourth.join("--yes", newLine())));
        awaitWhole(7);

        // The recovery is complete, but the former majority starts before its metaserver.
        majority.forEach(FakeHost::close);
        first.failing = line -> line.startsWith("systemctl restart");
        assertThat(attempt(first, List.of(fourth), "--yes", "--key-file", keyFile, "--wait", "20s")
                        .out())
                .contains("The metadata are recovered", "Keep clients away")
                .doesNotContain("The line has not run");
        majority.forEach(FakeHost::start);
        eventually(() -> assertThat(succeed(majority.getFirst().admin("host", "show", "store-4", "--json"))
                        .json()
                        .at("/host/state")
                        .asString())
                .isEqualTo("DOWN"));
        assertThat(fourth.root.resolve("var/lib/coffer/dataserver/awaits-recovery"))
                .exists();

        first.start();
        eventually(() ->
                assertThat(ask("host", "show", "store-4").at("/host/roles")).hasSize(2));
        for (FakeHost late : majority) {
            eventually(() -> assertThat(Reachability.problems(List.of(HostPlan.loopback(late.ports.get("rpc"))))
                            .join())
                    .as("the former metaserver ends by itself")
                    .isNotEmpty());
            succeed(late.join("--yes", "--line-file", directory.resolve("line").toString()));
        }
        awaitWhole(7);
    }

    @Test
    void aDiskThatTakesNoWriteIsLeftOutAndLateHostsGetTheirSettingsAtOnce() throws Exception {
        found();
        awaitBackup();
        List<FakeHost> former = List.copyOf(hosts);
        former.forEach(FakeHost::close);
        hosts.set(0, reinstalled(former.get(0), disk(former.get(0), 1), disk(former.get(1), 2)));
        hosts.set(1, reinstalled(former.get(1), disk(former.get(1), 1), disk(former.get(0), 2)));
        hosts.set(2, reinstalled(former.get(2), disk(former.get(2), 1), disk(former.get(2), 2)));
        // The backup does not need this one of the two disks.
        int spare = hasCopy(disk(hosts.get(1), 1)) ? 2 : 1;
        Files.createDirectory(disk(hosts.get(1), spare).resolve("identity.tmp"));

        assertThat(recover(hosts.get(0), List.of(hosts.get(1)), "--yes", "--key-file", keyFile, "--wait", "15s"))
                .contains("2 of 3 hosts and 3 of 6 disks");

        assertThat(ask("host", "show", "store-3").at("/host/state").asString()).isEqualTo("DOWN");
        assertThat(hosts.get(0)
                        .recover("--yes", "--key-file", keyFile, "--dry-run")
                        .err())
                .contains("needs no recovery");
        String line = Files.readString(directory.resolve("line"));
        succeed(hosts.get(2).join("--yes", line));
        FakeHost gateway = machine("store-4");
        eventually(() -> succeed(gateway.join("--yes", "--roles", "gateway", line)));
        assertThat(gateway.root.resolve("etc/coffer/node.yaml")).content().contains("longest-retention: \"400");
        eventually(() -> check(gateway));
    }

    private static boolean hasCopy(Path disk) throws IOException {
        return Files.exists(
                disk.resolve("backup/" + DiskSeeds.read(RealFileSystem.at(disk)).lastKey() + "/repository"));
    }

    private String newLine() {
        return succeed(hosts.getFirst().admin("token", "create", "--role", "host", "--bare"))
                .out()
                .strip();
    }

    @Test
    void aLaterBackupThatTheKeyDoesNotOpenIsSkippedOnlyOnRequest() throws Exception {
        found();
        awaitBackup();
        hosts.forEach(FakeHost::close);
        for (int i = 0; i <= 2; i++) {
            hosts.set(i, reinstalled(hosts.get(i), disk(hosts.get(i), 1), disk(hosts.get(i), 2)));
        }
        Path later = Files.createDirectory(disk(hosts.get(2), 1).resolve("backup/" + System.currentTimeMillis()));
        Files.writeString(later.resolve(Seed.NAME), "sealed under another key");

        FakeHost.Run refused = attempt(hosts.getFirst(), hosts.subList(1, 3), "--yes", "--key-file", keyFile);
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("this recovery key does not open", "--skip-later-backup");

        assertThat(recover(hosts.getFirst(), List.of(), "--yes", "--key-file", keyFile, "--skip-later-backup"))
                .contains("WARNING: The disks have a later backup");
        awaitWhole(6);
    }

    private void found() throws Exception {
        String line = "";
        for (int number = 1; number <= 3; number++) {
            FakeHost host = machine("store-" + number);
            hosts.add(host);
            host.mounted("A", "disks/1");
            host.mounted("B", "disks/2");
            if (number == 1) {
                host.environment.putAll(
                        Map.of("COFFER_ROOT_ACCESS_KEY", ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", SECRET_KEY));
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

    private FakeHost machine(String name) throws IOException {
        FakeHost host = new FakeHost(Files.createDirectory(directory.resolve("machine-" + all.size())), name);
        all.add(host);
        return host;
    }

    private static Path disk(FakeHost host, int number) {
        return host.root.resolve("disks/" + number);
    }

    /** A fresh system with the name and the ports of a former host, and with some data disks. */
    private FakeHost reinstalled(FakeHost former, Path... disks) throws IOException {
        FakeHost host = machine(former.root.getFileName().toString());
        host.ports.putAll(former.ports);
        for (int i = 0; i < disks.length; i++) {
            Path target = host.mounted("DISK" + i, "disks/" + (i + 1));
            Files.delete(target.resolve("lost+found"));
            Files.move(disks[i], target, StandardCopyOption.REPLACE_EXISTING);
        }
        return host;
    }

    private String recover(FakeHost host, List<FakeHost> others) throws Exception {
        return recover(host, others, "--yes", "--key-file", keyFile);
    }

    private String recover(FakeHost host, List<FakeHost> others, String... options) throws Exception {
        return succeed(attempt(host, others, options)).out();
    }

    private FakeHost.Run attempt(FakeHost host, List<FakeHost> others, String... options) throws Exception {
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
    private void awaitBackup() throws Exception {
        store("before " + all.size());
        Instant stored = Instant.now();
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
                    if (Files.exists(files.resolve("repository"))
                            && BackupRepository.openToRead(
                                            new DirectoryTarget(RealFileSystem.at(files)), key.backupKey())
                                    .list()
                                    .backups()
                                    .stream()
                                    .anyMatch(backup -> backup.time().isAfter(stored))) {
                        copies++;
                    }
                }
            }
            assertThat(copies).isEqualTo(COPIES);
        });
    }

    /** The cluster has its whole hosts, three metaservers and nothing else, serves the old objects with the old key and certificate, and takes new ones. */
    private void awaitWhole(int disks) {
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

    private void store(String prefix) {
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

    private void check(FakeHost gateway) throws Exception {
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
                ACCESS_KEY,
                SECRET_KEY,
                "",
                Trust.ofFile(authority.toString()),
                InstantSource.system()));
    }

    private JsonNode ask(String... words) {
        return succeed(hosts.getFirst()
                        .admin(Stream.concat(Stream.of(words), Stream.of("--json"))
                                .toArray(String[]::new)))
                .json();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(Long.getLong("coffer.patience", 240)))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(assertion);
    }

    private static FakeHost.Run succeed(FakeHost.Run run) {
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run;
    }
}
