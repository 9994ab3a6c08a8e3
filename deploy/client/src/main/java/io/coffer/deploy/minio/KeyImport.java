package io.coffer.deploy.minio;

import io.coffer.deploy.client.StoreClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Imports service accounts with their ids and secrets. */
final class KeyImport {
    private static final String KEY = "service account";
    private static final String NEVER = "1970-01-01T00:00:00Z";

    /** The document that means "this key has no policy of its own" in the admin protocol. */
    private static final Map<String, String> NO_POLICY = Map.of("Version", "");

    private final StoreClient store;
    private final Set<String> users;
    private final String minioRoot;
    private final ImportReport report;

    /** A cache of the keys of {@link #listedOwner}. */
    private Set<String> listedKeys = Set.of();

    private @Nullable String listedOwner;

    /** @param users the users that were imported */
    KeyImport(StoreClient store, Set<String> users, String minioRoot, ImportReport report) {
        this.store = store;
        this.users = users;
        this.minioRoot = minioRoot;
        this.report = report;
    }

    void run(MinioExport export) throws IOException {
        List<Map.Entry<String, JsonNode>> keys =
                new ArrayList<>(export.entries(MinioExport.SERVICE_ACCOUNTS).entrySet());
        // In this order a repeated import lists the keys of each owner once.
        keys.sort(Comparator.comparing(key -> key.getValue().path("parent").asString("")));
        for (Map.Entry<String, JsonNode> key : keys) {
            take(key.getKey(), key.getValue());
        }
    }

    private void take(String id, JsonNode key) throws IOException {
        String parent = key.path("parent").asString("");
        boolean ofRoot = !users.contains(parent) && !minioRoot.isEmpty() && parent.equals(minioRoot);
        if (!ofRoot && !users.contains(parent)) {
            report.left(
                    KEY,
                    id,
                    "Its owner " + parent + " is not among the users that were taken."
                            + " If that is MinIO's root user, name it with --minio-root.");
            return;
        }
        String secret = key.path("secretKey").asString("");
        if (secret.isEmpty()) {
            report.left(KEY, id, "The export has no secret for it.");
            return;
        }
        ExportedPolicy policy = ExportedPolicy.ofIdentity(
                key.hasNonNull("sessionPolicy") ? key.path("sessionPolicy") : NullNode.getInstance());
        if (policy.isRefused(report, KEY, id)) {
            return;
        }
        Settings settings = new Settings(
                key.path("name").asString(""),
                key.path("description").asString(""),
                key.hasNonNull("sessionPolicy") ? policy.document() : NO_POLICY,
                key.hasNonNull("expiration") ? key.path("expiration").asString("") : NEVER);
        boolean enabled = !key.path("status").asString("").equals("off");
        // A key cannot be created disabled. So such a key gets its secret only in the call that disables it.
        StoreClient.Answer answer = create(id, ofRoot ? "" : parent, enabled ? secret : "", settings);
        boolean exists = answer.code().equals("XMinioIAMServiceAccountNotAllowed") && isOf(id, ofRoot ? "" : parent);
        if (exists || (answer.isOk() && !enabled)) {
            answer = update(id, secret, enabled, settings);
        }
        if (report.note(KEY, id, answer)) {
            policy.describe(report, KEY, id);
        }
    }

    private record Settings(String name, String description, Object policy, String expiration) {}

    private StoreClient.Answer create(String id, String owner, String secret, Settings settings) throws IOException {
        Map<String, Object> body = new HashMap<>();
        body.put("targetUser", owner);
        body.put("accessKey", id);
        body.put("secretKey", secret);
        body.put("name", settings.name);
        body.put("description", settings.description);
        body.put("policy", settings.policy);
        body.put("expiration", settings.expiration);
        return store.sealed("PUT", "add-service-account", Map.of(), body);
    }

    /** Whether the key with this id is one that an earlier run made for this owner, rather than somebody else's. */
    private boolean isOf(String id, String owner) throws IOException {
        if (!owner.equals(listedOwner)) {
            StoreClient.Answer answer = store.admin("GET", "list-service-accounts", Map.of("user", owner));
            listedKeys = answer.isOk() ? Set.copyOf(store.unseal(answer).findValuesAsString("accessKey")) : Set.of();
            listedOwner = owner;
        }
        return listedKeys.contains(id);
    }

    private StoreClient.Answer update(String id, String secret, boolean enabled, Settings settings) throws IOException {
        Map<String, Object> body = new HashMap<>();
        body.put("newSecretKey", secret);
        body.put("newStatus", enabled ? "on" : "off");
        body.put("newName", settings.name);
        body.put("newDescription", settings.description);
        body.put("newPolicy", settings.policy);
        body.put("newExpiration", settings.expiration);
        return store.sealed("POST", "update-service-account", Map.of("accessKey", id), body);
    }
}
