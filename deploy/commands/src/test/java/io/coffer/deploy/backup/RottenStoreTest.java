package io.coffer.deploy.backup;

import static io.coffer.deploy.backup.LocalStores.admin;
import static io.coffer.deploy.backup.LocalStores.run;
import static io.coffer.deploy.backup.LocalStores.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.BackupEntry;
import io.coffer.common.backup.BackupKey;
import io.coffer.common.backup.BackupReader;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.BackupWriter;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.LiveFiles;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.metaserver.backup.BackupSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The visible effects of a flipped bit in the metadata of a store of one process, and in its backups. */
@Tag(Suite.STORAGE)
final class RottenStoreTest {
    /** Small enough for the metadata, where it is in a blob file. */
    private static final byte[] OBJECT = new byte[4000];

    private static final int INSIDE_THE_OBJECT = 1000;
    private static final int INSIDE_THE_FIRST_ENTRY = 20;

    @TempDir
    private Path temp;

    @Test
    @Tag(Suite.CI)
    void aStartLeavesADamagedDirectory() throws Exception {
        try (CofferServer server = start("a", "b")) {
            fill(server);
        }
        rot("a");
        try (CofferServer server = start("a", "b")) {
            assertThat(send(server, "GET", "object", new byte[0])).isEqualTo(OBJECT);
        }
    }

    @Test
    void aStartOnDamagedLogsNamesThemAndTheWayOut() throws Exception {
        try (CofferServer server = start("a", "b")) {
            fill(server);
        }
        try (Stream<Path> files = Files.walk(temp)) {
            for (Path log :
                    files.filter(file -> file.endsWith("log_inprogress_0")).toList()) {
                Files.write(log, flipped(INSIDE_THE_FIRST_ENTRY).apply(Files.readAllBytes(log)));
            }
        }
        assertThatThrownBy(() -> start("a", "b"))
                .hasMessageContainingAll("a/meta/raft", "b/meta/raft", "log_inprogress_0 is damaged", "coffer restore");
    }

    @Test
    void damageGetsIntoNoBackupAndABackupThatHasItReplacesNoGoodOne() throws Exception {
        String place = temp.resolve("backups").toString();
        try (CofferServer server = start("a")) {
            fill(server);
            assertThat(admin(server, "backup", "create", place, "--unencrypted"))
                    .startsWith("0 ");
        }
        rot("a");
        try (CofferServer server = start("a")) {
            assertThat(admin(server, "backup", "create", place, "--unencrypted"))
                    .startsWith("1 ")
                    .contains("metadata group 1 in " + temp.toRealPath().resolve("a/meta"), ".blob is damaged")
                    .doesNotContain("images");
            assertThat(admin(server, "status")).contains("DEGRADED");
            assertThat(send(server, "GET", "other", new byte[0])).containsExactly(1);
        }

        String good = repository().list().backups().getFirst().id();
        String bad = copy(good, ".blob", flipped(INSIDE_THE_OBJECT));
        assertThat(restore(bad)).startsWith("1 ").contains("does not restore", "groups/1/state/", ".blob is damaged");
        assertThat(temp.resolve("restored")).isEmptyDirectory();
        String scratch = Files.createDirectory(temp.resolve("scratch")).toString();
        assertThat(run("backup", "verify", place, bad, "--unencrypted", "--scratch", scratch))
                .startsWith("1 ")
                .contains("does not restore: groups/1/state/", ".blob is damaged");
        assertThat(run("backup", "list", place, "--unencrypted").lines())
                .filteredOn(line -> line.contains("failed a verification"))
                .singleElement()
                .asString()
                .startsWith(bad);
        assertThat(run("backup", "expire", place, "--last", "1", "--unencrypted"))
                .startsWith("0 ");
        assertThat(run("backup", "verify", place, good, "--unencrypted", "--scratch", scratch))
                .startsWith("0 " + good + " is whole");
        assertThat(Path.of(scratch)).isEmptyDirectory();
        assertThat(run("backup", "verify", place, "--unencrypted", "--scratch", scratch + "/missing"))
                .startsWith("1 ")
                .contains("there is no directory");
    }

