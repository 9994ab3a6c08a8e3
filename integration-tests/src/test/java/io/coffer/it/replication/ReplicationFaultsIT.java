package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.PATIENCE;
import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.bytes;
import static io.coffer.it.replication.ReplicationSetup.client;
import static io.coffer.it.replication.ReplicationSetup.command;
import static io.coffer.it.replication.ReplicationSetup.findings;
import static io.coffer.it.replication.ReplicationSetup.limit;
import static io.coffer.it.replication.ReplicationSetup.lockable;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.replicate;
import static io.coffer.it.replication.ReplicationSetup.status;
import static io.coffer.it.replication.ReplicationSetup.versions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.OwnCluster;
import io.coffer.it.StoreProcess;
import io.coffer.it.identity.Forwarder;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;

/** Replication between processes that are killed, over a line that is cut. */
@OwnCluster
@Tag(Suite.CLUSTER)
class ReplicationFaultsIT {
    private static final String BUCKET = "data";
    private static final int MIB = 1 << 20;

    @TempDir
    private Path directory;

    @AutoClose
    private final Forwarder line = new Forwarder();

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private volatile boolean stopping;
    private StoreProcess process;
    private Store target;

    ReplicationFaultsIT() throws IOException {}

    @BeforeEach
    void startTarget() throws Exception {
        process = StoreProcess.start(List.of(directory.resolve("target")));
        target = client(process);
        line.to(List.of(process.s3().getPort()));
    }

    @AfterEach
    void killTarget() {
        target.close();
        process.close();
    }

    /** Returns the name of the remote. */
    private String connect(Store source) {
        lockable(source, BUCKET);
        lockable(target, BUCKET);
        String remote = remote(source, target, URI.create("http://127.0.0.1:" + line.port()));
        replicate(source, BUCKET, remote + "/" + BUCKET);
        return remote;
    }

    @Test
    void everyAcknowledgedWriteArrivesAlthoughEachProcessIsKilled() throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.start(directory.resolve("cluster"), 3, 3, 2);
                Store source = cluster.client()) {
            cluster.names("metaserver").forEach(cluster::awaitMember);
            connect(source);
            List<Thread> writers = cluster.gateways().stream()
                    .map(gateway -> Thread.ofPlatform()
                            .start(() -> write(new Store(gateway, gateway, source.accessKey(), source.secretKey()))))
                    .toList();
            try {
                for (String victim : Stream.concat(
                                cluster.names("metaserver").stream(), cluster.names("gateway").stream())
                        .toList()) {
                    awaitWrites();
                    cluster.kill(victim);
                    killTarget();
                    awaitWrites();
                    startTarget();
                    cluster.restart(victim);
                    cluster.names("metaserver").forEach(cluster::awaitMember);
                }
            } finally {
                stopping = true;
                for (Thread writer : writers) {
                    writer.join();
                }
            }

            awaitState(source, BUCKET, "current");
            assertThat(versions(target, BUCKET)).isEqualTo(versions(source, BUCKET));
            assertThat(versions(target, BUCKET).stream().map(version -> version.split(" ", -1)[1]))
                    .containsAll(acknowledged);
            assertThat(findings(source, BUCKET)).isEmpty();
        }
    }

    private void awaitWrites() {
        int wanted = acknowledged.size() + 30;
        await().atMost(PATIENCE).until(() -> acknowledged.size() >= wanted);
    }

    private void write(Store store) {
        try (store) {
            for (int i = 0; !stopping; i++) {
                try {
                    acknowledged.add(put(store, BUCKET, "key-" + i % 5, "content".repeat(i % 3 * 10_000)));
                } catch (SdkException e) {
                    // The gateway or the leader is down, and the write may or may not have happened.
                }
                LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
            }
        }
    }

    @Test
    void aLargeObjectResumesAfterEachCut() throws Exception {
        try (StoreProcess own = StoreProcess.start(List.of(directory.resolve("source")));
                Store source = client(own)) {
            limit(source, connect(source), 32 * MIB);
            line.cutEvery(70 * MIB);

            ok(source.request("PUT", "/data/large").body(bytes(256 * MIB)).send());
            awaitState(source, BUCKET, "current");

            assertThat(line.sent()).isBetween(256L * MIB, (long) (1.2 * 256 * MIB));
            assertThat(versions(target, BUCKET)).isEqualTo(versions(source, BUCKET));
            assertThat(findings(source, BUCKET)).isEmpty();
        }
    }

    @Test
    void whileTheTargetIsDownTheStatusSaysSoAndAFullLogLosesNothing() throws Exception {
        try (StoreProcess own = StoreProcess.start(List.of(directory.resolve("source")));
                Store source = client(own)) {
            connect(source);
            command(source, 0, "event limit 64KiB");
            line.to(List.of());
            for (int i = 0; i < 100; i++) {
                put(source, BUCKET, "long".repeat(250) + i, "content");
            }
            String gone = put(source, BUCKET, "gone", "content");
            source.s3().deleteObject(delete -> delete.bucket(BUCKET).key("gone").versionId(gone));
            put(source, BUCKET, "last", "content");
            awaitState(source, BUCKET, "interrupted");
            assertThat(status(source, BUCKET).path("waiting").asInt()).isBetween(1, 99);
            assertThat(source.request("HEAD", "/data/last").send().header("x-amz-replication-status"))
                    .isEqualTo("PENDING");

            line.to(List.of(process.s3().getPort()));

            awaitState(source, BUCKET, "current");
            assertThat(versions(target, BUCKET)).hasSize(101).isEqualTo(versions(source, BUCKET));
            assertThat(source.request("HEAD", "/data/last").send().header("x-amz-replication-status"))
                    .isEqualTo("COMPLETED");
        }
    }
}
