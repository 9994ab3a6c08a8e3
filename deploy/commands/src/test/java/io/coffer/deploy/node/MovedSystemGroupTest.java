package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.LiveFiles;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.client.AdminClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag(Suite.CLUSTER)
final class MovedSystemGroupTest {
    @TempDir
    private Path directory;

    @Test
    @Timeout(180)
    void aClusterStartsAfterTheSystemGroupHasLeftTheOnlyConfiguredMetaserver() throws Exception {
        try (SmallCluster cluster = new SmallCluster(directory);
                AdminClient admin = cluster.admin()) {
            cluster.request("PUT", "/bucket", new byte[0]);
            cluster.request("PUT", "/bucket/key", new byte[] {7});
            cluster.startSecondMetaserver(cluster.token("metaserver"));
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .untilAsserted(() -> admin.submit("POST", "metaservers", "meta-2"));
            admin.submit("POST", "nodes", "meta", "drain");
            assertThat(logsOfTheFounder()).isPositive();
            admin.submit("DELETE", "metaservers", "meta");
            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> logsOfTheFounder() == 0);
            cluster.stop();

            cluster.startSecondMetaserver("");
            cluster.startMetaserver();
            cluster.startDataserver("");
            cluster.startGateway("");

            assertThat(cluster.request("GET", "/bucket/key", new byte[0]).body())
                    .containsExactly(7);
        }
    }

    private long logsOfTheFounder() throws IOException {
        return LiveFiles.walk(directory.resolve("meta"))
                .filter(file -> file.endsWith("raft-meta"))
                .count();
    }
}
