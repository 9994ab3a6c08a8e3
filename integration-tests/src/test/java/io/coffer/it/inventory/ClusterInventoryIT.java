package io.coffer.it.inventory;

import static io.coffer.it.inventory.InventorySetup.awaitState;
import static io.coffer.it.inventory.InventorySetup.configure;
import static io.coffer.it.inventory.InventorySetup.daily;
import static io.coffer.it.inventory.InventorySetup.lines;
import static io.coffer.it.inventory.InventorySetup.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.OwnCluster;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Reports are read from a follower, and are made although that follower or the gateways are killed. */
@OwnCluster
@Tag(Suite.CLUSTER)
class ClusterInventoryIT {
    private static final String PAGES = "coffer_metadata_snapshot_pages_total";

    @Test
    void aFollowerDoesTheListing(@TempDir Path directory) throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.start(directory.resolve("cluster"), 3, 3, 1);
                Store store = cluster.client()) {
            cluster.names("metaserver").forEach(cluster::awaitMember);
            String bucket = store.newBucket();
            String reports = store.newBucket();
            for (int i = 0; i < 100; i++) {
                store.request("PUT", "/" + bucket + "/a").body("a").send();
            }
            String leader = most(cluster, "coffer_metadata_commands_total");
            configure(store, bucket, daily(reports));
            awaitState(store, bucket, "idle");
            String reader = most(cluster, PAGES);
            assertThat(cluster.values(reader, PAGES)).containsOnlyOnce(1.0);
            assertThat(reader).isNotEqualTo(leader);

            cluster.kill(reader);
            store.repeating().s3().putObject(put -> put.bucket(bucket).key("b"), RequestBody.empty());
            order(store, bucket);
            String gateway = cluster.names("gateway").getFirst();
            cluster.kill(gateway);
            cluster.restart(gateway);
            await().ignoreExceptions()
                    .atMost(Duration.ofMinutes(2))
                    .until(() ->
                            InventorySetup.status(store, bucket).path("rows").asInt(0) == 2);
            assertThat(lines(
                            store,
                            reports,
                            InventorySetup.status(store, bucket)
                                    .path("manifest")
                                    .asString()))
                    .hasSize(2);
            assertThat(cluster.values(leader, PAGES)).containsOnly(0.0);
        }
    }

    /** The metaserver with the highest value of a metric in any of its series. */
    private static String most(ClusterProcesses cluster, String metric) throws IOException {
        TreeMap<Double, String> found = new TreeMap<>();
        for (String name : cluster.names("metaserver")) {
            cluster.values(name, metric).forEach(value -> found.put(value, name));
        }
        return found.lastEntry().getValue();
    }
}
