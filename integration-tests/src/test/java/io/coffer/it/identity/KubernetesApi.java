package io.coffer.it.identity;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A real Kubernetes API server on etcd, without controllers or nodes. */
public final class KubernetesApi implements AutoCloseable {
    /** The file in its directory that has the certificate of its authority. */
    public static final String AUTHORITY = "authority.pem";

    private static final String ADMIN_TOKEN = "token-of-the-test";
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Path directory;
    private final URI url;
    private final HttpClient http;
    private final Daemon etcd;
    private final Daemon server;

    /** @param address the address of this machine at which it listens */
    public KubernetesApi(Path directory, String address) throws Exception {
        TestAuthority authority = new TestAuthority();
        int etcdPort = Daemon.freePort();
        int port = Daemon.freePort();
        this.directory = directory;
        this.url = URI.create("https://" + address + ":" + port);
        this.http = HttpClient.newBuilder().sslContext(authority.context(null)).build();
        authority.write(directory.resolve(AUTHORITY));
        Path certificate = authority.server(address).write(directory.resolve("server.pem"));
        Path signing = authority.server(address).write(directory.resolve("signing.pem"));
        Path tokens = Files.writeString(directory.resolve("tokens"), ADMIN_TOKEN + ",admin,1,system:masters\n");
        this.etcd = new Daemon(
                directory.resolve("etcd.log"),
                etcdPort,
                "etcd",
                "--data-dir=" + directory.resolve("etcd"),
                "--listen-client-urls=http://127.0.0.1:" + etcdPort,
                "--advertise-client-urls=http://127.0.0.1:" + etcdPort,
                "--listen-peer-urls=http://127.0.0.1:" + Daemon.freePort());
        try {
            this.server = new Daemon(
                    directory.resolve("api.log"),
                    address,
                    port,
                    "kube-apiserver",
                    "--etcd-servers=http://127.0.0.1:" + etcdPort,
                    "--bind-address=" + address,
                    "--advertise-address=" + address,
                    "--endpoint-reconciler-type=none",
                    "--secure-port=" + port,
                    "--tls-cert-file=" + certificate,
                    "--tls-private-key-file=" + certificate,
                    "--token-auth-file=" + tokens,
                    "--authorization-mode=RBAC",
                    "--service-account-issuer=" + url,
                    "--service-account-jwks-uri=" + url + "/openid/v1/jwks",
                    "--service-account-key-file=" + signing,
                    "--service-account-signing-key-file=" + signing);
        } catch (IOException | RuntimeException e) {
            etcd.close();
            throw e;
        }
    }

    /** Skips the test unless the servers and these further programs are on the PATH. */
    public static void assumeInstalled(String... more) {
        Stream.concat(Stream.of("etcd", "kube-apiserver"), Stream.of(more))
                .forEach(program -> assumeTrue(
                        Stream.of(String.valueOf(System.getenv("PATH")).split(File.pathSeparator))
                                .anyMatch(path -> Files.isExecutable(Path.of(path, program))),
                        program + " is not on the PATH"));
    }

    public URI url() {
        return url;
    }

    public Path authority() {
        return directory.resolve(AUTHORITY);
    }

    /** Writes the administrator's configuration for clients. */
    public Path kubeconfig() throws IOException {
        return Files.writeString(directory.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
                users: [{name: test, user: {token: %s}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                current-context: test
                """.formatted(url, authority(), ADMIN_TOKEN));
    }

    /** @param audiences a JSON array, which is empty for the API server itself */
    public String token(String namespace, String account, String audiences) {
        String path = "/api/v1/namespaces/" + namespace + "/serviceaccounts/" + account + "/token";
        return create(path, "{\"spec\": {\"audiences\": " + audiences + "}}")
                .at("/status/token")
                .asString();
    }

    /** The server takes connections before it has made its namespaces and roles, so the request is repeated. */
    public JsonNode create(String path, String body) {
        return await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> send("POST", path, body), _ -> true);
    }

    public JsonNode get(String path) throws IOException, InterruptedException {
        return send("GET", path, "");
    }

    /** @throws IOException with the server's answer if it refuses the request */
    public JsonNode send(String method, String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(url.resolve(path))
                .header("Authorization", "Bearer " + ADMIN_TOKEN)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() / 100 != 2) {
            throw new IOException(method + " " + path + ": " + answer.body());
        }
        return JsonMapper.shared().readTree(answer.body());
    }

    @Override
    public void close() {
        http.shutdownNow();
        server.close();
        etcd.close();
    }
}
