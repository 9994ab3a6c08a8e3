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
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The Kubernetes secret that the pods of one release share. A value is written once and never changed, so all pods agree on it. */
final class SharedSecret implements AutoCloseable {
    private static final String SERVICE_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_FILE_BYTES = 64 * 1024;
    private static final int CONFLICT = 409;

    /** A conflict means that another pod has added values, which happens only a few times. */
    private static final int ATTEMPTS = 10;

    private final URI address;
    private final String token;
    private final PooledClient http;

    /** Reaches the API server as the pod's service account. */
    SharedSecret(String name, Map<String, String> environment) throws IOException, URISyntaxException {
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        if (host == null) {
            throw new IOException("this command runs only in a pod: KUBERNETES_SERVICE_HOST is not set");
        }
        int port = Integer.parseInt(environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443"));
        FileSystem account = RealFileSystem.at(SERVICE_ACCOUNT);
        String path = "/api/v1/namespaces/" + read(account, "namespace") + "/secrets/" + name;
        this.address = new URI("https", null, host, port, path, null, null);
        this.token = read(account, "token");
        this.http = new PooledClient(Trust.ofFile(SERVICE_ACCOUNT + "/ca.crt"), TIMEOUT);
    }

    private static String read(FileSystem directory, String file) throws IOException {
        return new String(directory.readSmall(file, MAX_FILE_BYTES), StandardCharsets.UTF_8).strip();
    }

    /** Stores the values that the secret lacks, in one step, and returns all its values. */
    Map<String, String> addMissing(Map<String, String> wanted) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            ObjectNode secret = (ObjectNode) parse(send(HttpRequest.newBuilder().GET()));
            Map<String, String> stored = values(secret);
            if (stored.keySet().containsAll(wanted.keySet())) {
                return stored;
            }
            wanted.forEach((key, value) -> {
                if (!stored.containsKey(key)) {
                    secret.withObjectProperty("data")
                            .put(key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)));
                }
            });
            // The document has the resource version that was read, so the server refuses it after any other change.
            HttpResponse<String> answer = send(HttpRequest.newBuilder()
                    .header("Content-Type", "application/json")
                    .PUT(HttpRequest.BodyPublishers.ofString(secret.toString())));
            if (answer.statusCode() != CONFLICT) {
                return values(parse(answer));
            }
        }
        throw new IOException(address + " keeps changing");
    }

    private static Map<String, String> values(JsonNode secret) {
        Map<String, String> values = new HashMap<>();
        for (Map.Entry<String, JsonNode> entry : secret.path("data").properties()) {
            byte[] bytes = Base64.getDecoder().decode(entry.getValue().asString(""));
            values.put(entry.getKey(), new String(bytes, StandardCharsets.UTF_8));
        }
        return values;
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
        try {
            return http.send(
                    request.uri(address)
                            .header("Authorization", "Bearer " + token)
                            .build(),
                    HttpResponse.BodyHandlers.ofString(),
                    TIMEOUT);
        } catch (IOException e) {
            throw new IOException("cannot reach the Kubernetes API at " + address + ": " + e, e);
        }
    }

    private JsonNode parse(HttpResponse<String> answer) throws IOException {
        if (answer.statusCode() != 200) {
            throw new IOException("the Kubernetes API answers " + answer.statusCode() + " for " + address
                    + "; the secret must exist, and the pod's service account must be allowed to get and update it");
        }
        return JsonMapper.shared().readTree(answer.body());
    }

    @Override
    public void close() {
        http.close();
    }
}
