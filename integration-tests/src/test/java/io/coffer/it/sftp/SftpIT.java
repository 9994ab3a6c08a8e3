package io.coffer.it.sftp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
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
import org.apache.sshd.sftp.client.extensions.openssh.OpenSSHFsyncExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.ReplicationRule;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/** SFTP packet by packet: logins, permissions, and transfers that go wrong. {@link SftpClientsIT} has the programs that people use. */
@OwnStore
@Tag(Suite.FEATURES)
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

    private static SftpClient.Attributes at(long seconds) {
        return new SftpClient.Attributes().accessTime(seconds).modifyTime(seconds);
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
            byte[] again = new byte[PIECE];
            assertThat(sftp.read(file, 0, again)).isEqualTo(PIECE);
            assertThat(again).as("the version with which the download began").isEqualTo(Arrays.copyOf(content, PIECE));
        }
    }

    /** The file has several parts, and more changes than a session keeps in memory. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileIsChangedAndReadAtAnyOffset(boolean encrypted) throws IOException {
        if (encrypted) {
            team.s3()
                    .putBucketEncryption(put -> put.bucket(bucket)
                            .serverSideEncryptionConfiguration(all -> all.rules(ServerSideEncryptionRule.builder()
                                    .applyServerSideEncryptionByDefault(rule -> rule.sseAlgorithm("aws:kms"))
                                    .build())));
        }
        Random random = new Random(encrypted ? 1 : 2);
        int most = 32 << 20;
        int size = 20_000_000;
        byte[] wanted = Arrays.copyOf(random(size), most);
        put("image", Arrays.copyOf(wanted, size));

        try (CloseableHandle file = sftp.open(bucket + "/image", OpenMode.Read, OpenMode.Write)) {
            sftp.stat(file);
            for (int step = 1; step <= 16; step++) {
                if (step % 7 == 0) {
                    size = random.nextInt(most / 2, most);
                    Arrays.fill(wanted, size, most, (byte) 0);
                    sftp.setStat(file, new SftpClient.Attributes().size(size));
                } else if (step == 2 || step == 15) {
                    sftp.getExtension(OpenSSHFsyncExtension.class).fsync(file);
                    assertThat(Arrays.mismatch(stored("image"), Arrays.copyOf(wanted, size)))
                            .isEqualTo(-1);
                } else {
                    byte[] bytes = new byte[step % 2 == 0 ? 5_000_000 : 1 + random.nextInt(3000)];
                    random.nextBytes(bytes);
                    // The long writes lie side by side, so that they exceed the memory.
                    int at = step % 2 == 0 ? (step * 2 % 5) * 5_500_000 : random.nextInt(most - bytes.length);
                    System.arraycopy(bytes, 0, wanted, at, bytes.length);
                    write(file, wanted, at, at + bytes.length);
                    size = Math.max(size, at + bytes.length);
                }
                for (int at : new int[] {random.nextInt(size - PIECE), (6 << 20) - 100, size - PIECE}) {
                    byte[] read = new byte[PIECE];
                    assertThat(sftp.read(file, at, read)).isEqualTo(PIECE);
                    assertThat(Arrays.mismatch(read, Arrays.copyOfRange(wanted, at, at + PIECE)))
                            .as("at %d after step %d", at, step)
                            .isEqualTo(-1);
                }
                if (step == 13) {
                    assertThat(team.s3()
                                    .listMultipartUploads(list -> list.bucket(bucket))
                                    .uploads())
                            .isNotEmpty();
                }
            }
        }

        assertThat(Arrays.mismatch(stored("image"), Arrays.copyOf(wanted, size)))
                .isEqualTo(-1);
        assertThat(team.s3().listMultipartUploads(list -> list.bucket(bucket)).uploads())
                .isEmpty();
    }

    @Test
    @Tag(Suite.CI)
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
        byte[] content = random(PIECE);
        CloseableHandle file = create("huge");
        write(file, content, 0, content.length);
        assertThatThrownBy(() -> sftp.write(file, 1L << 40, content)).hasMessageContaining("too large");
        assertThatThrownBy(file::close).hasMessageContaining("too large");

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
    void aTimeReachesTheReplicaAndCostsAVersionOnlyAfterTheClose() throws IOException {
        String replica = team.newBucket();
        for (String name : List.of(bucket, replica)) {
            team.s3().putBucketVersioning(put -> put.bucket(name).versioningConfiguration(on -> on.status("Enabled")));
        }
        team.s3()
                .putBucketReplication(put -> put.bucket(bucket)
                        .replicationConfiguration(all -> all.role("arn:aws:iam::" + team.accountId() + ":role/any")
                                .rules(ReplicationRule.builder()
                                        .status("Enabled")
                                        .priority(1)
                                        .filter(filter -> filter.prefix(""))
                                        .deleteMarkerReplication(markers -> markers.status("Disabled"))
                                        .destination(to -> to.bucket("arn:aws:s3:::" + replica))
                                        .build())));
        try (CloseableHandle file = create("before")) {
            write(file, random(7 << 20), 0, 7 << 20);
            sftp.setStat(file, at(1000));
        }
        create("after").close();
        sftp.setStat(bucket + "/after", at(2000));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(sftp.readEntries(replica))
                        .map(entry -> entry.getFilename()
                                + entry.getAttributes().getModifyTime().toMillis())
                        .containsExactly("after2000000", "before1000000"));
        assertThat(team.s3().listObjectVersions(list -> list.bucket(bucket)).versions())
                .map(ObjectVersion::key)
                .containsExactly("after", "after", "before");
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
    @Tag(Suite.CI)
    void aUserWhoMayOnlyWriteDropsFilesAndSeesNothing() throws Exception {
        put("in/theirs", random(5));
        try (ClientSession hers = logIn(ann("s3:PutObject"), PASSWORD)) {
            SftpClient drop = SftpClientFactory.instance().createSftpClient(hers);
            try (OutputStream file = drop.write(bucket + "/in/new")) {
                file.write(random(100));
            }
            drop.setStat(bucket + "/in/new", at(1000));
            assertThat(sftp.stat(bucket + "/in/new").getModifyTime().toMillis()).isEqualTo(1_000_000);
            assertThatThrownBy(() -> drop.setStat(bucket + "/out/new", at(1000)))
                    .hasMessageContaining("Access Denied");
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
    void aWriteOnlyObjectCannotBeReadAsAPartOfAnOpenFile() throws IOException {
        put("backup", random(PIECE));
        assertThat(store.root
                        .admin("PATCH", "/v1/buckets/" + bucket + "/profile")
                        .body("{\"switches\":{\"s3.access-mode\":\"write-only\"}}")
                        .send()
                        .status())
                .isBetween(200, 299);
        byte[] own = random(7 << 20);
        byte[] read = new byte[PIECE];
        CloseableHandle file = sftp.open(bucket + "/open", OpenMode.Read, OpenMode.Write, OpenMode.Create);
        write(file, own, 0, own.length);
        sftp.read(file, 0, read);
        assertThat(read).isEqualTo(Arrays.copyOf(own, PIECE));

        String upload = team.s3()
                .listMultipartUploads(list -> list.bucket(bucket))
                .uploads()
                .getFirst()
                .uploadId();
        team.s3()
                .uploadPartCopy(copy -> copy.sourceBucket(bucket)
                        .sourceKey("backup")
                        .destinationBucket(bucket)
                        .destinationKey("open")
                        .uploadId(upload)
                        .partNumber(1));

        Throwable refusal = catchThrowable(() -> sftp.read(file, 0, read));
        assertThat(Arrays.equals(read, random(PIECE))).as("the backup was read").isFalse();
        assertThat(refusal).hasMessageContaining("Another client");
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
        try (OutputStream inParts = sftp.write(locked + "/kept")) {
            inParts.write(random(7 << 20));
        }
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
