package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.Part;
import tools.jackson.databind.JsonNode;

/** Writers race at a tenant's quota through three gateways, into buckets of all groups, while a gateway and a metaserver are killed. */
@OwnCluster
@Tag(Suite.CLUSTER)
class QuotaRaceIT {
    private static final int WRITERS = 64;
    private static final int LIMIT = 6_000_000;
    private static final int SEED_BYTES = 5_000;
    private static final List<String> BUCKETS = List.of("race-0", "race-1", "race-2");
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final AtomicInteger written = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final AtomicBoolean stopping = new AtomicBoolean();

    @Test
    void theQuotaHoldsAndItsUseEqualsARecount(@TempDir Path directory) throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.start(directory, 3, 3, 3)) {
            cluster.names("metaserver").forEach(cluster::awaitMember);
            cluster.admin(0, "tenant", "create", "campus");
            cluster.admin(0, "account", "create", "lab", "--tenant", "campus");
            JsonNode key = cluster.admin(0, "key", "create", "--account", "lab");
            List<Store> gateways = cluster.gateways().stream()
                    .map(at -> new Store(
                            at,
                            cluster.admin(0),
                            key.get("accessKey").asString(),
                            key.get("secretKey").asString()))
                    .toList();
            Store first = gateways.getFirst();
            for (String bucket : BUCKETS) {
                first.s3().createBucket(create -> create.bucket(bucket));
                assertThat(put(first, bucket + "/seed", SEED_BYTES).status()).isEqualTo(200);
            }
            first.s3()
                    .putBucketVersioning(put -> put.bucket(BUCKETS.getLast())
                            .versioningConfiguration(versioning -> versioning.status("Enabled")));
            cluster.admin(0, "quota", "set", "--tenant", "campus", "--bytes", "6MB");

            race(cluster, gateways);

            long used = cluster.admin(0, "quota", "show", "--tenant", "campus")
                    .get("usedBytes")
                    .asLong();
            assertThat(used)
                    .isEqualTo(BUCKETS.stream()
                            .mapToLong(bucket -> recount(first, bucket))
                            .sum())
                    .isLessThanOrEqualTo(LIMIT);
            assertThat(put(first, "race-0/rest", (int) (LIMIT - used)).status()).isEqualTo(200);
            assertThat(put(gateways.get(1), "race-1/more", 1).code()).isEqualTo("QuotaExceeded");
            assertThat(first.request("DELETE", "/race-0/seed").send().status()).isEqualTo(204);
            assertThat(put(gateways.get(1), "race-1/more", SEED_BYTES).status()).isEqualTo(200);
            gateways.forEach(Store::close);
        }
    }

    private void race(ClusterProcesses cluster, List<Store> gateways) throws Exception {
        List<Future<?>> writers = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i < WRITERS; i++) {
                    int number = i;
                    writers.add(threads.submit(() -> keepWriting(gateways.get(number % gateways.size()), number)));
                }
                await().atMost(PATIENCE).until(() -> written.get() > 100);
                cluster.kill(cluster.names("gateway").getLast());
                cluster.kill(cluster.systemLeader());
                int before = refused.get();
                await().atMost(PATIENCE).until(() -> refused.get() > before + 5 * WRITERS);
            } finally {
                stopping.set(true);
            }
        }
        for (Future<?> writer : writers) {
            writer.get();
        }
    }

    private void keepWriting(Store gateway, int number) {
        Random random = new Random(number);
        for (int n = 0; !stopping.get(); n++) {
            RawResponse answer;
            try {
                answer = write(gateway, BUCKETS.get(random.nextInt(BUCKETS.size())), number + "-" + n, random);
            } catch (UncheckedIOException gatewayWasKilled) {
                return;
            }
            if (answer.status() < 300) {
                written.incrementAndGet();
            } else if (answer.status() != 503) {
                assertThat(answer.code()).as(answer.text()).isEqualTo("QuotaExceeded");
                refused.incrementAndGet();
            }
        }
    }

    private static RawResponse write(Store gateway, String bucket, String key, Random random) {
        String target = bucket + "/" + key;
        int size = random.nextInt(1, 20_000);
        return switch (random.nextInt(6)) {
            case 0 -> put(gateway, target, size);
            case 1 -> gateway.form(bucket, key).file("f", new byte[size]).send();
            case 2 ->
                gateway.request("PUT", "/" + target)
                        .header("x-amz-copy-source", "race-0/seed")
                        .send();
            case 3 ->
                gateway.request("PUT", "/" + target + "?compose")
                        .body("<ComposeRequest><Component><Name>seed</Name></Component></ComposeRequest>")
                        .send();
            case 4 -> {
                RawResponse begun = put(gateway, target, 10);
                yield begun.status() != 200
                        ? begun
                        : gateway.request("PUT", "/" + target)
                                .header("x-amz-write-offset-bytes", "10")
                                .body(new byte[size])
                                .send();
            }
            default -> {
                RawResponse begun =
                        gateway.request("POST", "/" + target + "?uploads").send();
                if (begun.status() != 200) {
                    yield begun;
                }
                String part = target + "?partNumber=1&uploadId=" + begun.element("UploadId");
                yield random.nextBoolean()
                        ? put(gateway, part, size)
                        : gateway.request("PUT", "/" + part)
                                .header("x-amz-copy-source", "race-0/seed")
                                .send();
            }
        };
    }

    private static RawResponse put(Store gateway, String target, int size) {
        return gateway.request("PUT", "/" + target).body(new byte[size]).send();
    }

    private static long recount(Store gateway, String bucket) {
        long bytes = gateway.s3().listObjectVersionsPaginator(list -> list.bucket(bucket)).versions().stream()
                .mapToLong(ObjectVersion::size)
                .sum();
        for (MultipartUpload upload : gateway.s3()
                .listMultipartUploadsPaginator(list -> list.bucket(bucket))
                .uploads()) {
            bytes +=
                    gateway
                            .s3()
                            .listParts(list ->
                                    list.bucket(bucket).key(upload.key()).uploadId(upload.uploadId()))
                            .parts()
                            .stream()
                            .mapToLong(Part::size)
                            .sum();
        }
        return bytes;
    }
}
