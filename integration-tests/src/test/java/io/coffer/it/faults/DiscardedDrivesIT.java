package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.seal.Sealer;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.JoinedCluster;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.LoopbackHosts;
import io.coffer.it.OwnCluster;
import io.coffer.it.StoreProcess;
import io.coffer.it.model.SteppedClock;
import io.coffer.it.sftp.SftpStore;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.swift.SwiftStore;
import io.coffer.it.upgrade.EarlierRelease;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Marked contents and secrets are stored, and then the raw images of the data drives are searched for them. */
@OwnCluster
@Tag(Suite.STORAGE)
final class DiscardedDrivesIT {
    private static final int DRIVE_MEBIBYTES = 1024;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    private final Marks marks = new Marks();
    private final List<LoopFileSystem> drives = new ArrayList<>();
    private final List<MarkedData> written = new ArrayList<>();

    @BeforeEach
    void needsLoopDevices() {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
    }

    @AfterEach
    void removeDrives() throws IOException {
        written.forEach(MarkedData::close);
        for (LoopFileSystem drive : drives) {
            drive.close();
        }
    }

    @Test
    @Tag(Suite.CI)
    void theDrivesOfANewSingleNodeShowOnlyTheDescriptionsOfObjects() throws Exception {
        List<LoopFileSystem> node = drives("a", "b", "c");
        try (StoreProcess server = StoreProcess.start(stores(node), settings(node))) {
            fill(server, Suite.isThorough());
            assertThat(server.stop()).isZero();
        }

        marks.note("cluster key", clusterKey(node));

        assertThat(foundOn(node)).containsExactlyElementsOf(MarkedData.DESCRIPTIONS);
    }

    @Test
    void theDataDrivesOfAClusterShowNothing() throws Exception {
        for (int i = 1; i <= 3; i++) {
            drive(Files.createDirectories(directory.resolve("dataserver-" + i)).resolve("disk"));
        }
        try (JoinedCluster cluster = JoinedCluster.start(
                        directory, new LoopbackHosts(), Map.of("gateway-1", MarkedData.SETTINGS), 1, 3, 1);
                Store store = new Store(
                        cluster.gateways().getFirst(),
                        cluster.adminInterfaces().getFirst(),
                        StoreProcess.ACCESS_KEY,
                        StoreProcess.SECRET_KEY);
                MarkedData data = new MarkedData(store, marks)) {
            data.objects();
            data.identities();
            data.features();
            data.cluster();

            cluster.stop();
        }
        marks.note("cluster key", Files.readAllBytes(directory.resolve("metaserver-1/data/keys/cluster.key")));
        Files.writeString(drives.getFirst().root().resolve("control"), marks.secret("control"));

        assertThat(foundOn(drives)).containsExactly("control");
    }

