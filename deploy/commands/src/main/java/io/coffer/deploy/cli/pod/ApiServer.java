package io.coffer.deploy.cli.pod;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.gateway.core.outbound.PooledClient;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The Kubernetes API, called as the pod's service account. */
final class ApiServer implements AutoCloseable {
    private static final String SERVICE_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_FILE_BYTES = 64 * 1024;

    private final URI address;
    private final String namespace;
    private final String token;
    private final PooledClient http;

    ApiServer(Map<String, String> environment) throws IOException, URISyntaxException {
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        if (host == null) {
            throw new IOException("this command runs only in a pod: KUBERNETES_SERVICE_HOST is not set");
        }
        int port = Integer.parseInt(environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443"));
        FileSystem account = RealFileSystem.at(SERVICE_ACCOUNT);
        this.address = new URI("https", null, host, port, "/api/v1/", null, null);
        this.namespace = read(account, "namespace");
        this.token = read(account, "token");
        this.http = new PooledClient(Trust.ofFile(SERVICE_ACCOUNT + "/ca.crt"), TIMEOUT);
    }

    private static String read(FileSystem directory, String file) throws IOException {
        return new String(directory.readSmall(file, MAX_FILE_BYTES), StandardCharsets.UTF_8).strip();
    }

    String namespace() {
        return namespace;
    }

    /** @param path below {@code /api/v1/} */
    HttpResponse<String> send(String path, HttpRequest.Builder request) throws IOException {
        try {
            return http.send(
                    request.uri(address.resolve(path))
                            .header("Authorization", "Bearer " + token)
                            .build(),
                    HttpResponse.BodyHandlers.ofString(),
                    TIMEOUT);
        } catch (IOException e) {
            throw new IOException("cannot reach the Kubernetes API at " + address.resolve(path) + ": " + e, e);
        }
    }

    /** @param advice the remedy for a refusal */
    static JsonNode parse(HttpResponse<String> answer, String advice) throws IOException {
        if (answer.statusCode() != 200) {
            throw new IOException(
                    "the Kubernetes API answers " + answer.statusCode() + " for " + answer.uri() + "; " + advice);
        }
        return JsonMapper.shared().readTree(answer.body());
    }

    @Override
    public void close() {
        http.close();
    }
}
