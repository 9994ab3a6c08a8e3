package io.coffer.it.event;

import static io.coffer.it.event.EventSetup.bucketFor;
import static io.coffer.it.event.EventSetup.put;
import static io.coffer.it.event.EventSetup.target;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.OwnCluster;
import io.coffer.it.store.Store;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import tools.jackson.databind.JsonNode;

/** Every acknowledged write has its event, in the order of its key, although metaservers, gateways and the target fail in turn. */
@OwnCluster
@Tag(Suite.CLUSTER)
class ClusterEventsIT {
    private final Map<String, List<String>> acknowledged = new ConcurrentHashMap<>();
    private final AtomicInteger writes = new AtomicInteger();
    private volatile boolean stopping;

    @Test
    void noEventIsLostOrOvertaken(@TempDir Path directory) throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.start(directory.resolve("cluster"), 3, 3, 2);
                Webhook hook = new Webhook();
                Store store = cluster.client()) {
            cluster.names("metaserver").forEach(cluster::awaitMember);
            JsonNode target = target(store, Map.of("url", hook.url()));
            List<Thread> writers = new ArrayList<>();
            for (URI gateway : cluster.gateways()) {
                for (int i = 0; i < 2; i++) {
                    String bucket = bucketFor(store, target);
                    store.s3()
                            .putBucketVersioning(put -> put.bucket(bucket)
                                    .versioningConfiguration(versioning -> versioning.status("Enabled")));
                    writers.add(Thread.ofPlatform()
                            .start(() ->
                                    write(new Store(gateway, gateway, store.accessKey(), store.secretKey()), bucket)));
                }
            }
            try {
                for (String victim : Stream.concat(
                                cluster.names("metaserver").stream(), cluster.names("gateway").stream())
                        .toList()) {
                    hook.answer(503);
                    awaitWrites();
                    hook.answer(200);
                    cluster.kill(victim);
                    awaitWrites();
                    cluster.restart(victim);
                    cluster.names("metaserver").forEach(cluster::awaitMember);
                }
            } finally {
                stopping = true;
                for (Thread writer : writers) {
                    writer.join();
                }
            }

            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> {
                        Map<String, List<String>> delivered = hook.records().stream()
                                .collect(Collectors.groupingBy(
                                        record -> record.at("/s3/bucket/name").asString() + "/"
                                                + record.at("/s3/object/key").asString(),
                                        Collectors.mapping(
                                                record -> record.at("/s3/object/versionId")
                                                        .asString(),
                                                Collectors.toList())));
                        acknowledged.forEach((key, versions) ->
                                assertThat(delivered.get(key)).as(key).containsSubsequence(versions));
                    });
        }
    }

    private void awaitWrites() {
        int wanted = writes.get() + 100;
        await().atMost(Webhook.PATIENCE).until(() -> writes.get() >= wanted);
    }

    private void write(Store store, String bucket) {
        try (store) {
            for (int i = 0; !stopping; i++) {
                String key = "key-" + i % 5;
                try {
                    String version = store.s3()
                            .putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString("content"))
                            .versionId();
                    acknowledged
                            .computeIfAbsent(bucket + "/" + key, _ -> new ArrayList<>())
                            .add(version);
                    writes.incrementAndGet();
                } catch (SdkException e) {
                    // The gateway or the leader is down, and the write may or may not have happened.
                }
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
    }
}
