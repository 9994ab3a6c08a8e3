package io.coffer.it.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that read logs as JSON can read every line that a server logs. */
@OwnStore
@Tag(Suite.FEATURES)
class JsonLogsIT {
    @TempDir
    private Path temp;

    /** OpenTelemetry complains about a collector that refuses its spans, by the JDK's logging. */
    @Test
    void whatLibrariesSayIsJsonToo() throws Exception {
        HttpServer collector = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        collector.createContext("/", exchange -> {
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        collector.start();
        Map<String, String> environment = Map.of(
                // Tests have another configuration of logs on their class path.
                "COFFER_JAVA_OPTS",
                CofferCommand.SHORT_LIVED + " -Dlogback.configurationFile=logback.xml",
                "COFFER_LOG_FORMAT",
                "json",
                "COFFER_TRACING_ENDPOINT",
                "http://127.0.0.1:" + collector.getAddress().getPort(),
                "COFFER_TRACING_SAMPLE",
                "1");
        try (StoreProcess store = StoreProcess.start(List.of(temp.resolve("store")), environment);
                HttpClient client = HttpClient.newHttpClient()) {
            client.send(HttpRequest.newBuilder(store.s3()).build(), HttpResponse.BodyHandlers.discarding());
            Awaitility.await("OpenTelemetry's complaint")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> store.output().contains("404"));
            store.stop();
            assertThat(store.output().lines())
                    .filteredOn(line -> !line.startsWith("ready: "))
                    .isNotEmpty()
                    .allMatch(line -> line.startsWith("{\"") && line.endsWith("}"));
        } finally {
            collector.stop(0);
        }
    }
}
