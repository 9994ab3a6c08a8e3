package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.backup.log.BackupLog;
import io.coffer.common.backup.log.LogChain;
import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.recovery.DiskSeeds;
import io.coffer.metaserver.backup.BackupRenewal;
import io.coffer.metaserver.backup.BackupSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup that a cluster keeps on its data disks. All nodes run in this JVM. */
@Tag(Suite.UPGRADE)
final class DiskBackupTest {
    private static final ConditionFactory SOON = Awaitility.await()
            .atMost(Duration.ofSeconds(Long.getLong("coffer.patience", 240)))
            .pollInterval(Duration.ofMillis(500))
            .ignoreExceptions();

    @TempDir
    private Path temp;

    private SmallCluster cluster;
    private RemoteMetadataClient metadata;
    private DiskBackups backups;
    private RecoveryKey key;
    private volatile Duration ahead = Duration.ZERO;

    @BeforeEach
    void start() throws Exception {
        cluster = new SmallCluster(temp);
        FileSystem keys = RealFileSystem.at(temp.resolve("meta/keys"));
        NodeIdentity identity = NodeIdentity.load(keys).orElseThrow();
        metadata = new RemoteMetadataClient(
                JoinedNode.connector(new ClusterTls(() -> identity)),
                List.of(cluster.metaserver().rpc().address().toString()),
                RemoteMetadataClient.Settings.DEFAULT,
                Ticker.SYSTEM);
        backups = new DiskBackups(
                metadata,
                ClusterKey.load(keys).orElseThrow().sealer(new SecureRandom()),
                () -> Instant.now().plus(ahead));
        key = backups.offerKey();
        SOON.until(() -> cluster.request("PUT", "/a-telling-name", new byte[0]).statusCode() == 200);
        put("first");
    }

    @AfterEach
    void stop() {
        metadata.close();
        cluster.close();
    }

    @Test
    void itRevealsNothingAndAnIdleClusterWritesNothing() throws Exception {
        awaitCurrentAndVerified();
        for (Path file : files()) {
            assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .doesNotContain("a-telling-name", "PRIVATE KEY", SmallCluster.ACCESS_KEY);
        }
        // The changes of the founding die down. Two intervals without a backup then show that none causes another.
        AtomicReference<Map<Path, FileTime>> last = new AtomicReference<>(Map.of());
        SOON.during(Duration.ofSeconds(60)).until(() -> last.getAndSet(times()).equals(last.get()));
        assertThat(backups.state().behindSinceMillis()).isZero();

        put("second");
        awaitCurrentAndVerified();
        assertThat(files())
                .as("a change adds no file")
                .containsExactlyInAnyOrderElementsOf(last.get().keySet());
        assertThat(times()).isNotEqualTo(last.get());
    }

    @Test
    void restartsContinueTheLogUntilItHasTooManySegments() throws Exception {
        awaitCurrentAndVerified();
        String first = newestImages().id();
        for (int restarts = 1; newestImages().id().equals(first); restarts++) {
            assertThat(restarts).isLessThan(10);
            cluster.stop();
            restart(Duration.ZERO);
            cluster.startGateway("");
            long before = System.currentTimeMillis();
            SOON.until(() ->
                    cluster.request("PUT", "/a-telling-name/small", new byte[1]).statusCode() == 200);
            SOON.until(() -> chain().end().millis() >= before);
            awaitCurrentAndVerified();
            assertThat(newestImages().id().equals(first) || restarts > 3)
                    .as("the first restarts need no images")
                    .isTrue();
        }

        SOON.until(() -> BackupLog.of(repository(key)).segments(BackupLog.LOG).size() <= 2);
        assertThat(repository(key).list().backups()).hasSize(1);
    }

    @Test
    void aLogThatCannotBeWrittenRaisesTheAlarmAndCatchesUp() throws Exception {
        Path log = disk().resolve("backup/" + awaitCurrentAndVerified().generation() + "/" + BackupLog.LOG);
        Path aside = Files.move(Files.createDirectories(log), temp.resolve("aside"));
        Files.createFile(log);

        long before = System.currentTimeMillis();
        put("meanwhile");
        SOON.until(() -> backups.state().behindSinceMillis() != 0
                && !backups.state().problem().isEmpty());

        Files.delete(log);
        Files.move(aside, log);
        SOON.until(() -> backups.state().behindSinceMillis() == 0);
        assertThat(backups.state().problem()).isEmpty();
        assertThat(chain().end().millis()).isGreaterThanOrEqualTo(before);
    }

    private BackupSummary newestImages() throws IOException {
        return repository(key).list().backups().getFirst();
    }

