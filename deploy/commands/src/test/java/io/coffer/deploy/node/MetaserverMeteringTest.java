package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.client.AdminClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A metaserver serves objects through its admin API and its console. */
@Tag(Suite.CLUSTER)
final class MetaserverMeteringTest {
    @Test
    void aDownloadFromAMetaserverIsRecorded(@TempDir Path directory) throws Exception {
        try (SmallCluster cluster = new SmallCluster(directory);
                AdminClient admin = cluster.admin()) {
            cluster.request("PUT", "/bucket", new byte[0]);
            cluster.request("PUT", "/bucket/key", "{\"items\":[7]}".getBytes(StandardCharsets.US_ASCII));

            // The client reads only JSON, so the object looks like a list.
            assertThat(admin.list(Map.of("key", "key"), "buckets", "bucket", "object")
                            .size())
                    .isOne();

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(admin.list(Map.of("from", "2h"), "usage", "report")
                                    .findPath("bytesOut")
                                    .toString())
                            .isEqualTo("13"));
        }
    }
}
