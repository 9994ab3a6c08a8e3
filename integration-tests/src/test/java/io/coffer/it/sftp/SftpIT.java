package io.coffer.it.sftp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClient.CloseableHandle;
import org.apache.sshd.sftp.client.SftpClient.OpenMode;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** SFTP packet by packet: logins, permissions, and transfers that go wrong. {@link SftpClientsIT} has the programs that people use. */
@OwnStore
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
class SftpIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String PASSWORD = "the password of ann";
    private static final int PIECE = 30_000;

    @TempDir
    static Path directory;

    private static SftpStore store;
    private static SshClient ssh;

    @AutoClose
    final Store team = store.root.newAccount();

    final String bucket = team.newBucket();

    @AutoClose
    final ClientSession session = logIn(team.accessKey(), team.secretKey());

    final SftpClient sftp = SftpClientFactory.instance().createSftpClient(session);

    SftpIT() throws IOException {}

    @BeforeAll
    static void start() throws Exception {
        store = new SftpStore(directory);
        ssh = SshClient.setUpDefaultClient();
        ssh.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        ssh.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        ssh.setServerKeyVerifier((_, _, _) -> true);
        ssh.start();
    }

    @AfterAll
    static void stop() {
        ssh.stop();
        store.close();
    }

    private static ClientSession logIn(String name, Object proof) throws IOException {
        ClientSession client =
                ssh.connect(name, "127.0.0.1", store.port).verify(PATIENCE).getSession();
        try {
            if (proof instanceof KeyPair pair) {
                client.addPublicKeyIdentity(pair);
            } else {
                client.addPasswordIdentity((String) proof);
            }
            client.auth().verify(PATIENCE);
            return client;
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    private static void assertRefused(String name, Object proof) {
        assertThatThrownBy(() -> logIn(name, proof)).hasMessageContaining("No more authentication methods");
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private byte[] stored(String key) {
        return team.s3().getObjectAsBytes(get -> get.bucket(bucket).key(key)).asByteArray();
    }

    private void put(String key, byte[] content) {
        team.s3().putObject(put -> put.bucket(bucket).key(key), RequestBody.fromBytes(content));
    }

    private CloseableHandle create(String key) throws IOException {
        return sftp.open(bucket + "/" + key, OpenMode.Write, OpenMode.Create, OpenMode.Truncate);
    }

    private void write(CloseableHandle file, byte[] content, int from, int to) throws IOException {
        for (int at = from; at < to; at += PIECE) {
            sftp.write(file, at, content, at, Math.min(PIECE, to - at));
        }
    }

    private void admin(String method, String path, String json) {
        assertThat(store.root
                        .admin(method, "/v1/accounts/" + team.accountId() + path)
                        .body(json.getBytes(StandardCharsets.UTF_8))
                        .send()
                        .status())
                .isBetween(200, 299);
    }

    /** Creates the user ann, who may do this in the folder {@code in} alone, and returns her login name. */
    private String ann(String action) {
        admin("POST", "/users", "{\"name\":\"ann@example.org\"}");
        admin("PUT", "/users/ann@example.org/password", "{\"password\":\"" + PASSWORD + "\"}");
        admin("PUT", "/users/ann@example.org/inline-policies/in", """
                {"document":{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"%s","Resource":"arn:aws:s3:::%s/in/*",
                "Condition":{"Bool":{"aws:SecureTransport":"true"}}}]}}""".formatted(action, bucket));
        return "ann@example.org@" + team.accountId();
    }

    @Test
    void aLargeFileIsWrittenAndReadOutOfOrder() throws IOException {
        byte[] content = random(7 << 20);
        try (CloseableHandle file = create("big.pdf")) {
            write(file, content, 10 * PIECE, 20 * PIECE);
            write(file, content, 0, 10 * PIECE);
            write(file, content, 20 * PIECE, content.length);
            assertThat(team.request("HEAD", "/" + bucket + "/big.pdf").send().status())
                    .isEqualTo(404);
        }

        assertThat(stored("big.pdf")).isEqualTo(content);
        assertThat(team.s3()
                        .headObject(head -> head.bucket(bucket).key("big.pdf"))
                        .contentType())
                .isEqualTo("application/pdf");
        try (CloseableHandle file = sftp.open(bucket + "/big.pdf", OpenMode.Read)) {
            for (int at : new int[] {PIECE, 0, (2 << 20) - 10, 5, 6 << 20, 3 << 20, content.length - PIECE}) {
                byte[] piece = new byte[PIECE];
                assertThat(sftp.read(file, at, piece)).isEqualTo(PIECE);
                assertThat(piece).isEqualTo(Arrays.copyOfRange(content, at, at + PIECE));
            }
            assertThat(sftp.read(file, content.length, new byte[1])).isEqualTo(-1);
            put("big.pdf", random(8 << 20));
            assertThatThrownBy(() -> sftp.read(file, 0, new byte[1]))
                    .as("a mix of two versions")
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void aBrokenConnectionKeepsTheOldFileAndLeavesNoParts() throws IOException {
        put("report", random(10));
        write(create("report"), random(7 << 20), 0, 7 << 20);
        assertThat(team.s3().listMultipartUploads(list -> list.bucket(bucket)).uploads())
                .hasSize(2);

        session.close(true);

        // The record of the replacement stays, as an upload without parts.
        await().atMost(PATIENCE)
                .until(() -> team.s3()
                                .listMultipartUploads(list -> list.bucket(bucket))
                                .uploads()
                                .size()
                        == 1);
        assertThat(stored("report")).isEqualTo(random(10));
    }

    @Test
    void aFileWithAFailedWriteIsNotStored() throws IOException {
        byte[] content = random(3 * PIECE);
        CloseableHandle twice = create("twice");
        write(twice, content, 0, 2 * PIECE);
        assertThatThrownBy(() -> write(twice, content, 0, PIECE)).hasMessageContaining("written once");
        assertThatThrownBy(twice::close).hasMessageContaining("written once");

        assertThat(team.s3().listObjectsV2(list -> list.bucket(bucket)).keyCount())
                .isZero();
    }

    @Test
    void unwrittenBytesComeFromTheExistingFileUnlessThatWasReplaced() throws IOException {
        put("log", "0123456789".getBytes(StandardCharsets.UTF_8));
        try (CloseableHandle file = sftp.open(bucket + "/log", OpenMode.Write)) {
            sftp.write(file, 2, new byte[] {'x'});
        }
        try (CloseableHandle file = sftp.open(bucket + "/log", OpenMode.Write, OpenMode.Append)) {
            sftp.write(file, 0, new byte[] {'!'});
        }
        assertThat(stored("log")).asString().isEqualTo("01x3456789!");
        sftp.setStat(bucket + "/log", new SftpClient.Attributes().size(4));
        assertThat(stored("log")).asString().isEqualTo("01x3");

        CloseableHandle late = sftp.open(bucket + "/log", OpenMode.Write, OpenMode.Append);
        sftp.write(late, 4, new byte[] {'?'});
        put("log", random(9));
        assertThatThrownBy(late::close).isInstanceOf(IOException.class);
        assertThat(stored("log")).isEqualTo(random(9));
    }

    @Test
    void theFirstStartLogsTheFingerprintThatClientsShow() {
        assumeTrue(store.process.output().contains(" INFO "), "only the packaged program logs at this level");
        assertThat(store.process.output()).contains(KeyUtils.getFingerPrint(session.getServerKey()));
    }

    @Test
    void theRootHoldsTheBucketsAndNoLocalFile() throws IOException {
        assertThat(sftp.readEntries("/")).map(SftpClient.DirEntry::getFilename).containsExactly(bucket);
        assertThat(sftp.canonicalPath("../../" + bucket + "//a/./b/..")).isEqualTo("/" + bucket + "/a");
        for (String path : List.of(
                "../../etc/passwd", "/arn:aws:s3:us-east-1:000000000001:accesspoint/x", "/a b/c", "/x--x-s3/y")) {
            assertThatThrownBy(() -> sftp.open(path, OpenMode.Read)).as(path).isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> sftp.mkdir("/" + bucket)).hasMessageContaining("exists");
        assertThatThrownBy(() -> sftp.mkdir("/My_Photos")).hasMessageContaining("uppercase");
        assertThatThrownBy(() -> sftp.write(bucket + "/" + "ä".repeat(513))).hasMessageContaining("at most 1024 bytes");
        assertThatThrownBy(() -> sftp.rmdir("/")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> sftp.open("/file", OpenMode.Write, OpenMode.Create))
                .hasMessageContaining("only buckets");
    }

    @Test
    void aUserWhoMayOnlyWriteDropsFilesAndSeesNothing() throws Exception {
        put("in/theirs", random(5));
        try (ClientSession hers = logIn(ann("s3:PutObject"), PASSWORD)) {
            SftpClient drop = SftpClientFactory.instance().createSftpClient(hers);
            try (OutputStream file = drop.write(bucket + "/in/new")) {
                file.write(random(100));
            }
            assertThatThrownBy(() -> drop.write(bucket + "/out/new")).hasMessageContaining("Access Denied");
            assertThatThrownBy(() -> drop.open(bucket + "/in/theirs", OpenMode.Write, OpenMode.Create, OpenMode.Append))
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> drop.open(bucket + "/in/new", OpenMode.Read))
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> drop.openDir(bucket)).hasMessageContaining("Access Denied");
        }
        assertThat(stored("in/new")).isEqualTo(random(100));
        assertThat(stored("in/theirs")).isEqualTo(random(5));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                store.admin("audit", "search", "--principal", team.accountId() + ":user/ann")
                                        .toString())
                        .contains("\"sftp\"", "Login", "/out/new"));
    }

    @Test
    void quotasAndLocksHold() throws Exception {
        store.admin("quota", "set", "--bucket", bucket, "--bytes", "1000");
        CloseableHandle file = create("large");
        assertThatThrownBy(() -> write(file, random(2000), 0, 2000)).hasMessageContaining("quota");
        assertThatThrownBy(file::close).hasMessageContaining("quota");

        String locked = team.freshName();
        team.s3().createBucket(create -> create.bucket(locked).objectLockEnabledForBucket(true));
        team.s3()
                .putObjectLockConfiguration(put -> put.bucket(locked)
                        .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                                .rule(rule -> rule.defaultRetention(retention ->
                                        retention.mode("GOVERNANCE").days(1)))));
        sftp.write(locked + "/kept").close();
        sftp.remove(locked + "/kept");
        String version = team.s3()
                .listObjectVersions(list -> list.bucket(locked))
                .versions()
                .getFirst()
                .versionId();
        assertThat(team.s3()
                        .headObject(head -> head.bucket(locked).key("kept").versionId(version))
                        .objectLockModeAsString())
                .isEqualTo("GOVERNANCE");
    }

    @Test
    void anSshKeyLogsInUntilItIsRemoved() throws Exception {
        String name = ann("s3:GetObject");
        put("in/file", random(5));
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair key = generator.generateKeyPair();
        assertRefused(name, key);
        Path saved = Files.writeString(
                directory.resolve(bucket + ".pub"), PublicKeyEntry.toString(key.getPublic()) + " desk\n");
        String id = store.admin("ssh-key", "add", "ann@example.org", saved.toString(), "--account", team.accountId())
                .path("id")
                .asString();
        assertThat(store.admin("ssh-key", "list", "ann@example.org", "--account", team.accountId())
                        .findValuesAsString("comment"))
                .containsExactly("desk");

        assertRefused(
                name, new KeyPair(key.getPublic(), generator.generateKeyPair().getPrivate()));
        assertRefused("ann@example.org", key);
        try (ClientSession hers = logIn(name, key)) {
            SftpClient files = SftpClientFactory.instance().createSftpClient(hers);
            assertThat(files.stat(bucket + "/in/file").getSize()).isEqualTo(5);

            admin("DELETE", "/users/ann@example.org/ssh-keys/" + id, "");

            assertThatThrownBy(() -> files.stat(bucket + "/in/file")).isInstanceOf(IOException.class);
        }
        assertRefused(name, key);
    }

    @Test
    void wrongPasswordsAndDisabledHoldersAreRefused() throws Exception {
        String name = ann("s3:GetObject");
        assertRefused(name, "another password");
        assertRefused(team.accessKey(), store.root.secretKey());
        assertRefused("nobody", PASSWORD);
        admin("POST", "/users/ann@example.org/disable", "");
        assertRefused(name, PASSWORD);

        admin("POST", "/disable", "");
        assertThatThrownBy(() -> sftp.openDir(bucket)).hasMessageContaining("revoked");
        assertRefused(team.accessKey() + "=svc", team.secretKey());
        admin("POST", "/enable", "");
        logIn(team.accessKey() + "=svc", team.secretKey()).close();
    }
}
