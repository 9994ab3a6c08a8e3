package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.client.AdminClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The way from the hosts' setting to the lanes, and to the review of the store. */
@EnabledOnOs(OS.LINUX)
@Tag(Suite.CLUSTER)
final class TrustedNetworkTest {
    @Test
    void bodiesLoseTheirEncryptionOnlyBetweenNodesThatTrustEachOther(@TempDir Path directory) throws Exception {
        try (SmallCluster cluster = new SmallCluster(directory);
                AdminClient admin = cluster.admin()) {
            assertThat(cluster.request("PUT", "/bucket", new byte[0]).statusCode())
                    .isEqualTo(200);
            assertThat(admin.get("hardening").toString()).doesNotContain("trusted-networks");

            cluster.stopLast();
            cluster.stopLast();
            cluster.trust("127.0.0.0/8");
            cluster.startDataserver("");
            cluster.trust("192.0.2.0/24");
            cluster.startGateway("");
            transferUntil(cluster, "coffer_chunks_lanes_requests_total");
            assertThat(isPositive(cluster, "coffer_chunks_lanes_unencrypted")).isFalse();

            cluster.stopLast();
            cluster.trust("127.0.0.1");
            cluster.startGateway("");
            transferUntil(cluster, "coffer_chunks_lanes_unencrypted");
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(admin.list(Map.of(), "hardening")
                                    .valueStream()
                                    .filter(check -> check.path("id").asString().equals("trusted-networks")))
                            .singleElement()
                            .matches(check -> check.path("affected").asInt() == 2));
        }
    }

    private static void transferUntil(SmallCluster cluster, String metric) {
        byte[] bytes = new byte[3_000_000];
        new Random(1).nextBytes(bytes);
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            assertThat(cluster.request("PUT", "/bucket/key", bytes).statusCode())
                    .isEqualTo(200);
            assertThat(cluster.request("GET", "/bucket/key", new byte[0]).body())
                    .isEqualTo(bytes);
            assertThat(isPositive(cluster, metric)).isTrue();
        });
    }

    private static boolean isPositive(SmallCluster cluster, String metric) throws Exception {
        return !cluster.metrics("dataserver")
                .lines()
                .filter(line -> line.startsWith(metric))
                .findFirst()
                .orElseThrow()
                .endsWith(" 0.0");
    }
}
