package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.id.DiskId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.cli.cluster.LoopbackPorts;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code coffer disk add} on a {@link LoopHost}. */
@OwnStore
@Tag(Suite.RELEASE)
final class DiskAddIT {
    @TempDir
    private Path directory;

    private final Set<Integer> ports = new HashSet<>();
    private final List<LoopHost> hosts = new ArrayList<>();
    private String url = "";
    private Map<String, String> environment = Map.of();

    @BeforeEach
    void needLoopDevices() {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.XFS);
    }

    @AfterEach
    void removeHost() throws Exception {
        for (LoopHost host : hosts) {
            host.remove();
        }
    }

    private LoopHost host(String role) throws IOException {
        hosts.add(new LoopHost(directory, role));
        return hosts.getLast();
    }

    private int port() throws IOException {
        int port = LoopbackPorts.free(ports);
        ports.add(port);
        return port;
    }

    @Test
    void disksAreReplacedWhileTheNodeRuns() throws Exception {
        LoopHost host = host("node");
        host.plug("A", "B");
        int s3 = port();
        Path answers = Files.writeString(
                host.path("answers.yaml"),
                "name: store-1\naddress: 127.0.0.1\nlisten: 127.0.0.1\nhosts: 1\nprotection: replica-2\nformat: [all]\n"
                        + "ports: {s3: %d, console: %d, rpc: %d, raft: %d, chunks: %d, metaserver-admin: %d, dataserver-admin: %d}"
                                .formatted(s3, port(), port(), port(), port(), port(), port()));
        succeed(LoopHost.run(
                new CommandLine(new SetupCommand(host.machine())), "--yes", "--answers", answers.toString()));
        Path configuration = host.path("etc/coffer/node.yaml");
        Files.writeString(configuration, "# The operator's.\n", StandardOpenOption.APPEND);
        byte[] content = new byte[1 << 20];
        new Random(1).nextBytes(content);
        url = "https://127.0.0.1:" + s3 + "/photos";
        curl(host, "-X", "PUT", url);
        curl(host, "-T", Files.write(host.path("sent"), content).toString(), url + "/one");
        host.plug("C", "D");

        badRequestsChangeNothing(host);
        aFailedDiskIsReplacedDespiteInterruptions(host);
        aHostWithoutAKeyReplacesADiskToo(host);
        aWorkingDiskIsDrained(host);

        // None of the disks that the object was written to has kept its data.
        curl(host, "-o", host.path("received").toString(), url + "/one");
        assertThat(host.path("received")).hasBinaryContent(content);
        assertThat(configuration).content().endsWith("# The operator's.\n");
        assertThat(host.path("etc/fstab"))
                .content()
                .startsWith("# The operator's.\n")
                .hasLineCount(3);

        theLastCopiesAreGivenUpOnlyByForce(host);
        aPathThatCannotBeUsedRaisesAnAlarm(host);
        assertThat(host.starts).isOne();
    }

    @Test
    void newDisksGetTheClassOfTheirKindOrOfTheirPredecessor() throws Exception {
        LoopHost host = host("node");
        host.plug(true, "A");
        host.plug(false, "B");
        Path answers = Files.writeString(
                host.path("answers.yaml"),
                "name: store-1\naddress: 127.0.0.1\nlisten: 127.0.0.1\nhosts: 1\nformat: [all]\ndisk-classes: [auto]\n"
                        + "ports: {s3: %d, console: %d, rpc: %d, raft: %d, chunks: %d, metaserver-admin: %d, dataserver-admin: %d}"
                                .formatted(port(), port(), port(), port(), port(), port(), port()));
        assertThat(succeed(LoopHost.run(
                        new CommandLine(new SetupCommand(host.machine())), "--yes", "--answers", answers.toString())))
                .contains("policy 'mixed'");
        host.plug(false, "C");
        host.plug(true, "D", "E");
        host.failing = command -> command.startsWith("chown");
        assertThat(host.add("--yes", "--format", "C,D").err()).contains("it broke");
        host.failing = _ -> false;
        succeed(host.add("--yes", "--format", "C,D"));
        succeed(host.add("--yes", "--format", "E", "--replace", "B"));
        assertThat(host.admin(environment, "disk", "list").findValuesAsString("diskClass"))
                .containsExactly("default", "flash", "flash", "default", "flash");

        host.admin(
                environment,
                "disk",
                "class",
                host.path("disks/4").toString(),
                host.path("disks/5").toString(),
                "spare");
        patiently().untilAsserted(() -> assertThat(host.path("disks/5/class")).hasContent("spare"));
    }

    private void theLastCopiesAreGivenUpOnlyByForce(LoopHost host) throws Exception {
        LoopHost.REAL.run("xfs_io", "-x", "-c", "shutdown", host.path("disks/1").toString());
        fail(host, "disks/2");
        patiently().untilAsserted(() -> assertThat(disks(host)).contains("1 FAILED"));
        String disk = host.path("disks/2").toString();
        assertThat(host.add("--yes", "--replace", disk).err()).contains("may hold the last copies");
        assertThat(host.path("etc/fstab")).content().contains(disk);
        assertThat(host.path("etc/coffer/node.yaml")).content().contains(disk);
        assertThat(succeed(host.add("--yes", "--force", "--replace", disk))).contains("is declared lost");
    }

    private static void badRequestsChangeNothing(LoopHost host) {
        host.commands.clear();
        assertThat(succeed(host.add())).contains("--format C takes it", "it is a disk of this host");
        assertThat(host.add("--format", "C").err()).contains("add --yes");
        assertThat(host.add("--yes", "--format", "C", "--replace", "/home").err())
                .contains("has no disk '/home'");
        assertThat(host.add("--yes", "--format", "C", "--replace", "store-2:" + host.path("disks/1"))
                        .err())
                .contains("run the command on store-2");
        assertThat(host.add("--yes", "--wipe", "A", "--replace", "A").err()).contains("cannot replace itself");
        assertThat(succeed(host.add("--yes", "--json", "--wipe", "A"))).contains("\"changed\":false");
        assertThat(succeed(host.add("--dry-run", "--format", "C", "--replace", "A")))
                .contains("it is drained");
        assertThat(host.commands).noneMatch(command -> command.matches("(mkfs|wipefs|u?mount|chown).*"));
    }

    private void aFailedDiskIsReplacedDespiteInterruptions(LoopHost host) throws Exception {
        fail(host, "disks/1");
        String[] options = {"--yes", "--format", "C", "--replace", "store-1:" + host.path("disks/1")};
        for (String step : List.of("mount", "chown")) {
            host.failing = command -> command.startsWith(step);
            assertThat(host.add(options).err()).contains("it broke");
        }
        host.failing =
                command -> command.contains("daemon-reload") && disks(host).contains("3 HEALTHY");
        assertThat(host.add(options).err()).contains("it broke");
        host.failing = _ -> false;

        assertThat(succeed(host.add(options))).contains("is declared lost").doesNotContain("warning");

        assertThat(host.commands)
                .filteredOn(command -> command.startsWith("mkfs.xfs -q"))
                .hasSize(1);
        awaitWhole(host, "2 HEALTHY", "3 HEALTHY");
        patiently().until(() -> !host.holds("A"));
        assertThat(succeed(host.add(options))).contains("any more");
        assertThat(host.path("etc/systemd/system/coffer-node.service.d/disks.conf"))
                .content()
                .contains("/disks\n", "disks-3.mount")
                .doesNotContain("disks/1", "disks-1.mount");
    }

    private void aHostWithoutAKeyReplacesADiskToo(LoopHost host) throws Exception {
        fail(host, "disks/2");
        Path hidden = Files.move(host.path("etc/coffer/admin.properties"), host.path("hidden"));
        assertThat(host.add("--yes", "--replace", "C").err()).contains("this host has no admin key");
        succeed(host.add("--yes", "--format", "all", "--replace", "B"));
        Files.move(hidden, host.path("etc/coffer/admin.properties"));
        awaitWhole(host, "1 HEALTHY", "3 HEALTHY");
    }

    private void aWorkingDiskIsDrained(LoopHost host) throws Exception {
        assertThat(host.add("--yes", "--format", "A").err()).contains("it has data of the cluster");
        assertThat(succeed(host.add("--yes", "--wipe", "A", "--replace", "C"))).contains("Keep the drive");
        assertThat(host.path("etc/coffer/node.yaml")).content().contains("disks/3");
        patiently()
                .until(() ->
                        host.admin(environment, "disk", "drains").toString().contains("EMPTY"));

        assertThat(succeed(host.add("--yes", "--replace", "C")))
                .contains("its drive can be pulled", "'coffer disk erase C'");

        awaitWhole(host, "1 HEALTHY", "2 HEALTHY");
        patiently().until(() -> !host.holds("C"));
        assertThat(host.erase("--yes", "--force", "A").err()).contains("it is mounted at");
        onlyADiskOnRecordCountsAsRemoved(host);
        Path hidden = Files.move(host.path("etc/coffer/admin.properties"), host.path("hidden"));
        onlyADiskOnRecordCountsAsRemoved(host);
        Files.move(hidden, host.path("etc/coffer/admin.properties"));
        assertThat(succeed(host.erase("--yes", "C"))).contains("nothing that is still needed");
    }

    /** A disk that a restore has forgotten has the ids of the cluster and the node, and an unknown one of its own. */
    private static void onlyADiskOnRecordCountsAsRemoved(LoopHost host) throws Exception {
        assertThat(succeed(host.erase("--dry-run", "C"))).contains("nothing that is still needed");
        DiskIdentity present = DiskIdentity.decode(Files.readAllBytes(host.path("disks/1/" + DiskIdentity.FILE_NAME)));
        try (ClusterDisks cluster = ClusterDisks.open(DiskUnit.find(host.machine()))) {
            assertThat(cluster.need(new DiskIdentity(present.cluster(), present.node(), new DiskId(new UUID(1, 2)), 1)))
                    .hasValueSatisfying(reason -> assertThat(reason).contains("the only copy of later data"));
        }
    }

    private void aPathThatCannotBeUsedRaisesAnAlarm(LoopHost host) throws Exception {
        Path path = Files.createDirectories(host.path("srv/disk"));
        Path stray = Files.writeString(path.resolve("stray"), "");
        new DiskUnit(host.machine(), "node").edit(List.of(path.toString()), List.of());
        patiently()
                .untilAsserted(() -> assertThat(alarms(host))
                        .contains("DISK_UNUSABLE", "it has stray", "coffer disk add --disk " + path));

        Files.delete(stray);
        succeed(host.add("--yes", "--disk", path.toString()));
        assertThat(alarms(host)).doesNotContain("DISK_UNUSABLE");
    }

    @Test
    void aSingleNodeIsRestartedOnlyToGiveADiskUp() throws Exception {
        LoopHost host = host("server");
        host.plug("A", "B", "C", "D");
        DiskFormatter formatter = new DiskFormatter(host.machine());
        formatter.prepare("A", DiskSurvey.Action.FORMAT, host.path("disks/1"));
        formatter.prepare("B", DiskSurvey.Action.FORMAT, host.path("disks/2"));
        int admin = port();
        Files.writeString(
                host.path("etc/coffer/server.yaml"),
                "directories:\n  - %s\n  - %s\ns3:\n  address: 127.0.0.1:%d\nadmin:\n  address: 127.0.0.1:%d\n"
                        .formatted(host.path("disks/1"), host.path("disks/2"), port(), admin));
        host.restart();
        RootCredentials root =
                RootCredentials.keptIn(host.path("disks/1").toString()).orElseThrow();
        environment = Map.of(
                "COFFER_ADMIN", "http://127.0.0.1:" + admin,
                "COFFER_ACCESS_KEY", root.accessKey(),
                "COFFER_SECRET_KEY", root.secretKey());

        succeed(host.add("--yes", "--format", "C"));
        assertThat(host.starts).isOne();
        fail(host, "disks/2");
        succeed(host.add("--yes", "--format", "D", "--replace", "B"));

        awaitWhole(host, "1 HEALTHY", "3 HEALTHY", "4 HEALTHY");
        assertThat(host.starts).isEqualTo(2);
    }

    private static void curl(LoopHost host, String... words) throws Exception {
        List<String> command = curlCommand(host, words);
        command.addAll(List.of("--retry", "5"));
        LoopHost.REAL.run(command.toArray(String[]::new));
    }

    /** The key of the host signs S3 requests too. */
    private static List<String> curlCommand(LoopHost host, String... words) throws IOException {
        RootCredentials key = RootCredentials.ofHost(RealFileSystem.at(host.path("var/lib/coffer/metaserver/keys")))
                .orElseThrow();
        List<String> command = new ArrayList<>(List.of("curl", "-fsS", "--aws-sigv4", "aws:amz:us-east-1:s3"));
        command.addAll(List.of("--cacert", host.path("etc/coffer/ca.pem").toString()));
        command.addAll(List.of("--user", key.accessKey() + ":" + key.secretKey()));
        command.addAll(List.of("-H", "x-amz-content-sha256:UNSIGNED-PAYLOAD"));
        command.addAll(List.of(words));
        return command;
    }

    private void fail(LoopHost host, String disk) throws Exception {
        LoopHost.REAL.run("xfs_io", "-x", "-c", "shutdown", host.path(disk).toString());
        if (!url.isEmpty()) {
            // A write reveals the failure at once, and may fail with it. The single node stays idle instead.
            LoopHost.REAL.attempt(
                    curlCommand(host, "--max-time", "3", "-T", host.path("sent").toString(), url + "/two"));
        }
        patiently()
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(disks(host)).contains(Path.of(disk).getFileName() + " FAILED"));
    }

    private void awaitWhole(LoopHost host, String... disks) {
        patiently().untilAsserted(() -> {
            assertThat(disks(host)).containsExactly(disks);
            assertThat(alarms(host)).doesNotContain("DISK_", "VOLUMES_", "REPAIR_");
            assertThat(host.admin(environment, "status").path("redundancy").asString())
                    .isEqualTo("WHOLE");
        });
    }

    private List<String> disks(LoopHost host) {
        return host.admin(environment, "disk", "list")
                .valueStream()
                .map(disk -> disk.path("path").asString().replaceAll(".*/disks/|/disk$", "") + " "
                        + disk.path("state").asString())
                .toList();
    }

    private String alarms(LoopHost host) {
        return host.admin(environment, "health").path("alarms").toString();
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofSeconds(1));
    }

    private static String succeed(LoopHost.Run run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }
}
