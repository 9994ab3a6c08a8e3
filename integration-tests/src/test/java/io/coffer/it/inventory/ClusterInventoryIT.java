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
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
    private static final String COMMANDS = "coffer_metadata_commands_total";

    @Test
    void aFollowerDoesTheListing(@TempDir Path directory) throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.start(directory.resolve("cluster"), 3, 3, 1);
                Store store = cluster.client()) {
            cluster.names("metaserver").forEach(cluster::awaitMember);
            String bucket = store.newBucket();
            String reports = store.newBucket();
            List<String> running = new ArrayList<>(cluster.names("metaserver"));
            String leader = leader(cluster, running, store, bucket);
            configure(store, bucket, daily(reports));
            awaitState(store, bucket, "idle");
            String reader = theReader(cluster, running, leader, leader(cluster, running, store, bucket));
            assertThat(cluster.values(reader, PAGES)).containsOnlyOnce(1.0);

            cluster.kill(reader);
            running.remove(reader);
            store.repeating().s3().putObject(put -> put.bucket(bucket).key("b"), RequestBody.empty());
            leader = leader(cluster, running, store, bucket);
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
            theReader(cluster, running, leader, leader(cluster, running, store, bucket));
        }
    }

    /** A new cluster is still spreading its leaders, so the reader may have led before the listing or after it, but not at both times. */
    private static String theReader(ClusterProcesses cluster, List<String> running, String before, String after)
            throws IOException {
        Map<String, Double> pages = totals(cluster, running, PAGES);
        pages.values().removeIf(count -> count == 0);
        assertThat(pages).hasSize(1);
        String reader = pages.keySet().iterator().next();
        assertThat(List.of(before, after)).anyMatch(leader -> !leader.equals(reader));
        return reader;
    }

    /** The metaserver that takes the writes of a bucket now. */
    private static String leader(ClusterProcesses cluster, List<String> running, Store store, String bucket)
            throws IOException {
        Map<String, Double> before = totals(cluster, running, COMMANDS);
        for (int i = 0; i < 100; i++) {
            store.repeating().s3().putObject(put -> put.bucket(bucket).key("a"), RequestBody.fromString("a"));
        }
        Map<String, Double> after = totals(cluster, running, COMMANDS);
        return Collections.max(running, Comparator.comparing(name -> after.get(name) - before.get(name)));
    }

    private static Map<String, Double> totals(ClusterProcesses cluster, List<String> names, String metric)
            throws IOException {
        Map<String, Double> totals = new TreeMap<>();
        for (String name : names) {
            totals.put(name, cluster.values(name, metric).stream().reduce(0.0, Double::sum));
        }
        return totals;
    }
}