    @Test
    void aBackupHasTheKeyInUseThoughItsFileIsDamaged() throws Exception {
        Path file = temp.resolve("a").resolve(BackupSource.CLUSTER_KEY);
        try (CofferServer server = start("a")) {
            byte[] key = Files.readAllBytes(file);
            byte[] damaged = key.clone();
            damaged[0] ^= 1;
            Files.write(file, damaged);
            assertThat(admin(server, "backup", "create", temp.resolve("backups").toString(), "--unencrypted"))
                    .startsWith("0 ");
            String id = repository().list().backups().getFirst().id();
            try (InputStream stored = repository().read(id).open(BackupSource.CLUSTER_KEY)) {
                assertThat(stored).hasBinaryContent(key);
            }
        }
    }

    @Test
    void aBackupThatGivesNoUsableStoreFailsAndReplacesNoGoodOne() throws Exception {
        String place = temp.resolve("backups").toString();
        try (CofferServer server = start("a")) {
            fill(server);
            Files.writeString(temp.resolve("a/keys/root"), "access-key: former\nsecret-key: a-former-secret\n");
            assertThat(admin(server, "backup", "create", place, "--unencrypted"))
                    .startsWith("0 ");
        }
        String good = repository().list().backups().getFirst().id();
        UnaryOperator<byte[]> missing = content -> new byte[0];
        UnaryOperator<byte[]> otherNode = content -> new String(content, UTF_8)
                .replaceFirst("node: .*", "node: " + new UUID(1, 1))
                .getBytes(UTF_8);
        Map<String, String> problems = Map.of(
                copy(good, ".sst", missing), "groups/0/state",
                copy(good, "store", missing), "the file 'store'",
                copy(good, "store", flipped(0)), "the file 'store' in the backup is damaged",
                copy(good, "store", otherNode), "names another store",
                copy(good, "cluster.key", flipped(0)), "keys/cluster.key in the backup does not open",
                copy(good, "cluster.key", content -> new byte[1]), "keys/cluster.key in the backup is damaged");
        // Without the file 'store', a restore takes the backup for that of a cluster.
        problems.forEach((id, problem) -> assertThat(restore(id))
                .as(problem)
                .startsWith("1 ")
                .contains(problem.equals("the file 'store'") ? "is of a cluster" : "name it with --backup"));
        assertThat(temp.resolve("restored")).isEmptyDirectory();
        assertThat(restore(copy(good, "keys/root", flipped(0))))
                .startsWith("0 ")
                .contains("keys/root is left out");
        assertThat(temp.resolve("restored/keys/root")).doesNotExist();

        assertThat(run("backup", "verify", place, "--unencrypted", "--scratch", temp.toString()))
                .startsWith("1 ")
                .contains(problems.values())
                .contains(good + " is whole", "keys/root in the backup is damaged")
                .containsOnlyOnce("is whole")
                .doesNotContain("coffer-verify-");
        assertThat(run("backup", "expire", place, "--last", "1", "--unencrypted"))
                .startsWith("0 ");
        assertThat(repository().list().backups()).extracting(BackupSummary::id).contains(good);
    }

    @Test
    void aStartReplacesADamagedKeyAndRefusesWithoutAnIntactOne() throws Exception {
        try (CofferServer server = start("a", "b")) {
            fill(server);
        }
        Path first = temp.resolve("a").resolve(BackupSource.CLUSTER_KEY);
        Path second = temp.resolve("b").resolve(BackupSource.CLUSTER_KEY);
        byte[] key = Files.readAllBytes(first);
        Files.write(first, flipped(0).apply(key));
        Files.write(second, flipped(0).apply(key));
        assertThatThrownBy(() -> start("a", "b")).hasMessageContaining("keys/cluster.key is damaged");

        Files.write(second, key);
        try (CofferServer server = start("a", "b")) {
            assertThat(send(server, "GET", "object", new byte[0])).isEqualTo(OBJECT);
        }
        assertThat(first).hasBinaryContent(key);
        assertThat(second).hasBinaryContent(key);
    }

