package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of {@code coffer node} processes. */
@OwnCluster
@Tag(Suite.CLUSTER)
class CombinedRolesIT {
    @Test
    void itServesWithoutOneHostAndRestartsAsAWhole(@TempDir Path directory) throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.startNodes(directory, 4, "ec-2+2");
                Store store = cluster.client()) {
            List.of("node-1", "node-2", "node-3").forEach(cluster::awaitMember);
            store.s3().createBucket(create -> create.bucket("combined"));
            KnownObjects objects = new KnownObjects(store, "combined");
            objects.putAroundAStripe(2);

            cluster.kill("node-2");
            objects.checkAll();
            objects.put("small", 100);
            objects.put("large", 3 << 20);

            cluster.kill("node-1");
            CofferCommand.run("cluster", "stop", "--dir=" + directory);
            CofferCommand.run("cluster", "start", "--dir=" + directory);
            assertThat(cluster.status())
                    .extracting(ClusterProcesses.Line::state)
                    .containsOnly("ready")
                    .hasSize(4);
            objects.checkAll();
            objects.put("later", 1 << 20);
            objects.check("later");
        }
    }
}
