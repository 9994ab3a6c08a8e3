package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.client.AdminClient;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Suite.CLUSTER)
final class CombinedProcessTest {
    private static final byte[] NONE = new byte[0];

    @TempDir
    private Path directory;

    @Test
    void aHostSwitchesToOneProcessAndBackAndOutlivesARemovedRole() throws Exception {
        byte[] body = new byte[700_000];
        new Random(1).nextBytes(body);
        AtomicBoolean ended = new AtomicBoolean();
        try (SmallCluster cluster = new SmallCluster(directory);
                AdminClient admin = cluster.admin()) {
            cluster.request("PUT", "/bucket", NONE);
            cluster.request("PUT", "/bucket/separate", body);
            assertThat(networkRequests(cluster)).isPositive();
            cluster.stop();

            cluster.onRemoval(() -> ended.set(true));
            cluster.startCombined();
            assertThat(cluster.request("GET", "/bucket/separate", NONE).body()).isEqualTo(body);
            assertThat(cluster.request("PUT", "/bucket/combined", body).statusCode())
                    .isEqualTo(200);
            // A background job that ran before the dataserver had started may still have a request on the network.
            await().untilAsserted(() -> {
                double before = networkRequests(cluster);
                assertThat(cluster.request("PUT", "/bucket/direct", body).statusCode())
                        .isEqualTo(200);
                assertThat(cluster.request("GET", "/bucket/direct", NONE).body())
                        .isEqualTo(body);
                assertThat(networkRequests(cluster)).isEqualTo(before);
            });
            cluster.stop();

            cluster.startMetaserver();
            cluster.startDataserver("");
            cluster.startGateway("");
            assertThat(cluster.request("GET", "/bucket/combined", NONE).body()).isEqualTo(body);
            cluster.stop();

            RoleProcess node = cluster.startCombined();
            admin.submit("DELETE", "nodes", "gate");
            await().atMost(Duration.ofMinutes(1)).until(() -> node.console().isEmpty());
            assertThat(admin.list(Map.of(), "nodes")).hasSize(2);
            cluster.stop();
            assertThat(cluster.startCombined().endpoints())
                    .contains("chunks on", "metadata on")
                    .doesNotContain("S3");
            assertThat(ended).isFalse();
            cluster.stop();

            try (ServerSocket taken = new ServerSocket()) {
                taken.bind(cluster.s3Address().resolve());
                assertThatThrownBy(cluster::startCombined).hasMessageContaining("; s3.address names another address");
            }

            Files.move(directory.resolve("meta"), directory.resolve("elsewhere"));
            assertThatThrownBy(cluster::startCombined).hasMessageContaining("correct metaserver.directory");
            assertThat(directory.resolve("meta")).doesNotExist();
        }
    }

    private static double networkRequests(SmallCluster cluster) throws Exception {
        return cluster.metrics("dataserver")
                .lines()
                .filter(line -> line.startsWith("coffer_chunks_requests_total "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                .findFirst()
                .orElseThrow();
    }
}
