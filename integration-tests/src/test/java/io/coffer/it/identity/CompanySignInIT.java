package io.coffer.it.identity;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.console.Chromium;
import io.coffer.it.console.Console;
import io.coffer.rules.Checkout;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The console at {@code https://host/x/}, behind the manual's nginx block, with OpenLDAP and a real OpenID provider. */
@OwnStore
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Suite.CONSOLE)
final class CompanySignInIT {
    private static final String NGINX = "/usr/sbin/nginx";

    @AutoClose
    private final Chromium chromium = new Chromium();

    private final TestAuthority authority = new TestAuthority();
    private final String ldap = "ldaps://127.0.0.1:" + Daemon.freePort();
    private final int providerPort = Daemon.freePort();
    private final int proxyPort = Daemon.freePort();
    private final String address = "https://127.0.0.1:" + proxyPort + "/x/";

    @AutoClose
    private StoreProcess store;

    @AutoClose
    private Daemon proxy;

    private Path temp;
    private Path certificate;

    CompanySignInIT() throws Exception {}

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        Daemon.assumeInstalled(NGINX, "nginx");
        temp = directory;
        certificate = authority.server("127.0.0.1").write(temp.resolve("server.pem"));
        Path config = Files.writeString(temp.resolve("coffer.yaml"), """
                s3: {forwarded: {from: [127.0.0.1]}}
                admin: {console: {s3-url: "https://s3.example.com"}}
                federation:
                  openid:
                    - name: company
                      issuer: "%2$s"
                      client-ids: [console]
                      ca-file: %1$s
                      account: root
                      name-claim: email
                      policies: [AmazonS3FullAccess]
                      console: {client-id: console, client-secret-file: %3$s, scopes: [openid], label: Example}
                  ldap: {urls: ["%4$s"], ca-file: %1$s, account: root, bind-dn: "%5$s", bind-password: %6$s, user-base: "%7$s"}
                """.formatted(
                        authority.write(temp.resolve("authority.pem")),
                        Glewlwyd.issuer(providerPort),
                        Files.writeString(temp.resolve("secret"), "client-secret\n"),
                        ldap,
                        Slapd.ADMIN,
                        Slapd.ADMIN_PASSWORD,
                        Slapd.PEOPLE));
        store = StoreProcess.start(List.of(temp.resolve("data")), "--config", config.toString());
        String locations = Files.readString(Checkout.directory().resolve("docs/console/README.md"))
                .replaceFirst("(?s).*?```nginx(.*?)```.*", "$1")
                .replace("http://127.0.0.1:9001", store.admin().toString());
        Path nginx =
                Files.writeString(temp.resolve("nginx.conf"), """
                daemon off; master_process off; pid %1$s/pid; events {}
                http {
                  access_log off;
                  client_body_temp_path %1$s/t; proxy_temp_path %1$s/t; fastcgi_temp_path %1$s/t; uwsgi_temp_path %1$s/t; scgi_temp_path %1$s/t;
                  server { listen 127.0.0.1:%2$d ssl; ssl_certificate %3$s; ssl_certificate_key %3$s; %4$s }
                }""".formatted(temp, proxyPort, certificate, locations));
        proxy = new Daemon(temp.resolve("nginx.log"), proxyPort, NGINX, "-e", "stderr", "-c", nginx.toString());
    }

    private Console open() {
        return chromium.open(URI.create(address), options -> options.setIgnoreHTTPSErrors(true));
    }

    private APIResponse call(Console console, String method, String path, String body) {
        RequestOptions options = RequestOptions.create().setMethod(method).setHeader("X-Coffer-Session", "cookie");
        return console.page().request().fetch(address + path, body.isEmpty() ? options : options.setData(body));
    }

    @Test
    void aPersonOfTheDirectorySignsIn() throws Exception {
        try (Slapd slapd = new Slapd(temp.resolve("slapd"));
                Console console = open()) {
            slapd.start(ldap, certificate);
            slapd.addPerson("ann", "pässword 1+");
            console.go("/buckets").field("User").fill("ann");
            console.find(AriaRole.TEXTBOX, "Password").fill("wrong");
            console.button("Sign in").click();
            assertThat(console.text("The name or the password is wrong")).isVisible();
            console.assertAccessible();
            console.find(AriaRole.TEXTBOX, "Password").fill("pässword 1+");
            console.button("Sign in").click();
            assertThat(console.button("Signed in as ann@root")).isVisible();
            assertThat(call(console, "GET", "v1/session", "").text())
                    .contains("user/federated/ann", "https://s3.example.com");
            assertThatAnotherSessionIsRefused(console);
        }
    }

    /** Replaces the cookie without the console's help, as a page at another port of the host can. */
    private void assertThatAnotherSessionIsRefused(Console console) {
        console.page().navigate("about:blank");
        String pair = "{\"accessKey\":\"%s\",\"secretKey\":\"%s\"}"
                .formatted(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
        assertThat(call(console, "POST", "v1/session", pair)).isOK();
        assertThat(console.go("/buckets").button("Continue with Example")).isVisible();
    }

    @Test
    void aPersonSignsInAtTheProviderAndAgainWithoutLosingThePage() throws Exception {
        try (Console console = open()) {
            console.go("/keys").button("Continue with Example").click();
            assertThat(console.text("IDPCommunicationError")).isVisible();
            try (Glewlwyd provider =
                    new Glewlwyd(temp.resolve("glewlwyd"), providerPort, certificate, authority.context(null))) {
                provider.serve();
                provider.addWebClient("console", "client-secret", address);
                provider.addPerson("cid", "Cid");
                Page page = console.page();
                provider.logIn(page.context(), "cid", "console");
                String again = "{\"provider\":\"company\",\"redirectUri\":\"" + address + "\"}";
                await().pollInSameThread()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> call(console, "POST", "v1/session/openid", again)
                                .ok());

                console.button("Continue with Example").click();
                assertThat(console.button("Signed in as cid@example.org@root")).isVisible();
                assertThat(page.url()).startsWith(address + "#/keys");
                assertThat(call(console, "PUT", "s3/of-cid", "").status()).isEqualTo(200);

                page.evaluate("window.unsaved = 'kept'");
                call(console, "DELETE", "v1/session", "");
                console.link("Buckets").click();
                console.button("Continue with Example").click();
                assertThat(console.link("of-cid")).isVisible();
                assertThat(page.evaluate("window.unsaved")).isEqualTo("kept");
                assertThatAnotherSessionIsRefused(console);
            }
        }
    }

    @Test
    void theProxyHidesTheMetricsAndItsSchemeCounts() {
        try (Console console = open().signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)) {
            assertThat(console.page().context().cookies())
                    .singleElement()
                    .matches(cookie -> cookie.secure && cookie.name.startsWith("__Host-"));
            for (String path : List.of("metrics", "%6detrics", "/metrics?x")) {
                assertThat(call(console, "GET", path, "").status()).as(path).isEqualTo(404);
            }
            call(console, "PUT", "s3/guarded", "");
            String onlyHttps = """
                    {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject", "Resource": "arn:aws:s3:::guarded/*",
                     "Condition": {"Bool": {"aws:SecureTransport": "false"}}}}""";
            assertThat(call(console, "PUT", "s3/guarded?policy", onlyHttps).ok())
                    .isTrue();
            assertThat(call(console, "PUT", "s3/guarded?x-coffer-key=a%2F..%2F%2Fb", "x".repeat(2 << 20))
                            .status())
                    .isEqualTo(200);
            assertThat(call(console, "GET", "s3/guarded", "").text()).contains("<Key>a/..//b</Key>");
        }
    }
}