    private LogChain chain() throws IOException {
        return LogChain.find(newestImages(), BackupLog.of(repository(key)), List.of());
    }

    private Map<Path, FileTime> times() throws IOException {
        Map<Path, FileTime> times = new HashMap<>();
        for (Path file : files()) {
            times.put(file, Files.getLastModifiedTime(file));
        }
        return times;
    }

    @Test
    void theDailyVerificationFindsRotAndTheNextBackupRepairsIt() throws Exception {
        long verified = awaitCurrentAndVerified().verifiedMillis();
        cluster.stop();
        for (Path file : files()) {
            if (file.getParent().endsWith("pieces") || file.endsWith(Seed.NAME)) {
                Files.writeString(file, "rot");
            }
        }
        restart(Duration.ofHours(25));
        assertThat(backups.state().verifiedMillis()).as("it outlasts a restart").isGreaterThanOrEqualTo(verified);

        SOON.until(() -> backups.state().verifiedMillis()
                > verified + Duration.ofHours(24).toMillis());
        BackupRepository repository = repository(key);
        repository.read(repository.list().backups().getFirst().id()).verify(_ -> {});
        SOON.until(() -> DiskSeeds.open(List.of(DiskSeeds.read(RealFileSystem.at(disk()))), key)
                .isPresent());
    }

    @Test
    void aNewKeyReplacesTheBackupAndAFormerWriterIsRefused() throws Exception {
        long former = awaitCurrentAndVerified().generation();
        RecoveryKey next = backups.offerKey();
        assertThat(backups.keys().orElseThrow().key()).isEqualTo(key);
        assertThat(backups.confirmKey(next)).isTrue();

        SOON.until(() -> backups.state().generation() > former && Files.notExists(disk().resolve("backup/" + former)));
        assertThat(repository(next).list().backups()).isNotEmpty();
        assertThatThrownBy(() -> repository(key)).hasMessageContaining("doesn't open");
        assertThatThrownBy(() -> putAs("meta", former)).hasMessageContaining("later generation");
        assertThatThrownBy(() -> putAs("gate", backups.state().generation())).isInstanceOf(IOException.class);
        assertThat(files()).noneMatch(file -> file.endsWith("intruder"));
        putAs("meta", backups.state().generation());
    }

    @Test
    void aNewClusterKeyPausesTheBackupUntilItHasANewRecoveryKey() throws Exception {
        long former = awaitCurrentAndVerified().generation();
        cluster.stop();
        FileSystem keys = RealFileSystem.at(temp.resolve("meta/keys"));
        ClusterKey first = ClusterKey.load(keys).orElseThrow();
        ClusterKey renewed = first.with(ClusterKey.make(new SecureRandom())).sealingWithNewest();
        renewed.save(keys);
        restart(Duration.ZERO);

        SOON.until(() -> backups.state().problem().equals(Bound.PAUSED));
        assertThat(seed(key).openClusterKey()).isEqualTo(first);
        assertThat(savedKey(key)).isEqualTo(first);

        Sealer sealer = renewed.sealer(new SecureRandom());
        BackupRenewal renewal = new BackupRenewal(
                new BackupJobs(metadata, sealer, Instant::now, new SecureRandom()),
                new DiskBackups(metadata, sealer, Instant::now));
        ClusterMap map = SOON.until(
                () -> backups.ask(GroupId.SYSTEM, new ClusterQuery.GetClusterMap())
                        .map(),
                now -> now.nodes().values().stream()
                        .allMatch(node -> node.role() == Node.Role.GATEWAY || node.state() == Node.State.UP));
        try (RemoteChunkStores stores = storesOf("meta", map)) {
            assertThat(renewal.awaited(map, stores)).hasValue("the new recovery key is not in effect yet");
            RecoveryKey next = RecoveryKey.make(new SecureRandom());
            renewal.replaceSecrets(next.text());
            SOON.until(() -> renewal.awaited(map, stores).isEmpty());

            assertThat(disk().resolve("backup/" + former)).doesNotExist();
            assertThat(seed(next).openClusterKey()).isEqualTo(renewed);
            assertThat(savedKey(next)).isEqualTo(renewed);
        }
    }

    private Seed seed(RecoveryKey with) throws IOException {
        return DiskSeeds.open(List.of(DiskSeeds.read(RealFileSystem.at(disk()))), with)
                .orElseThrow();
    }

    private ClusterKey savedKey(RecoveryKey with) throws IOException {
        BackupRepository repository = repository(with);
        try (InputStream file =
                repository.read(repository.list().backups().getFirst().id()).open(BackupSource.CLUSTER_KEY)) {
            return ClusterKey.of(file.readAllBytes());
        }
    }

