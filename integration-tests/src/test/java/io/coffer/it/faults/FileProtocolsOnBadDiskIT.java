package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.StoredChunk;
import io.coffer.it.sftp.SftpStore;
import io.coffer.it.store.Store;
import io.coffer.it.swift.SwiftStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** The only disk of a store is damaged, full and hanging in turn. No client of SFTP or Swift takes a failed transfer for a success. */
@OwnStore
@Tag(Suite.STORAGE)
class FileProtocolsOnBadDiskIT {
    private static final String BUCKET = "files";
    private static final String OLD = "the old file";
    private static final String SFTP = "sftp -F config -b - store <<< ";
    private static final String CURL = "curl -sSk --noproxy '*' --key key --pubkey key.pub -u ann: $SFTP/files/";
    private static final String SWIFT = "curl -sSf --noproxy '*' -H \"X-Auth-Token: $TOKEN\" $ACCOUNT/files/";

    /** Each client uploads the local file FILE under the name KEY. */
    private static final Map<String, String> UPLOADS = Map.of(
            "sftp", SFTP + "'put FILE files/KEY'",
            "curl", CURL + "KEY -T FILE",
            "swift", SWIFT + "KEY -T FILE",
            "chunked", SWIFT + "KEY -T - < FILE");

    /** Inlined, one request, and several parts. */
    private static final Map<String, Integer> SIZES = Map.of("tiny", 100, "small", 300_000, "large", 9_000_000);

    @TempDir
    private Path directory;

    private final Map<String, String> environment = new HashMap<>();
    private LoopFileSystem disk;
    private StoreProcess process;
    private Store store;

