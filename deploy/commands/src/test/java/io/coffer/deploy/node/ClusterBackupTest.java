package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.Suite;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.server.RestoreCommand;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.gateway.core.outbound.Trust;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Backups and restores of clusters that change in between. All nodes run in this JVM. */
@Tag(Suite.UPGRADE)
final class ClusterBackupTest {
    private static final int OBJECTS = 12;
    private static final ConditionFactory SOON = Awaitility.await()
            .atMost(Duration.ofMinutes(2))
            .pollInterval(Duration.ofMillis(250))
            .ignoreExceptions();

    @TempDir
    private Path temp;

    private SmallCluster cluster;
    private String place;

    @BeforeEach
    void storeObjects() throws Exception {
        cluster = new SmallCluster(temp);
        place = temp.resolve("backups").toString();
        assertThat(cluster.request("PUT", "/kept", new byte[0]).statusCode()).isEqualTo(200);
        for (int i = 0; i < OBJECTS; i++) {
            put(i);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    @Tag(Suite.CI)
    void objectsAreFoundOnADataserverThatJoinedAfterTheBackup() throws Exception {
        assertThat(admin("backup", "create", place, "--unencrypted")).startsWith("0 ");
        cluster.startDataserver("later", cluster.token("dataserver"));
        assertThat(admin("node", "drain", "data")).startsWith("0 ").contains("disk drains", "metaserver list");
        SOON.until(() -> admin("node", "remove", "data").startsWith("0 "));
        put(OBJECTS);
        cluster.stop();

        Files.move(temp.resolve("meta"), temp.resolve("lost"));
        assertThat(restore("meta"))
                .startsWith("0 ")
                .contains("No answer from data", "lost: kept/0\n", "12 of 12 objects");

        Files.move(temp.resolve("meta"), temp.resolve("restored too early"));
        FutureTask<RoleProcess> starting = new FutureTask<>(() -> cluster.startDataserver("later", ""));
        Thread.ofPlatform().start(starting);
        assertThat(restore("meta", "--wait", "10s"))
                .startsWith("0 ")
                .contains("Compared later", "Nothing of the backup is lost", "1 chunks of");
        cluster.forgetRootKeys();
        cluster.startMetaserver();
        starting.get();
        cluster.startGateway("");
        readAll();
        assertThat(cluster.request("GET", "/kept/" + OBJECTS, new byte[0]).statusCode())
                .isEqualTo(404);
        put(OBJECTS);
        assertThat(admin("verification", "start", "--parallel", "4"))
                .startsWith("0 ")
                .contains("verification status");
        SOON.untilAsserted(() -> assertThat(admin("verification", "status"))
                .startsWith("0 DONE")
                .contains("13 whole")
                .doesNotContain("due at"));
        SOON.untilAsserted(() -> assertThat(admin("job", "list")).containsPattern("(?m)^job-reports +\\w+ +2 nodes "));
    }

    @Test
    void aMetaserverWithoutGroupsBacksThemUpAndFormerOnesStayOutAfterTheRestore() throws Exception {
        cluster.startMetaserver("second", cluster.token("metaserver"));
        cluster.startMetaserver("third", cluster.token("metaserver"));
        SOON.until(() -> admin("upgrade", "check").startsWith("0 "));
        cluster.startMetaserver("fourth", cluster.token("metaserver"));
        SOON.until(() -> admin("node", "list").contains("fourth"));
        assertThat(admin("metaserver", "list")).doesNotContain("fourth");
        SOON.untilAsserted(() -> assertThat(admin("metaserver", "list", "--json"))
                .containsPattern("currentLeader\" *: *\"(meta|second|third)")
                .doesNotContainPattern("currentLeader\" *: *\"\""));
        assertThat(admin("backup", "create", place, "--unencrypted", "--node", "fourth"))
                .startsWith("0 ")
                .contains("fourth");
        assertThat(temp.resolve("meta/meta/images")).isEmptyDirectory();

        assertThat(restore("elsewhere")).startsWith("1 ").contains("still answers at");
        assertThat(temp.resolve("elsewhere/keys")).doesNotExist();
        assertThat(restore("meta")).startsWith("1 ").contains("is in use");
        cluster.stop();
        assertThat(restore("meta")).startsWith("1 ").contains("still has metadata");

        Files.move(temp.resolve("meta"), temp.resolve("lost"));
        assertThat(restore("meta")).startsWith("0 ");
        cluster.startMetaserver();
        cluster.startDataserver("");
        cluster.startGateway("");
        readAll();

        assertThatThrownBy(() -> cluster.startMetaserver("second", "")).hasMessageContaining("was removed");
        assertThat(admin("node", "list")).doesNotContain("second");
    }

    @Test
    void aMetaserverThatJoinedAfterTheBackupStaysOutToo() throws Exception {
        assertThat(admin("backup", "create", place, "--unencrypted")).startsWith("0 ");
        cluster.startSecondMetaserver(cluster.token("metaserver"));
        SOON.until(() -> cluster.metrics("second metaserver").contains("coffer_raft_members{group=\"0\"} 2"));
        cluster.stop();
        Files.move(temp.resolve("meta"), temp.resolve("lost"));
        assertThat(restore("meta")).startsWith("0 ");
        cluster.startMetaserver();

        assertThatThrownBy(() -> cluster.startSecondMetaserver("")).hasMessageContaining("was removed");
    }

    @Test
    void aGatewayThatTheRestoreDidNotHearServesNoMoreAndADataserverRegistersAgain() throws Exception {
        assertThat(admin("backup", "create", place, "--unencrypted")).startsWith("0 ");
        cluster.stop();
        assertThat(restore("restored")).startsWith("0 ");

        CountDownLatch ended = new CountDownLatch(1);
        cluster.onRemoval(ended::countDown);
        RoleProcess former = cluster.startMetaserver();
        cluster.startDataserver("later", cluster.token("dataserver"));
        cluster.startGateway("");
        former.close();
        Files.move(temp.resolve("meta"), temp.resolve("lost"));
        Files.move(temp.resolve("restored"), temp.resolve("meta"));
        cluster.startMetaserver();

        SOON.until(() -> ended.getCount() == 0);
        assertThat(cluster.request("PUT", "/kept/empty", new byte[0]).statusCode())
                .isEqualTo(503);
        SOON.until(() -> admin("disk", "list").contains("later"));
    }

    @Test
    void aScheduleOutlivesRestartsExpiresOldBackupsAndTellsWhenItFails() throws Exception {
        assertThat(admin("backup", "schedule", place, "--unencrypted", "--every", "1m", "--last", "1"))
                .startsWith("0 ");
        List<String> first = backups();
        assertThat(first).hasSize(1);

        restartLater(Duration.ofMinutes(2));
        SOON.untilAsserted(() -> assertThat(backups()).hasSize(1).isNotEqualTo(first));
        SOON.until(() -> admin("backup", "status").contains("DONE"));
        SOON.untilAsserted(() -> assertThat(cluster.metrics("metaserver")).contains("coffer_backup_overdue 0"));
        List<String> scheduled = backups();
        assertThat(admin("backup", "now")).startsWith("0 ").contains("DONE");
        assertThat(backups()).hasSize(2).containsAll(scheduled);

        Files.move(Path.of(place), temp.resolve("unmounted"));
        Files.createFile(Path.of(place));
        restartLater(Duration.ofMinutes(8));
        SOON.untilAsserted(() -> assertThat(admin("status")).contains("is older than 2 min", "is a file"));
        assertThat(cluster.metrics("metaserver")).contains("coffer_backup_overdue 1");
    }

    @Test
    void whatVerifyFindsDamagedIsStoredAgainByTheNextBackup() throws Exception {
        assertThat(admin("backup", "create", place, "--unencrypted")).startsWith("0 ");
        String damaged = backups().getFirst();
        String key = new String(Files.readAllBytes(temp.resolve("meta/keys/cluster.key")), StandardCharsets.ISO_8859_1);
        for (File piece : new File(place, "pieces").listFiles()) {
            if (Files.readString(piece.toPath(), StandardCharsets.ISO_8859_1).endsWith(key)) {
                Files.writeString(piece.toPath(), "rot");
            }
        }
        assertThat(admin("backup", "verify", place, "--unencrypted"))
                .startsWith("1 ")
                .contains("cluster.key");
        assertThat(restore("elsewhere")).startsWith("1 ").contains("damaged");
        assertThat(temp.resolve("elsewhere")).doesNotExist();

        assertThat(admin("backup", "create", place, "--unencrypted")).startsWith("0 ");
        assertThat(admin("backup", "delete", place, damaged, "--unencrypted")).startsWith("0 ");
        assertThat(admin("backup", "verify", place, "--unencrypted")).startsWith("0 ");
        assertThat(admin("backup", "list", place, "--unencrypted", "--json"))
                .containsPattern("\"lastVerified\" ?: ?\"2");
    }

    @Test
    void aGatewayListsAndVerifiesBackupsThroughTheirWriter() throws Exception {
        assertThat(admin("backup", "schedule", place, "--unencrypted", "--every", "1d", "--last", "1"))
                .startsWith("0 ");
        String id = backups().getFirst();
        URI gateway = URI.create("http://" + cluster.adminAddresses().getFirst());
        try (AdminClient client = new AdminClient(
                gateway, SmallCluster.ACCESS_KEY, SmallCluster.SECRET_KEY, Trust.SYSTEM, InstantSource.system())) {
            SOON.untilAsserted(
                    () -> assertThat(client.get("backups").toString()).contains(id, "STORED"));
            client.post(Map.of(), "backups", id, "verify");
            SOON.untilAsserted(
                    () -> assertThat(client.get("backups").toString()).contains("VERIFIED"));
        }
    }

    @Test
    void aGatewayWithADamagedKeyGetsItFromTheCluster() throws Exception {
        cluster.stopLast();
        Path file = temp.resolve("gate/keys/cluster.key");
        byte[] damaged = Files.readAllBytes(file);
        damaged[0] ^= 1;
        Files.write(file, damaged);

        cluster.startGateway("");
        assertThat(file).hasSameBinaryContentAs(temp.resolve("meta/keys/cluster.key"));
        readAll();
    }

    private void restartLater(Duration ahead) throws Exception {
        cluster.stop();
        cluster.setClock(() -> WallClock.SYSTEM.millis() + ahead.toMillis());
        cluster.startMetaserver();
    }

    private List<String> backups() {
        return List.of(new File(place, "backups").list());
    }

    private static byte[] content(int number) {
        byte[] content = new byte[50_000];
        new Random(number).nextBytes(content);
        return content;
    }

    private void put(int number) throws Exception {
        assertThat(cluster.request("PUT", "/kept/" + number, content(number)).statusCode())
                .isEqualTo(200);
    }

    private void readAll() throws Exception {
        for (int i = 0; i < OBJECTS; i++) {
            assertThat(cluster.request("GET", "/kept/" + i, new byte[0]).body()).isEqualTo(content(i));
        }
    }

    /** Restores with the first metaserver's addresses into one of this test's directories. */
    private String restore(String directory, String... more) throws IOException {
        MetaserverConfig first = cluster.metaserver();
        Path config = Files.writeString(
                temp.resolve("metaserver.yaml"),
                "node: {name: meta, directory: '%s', metaservers: ['%s']}\nrpc: {address: '%s'}\nraft: {address: '%s'}\n"
                        .formatted(
                                temp.resolve(directory),
                                first.rpc().address(),
                                first.rpc().address(),
                                first.raft().address()));
        return run(
                new RestoreCommand(),
                more.length == 0 ? new String[] {"--wait", "1s"} : more,
                place,
                "--unencrypted",
                "--config",
                config.toString());
    }

    private String admin(String... words) throws IOException {
        return run(
                new AdminCommand().commandLine(words).getCommandSpec(),
                words,
                "--admin",
                "http://" + cluster.metaserver().admin().address(),
                "--access-key",
                SmallCluster.ACCESS_KEY,
                "--secret-key",
                SmallCluster.SECRET_KEY);
    }

    /** Returns the exit code and the output. */
    private static String run(Object command, String[] words, String... more) {
        StringWriter out = new StringWriter();
        int code = new CommandLine(command)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(Stream.concat(Stream.of(words), Stream.of(more)).toArray(String[]::new));
        return code + " " + out;
    }
}
