package io.coffer.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.deploy.cli.shared.BackupOptions;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** S3 endpoints as companies have them: with their own authority, temporary keys, regions, and listings that end in their own way. */
final class OtherEndpointsTest {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<Headers> requests = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment = new HashMap<>(Map.of(
            "AWS_ENDPOINT_URL", "http://127.0.0.1:" + server.getAddress().getPort(),
            "AWS_ACCESS_KEY_ID", "key",
            "AWS_SECRET_ACCESS_KEY", "a-long-secret"));

    OtherEndpointsTest() throws IOException {
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void theSessionTokenIsSignedForTheDefaultRegion() throws Exception {
        answer("/b", 200, "");
        environment.putAll(Map.of("AWS_SESSION_TOKEN", "token", "AWS_DEFAULT_REGION", "north"));

        list("b");

        assertThat(requests.getLast().getFirst("x-amz-security-token")).isEqualTo("token");
        assertThat(requests.getLast().getFirst("Authorization")).contains("/north/s3/", "x-amz-security-token");
        environment.put("AWS_REGION", "south");
        list("b");
        assertThat(requests.getLast().getFirst("Authorization")).contains("/south/s3/");
    }

    @Test
    void aListingEndsOnItsLastPageWhateverTokenThatHas() throws Exception {
        String page =
                "<R><Contents><Key>d/a</Key></Contents><IsTruncated>%s</IsTruncated><NextContinuationToken>%s</NextContinuationToken></R>";
        answer("/empty", 200, page.formatted(false, ""));
        answer("/needless", 200, page.formatted(false, "more"));
        answer("/lacking", 200, page.formatted(true, ""));
        answer("/repeated", 200, page.formatted(true, "more"));

        assertThat(list("empty")).containsExactly("a");
        assertThat(list("needless")).containsExactly("a");
        assertThatThrownBy(() -> list("lacking")).hasMessageContaining("how its listing goes on");
        assertThatThrownBy(() -> list("repeated")).hasMessageContaining("how its listing goes on");
    }

    @Test
    void aRedirectNamesTheRegionAndTheEndpoint() {
        answer("/b", 301, "<Error><Code>PermanentRedirect</Code><Endpoint>b.west.example.org</Endpoint></Error>");

        assertThatThrownBy(() -> list("b")).hasMessageContainingAll("301", "region west", "b.west.example.org");
    }

    @Test
    void aPrivateAuthorityIsTrustedOnceItIsNamed(@TempDir Path temp) throws Exception {
        String yaml = "{directories: ['" + temp.resolve("store")
                + "'], s3: {address: '127.0.0.1:0'}, admin: {address: '127.0.0.1:0'}, tls: {enabled: true}}";
        try (CofferServer store = CofferServer.start(
                ConfigLoader.load(ServerConfig.class, new ConfigSource("c.yaml", yaml, Map.of(), Set.of())),
                Map.of("COFFER_ROOT_ACCESS_KEY", "key", "COFFER_ROOT_SECRET_KEY", "a-long-secret"),
                AcceptedLosses.NONE)) {
            environment.put("AWS_ENDPOINT_URL", store.s3().toString());
            assertThatThrownBy(() -> list("none")).hasMessageContaining("--ca-file");

            Path keys = temp.resolve("store/keys");
            Path both = Files.writeString(
                    temp.resolve("both.pem"),
                    Files.readString(keys.resolve("key.pem")) + Files.readString(keys.resolve("certificate.pem")));
            environment.put("AWS_CA_BUNDLE", both.toString());
            assertThatThrownBy(() -> list("none")).hasMessageStartingWith("there is no bucket 'none'");
            assertThat(new BackupOptions().access(environment).authorities()).doesNotContain("PRIVATE KEY");

            environment.put("AWS_CA_BUNDLE", keys.resolve("key.pem").toString());
            assertThatThrownBy(() -> list("none")).hasMessageContaining("holds no certificate");
        }
    }

    private List<String> list(String bucket) throws IOException {
        try (BackupTarget target =
                new BackupPlace("s3://" + bucket, "", new BackupOptions().access(environment)).open()) {
            return target.list("d");
        }
    }

    /** Refuses after some requests, so that an endless listing fails the test. */
    private void answer(String path, int status, String text) {
        server.createContext(path, exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestHeaders());
                byte[] body = text.getBytes(UTF_8);
                exchange.getResponseHeaders().add("x-amz-bucket-region", "west");
                exchange.sendResponseHeaders(requests.size() > 20 ? 403 : status, body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }
}