    @BeforeEach
    void start() throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        assumeTrue(
                Stream.of("sftp", "curl").allMatch(name -> Files.isExecutable(Path.of("/usr/bin", name))),
                "needs openssh-client and curl");
        disk = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, directory, 1024);
        Map<String, String> on = new HashMap<>(SftpStore.ON);
        on.putAll(SwiftStore.ON);
        process = StoreProcess.start(List.of(disk.root().resolve("store")), on);
        store = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
        store.s3().createBucket(create -> create.bucket(BUCKET));
        for (String name : SIZES.keySet()) {
            Files.write(directory.resolve(name), content(name));
        }
        int port = SftpStore.portOf(process);
        Files.writeString(directory.resolve("config"), """
                Host store
                HostName 127.0.0.1
                Port %d
                User ann
                IdentitiesOnly yes
                IdentityFile key
                BatchMode yes
                UserKnownHostsFile known
                StrictHostKeyChecking accept-new
                """.formatted(port));
        require("ssh-keygen -q -t ed25519 -N '' -f key");
        String admin = process.admin().toString();
        CofferCommand.admin(admin, "user", "create", "ann");
        CofferCommand.admin(admin, "policy", "attach", "readwrite", "--user", "ann");
        CofferCommand.admin(
                admin, "ssh-key", "add", "ann", directory.resolve("key.pub").toString());
        String login = require("curl -sSfi --noproxy '*' -H 'X-Auth-User: %s' -H 'X-Auth-Key: %s' %s/auth/v1.0"
                .formatted(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY, SwiftStore.urlOf(process)));
        environment.put("TOKEN", login.replaceAll("(?si).*X-Auth-Token: (\\S+).*", "$1"));
        environment.put("ACCOUNT", login.replaceAll("(?si).*X-Storage-Url: (\\S+).*", "$1"));
        environment.put("SFTP", "sftp://127.0.0.1:" + port);
    }

    @AfterEach
    void stop() throws IOException {
        try (LoopFileSystem _ = disk;
                StoreProcess _ = process) {
            if (store != null) {
                store.close();
            }
        }
    }

    @Test
    void aTransferIsWholeOrItsClientReportsAnError() throws Exception {
        for (String client : UPLOADS.keySet()) {
            require(upload(client, "large", "healthy"));
            assertStored("healthy", content("large"));
            put(client, OLD.getBytes(StandardCharsets.UTF_8));
        }
        damage();
        fill();
        hang();
    }

    /** curl ignores a failed close, at which a file of a few megabytes is first written to the disk. */
    @Test
    void curlLearnsThatAFileDoesNotFitOnAnAlmostFullDisk() throws Exception {
        // The reserves take about 150 MiB of these.
        disk.leave(200 << 20);
        int stored = 0;
        while (isWholeOrAsBefore(launch(upload("curl", "large", "file-" + stored)), "large", "file-" + stored)) {
            stored++;
        }
        assertThat(stored).isPositive();
    }

    private void damage() throws Exception {
        byte[] bytes = new byte[5_000_000];
        new Random(1).nextBytes(bytes);
        put("parts/1", content("small"));
        put("parts/2", bytes);
        require(SWIFT + "dynamic -X PUT -d '' -H 'X-Object-Manifest: files/parts/'");
        require(
                SWIFT
                        + "static?multipart-manifest=put -X PUT -d '[{\"path\":\"files/parts/1\"},{\"path\":\"files/parts/2\"}]'");
        List<StoredChunk> chunks = StoredChunk.below(disk.root()).stream()
                .filter(chunk -> chunk.holds(bytes.length))
                .toList();
        assertThat(chunks).hasSize(1);
        assertThat(chunks.getFirst().destroy(4_000_000)).isTrue();

        for (String transfer : List.of(
                SFTP + "'get files/parts/2 got'",
                CURL + "parts/2 -o got",
                SWIFT + "parts/2 -o got",
                SWIFT + "dynamic -o got",
                SWIFT + "static -o got",
                SWIFT + "static -X COPY -H 'Destination: files/swift'",
                CURL + "parts/2 --append -T tiny",
                SFTP + "'reput large files/parts/2'")) {
            assertThat(finish(launch(transfer))).as(transfer).isFalse();
        }
        assertStored("swift", OLD.getBytes(StandardCharsets.UTF_8));
        assertThat(store.s3()
                        .headObject(head -> head.bucket(BUCKET).key("parts/2"))
                        .contentLength())
                .isEqualTo(bytes.length);
    }

    private void fill() throws Exception {
        Path other = disk.fill();
        await().until(() -> !finish(launch(upload("swift", "tiny", "first"))));
        for (String client : UPLOADS.keySet()) {
            for (String file : SIZES.keySet()) {
                for (String key : List.of(client, client + "-" + file)) {
                    assertThat(isWholeOrAsBefore(launch(upload(client, file, key)), file, key))
                            .isFalse();
                }
            }
        }
        Files.delete(other);
        for (String client : UPLOADS.keySet()) {
            await().atMost(Duration.ofMinutes(2)).until(() -> finish(launch(upload(client, "small", client))));
            assertStored(client, content("small"));
            put(client, OLD.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** The hang outlasts the deadlines of the store. */
    private void hang() throws Exception {
        Map<String, Process> running = new HashMap<>();
        try (AutoCloseable frozen = disk.freeze()) {
            for (String client : UPLOADS.keySet()) {
                running.put(client + "-hung", launch(upload(client, "small", client + "-hung")));
                running.put(client, launch(upload(client, "small", client)));
            }
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> running.values().stream().noneMatch(Process::isAlive));
        }
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> finish(launch(upload("sftp", "small", "again"))));
        for (Map.Entry<String, Process> one : running.entrySet()) {
            assertThat(isWholeOrAsBefore(one.getValue(), "small", one.getKey())).isFalse();
        }
    }

    /** Returns whether the client has reported a success, after which the object must be the file. Otherwise it is no part of one. */
    private boolean isWholeOrAsBefore(Process upload, String file, String key) throws Exception {
        if (finish(upload)) {
            assertStored(key, content(file));
            return true;
        }
        if (store.request("HEAD", "/files/" + key).send().status() != 404) {
            byte[] stored = stored(key);
            assertThat(Arrays.equals(stored, OLD.getBytes(StandardCharsets.UTF_8))
                            || SIZES.keySet().stream().anyMatch(name -> Arrays.equals(stored, content(name))))
                    .as("%s with its %d bytes is a whole file", key, stored.length)
                    .isTrue();
        }
        return false;
    }

    private static String upload(String client, String file, String key) {
        return UPLOADS.get(client).replace("FILE", file).replace("KEY", key);
    }

    private static byte[] content(String name) {
        byte[] bytes = new byte[SIZES.get(name)];
        new Random(bytes.length).nextBytes(bytes);
        return bytes;
    }

    private void put(String key, byte[] bytes) {
        store.s3().putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromBytes(bytes));
    }

    private byte[] stored(String key) {
        return store.s3().getObjectAsBytes(get -> get.bucket(BUCKET).key(key)).asByteArrayUnsafe();
    }

    private void assertStored(String key, byte[] bytes) {
        assertThat(Arrays.mismatch(stored(key), bytes))
                .as("the first wrong byte of %s", key)
                .isEqualTo(-1);
    }

    private Process launch(String command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("timeout", "300", "bash", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(environment);
        builder.environment().put("HOME", directory.toString());
        return builder.start();
    }

    /** Whether a client has reported a success. */
    private static boolean finish(Process client) throws IOException, InterruptedException {
        String said = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(client.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(client.exitValue())
                .as("it has run into its timeout: %s", said)
                .isNotEqualTo(124);
        return client.exitValue() == 0;
    }

    private String require(String command) throws IOException, InterruptedException {
        Process client = launch(command);
        String said = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(client.waitFor()).as("%s: %s", command, said).isZero();
        return said;
    }
}
