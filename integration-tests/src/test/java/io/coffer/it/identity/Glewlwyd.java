package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.RequestOptions;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Map;
import java.util.UUID;
import javax.net.ssl.SSLContext;

/** Glewlwyd, a real OpenID provider, with a database of its own, over HTTPS. */
final class Glewlwyd implements AutoCloseable {
    private static final String PROGRAM = "/usr/bin/glewlwyd";
    private static final String SQLITE = "/usr/bin/sqlite3";
    private static final String SCHEMA = "/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3";

    private final Daemon daemon;
    private final String api;
    private final SSLContext tls;
    private final HttpClient admin;

    /** @param certificate a PEM file that also holds the key */
    Glewlwyd(Path directory, int port, Path certificate, SSLContext tls) throws Exception {
        Daemon.assumeInstalled(PROGRAM, "glewlwyd");
        Daemon.assumeInstalled(SQLITE, "sqlite3");
        Path database = Files.createDirectories(directory).resolve("database");
        Process schema = new ProcessBuilder(SQLITE, database.toString(), "PRAGMA synchronous = OFF", ".read " + SCHEMA)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("schema.log").toFile())
                .start();
        assertThat(schema.waitFor()).isZero();
        Path config = Files.writeString(directory.resolve("config"), """
                port = %1$d
                bind_address = "127.0.0.1"
                external_url = "https://127.0.0.1:%1$d"
                use_secure_connection = true
                secure_connection_key_file = "%2$s"
                secure_connection_pem_file = "%2$s"
                api_prefix = "api"
                login_url = "login.html"
                log_mode = "console"
                log_level = "INFO"
                session_key = "SESSION"
                admin_scope = "g_admin"
                profile_scope = "g_profile"
                hash_algorithm = "SHA512"
                user_module_path = "/usr/lib/glewlwyd/user"
                client_module_path = "/usr/lib/glewlwyd/client"
                user_auth_scheme_module_path = "/usr/lib/glewlwyd/scheme"
                plugin_module_path = "/usr/lib/glewlwyd/plugin"
                database = { type = "sqlite3"; path = "%3$s"; };
                """.formatted(port, certificate, database));
        this.api = "https://127.0.0.1:" + port + "/api";
        this.tls = tls;
        this.admin = browser();
        this.daemon = new Daemon(directory.resolve("log"), port, PROGRAM, "-c", config.toString());
    }

    static String issuer(int port) {
        return "https://127.0.0.1:" + port + "/api/oidc";
    }

    /** Turns OpenID Connect on, for these clients. */
    void serve(String... clients) throws Exception {
        // The schema creates this administrator.
        logIn(admin, "admin", "password");
        send(admin, "POST", "/mod/plugin/", plugin());
        for (String client : clients) {
            send(admin, "POST", "/client/", """
                    {"client_id": "%s", "confidential": false, "enabled": true, "redirect_uri": ["%s/back"],
                     "authorization_type": ["id_token"], "scope": []}""".formatted(client, api));
        }
    }

    /** Adds a confidential client that must use authorisation codes. */
    void addWebClient(String client, String secret, String redirectUri) throws Exception {
        send(admin, "POST", "/client/", """
                {"client_id": "%s", "confidential": true, "password": "%s", "enabled": true, "redirect_uri": ["%s"],
                 "token_endpoint_auth_method": ["client_secret_basic"], "authorization_type": ["code"], "scope": []}""".formatted(client, secret, redirectUri));
    }

    /** Does for a browser what the provider's login page would, which this installation lacks: it logs in, consents and continues. */
    void logIn(BrowserContext browser, String login, String client) {
        browser.request()
                .post(
                        api + "/auth/",
                        RequestOptions.create().setData(Map.of("username", login, "password", login + "-password")));
        browser.request()
                .put(api + "/auth/grant/" + client, RequestOptions.create().setData(Map.of("scope", "openid")));
        browser.route(
                url -> url.startsWith(api + "/oidc/auth?"),
                route -> route.resume(
                        new Route.ResumeOptions().setUrl(route.request().url() + "&g_continue")));
    }

    /** Signs with a new key from now on, and publishes no other. */
    void rotateKey() throws Exception {
        send(admin, "PUT", "/mod/plugin/oidc", plugin());
        send(admin, "PUT", "/mod/plugin/oidc/reset", "{}");
    }

    private String plugin() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair keys = generator.generateKeyPair();
        return """
                {"module": "oidc", "name": "oidc", "display_name": "OpenID Connect", "parameters": {
                  "iss": "%s/oidc", "jwt-type": "rsa", "jwt-key-size": "256", "key": "%s", "cert": "%s", "jwks-show": true,
                  "access-token-duration": 300, "refresh-token-duration": 600, "code-duration": 600, "refresh-token-rolling": false,
                  "pkce-allowed": true, "allow-non-oidc": false, "auth-type-code-enabled": true, "auth-type-id-token-enabled": true,
                  "auth-type-token-enabled": false, "auth-type-none-enabled": false, "auth-type-password-enabled": false,
                  "auth-type-client-enabled": false, "auth-type-refresh-enabled": false, "subject-type": "public",
                  "name-claim": "mandatory", "email-claim": "mandatory", "scope": []}}""".formatted(
                api,
                TestAuthority.pem("PRIVATE KEY", keys.getPrivate().getEncoded()).replace("\n", "\\n"),
                TestAuthority.pem("PUBLIC KEY", keys.getPublic().getEncoded()).replace("\n", "\\n"));
    }

    /** Its tokens have the claim {@code email}, which is the name at example.org, and the claim {@code name}. */
    void addPerson(String login, String name) throws Exception {
        send(admin, "POST", "/user/", """
                {"username": "%1$s", "password": "%1$s-password", "name": "%2$s", "email": "%1$s@example.org", "enabled": true,
                 "scope": ["openid"]}""".formatted(login, name));
    }

    /** Logs in as a browser does, and returns the ID token, which lasts five minutes. */
    String token(String login, String client) throws Exception {
        try (HttpClient browser = browser()) {
            logIn(browser, login, login + "-password");
            send(browser, "PUT", "/auth/grant/" + client, "{\"scope\": \"openid\"}");
            String query = "response_type=id_token&scope=openid&g_continue&client_id=%s&nonce=%s&redirect_uri=%s/back"
                    .formatted(client, UUID.randomUUID(), api);
            String location = send(browser, "GET", "/oidc/auth?" + query, "")
                    .headers()
                    .firstValue("Location")
                    .orElseThrow();
            assertThat(location).contains("id_token=");
            return location.replaceFirst(".*id_token=([^&]*).*", "$1");
        }
    }

    private HttpClient browser() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .cookieHandler(new CookieManager())
                .build();
    }

    private void logIn(HttpClient browser, String login, String password) throws Exception {
        send(browser, "POST", "/auth/", "{\"username\": \"%s\", \"password\": \"%s\"}".formatted(login, password));
    }

    private HttpResponse<String> send(HttpClient browser, String method, String path, String json)
            throws IOException, InterruptedException {
        HttpResponse<String> response = browser.send(
                HttpRequest.newBuilder(URI.create(api + path))
                        .header("Content-Type", json.isEmpty() ? "text/plain" : "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(json))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(path + " " + response.body()).isLessThan(400);
        return response;
    }

    @Override
    public void close() {
        admin.shutdownNow();
        daemon.close();
    }
}