    /** The plaintext is replaced in stages, between which deleted data wait for their grace period, so the store's clock moves in steps. */
    @Test
    void theNewDrivesOfAnUpgradedStoreHaveNothingOfWhatTheOldOnesShow() throws Exception {
        List<LoopFileSystem> old = drives("a", "b", "c");
        List<LoopFileSystem> fresh = drives("d", "e", "f");
        String s3;
        try (StoreProcess server = StoreProcess.start(EarlierRelease.program(), stores(old), settings(old))) {
            fill(server, true);
            s3 = server.s3().getAuthority();
            assertThat(server.stop()).isZero();
        }
        marks.note("cluster key", Files.readAllBytes(stores(old).getFirst().resolve("keys/cluster.key")));
        assertThat(foundOn(old))
                .contains(
                        "cluster key",
                        "hash of a password",
                        "path of a purge hook",
                        "object of 200",
                        "object of 1500000",
                        "unfinished upload",
                        "locked version",
                        "kept by a window",
                        "SFTP",
                        "Swift of 50000",
                        "compressed",
                        "line of an access log");

        SteppedClock clock = new SteppedClock(directory.resolve("clock"));
        Map<String, String> settings = new HashMap<>(settings(fresh));
        settings.put("COFFER_JAVA_OPTS", CofferCommand.SHORT_LIVED + " " + clock.option());
        try (StoreProcess server = StoreProcess.start(stores(old), settings, "--s3", s3)) {
            CofferCommand.admin(server.admin().toString(), "upgrade", "finish");
            CofferCommand.admin(server.admin().toString(), "tier", "recall", "WARM");
            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
                JsonNode status = call(server, clock, "GET", "encryption");
                if (status.path("objects").asString().equals("ENCRYPTED")) {
                    clock.advance(Duration.ofMinutes(10));
                }
                assertThat(status.path("plaintextIn").asString())
                        .as(status.toString())
                        .isEqualTo("GONE");
            });
            assertThat(server.stop()).isZero();
        }
        try (StoreProcess server = StoreProcess.start(stores(drives), settings, "--s3", s3)) {
            for (JsonNode disk : call(server, clock, "GET", "disks").path("items")) {
                if (stores(old).stream().anyMatch(Path.of(disk.required("path").asString())::startsWith)) {
                    await().atMost(PATIENCE)
                            .ignoreExceptions()
                            .untilAsserted(() -> call(
                                    server,
                                    clock,
                                    "POST",
                                    "disks/" + disk.required("diskId").asString() + "/drain"));
                }
            }
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(
                                    call(server, clock, "GET", "drains").findValuesAsString("state"))
                            .containsExactly("EMPTY", "EMPTY", "EMPTY"));
            assertThat(server.stop()).isZero();
        }

        assertThat(foundOn(fresh)).containsExactlyElementsOf(MarkedData.DESCRIPTIONS);
        assertThat(foundOn(old)).as("the drained drives").doesNotContain("cluster key");
    }

    private static JsonNode call(StoreProcess server, SteppedClock clock, String method, String route) {
        try (Store store = client(server)) {
            RawResponse answer = store.admin(method, "/v1/" + route)
                    .clockError(Duration.between(Instant.now(), clock.now()))
                    .send();
            assertThat(answer.status()).as(answer::text).isBetween(200, 299);
            return JsonMapper.shared().readTree(answer.text());
        }
    }

    private static Store client(StoreProcess server) {
        return new Store(server.s3(), server.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private void fill(StoreProcess server, boolean everything) throws IOException {
        try (Store store = client(server)) {
            MarkedData data = new MarkedData(store, marks);
            written.add(data);
            data.objects();
            data.identities();
            data.swift(SwiftStore.urlOf(server));
            if (everything) {
                data.sftp(SftpStore.portOf(server));
                data.features();
            }
        }
    }

    /** Opens the key with the shares of two drives, as {@code docs/internals/formats/key-shares.md} describes. */
    private static byte[] clusterKey(List<LoopFileSystem> node) throws IOException {
        Sealer sealer = new Sealer(share(node.getFirst(), "own").getFirst(), new SecureRandom());
        for (byte[] sealed : share(node.getLast(), "sealed")) {
            try {
                return sealer.open("key-share", ByteBuffer.wrap(sealed));
            } catch (GeneralSecurityException _) {
                // It is sealed for another drive.
            }
        }
        throw new AssertionError("two shares do not open the key");
    }

    private static List<byte[]> share(LoopFileSystem drive, String field) throws IOException {
        try (Stream<Path> files = Files.list(drive.root().resolve("store/keys"))) {
            Path share = files.filter(file -> file.toString().contains("cluster.key.share-"))
                    .findAny()
                    .orElseThrow();
            return Files.readAllLines(share).stream()
                    .filter(line -> line.startsWith(field + ": "))
                    .map(line -> Base64.getDecoder().decode(line.substring(field.length() + 2)))
                    .toList();
        }
    }

    /** The delivery cache is on the first drive. */
    private static Map<String, String> settings(List<LoopFileSystem> node) {
        Map<String, String> settings = new HashMap<>(MarkedData.SETTINGS);
        settings.putAll(SwiftStore.ON);
        settings.putAll(SftpStore.ON);
        settings.put(
                "COFFER_CACHE_DIRECTORY",
                node.getFirst().root().resolve("cache").toString());
        return settings;
    }

    private static List<Path> stores(List<LoopFileSystem> node) {
        return node.stream().map(drive -> drive.root().resolve("store")).toList();
    }

    private List<LoopFileSystem> drives(String... names) throws IOException {
        List<LoopFileSystem> made = new ArrayList<>();
        for (String name : names) {
            made.add(drive(directory.resolve(name)));
        }
        return made;
    }

    private LoopFileSystem drive(Path mountPoint) throws IOException {
        drives.add(LoopFileSystem.make(
                LoopFileSystem.Kind.EXT4, Path.of(mountPoint + ".image"), mountPoint, DRIVE_MEBIBYTES));
        return drives.getLast();
    }

    private SortedSet<String> foundOn(List<LoopFileSystem> searched) throws IOException {
        for (LoopFileSystem drive : searched) {
            // Unmounting would flush nothing while the mount namespace of another test has a copy of the mount.
            LoopFileSystem.run(List.of("sync", "--file-system", drive.root().toString()));
        }
        return marks.foundIn(
                searched.stream().map(drive -> Path.of(drive.root() + ".image")).toList());
    }
}
