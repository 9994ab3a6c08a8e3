package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.console.Nginx;
import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares the monthly reports of a cluster with the log of an nginx in front of its two gateways. */
@OwnCluster
@Tag(Suite.CLUSTER)
class UsageProxyIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int MIB = 1 << 20;

    /** A gateway cannot see how much of a cut download was still in the buffers of the sockets. */
    private static final int BUFFERED = 16 * MIB;

    private static final String PUBLIC = """
    {"Statement":{"Effect":"Allow","Principal":"*","Action":["s3:GetObject","s3:PutObject"],"Resource":"arn:aws:s3:::whole/*"}}""";

    private final YearMonth first = YearMonth.now(ZoneOffset.UTC);
    private final YearMonth second = first.plusMonths(1);
    private final Random random = new Random(1);

    @TempDir
    Path directory;

    private Duration clockError;
    private Store client;

    private record Counts(long requests, long bytesIn, long bytesOut) {
        Counts plus(Counts other) {
            return new Counts(requests + other.requests, bytesIn + other.bytesIn, bytesOut + other.bytesOut);
        }
    }

    @Test
    void theReportsOfTwoMonthsAgreeWithTheProxy() throws Exception {
        try (ClusterProcesses cluster = startAt(Duration.ofMinutes(-30));
                Nginx proxy = proxy(cluster, first);
                Store _ = connect(cluster, proxy)) {
            Stream.of("/whole", "/cut", "/killed").forEach(bucket -> send(client.request("PUT", bucket)));
            send(client.request("DELETE", "/whole?publicAccessBlock"));
            send(client.request("PUT", "/whole?policy").document(PUBLIC));
            send(client.request("PUT", "/cut/large").body(new byte[4 * BUFFERED]));
            await().atMost(PATIENCE)
                    .until(() -> row(first, "cut").path("storedBytes").asLong(0) > 0);
            transfer();
            cluster.stop();
        }
        try (ClusterProcesses cluster = startAt(Duration.ofMinutes(1));
                Nginx proxy = proxy(cluster, second);
                Store _ = connect(cluster, proxy)) {
            cluster.names("metaserver").forEach(cluster::awaitMember);
            cutTransfers();
            transfer();
            cluster.kill(cluster.systemLeader());
            awaitAgreement(second, "whole");
            killAGateway(cluster);
            transfer();
            awaitAgreement(second, "whole");
            assertThat(reported(first, "whole")).isEqualTo(logged(first, "whole"));
            assertThat(row(first, "cut").get("byteHours").valueStream().map(JsonNode::asLong))
                    .containsExactly(4L * BUFFERED);
        }
    }

    /** Starts the cluster with all clocks at a distance from the turn of the month. */
    private ClusterProcesses startAt(Duration distance) throws Exception {
        clockError = Duration.between(
                        Instant.now(), second.atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC))
                .plus(distance);
        return ClusterProcesses.start(
                directory.resolve("cluster"),
                Map.of("COFFER_JAVA_OPTS", "-Dcoffer.clock-error-millis=" + clockError.toMillis()),
                3,
                3,
                2);
    }

    private Nginx proxy(ClusterProcesses cluster, YearMonth month) throws IOException {
        return new Nginx(
                directory.resolve(month.toString()),
                "/",
                cluster.gateways(),
                "access_log bodies.log bodies; client_max_body_size 0; proxy_buffering off; proxy_request_buffering off;");
    }

    private Store connect(ClusterProcesses cluster, Nginx proxy) {
        client = new Store(proxy.address(), cluster.admin(0), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
        return client;
    }

    private void transfer() {
        for (int i = 0; i < 5; i++) {
            byte[] body = new byte[random.nextInt(100, 300 << (3 * i))];
            send(client.request("PUT", "/whole/put").body(body));
            send(client.form("whole", "form").anonymous().file("f", body).request());
            send(client.request("GET", "/whole/put"));
            send(client.request("GET", "/whole/put").anonymous().header("Range", "bytes=10-59"));
            send(client.request("HEAD", "/whole/put"));
            send(client.request("PUT", "/whole/copy").header("x-amz-copy-source", "whole/put"));
            send(client.request("GET", "/whole?list-type=2"));
            send(client.request("DELETE", "/whole/copy"));
            for (String method : List.of("GET", "HEAD")) {
                assertThat(client.request(method, "/whole/missing")
                                .clockError(clockError)
                                .send()
                                .status())
                        .isEqualTo(404);
            }
        }
    }

    private void cutTransfers() throws IOException {
        client.request("GET", "/cut/large").clockError(clockError).send(answer -> answer.readNBytes(3 * MIB));
        // The connection stays open until the report shows the bytes, which proves that they count while they flow.
        client.request("PUT", "/cut/half")
                .clockError(clockError)
                .withoutContentLength()
                .header("Content-Length", Integer.toString(10 * MIB))
                .body(new byte[5 * MIB])
                .send(_ -> await().atMost(PATIENCE)
                        .until(() -> reported(second, "cut"), counts -> counts.bytesIn() > 4 * MIB));
        await().atMost(PATIENCE).untilAsserted(() -> {
            Counts proxy = logged(second, "cut");
            Counts report = reported(second, "cut");
            assertThat(report.requests()).isEqualTo(proxy.requests()).isEqualTo(2);
            assertThat(report.bytesIn()).isEqualTo(5 * MIB).isBetween(proxy.bytesIn() - 1000, proxy.bytesIn());
            assertThat(report.bytesOut()).isBetween(proxy.bytesOut(), proxy.bytesOut() + BUFFERED);
        });
        System.out.printf("cut transfers: proxy %s, report %s%n", logged(second, "cut"), reported(second, "cut"));
    }

    /** Only the killed gateway's half of the last ten uploads may be missing. */
    private void killAGateway(ClusterProcesses cluster) throws Exception {
        Runnable upload = () -> IntStream.range(0, 10)
                .forEach(_ -> send(client.request("PUT", "/killed/k").body("x")));
        upload.run();
        awaitAgreement(second, "killed");
        upload.run();
        String gateway = cluster.names("gateway").getLast();
        cluster.kill(gateway);
        cluster.restart(gateway);
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(reported(second, "killed").bytesIn()).isBetween(15L, 20L));
    }

    private void awaitAgreement(YearMonth month, String bucket) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(reported(month, bucket)).isEqualTo(logged(month, bucket)));
    }

    private RawResponse send(RawRequest request) {
        RawResponse answer = request.clockError(clockError).send();
        assertThat(answer.status()).as(answer::text).isLessThan(300);
        return answer;
    }

    private JsonNode row(YearMonth month, String bucket) {
        String target = "/v1/usage/report?bucket=%s&from=%s-01&to=%s-01".formatted(bucket, month, month.plusMonths(1));
        return JsonMapper.shared()
                .readTree(send(client.admin("GET", target)).text())
                .at("/items/0");
    }

    private Counts reported(YearMonth month, String bucket) {
        JsonNode row = row(month, bucket);
        return new Counts(
                Stream.of("reads", "writes", "lists", "deletes")
                        .mapToLong(name -> row.path(name).asLong(0))
                        .sum(),
                row.path("bytesIn").asLong(0),
                row.path("bytesOut").asLong(0));
    }

    /** The creation of a bucket counts for its account, and a copy also as a read. For a cut upload nginx knows only the length with the headers. */
    private Counts logged(YearMonth month, String bucket) throws IOException {
        return Files.readAllLines(directory.resolve(month + "/bodies.log")).stream()
                .filter(line -> !line.startsWith("PUT /" + bucket + " 00 "))
                .map(line -> line.split(" "))
                .filter(fields -> fields[1].startsWith("/" + bucket))
                .map(fields -> new Counts(
                        (fields[0] + fields[1]).equals("PUT/whole/copy") ? 2 : 1,
                        Math.min(Long.parseLong(fields[2]), Long.parseLong(fields[3])),
                        Long.parseLong(fields[4])))
                .reduce(new Counts(0, 0, 0), Counts::plus);
    }
}
