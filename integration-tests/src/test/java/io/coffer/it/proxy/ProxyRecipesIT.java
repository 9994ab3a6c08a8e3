package io.coffer.it.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.identity.Daemon;
import io.coffer.it.identity.TestAuthority;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's configurations of nginx and HAProxy with other addresses. {@code HelmTraefikIT} runs that of the chart. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
final class ProxyRecipesIT {
    private static final String NGINX = "/usr/sbin/nginx";
    private static final String STREAM_MODULE = "/usr/lib/nginx/modules/ngx_stream_module.so";
    private static final String HAPROXY = "/usr/sbin/haproxy";
    private static final String BY_HEADERS = "forwarded: {from: [127.0.0.1]}";
    private static final String BY_PROTOCOL = "proxies: [127.0.0.1]";

    private final TestAuthority authority = new TestAuthority();
    private final int port = Daemon.freePort();

    @TempDir
    private Path temp;

    private Path certificate;

    ProxyRecipesIT() throws Exception {}

    @BeforeEach
    void prepare() throws Exception {
        Daemon.assumeInstalled(STREAM_MODULE, "libnginx-mod-stream");
        Daemon.assumeInstalled(HAPROXY, "haproxy");
        certificate = authority.server("127.0.0.1").write(temp.resolve("server.pem"));
    }

    @Test
    void nginxEndsTlsBeforeS3() throws Exception {
        String recipe = recipe("docs/deploy/hosts.md", "nginx[^\n]*:\n\n(.*?)\n\n");
        try (StoreProcess store = store(BY_HEADERS, false);
                var _ = nginxServer(recipe.replace("store-1:9000", store.s3().getAuthority()))) {
            assertS3Passes("https", "nginx");
        }
    }

    @Test
    void bothBalancersPassTlsThrough() throws Exception {
        try (StoreProcess store = store(BY_PROTOCOL, true)) {
            try (var _ = haproxy(local(recipe("docs/start/recipes.md", "```haproxy(.*?)```"), store))) {
                assertS3Passes("https", "haproxy");
            }
            try (var _ = nginx(local(recipe("docs/start/recipes.md", "```nginx(.*?)```"), store))) {
                assertS3Passes("https", "nginx");
            }
        }
    }

    @Test
    void theHaproxyOfComposeWorksAsItIsAndWhenItEndsTls() throws Exception {
        String withoutDocker =
                recipe("deploy/docker/load-balancer/haproxy.cfg", "(.*)").replaceAll("resolvers docker(\n +.*)*", "");
        try (StoreProcess store = store(BY_PROTOCOL, false)) {
            String recipe = local(withoutDocker, store);
            try (var _ = haproxy(recipe)) {
                assertS3Passes("http", "plain");
            }
            try (var _ = haproxy(recipe.replaceFirst("bind \\S+", "$0 ssl crt " + certificate))) {
                assertS3Passes("https", "secure");
            }
        }
    }

    @Test
    void nginxPassesTheFilesOfTheConsoleButNoMetrics() throws Exception {
        String recipe = recipe("docs/console/README.md", "```nginx(.*?)```");
        try (StoreProcess store = store(BY_HEADERS, false);
                var _ = nginxServer(
                        recipe.replace("127.0.0.1:9001", store.admin().getAuthority()));
                HttpClient browser = HttpClient.newBuilder()
                        .sslContext(authority.context(null))
                        .cookieHandler(new CookieManager())
                        .build()) {
            String pair = "{\"accessKey\":\"%s\",\"secretKey\":\"%s\"}"
                    .formatted(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
            send(browser, console("v1/session").POST(BodyPublishers.ofString(pair)), 200);
            send(browser, console("s3/files").PUT(BodyPublishers.noBody()), 200);
            String file = "s3/files?x-coffer-key=large";
            byte[] body = ProxiedClient.largeBody();
            String value = "x".repeat(2000);
            send(
                    browser,
                    console(file)
                            .header("x-amz-meta-source_id", value)
                            .header("Content-Language", value)
                            .PUT(BodyPublishers.ofByteArray(body)),
                    200);

            HttpResponse<byte[]> stored = send(browser, console(file), 200);
            assertThat(stored.headers().firstValue("x-amz-meta-source_id")).hasValue(value);
            assertThat(stored.body()).isEqualTo(body);
            send(browser, console("metrics"), 404);
        }
    }

    private HttpRequest.Builder console(String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/x/" + path))
                .header("X-Coffer-Session", "cookie");
    }

    private static HttpResponse<byte[]> send(HttpClient browser, HttpRequest.Builder request, int status)
            throws IOException, InterruptedException {
        HttpResponse<byte[]> answer = browser.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        assertThat(answer.statusCode()).as("%s", answer).isEqualTo(status);
        return answer;
    }

    private void assertS3Passes(String scheme, String bucket) throws IOException {
        try (ProxiedClient client = new ProxiedClient(scheme, port)) {
            client.assertEverythingPasses(bucket);
        }
    }

    private static String recipe(String file, String pattern) throws IOException {
        Matcher found = Pattern.compile(pattern, Pattern.DOTALL)
                .matcher(Files.readString(Checkout.directory().resolve(file)));
        assertThat(found.find()).as("a recipe in %s", file).isTrue();
        return found.group(1);
    }

    /** One store stands for all gateways of a balancer. Its health checks get a minute, because the machine may be busy. */
    private String local(String recipe, StoreProcess store) {
        return recipe.replaceAll("(bind :|listen )\\d+", "$1ADDRESS")
                .replaceAll(":?ADDRESS", "127.0.0.1:" + port)
                .replaceAll("\\w+-\\d:9000", store.s3().getAuthority())
                .replace("port 9001", "port " + store.admin().getPort())
                .replace(" inter 1s", " inter 1m");
    }

    private StoreProcess store(String proxies, boolean tls) throws IOException, InterruptedException {
        Path config = Files.writeString(
                temp.resolve("coffer.yaml"),
                "s3: {domains: [%s], %s}\n".formatted(ProxiedClient.DOMAIN, proxies)
                        + (tls ? "tls: {enabled: true, certificate: %1$s, key: %1$s}".formatted(certificate) : ""));
        return StoreProcess.start(List.of(temp.resolve("data")), "--config", config.toString());
    }

    private Daemon haproxy(String configuration) throws IOException {
        Path file = Files.writeString(temp.resolve("haproxy.cfg"), configuration);
        return new Daemon(temp.resolve("haproxy.log"), port, HAPROXY, "-db", "-f", file.toString());
    }

    private Daemon nginxServer(String directives) throws IOException {
        return nginx("""
                http {
                  access_log off;
                  client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
                  server { listen 127.0.0.1:%d ssl; ssl_certificate %2$s; ssl_certificate_key %2$s; %3$s }
                }""".formatted(port, certificate, directives));
    }

    private Daemon nginx(String block) throws IOException {
        Files.writeString(
                temp.resolve("nginx.conf"),
                "load_module " + STREAM_MODULE + "; daemon off; master_process off; pid pid; events {}\n" + block);
        return new Daemon(temp.resolve("nginx.log"), port, NGINX, "-p", temp + "/", "-c", "nginx.conf", "-e", "stderr");
    }
}