    @Test
    void aStoreWithoutAnIntactKeyTakesNewObjectsOnceTheLossIsAccepted() throws Exception {
        try (CofferServer server = start("a")) {
            fill(server);
        }
        Path file = temp.resolve("a").resolve(BackupSource.CLUSTER_KEY);
        byte[] damaged = flipped(0).apply(Files.readAllBytes(file));
        Files.write(file, damaged);
        assertThatThrownBy(() -> start("a")).hasMessageContainingAll("all objects", "--accept-lost-key");

        LocalStores.start(List.of(temp.resolve("a")), new AcceptedLosses(false, true))
                .close();
        try (CofferServer server = start("a")) {
            assertThatThrownBy(() -> send(server, "GET", "object", new byte[0]))
                    .hasMessageContaining("ServiceUnavailable");
            send(server, "PUT", "new", OBJECT);
            assertThat(send(server, "GET", "new", new byte[0])).isEqualTo(OBJECT);
            assertThat(admin(server, "backup", "create", temp.resolve("backups").toString(), "--unencrypted"))
                    .startsWith("0 ");
        }
        assertThat(file).hasBinaryContent(damaged);
    }

    private static UnaryOperator<byte[]> flipped(int at) {
        return content -> {
            byte[] damaged = content.clone();
            damaged[at] ^= 1;
            return damaged;
        };
    }

    private String restore(String id) {
        return LocalStores.restore(
                temp.resolve("backups").toString(),
                temp.resolve("restored").toString(),
                "--backup",
                id,
                "--unencrypted");
    }

    private BackupRepository repository() throws IOException {
        DirectoryTarget target = new DirectoryTarget(RealFileSystem.at(temp.resolve("backups")));
        return BackupRepository.open(
                target,
                BackupKey.NONE,
                BackupRepository.openToRead(target, BackupKey.NONE).owner(),
                WallClock.SYSTEM);
    }

    /** A backup as earlier releases made it of damaged metadata: its own digests are right. A file whose damage leaves no bytes is missing. */
    private String copy(String id, String ending, UnaryOperator<byte[]> damage) throws IOException {
        BackupRepository repository = repository();
        BackupReader good = repository.read(id);
        try (BackupWriter writer = repository.write()) {
            for (BackupEntry file : good.entries()) {
                try (InputStream in = good.open(file.path())) {
                    byte[] content = in.readAllBytes();
                    if (file.path().endsWith(ending)) {
                        content = damage.apply(content);
                        if (content.length == 0) {
                            continue;
                        }
                    }
                    writer.add(file.path(), content.length, new ByteArrayInputStream(content));
                }
            }
            return writer.finish(good.summary().point()).id();
        }
    }

    private void rot(String directory) throws IOException {
        try (Stream<Path> files = LiveFiles.walk(temp.resolve(directory + "/meta"))) {
            List<Path> blobs =
                    files.filter(file -> file.toString().endsWith(".blob")).toList();
            assertThat(blobs).isNotEmpty();
            for (Path blob : blobs) {
                try (RandomAccessFile file = new RandomAccessFile(blob.toFile(), "rw")) {
                    file.seek(INSIDE_THE_OBJECT);
                    file.write(1);
                }
            }
        }
    }

    private CofferServer start(String... directories) throws Exception {
        return LocalStores.start(Stream.of(directories).map(temp::resolve).toList());
    }

    private static void fill(CofferServer server) throws Exception {
        send(server, "PUT", "", new byte[0]);
        send(server, "PUT", "object", OBJECT);
        send(server, "PUT", "other", new byte[] {1});
    }
}
