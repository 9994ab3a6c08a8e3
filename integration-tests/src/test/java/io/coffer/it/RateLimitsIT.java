package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A limited tenant and its neighbour at three gateways. The test prints each rate, and {@code RateSharesTest} asserts them in simulated time.
 */
@OwnCluster
@Tag(Suite.CLUSTER)
final class RateLimitsIT {
    private static final int BYTES_PER_SECOND = 10_000_000;
    private static final int SECONDS = 10;
    private static final int PART = 1_000_000;
    private static final int SMALL = 50_000;

    private ClusterProcesses cluster;
    private List<Store> gateways;

    @Test
    void aTenantIsHeldToItsLimitsThroughAnyGateways(@TempDir Path directory) throws Exception {
        try (ClusterProcesses started = ClusterProcesses.start(
                        directory, Map.of("COFFER_ADMIN_CONSOLE_METRICS_FROM", "127.0.0.0/8"), 1, 3, 3);
                Store neighbour = started.client()) {
            cluster = started;
            foundTenant();
            limit(neighbour, "{'bytesIn':10000000,'bytesOut':10000000,'lists':50}");
            int total = SECONDS * BYTES_PER_SECOND;

            measure("one huge GET", 1, 1, _ -> assertThat(get(0, "/data/huge")).hasSize(total));
            for (String gateway : cluster.names("gateway")) {
                await().until(() -> cluster.values(gateway, "coffer_rate_limit").size() == 3);
            }
            measure("small GETs, one gateway", 24, total / SMALL, _ -> get(1, "/data/small"));
            assertEveryGatewayKnowsTheUse();
            measure("small GETs, three gateways", 24, total / SMALL, i -> get(i, "/data/small"));
            measure("PUTs, three gateways", 6, total / PART, i -> done(put(i, "part-" + i, PART)));
            measure("listings, three gateways", 24, SECONDS * 50, i -> get(i, "/data?max-keys=1"));
            double counted = 0;
            for (String gateway : cluster.names("gateway")) {
                counted += cluster.sum(gateway, "coffer_rate_used_total");
            }
            assertThat(counted).isEqualTo(4.0 * total + SECONDS * 50);
            cluster.kill(cluster.names("gateway").getLast());
            measure("small GETs after a kill", 24, total / SMALL, i -> get(i % 2, "/data/small"));
            aBackupWithThreeTriesFinishesBesideANeighbour(neighbour);
            gateways.forEach(Store::close);
        }
    }

    private void foundTenant() throws Exception {
        cluster.admin(0, "tenant", "create", "campus");
        cluster.admin(0, "account", "create", "lab", "--tenant", "campus");
        JsonNode key = cluster.admin(0, "key", "create", "--account", "lab");
        gateways = cluster.gateways().stream()
                .map(at -> new Store(
                        at,
                        cluster.admin(0),
                        key.get("accessKey").asString(),
                        key.get("secretKey").asString()))
                .toList();
        done(gateways.getFirst().request("PUT", "/data").send());
        done(put(0, "small", SMALL));
        done(put(0, "huge", SECONDS * BYTES_PER_SECOND));
    }

    /** Returns when the first gateway has the limits. The others follow within a second. */
    private static void limit(Store operator, String limits) {
        done(operator.admin("PUT", "/v1/tenants/campus/rate-limit")
                .body(limits.replace('\'', '"'))
                .send());
    }

    /** They can know it only through their common coordinator. */
    private void assertEveryGatewayKnowsTheUse() {
        for (int i = 0; i < gateways.size(); i++) {
            try (Store operator = new Store(
                    cluster.gateways().get(i), cluster.admin(i), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)) {
                assertThat(operator.admin("GET", "/v1/tenants/campus/rate-limit")
                                .send()
                                .text())
                        .containsPattern("usedBytesOut\":[1-9]");
            }
        }
    }

    /** Sends requests that take {@link #SECONDS} at the limit. */
    private static void measure(String load, int clients, int requests, IntConsumer request) throws Exception {
        long start = System.nanoTime();
        run(clients, requests, request);
        double ofLimit = SECONDS / ((System.nanoTime() - start) / 1e9);
        System.out.printf("RateLimitsIT: %s: %.2f of the limit%n", load, ofLimit);
    }

    private static void run(int clients, int requests, IntConsumer request) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            for (Future<?> sent : threads.invokeAll(IntStream.range(0, requests)
                    .mapToObj(i -> Executors.callable(() -> request.accept(i)))
                    .toList())) {
                sent.get();
            }
        }
    }

    /** More uploads are open than the limit allows in the longest wait, and the client repeats them without a pause. */
    private void aBackupWithThreeTriesFinishesBesideANeighbour(Store neighbour) throws Exception {
        String bucket = neighbour.newBucket();
        limit(neighbour, "{'writes':2}");
        Queue<RawResponse> refusals = new ConcurrentLinkedQueue<>();
        run(64, 64, i -> {
            done(neighbour.request("PUT", "/" + bucket + "/" + i).body("x").send());
            RawResponse answer = put(0, "chunk-" + i, SMALL);
            for (int tries = 1; tries < 3 && answer.status() == 503; tries++) {
                refusals.add(answer);
                answer = put(0, "chunk-" + i, SMALL);
            }
            done(answer);
        });

        assertThat(refusals).isNotEmpty().allSatisfy(refusal -> {
            assertThat(refusal.element("Message")).contains("limit on writes is 2 per second");
            assertThat(Integer.parseInt(refusal.header("Retry-After"))).isPositive();
        });
        assertThat(cluster.sum(cluster.names("gateway").getFirst(), "coffer_rate_used_total"))
                .isEqualTo(64);
    }

    private byte[] get(int gateway, String target) {
        return done(gateways.get(gateway % gateways.size())
                        .request("GET", target)
                        .send())
                .body();
    }

    private RawResponse put(int gateway, String key, int size) {
        return gateways.get(gateway % gateways.size())
                .request("PUT", "/data/" + key)
                .body(new byte[size])
                .send();
    }

    private static RawResponse done(RawResponse answer) {
        assertThat(answer.status()).as(answer::text).isEqualTo(200);
        return answer;
    }
}
