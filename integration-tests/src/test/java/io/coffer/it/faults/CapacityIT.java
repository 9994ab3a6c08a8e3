package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.HostNetwork;
import io.coffer.it.JoinedCluster;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnCluster;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;

/** Fills four hosts with as much as they promise, loses one, and finds that the others can just rebuild it. */
@OwnCluster
@Tag(Suite.STORAGE)
class CapacityIT {
    private static final int HOSTS = 4;
    private static final int LENGTH = 4_000_000;
    private static final Duration SOON = Duration.ofMinutes(3);

    private final byte[] body = new byte[LENGTH];
    private int objects;

    @Test
    void theFigureIsWhatFitsWhileAHostCanBeRebuilt(@TempDir Path directory) throws Exception {
        HostNetwork.assumePossible();
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.XFS);
        new Random(1).nextBytes(body);
        List<LoopFileSystem> disks = new ArrayList<>();
        try (HostNetwork network = HostNetwork.make(HOSTS)) {
            for (int host = 1; host <= HOSTS; host++) {
                Path home = Files.createDirectories(directory.resolve("node-" + host));
                disks.add(LoopFileSystem.make(
                        LoopFileSystem.Kind.XFS, home.resolve("image"), home.resolve("disk"), 1200));
            }
            try (JoinedCluster cluster = JoinedCluster.startNodes(directory, network, HOSTS);
                    Store store = new Store(
                            cluster.gateways().getFirst(),
                            cluster.adminInterfaces().getFirst(),
                            StoreProcess.ACCESS_KEY,
                            StoreProcess.SECRET_KEY)) {
                fillAndRebuild(cluster, store, store.newBucket());
            }
        } finally {
            for (LoopFileSystem disk : disks) {
                disk.close();
            }
        }
    }

    private void fillAndRebuild(JoinedCluster cluster, Store store, String bucket) throws Exception {
        awaitWhole(cluster, HOSTS);
        long promised = room(cluster);
        JsonNode plan = cluster.admin(0, "protection", "plan");
        assertThat(List.of(
                        plan.path("usableBytes").asLong(),
                        plan.path("freeBytes").asLong()))
                .allSatisfy(figure -> assertThat(figure).isCloseTo(promised, Percentage.withPercentage(1)));

        while ((objects + 1L) * LENGTH <= promised) {
            put(store, bucket);
        }
        await().atMost(SOON)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(room(cluster)).isLessThan(promised / 20));

        cluster.kill("node-4");
        await().atMost(SOON)
                .until(() -> cluster.adminStatus(0).path("hostsDown").asInt() == 1);
        cluster.admin(0, "node", "lost", "node-4-dataserver");
        await().atMost(SOON).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
            JsonNode status = cluster.adminStatus(0);
            assertThat(status.path("degradedVolumes").asInt(-1))
                    .as(status.toString())
                    .isZero();
        });

        S3Exception full = catchThrowableOfType(S3Exception.class, () -> {
            while (true) {
                put(store, bucket);
            }
        });
        assertThat(full.statusCode()).isEqualTo(507);
        System.out.printf("promised %d bytes, and stored %d%n", promised, (long) objects * LENGTH);
        assertThat((long) objects * LENGTH).isCloseTo(promised, Percentage.withPercentage(5));
    }

    private void put(Store store, String bucket) {
        store.s3().putObject(put -> put.bucket(bucket).key("key-" + objects), RequestBody.fromBytes(body));
        objects++;
    }

    private static long room(JoinedCluster cluster) throws IOException {
        return cluster.adminStatus(0).at("/capacity/usableBytes").asLong();
    }

    private static void awaitWhole(JoinedCluster cluster, int disks) {
        await().atMost(SOON).pollInterval(Duration.ofSeconds(2)).until(() -> {
            JsonNode status = cluster.adminStatus(0);
            return status.path("redundancy").asString().equals("WHOLE")
                    && status.path("healthyDisks").asInt() == disks
                    && status.path("openVolumes").asInt() > 0;
        });
    }
}
