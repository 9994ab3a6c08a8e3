package io.coffer.deploy.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ImageIT} has the real roles, and TLS. */
final class HealthProbeTest {
    private final List<HttpServer> servers = new ArrayList<>();

    @TempDir
    private Path temp;

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void aServerIsHealthyOnlyBetweenItsStartAndItsStop() throws IOException {
        Path file = temp.resolve("status");
        ServiceStatus status = statusIn(file);
        assertThat(HealthProbe.obstacle(file)).contains("no server has written its status to " + file);
        status.reportStart();
        assertThat(HealthProbe.obstacle(file)).contains("starting");
        status.ready("chunks on host:9200 admin on " + role(200, "ready"));
        assertThat(HealthProbe.obstacle(file)).isEmpty();
        status.stopping();
        assertThat(HealthProbe.obstacle(file)).contains("stopping");
    }

    @Test
    void everyRoleThatIsLeftMustBeReady() throws IOException {
        Path file = temp.resolve("status");
        ServiceStatus status = statusIn(file);
        String good = role(200, "ready");
        String bad = role(503, "it waits for its disk");
        status.ready("metadata on host:9100 admin on " + good + "; chunks on host:9200 admin on " + bad);
        assertThat(HealthProbe.obstacle(file)).contains(bad + "/readyz answers 503 it waits for its disk");

        status.changed("metadata on host:9100 admin on " + good);
        assertThat(HealthProbe.obstacle(file)).isEmpty();
        servers.getFirst().stop(0);
        assertThat(HealthProbe.obstacle(file).orElseThrow()).startsWith(good + "/readyz does not answer");
    }

    @Test
    void aServerThatCannotWriteItsStatusGoesOnAndIsNotHealthy() throws IOException {
        Path file = temp.resolve("missing/status");
        statusIn(file).ready("admin on " + role(200, "ready"));
        assertThat(HealthProbe.obstacle(file)).isPresent();
    }

    private static ServiceStatus statusIn(Path file) {
        return new ServiceStatus(new StatusFile(file.toString())::send, () -> 0);
    }

    private String role(int code, String text) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        server.createContext("/readyz", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(code, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        servers.add(server);
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }
}
