package io.coffer.deploy.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.common.trace.Tracing;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.TracingConfig;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Suite.FEATURES)
class TraceSenderTest {
    @TempDir
    Path directory;

    @Test
    void aCollectorWithAPrivateAuthorityGetsTheCurrentHeaders() throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                TlsIdentity.loadOrMake(RealFileSystem.at(directory.toString()), List.of("127.0.0.1"), Instant.now())
                        .keyManagers(),
                null,
                null);
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        HttpsServer collector = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        collector.setHttpsConfigurator(new HttpsConfigurator(tls));
        collector.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                seen.add(exchange.getRequestHeaders().getFirst("Authorization") + "|"
                        + exchange.getRequestHeaders().getFirst("X-Scope-OrgID"));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        collector.start();
        Path headers =
                Files.writeString(directory.resolve("headers"), "Authorization=Basic%20a+b==\r\nX-Scope-OrgID = lab\n");
        String endpoint = "https://127.0.0.1:" + collector.getAddress().getPort();
        String ca = directory.resolve(TlsIdentity.CERTIFICATE_FILE).toString();
        try {
            try (TraceSender _ =
                    TraceSender.start(new TracingConfig(endpoint, 1, "", headers.toString(), ca, ""), "s", "i")) {
                Tracing.begin("a", null).end();
                assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo("Basic a+b==|lab");
                Files.writeString(headers, "Authorization=Bearer new");
                Tracing.begin("b", null).end();
                assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo("Bearer new|null");
            }
            try (TraceSender _ =
                    TraceSender.start(new TracingConfig(endpoint, 1, "Authorization=a", "", "", ""), "s", "i")) {
                Tracing.begin("c", null).end();
            }
            assertThat(seen).as("without the authority").isEmpty();
        } finally {
            collector.stop(0);
        }
    }

    @Test
    void aMissingFileStopsTheStart() {
        TracingConfig config = new TracingConfig("http://127.0.0.1:1", 1, "", directory + "/absent", "", "");
        assertThatThrownBy(() -> TraceSender.start(config, "s", "i")).hasMessageContaining("absent cannot be read");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Authorization: Bearer hush",
                "hush==",
                "a=hush%0Ab",
                "a=hush%",
                "a=hushü",
                "Host=hush",
                "a=hush\u00a0"
            })
    void aWrongHeaderIsRefusedWithoutItsValue(String headers) {
        String yaml = "tracing: {headers: '" + headers + "'}";
        assertThatThrownBy(() ->
                        ConfigLoader.load(GatewayConfig.class, new ConfigSource("test", yaml, Map.of(), Set.of())))
                .hasMessageMatching("(?s).*(headers must|the value has).*")
                .hasMessageNotContaining("hush");
    }
}