    @Test
    void deletedDataGoOnceTheBackupHasLetThemGoAndAStallIsStored() throws Exception {
        awaitCurrentAndVerified();
        assertThat(cluster.request("DELETE", "/a-telling-name/first", new byte[0])
                        .statusCode())
                .isEqualTo(204);
        cluster.stop();
        ahead = Duration.ofMinutes(20);
        cluster.setClock(() -> WallClock.SYSTEM.millis() + ahead.toMillis());
        cluster.startMetaserver();
        SOON.until(() -> backups.state().behindSinceMillis() != 0
                && !backups.state().problem().isEmpty());
        SOON.untilAsserted(
                () -> assertThat(cluster.metrics("metaserver")).containsPattern("coffer_backup_kept_bytes 50016"));

        cluster.startDataserver("");
        SOON.untilAsserted(
                () -> assertThat(cluster.metrics("dataserver")).containsPattern("coffer_disk_live_bytes\\{.*} 0"));
    }

    @Test
    void aDrainDestroysTheSeedAndTheCopyAndItsCancellationBringsThemBack() throws Exception {
        cluster.startDataserver("second", cluster.token("dataserver"));
        SOON.until(() -> backups.state().disks().size() == 2);
        Path generation = disk().resolve("backup/" + awaitCurrentAndVerified().generation());
        try (AdminClient admin = cluster.admin();
                InputStream seed = SOON.until(() -> Files.newInputStream(generation.resolve(Seed.NAME)), _ -> true)) {
            admin.submit("POST", "nodes", "data", "drain");
            SOON.until(() -> admin.list(Map.of(), "drains")
                    .path(0)
                    .path("state")
                    .asString()
                    .equals("EMPTY"));
            assertThat(files()).isEmpty();
            assertThat(seed.readAllBytes()).containsOnly(0);

            RecoveryKey next = backups.offerKey();
            assertThat(backups.confirmKey(next)).isTrue();
            SOON.until(() -> DiskSeeds.open(
                            List.of(DiskSeeds.read(RealFileSystem.at(temp.resolve("second-disk")))), next)
                    .isPresent());
            assertThat(files()).as("a new seed").isEmpty();

            admin.submit("POST", "nodes", "data", "undrain");
            SOON.until(() -> DiskSeeds.open(List.of(DiskSeeds.read(RealFileSystem.at(disk()))), next)
                    .isPresent());
            assertThat(backups.state().cleared()).isEmpty();
            SOON.until(() -> !repository(next).list().backups().isEmpty());
        }
    }

    private void putAs(String node, long generation) throws Exception {
        ClusterMap map =
                backups.ask(GroupId.SYSTEM, new ClusterQuery.GetClusterMap()).map();
        Disk disk = map.disks().values().iterator().next();
        try (RemoteChunkStores stores = storesOf(node, map)) {
            stores.backups(map.nodes().get(disk.node()), disk.id(), disk.path(), generation)
                    .put("intruder", new byte[600_000]);
        }
    }

    private RemoteChunkStores storesOf(String node, ClusterMap map) throws IOException {
        NodeIdentity identity = NodeIdentity.load(RealFileSystem.at(temp.resolve(node + "/keys")))
                .orElseThrow();
        return new RemoteChunkStores(
                () -> map,
                new RemoteChunkStores.Caller(
                        identity.cluster(), identity.node(), null, new ClusterTls(() -> identity).chunkClient()),
                ChunkClientOptions.DEFAULT);
    }

    private void restart(Duration later) throws Exception {
        ahead = later;
        cluster.setClock(() -> WallClock.SYSTEM.millis() + later.toMillis());
        cluster.startMetaserver();
        cluster.startDataserver("");
    }

    private void put(String name) throws Exception {
        assertThat(cluster.request("PUT", "/a-telling-name/" + name, new byte[50_000])
                        .statusCode())
                .isEqualTo(200);
    }

    private DiskBackupState awaitCurrentAndVerified() {
        long now = System.currentTimeMillis() - Duration.ofSeconds(1).toMillis();
        return SOON.until(
                backups::state,
                state -> state.takenMillis() > now && state.verifiedMillis() != 0 && state.behindSinceMillis() == 0);
    }

    private Path disk() {
        return temp.resolve("disk");
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(disk().resolve("backup"))) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private BackupRepository repository(RecoveryKey with) throws IOException {
        return BackupRepository.openToRead(
                new DirectoryTarget(RealFileSystem.at(
                        disk().resolve("backup/" + backups.state().generation()))),
                with.backupKey());
    }
}
