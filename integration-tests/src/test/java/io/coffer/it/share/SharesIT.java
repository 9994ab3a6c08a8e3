package io.coffer.it.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.FileGateway;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Shares with the real Samba, NFS-Ganesha, smbclient and libnfs. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class SharesIT {
    private static final int LARGE_BYTES = (20 << 20) + 12_345;

    @TempDir
    private static Path temp;

    private static StoreProcess server;
    private static Store store;
    private static FileGateway gateway;
    private static NfsCalls nfs;
    private static String bucket;
    private static String limited;
    private static String locked;
    private static Path large;
    private static Path small;

    @BeforeAll
    static void start() throws Exception {
        FileGateway.assumePossible();
        server = StoreProcess.start(List.of(temp.resolve("store")));
        store = new Store(server.s3(), server.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
        bucket = store.newBucket();
        limited = store.newBucket();
        CofferCommand.admin(server.admin().toString(), "quota", "set", "--bucket", limited, "--bytes", "1000");
        locked = store.freshName();
        store.s3().createBucket(create -> create.bucket(locked).objectLockEnabledForBucket(true));
        store.s3()
                .putObjectLockConfiguration(put -> put.bucket(locked)
                        .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                                .rule(rule -> rule.defaultRetention(
                                        keep -> keep.mode("COMPLIANCE").days(1)))));
        store.s3()
                .putBucketEncryption(put -> put.bucket(locked)
                        .serverSideEncryptionConfiguration(all -> all.rules(
                                rule -> rule.applyServerSideEncryptionByDefault(way -> way.sseAlgorithm("AES256")))));

        byte[] noise = new byte[LARGE_BYTES];
        new SplittableRandom(1).nextBytes(noise);
        large = Files.write(temp.resolve("large"), noise);
        small = Files.writeString(temp.resolve("small"), "small");

        gateway = new FileGateway(server.s3());
        gateway.add("files", store, bucket, "--prefix", "top");
        gateway.add("limited", store, limited);
        gateway.add("locked", store, locked);
        gateway.add("reading", store, bucket, "--prefix", "top", "--read-only");
        gateway.addFor(
                        "foreign",
                        store,
                        bucket,
                        List.of("--smb-user", FileGateway.OTHER_USER, "--nfs-client", "192.0.2.0/24,2001:db8::/32"))
                .require();
        gateway.start();
        nfs = new NfsCalls(gateway.address());
    }

    @AfterAll
    static void stop() throws Exception {
        try (StoreProcess _ = server;
                Store _ = store) {
            if (gateway != null) {
                gateway.close();
            }
        }
    }

    private static void put(String path, String text) {
        store.s3().putObject(put -> put.bucket(bucket).key("top/" + path), RequestBody.fromString(text));
    }

    private static byte[] bytes(String from, String key) {
        return store.s3().getObjectAsBytes(get -> get.bucket(from).key(key)).asByteArrayUnsafe();
    }

    private static String get(String path) {
        return new String(bytes(bucket, "top/" + path), StandardCharsets.UTF_8);
    }

    private static List<String> keys(String from, String prefix) {
        return store.s3().listObjectsV2(list -> list.bucket(from).prefix(prefix)).contents().stream()
                .map(object -> object.key().substring(prefix.length()))
                .toList();
    }

    private static void assertLarge(byte[] bytes) throws IOException {
        assertThat(Arrays.mismatch(bytes, Files.readAllBytes(large)))
                .as("the first wrong byte")
                .isEqualTo(-1);
    }

    private static String smb(String commands) throws Exception {
        String output = gateway.smb("files", commands).require();
        assertThat(output).doesNotContain("NT_STATUS");
        return output;
    }

    @Test
    void copiesAreInTheBucketWhenTheGatewayIsKilledRightAfterThem() throws Exception {
        smb("put " + large + " by-smb");
        gateway.kill();
        assertLarge(bytes(bucket, "top/by-smb"));

        gateway.start();
        // With NFS 4, nfs-cp of libnfs 4.0 cannot write more than about 4 kB.
        gateway.nfs("nfs-cp", small.toString(), gateway.nfsUrl("files/by-nfs")).require();
        byte[] file = nfs.handle("files/by-nfs");
        byte[] bytes = Files.readAllBytes(large);
        for (int end = bytes.length; end > 0; end -= 1_000_000) {
            int start = Math.max(0, end - 1_000_000);
            nfs.tryWrite(file, start, Arrays.copyOfRange(bytes, start, end), false)
                    .require();
        }
        nfs.commit(file).require();
        gateway.kill();
        assertLarge(bytes(bucket, "top/by-nfs"));

        gateway.start();
        smb("get by-nfs " + temp.resolve("from-smb"));
        gateway.nfs(
                        "nfs-cp",
                        gateway.nfsUrl("files/by-smb"),
                        temp.resolve("from-nfs").toString())
                .require();
        assertLarge(Files.readAllBytes(temp.resolve("from-smb")));
        assertLarge(Files.readAllBytes(temp.resolve("from-nfs")));
    }

    @Test
    void aTreeIsCopiedListedAndDeleted() throws Exception {
        List<String> names = IntStream.range(0, 120)
                .mapToObj(i -> (i % 10 == 0 ? "a/b/" : "") + "file number " + i)
                .toList();
        Files.createDirectories(temp.resolve("tree/a/b"));
        for (String name : names) {
            Files.writeString(temp.resolve("tree").resolve(name), name);
        }

        smb("lcd " + temp + "; recurse; prompt; mput tree");

        assertThat(names).allSatisfy(name -> assertThat(get("tree/" + name)).isEqualTo(name));
        assertThat(gateway.nfs("nfs-ls", "-R", gateway.nfsUrl("files/tree"))
                        .require()
                        .lines())
                .hasSize(names.size() + 2)
                .doesNotHaveDuplicates();
        gateway.nfs("nfs-cp", small.toString(), gateway.nfsUrl("files/tree/a/by-nfs"))
                .require();
        assertThat(get("tree/a/by-nfs")).isEqualTo("small");
        smb("deltree tree");
        assertThat(keys(bucket, "top/tree")).isEmpty();
    }

    @Test
    void aFileGetsTheTypeOfItsNameAndIsCounted() throws Exception {
        List<String> series = List.of(
                "coffer_share_written_bytes_total{share=\"files\"}",
                "coffer_share_read_bytes_total{share=\"files\"}",
                "coffer_share_commits_total{result=\"stored\",share=\"files\"}");
        Map<String, Double> before = new HashMap<>();
        for (String one : series) {
            before.put(one, gateway.metric(one));
        }
        smb("mkdir counted");
        put("counted/other", "other");
        await().until(() -> smb("ls counted/*").contains("other"));

        smb("put " + small + " counted/table.CSV; get counted/other " + temp.resolve("other"));

        assertThat(store.s3()
                        .headObject(head -> head.bucket(bucket).key("top/counted/table.CSV"))
                        .contentType())
                .isEqualTo("text/csv");
        for (String one : series) {
            assertThat(gateway.metric(one)).as(one).isGreaterThan(before.get(one));
        }
    }

    @Test
    void aDocumentIsSavedAsOfficeDoes() throws Exception {
        put("office/report.docx", "old");
        byte[] folder = nfs.handle("files/office");
        byte[] old = nfs.handle("files/office/report.docx");

        smb("cd office; put " + small + " ~$report.docx; put " + small
                + " new.tmp; rename report.docx old.tmp; rename new.tmp report.docx");
        assertThat(nfs.read(old)).isEqualTo("old");
        smb("cd office; del old.tmp; del ~$report.docx");
        assertThat(get("office/report.docx")).isEqualTo("small");

        smb("cd office; put " + large + " new.tmp; rename new.tmp report.docx -f");
        assertLarge(bytes(bucket, "top/office/report.docx"));

        gateway.nfs("nfs-cp", small.toString(), gateway.nfsUrl("files/office/new.tmp"))
                .require();
        nfs.rename(folder, "new.tmp", "report.docx");
        assertThat(get("office/report.docx")).isEqualTo("small");
        assertThat(keys(bucket, "top/office/")).containsExactly("report.docx");
    }

    @Test
    void handlesOutliveTheRenameOfAnOpenFolderAndARestart() throws Exception {
        put("open/inner/file", "one");
        byte[] folder = nfs.handle("files/open/inner");
        byte[] file = nfs.handle("files/open/inner/file");
        nfs.write(file, 8, "three");
        nfs.write(file, 3, " two ");

        smb("rename open renamed");
        long verifier = nfs.commit(file).require().getLong();
        assertThat(get("renamed/inner/file")).isEqualTo("one two three");

        assertThat(nfs.write(file, 0, "ONE")).isEqualTo(verifier);
        gateway.kill();
        gateway.start();

        assertThat(nfs.commit(file).require().getLong())
                .as("the verifier, which makes a client write again")
                .isNotEqualTo(verifier);
        nfs.tryWrite(file, 0, "ONE", true).require();
        assertThat(get("renamed/inner/file")).isEqualTo("ONE two three");
        nfs.rename(folder, "file", "moved");
        assertThat(nfs.read(file)).isEqualTo("ONE two three");
        nfs.remove(folder, "moved");
        assertThat(keys(bucket, "top/renamed/")).containsExactly("inner/");
    }

    @Test
    void aChangeThroughS3ShowsAndIsNeverMixedIn() throws Exception {
        put("watched/file", "first");
        byte[] file = nfs.handle("files/watched/file");
        smb("ls watched/*");
        nfs.write(file, 0, "F");

        put("watched/file", "second");
        put("watched/added", "");
        long changed = System.nanoTime();
        await().pollDelay(Duration.ZERO).until(() -> smb("ls watched/*").contains("added"));
        System.out.println("SharesIT: a change showed after "
                + Duration.ofNanos(System.nanoTime() - changed).toMillis() + " ms");

        assertThat(nfs.commit(file).status()).isEqualTo(NfsCalls.STALE);
        assertThat(get("watched/file")).isEqualTo("second");
        assertThat(gateway.nfs("nfs-cat", gateway.nfsUrl("files/watched/file")).require())
                .isEqualTo("second");
    }

    @Test
    void aFolderHidesAFileEmptyNamesAreHiddenAndCaseCounts() throws Exception {
        List.of("a", "a/b", "x//y", "Readme", "README", "grüße").forEach(name -> put("names/" + name, name));
        nfs.handle("files/names");

        assertThat(gateway.nfs("nfs-ls", "-R", gateway.nfsUrl("files/names"))
                        .require()
                        .lines()
                        .map(line -> line.replaceAll(".* /?", "")))
                .containsExactlyInAnyOrder("a", "a/b", "x", "Readme", "README", "grüße");
        for (String name : List.of("a/b", "Readme", "README")) {
            assertThat(smb("get names/" + name + " -"))
                    .contains(name)
                    .doesNotContain(name.equals("README") ? "Readme" : "README");
        }
        assertThat(smb("ls NAMES/*")).contains("grüße");
    }

    @Test
    void aFullQuotaReachesTheClients() throws Exception {
        Path beyond = Files.write(temp.resolve("beyond"), new byte[5000]);
        for (Path file : List.of(beyond, large)) {
            FileGateway.Result refused = gateway.smb("limited", "put " + file + " " + file.getFileName());
            assertThat(refused.output())
                    .as("Windows would ignore the refusal of a close")
                    .contains("cli_push returned NT_STATUS_DISK_FULL");
        }
        await().untilAsserted(
                        () -> assertThat(gateway.smb("limited", "ls").require()).doesNotContain("beyond", "large"));
        assertThat(keys(limited, "")).isEmpty();
        assertThat(gateway.metric("coffer_share_dropped_files_total{share=\"limited\"}"))
                .isEqualTo(2);
        assertThat(gateway.metric("coffer_share_commits_total{result=\"failed\",share=\"limited\"}"))
                .isPositive();
        assertThat(store.s3().listMultipartUploads(list -> list.bucket(limited)).uploads())
                .isEmpty();

        gateway.nfs("nfs-cp", small.toString(), gateway.nfsUrl("limited/file")).require();
        byte[] file = nfs.handle("limited/file");
        nfs.write(file, 5000, "x");
        assertThat(nfs.commit(file).status()).isEqualTo(NfsCalls.DQUOT);
        assertThat(nfs.tryWrite(file, 5000, "x", true).status()).isEqualTo(NfsCalls.DQUOT);
    }

    @Test
    void anUnreachableStoreAndADenialReachTheClients() throws Exception {
        put("denied/file", "old");
        byte[] file = nfs.handle("files/denied/file");
        nfs.write(file, 0, "new");
        gateway.setStoreReachable(false);
        try {
            assertThat(nfs.commit(file).status()).isEqualTo(NfsCalls.IO);
            assertThat(gateway.smb("files", "put " + small + " denied/other").output())
                    .contains("NT_STATUS");
        } finally {
            gateway.setStoreReachable(true);
        }
        nfs.commit(file).require();

        store.s3().putBucketPolicy(put -> put.bucket(bucket).policy("""
                {"Version":"2012-10-17","Statement":[{"Effect":"Deny","Principal":"*","Action":["s3:PutObject","s3:DeleteObject"],"Resource":"arn:aws:s3:::%s/top/denied/*"}]}
                """.formatted(bucket)));
        assertThat(gateway.smb("files", "put " + small + " denied/file").output())
                .contains("NT_STATUS_ACCESS_DENIED opening");
        assertThat(gateway.smb("files", "del denied/file").output()).contains("NT_STATUS_ACCESS_DENIED");
        assertThat(gateway.nfs("nfs-cp", small.toString(), gateway.nfsUrl("files/denied/other"))
                        .output())
                .contains("NFS4ERR_ACCESS");
        assertThat(keys(bucket, "top/denied/")).containsExactly("file");
        assertThat(get("denied/file")).isEqualTo("new");
    }

    @Test
    void lockedVersionsOfAnEncryptedBucketStay() throws Exception {
        gateway.smb("locked", "put " + small + " record; put " + large + " record")
                .require();
        assertLarge(bytes(locked, "record"));
        nfs.tryWrite(nfs.handle("locked/record"), LARGE_BYTES, "more", true).require();
        nfs.tryWrite(nfs.handle("locked/record"), LARGE_BYTES - 1, "?", true).require();
        assertThat(bytes(locked, "record")).hasSize(LARGE_BYTES + 4).endsWith("?more".getBytes(StandardCharsets.UTF_8));

        gateway.smb("locked", "del record").require();

        assertThat(store.s3().listObjectVersions(list -> list.bucket(locked)).versions())
                .hasSize(4);
    }

    @Test
    void onlyTheNamedUsersAndClientsGetIn() throws Exception {
        put("public", "text");
        nfs.handle("reading/public");
        assertThat(gateway.smbAs(FileGateway.OTHER_USER, "foreign", "ls").require())
                .contains("top");
        assertThat(gateway.smb("foreign", "ls").output()).contains("NT_STATUS_ACCESS_DENIED");
        assertThat(gateway.smbAs("%", "files", "ls").output()).contains("NT_STATUS_ACCESS_DENIED");
        assertThat(gateway.nfs("nfs-ls", gateway.nfsUrl("foreign")).output())
                .contains("NFS4ERR")
                .doesNotContain("top");

        assertThat(gateway.smb("reading", "put " + small + " new").output()).contains("NT_STATUS_ACCESS_DENIED");
        assertThat(gateway.nfs("nfs-cp", small.toString(), gateway.nfsUrl("reading/new"))
                        .output())
                .contains("NFS4ERR_ROFS");
        assertThat(gateway.nfs("nfs-cat", gateway.nfsUrl("reading/public")).require())
                .isEqualTo("text");
        assertThat(Files.readString(Path.of("/proc/self/mounts"))).doesNotContain("fuse.coffer");
    }

    @Test
    void theServiceEndsWithAServerAndTheCheckNotices() throws Exception {
        assertThat(gateway.check().require()).contains("smbd takes connections", "reading: ", "read-only");

        assertThat(gateway.killServer("ganesha.nfsd")).isOne();
        assertThat(gateway.log()).contains("ganesha.nfsd has ended");
        FileGateway.Result check = gateway.check();
        gateway.start();

        assertThat(check.code()).isOne();
        assertThat(check.output()).contains("smbd takes no connections");
        put("unfinished", "old");
        nfs.write(nfs.handle("files/unfinished"), 0, "new");
        int code = gateway.stop();
        gateway.start();
        assertThat(code).isZero();
        assertThat(get("unfinished")).isEqualTo("new");
    }
}
