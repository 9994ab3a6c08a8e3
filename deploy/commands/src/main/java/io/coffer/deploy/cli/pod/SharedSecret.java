package io.coffer.deploy.cli.pod;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The Kubernetes secret that the pods of one release share. A value is written once and never changed, so all pods agree on it. */
final class SharedSecret {
    private static final int CONFLICT = 409;

    /** The limit of attempts after conflicts. A conflict means that another pod has added values, which happens only a few times. */
    private static final int ATTEMPTS = 10;

    private final ApiServer api;
    private final String path;

    SharedSecret(ApiServer api, String name) {
        this.api = api;
        this.path = "namespaces/" + api.namespace() + "/secrets/" + name;
    }

    /** Stores the values that the secret lacks, in one step, and returns all its values. */
    Map<String, String> addMissing(Map<String, String> wanted) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            ObjectNode secret =
                    (ObjectNode) parse(api.send(path, HttpRequest.newBuilder().GET()));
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
            HttpResponse<String> answer = api.send(
                    path,
                    HttpRequest.newBuilder()
                            .header("Content-Type", "application/json")
                            .PUT(HttpRequest.BodyPublishers.ofString(secret.toString())));
            if (answer.statusCode() != CONFLICT) {
                return values(parse(answer));
            }
        }
        throw new IOException(path + " keeps changing");
    }

    private static Map<String, String> values(JsonNode secret) {
        Map<String, String> values = new HashMap<>();
        for (Map.Entry<String, JsonNode> entry : secret.path("data").properties()) {
            byte[] bytes = Base64.getDecoder().decode(entry.getValue().asString(""));
            values.put(entry.getKey(), new String(bytes, StandardCharsets.UTF_8));
        }
        return values;
    }

    private static JsonNode parse(HttpResponse<String> answer) throws IOException {
        return ApiServer.parse(
                answer, "the secret must exist, and the pod's service account must be allowed to get and update it");
    }
}
