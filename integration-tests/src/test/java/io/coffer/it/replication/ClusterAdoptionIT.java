package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.admin;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.OwnCluster;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An adoption in a cluster whose gateways cache the bucket. */
@OwnCluster
@Tag(Suite.CLUSTER)
class ClusterAdoptionIT {
    /** A cache or the background copy may be quick by chance. */
    private static final int ATTEMPTS = 8;

    @Test
    void everyGatewayServesTheOldObjectsOnceTheStartHasReturned(@TempDir Path directory) throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.start(directory.resolve("cluster"), 1, 1, 2);
                Store first = cluster.client();
                Store second = new Store(
                        cluster.gateways().getLast(), cluster.admin(1), first.accessKey(), first.secretKey())) {
            String old = first.newBucket();
            put(first, old, "report", "from before the move");
            String source = remote(first, first) + "/" + old;
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                String bucket = first.newBucket();
                String object = "/" + bucket + "/report";
                assertThat(second.request("GET", object).send().code()).isEqualTo("NoSuchKey");
                admin(first, "PUT", "buckets/" + bucket + "/adoption", Map.of("source", source, "oneWay", true));
                assertThat(second.request("GET", object).send().text()).isEqualTo("from before the move");
            }
        }
    }
}
