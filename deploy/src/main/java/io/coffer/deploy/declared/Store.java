package io.coffer.deploy.declared;

import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.unit.Durations;
import io.coffer.deploy.client.StoreClient;
import io.coffer.gateway.core.error.RequestError;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The store that a file is applied to. An operator's role gives no rights in S3, so an operator works in an account with a key that is made for this
 * run. The key is deleted at the end. If the run is killed, the key expires, and a later run deletes it. Used by one thread.
 */
public final class Store implements AutoCloseable {
    private static final String KEY_DESCRIPTION = "Made for one run that applies declared state";

    /** The life of a key. A younger one may belong to a run that is under way. */
    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final StoreClient.Target target;
    private final Optional<URI> s3;
    private final StoreClient admin;
    private final JsonNode caller;
    private final Map<String, StoreClient> byAccount = new HashMap<>();
    private final List<String> madeKeys = new ArrayList<>();

    /** The findings of the comparison, by the names of their items. */
    private final Map<String, Finding> findings = new HashMap<>();

    /**
     * @param target the admin address and the caller's key
     * @param s3 empty if it is unknown, which suffices for a file without buckets and keys
     */
    public Store(StoreClient.Target target, Optional<URI> s3) throws IOException {
        this.target = target;
        this.s3 = s3;
        this.admin = new StoreClient(target);
        try {
            this.caller = admin.json(require(admin.whoAmI()));
        } catch (IOException e) {
            admin.close();
            throw e;
        }
    }

    public String ownAccount() {
        return caller.path("account").asString("");
    }

    String ownTenant() {
        return caller.path("tenant").asString("");
    }

    /** Compares an item with the store, once. */
    Finding compare(Item item) throws IOException {
        Finding finding = findings.get(item.name());
        if (finding == null) {
            finding = item.comparison().with(this);
            findings.put(item.name(), finding);
        }
        return finding;
    }

    /** Whether the thing was there, with the declared owner, before this run changed anything. */
    boolean exists(Item thing) throws IOException {
        return compare(thing).action() == Plan.Action.NONE;
    }

    /** The document at a path of the admin API; a missing node if there is none. */
    JsonNode find(String path) throws IOException {
        StoreClient.Answer answer = get(path);
        return answer.status() == NOT_FOUND || require(answer).body().length == 0
                ? MissingNode.getInstance()
                : admin.json(answer);
    }

    /** The same, but a missing node also if the caller must not see it. */
    JsonNode findVisible(String path) throws IOException {
        return get(path).status() == FORBIDDEN ? MissingNode.getInstance() : find(path);
    }

    /** Empty if there is no such account. */
    String accountId(String name) throws IOException {
        return (name.equals(ownAccount()) ? caller : find("accounts/" + name))
                .path("accountId")
                .asString("");
    }

    /** Whether something may be at the path, even if the caller must not see it. */
    boolean mayExist(String path) throws IOException {
        StoreClient.Answer answer = get(path);
        return answer.status() != NOT_FOUND
                && (answer.status() == FORBIDDEN || require(answer).isOk());
    }

    private StoreClient.Answer get(String path) throws IOException {
        return admin.api("GET", path, Map.of(), Map.of());
    }

    void send(String method, String path, Map<String, ?> document) throws IOException {
        require(admin.api(method, path, Map.of(), document));
    }

    /** Replaces a document, unless it has changed since it was read with this revision. */
    void replace(String path, Map<String, ?> document, String revision) throws IOException {
        require(admin.api("PUT", path, Map.of(), document, revision));
    }

    StoreClient.Answer post(String path, Map<String, ?> document) throws IOException {
        return admin.api("POST", path, Map.of(), document);
    }

    JsonNode json(StoreClient.Answer answer) throws IOException {
        return admin.json(answer);
    }

    /** The bucket of this name that the account owns, as the admin API lists it; a missing node if there is none. */
    JsonNode bucket(String account, String name) throws IOException {
        if (account.equals(ownAccount()) && !isOperator()) {
            return named(list("own-buckets", Map.of("contains", name)), name);
        }
        JsonNode found = named(list("buckets", Map.of("account", account, "prefix", name)), name);
        // The listed name may begin with that of the tenant.
        return found.isMissingNode()
                        && !find("accounts/" + account)
                                .path("tenant")
                                .asString("")
                                .isEmpty()
                ? named(list("buckets", Map.of("account", account)), name)
                : found;
    }

    private static JsonNode named(List<JsonNode> buckets, String name) {
        return buckets.stream()
                .filter(bucket -> bucket.path("state").asString("ACTIVE").equals("ACTIVE")
                        && !bucket.path("deleting").asBoolean(false))
                .filter(bucket ->
                        bucket.path("name").asString("").replaceFirst(".*:", "").equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private List<JsonNode> list(String path, Map<String, String> parameters) throws IOException {
        List<JsonNode> items = new ArrayList<>();
        Map<String, String> query = new HashMap<>(parameters);
        String after;
        do {
            JsonNode page = admin.json(require(admin.api("GET", path, query, Map.of())));
            page.path("items").forEach(items::add);
            after = page.path("next").asString("");
            query.put("after", after);
        } while (!after.isEmpty());
        return items;
    }

    /** Signs a request with a key, which is the only way to compare a secret. */
    StoreClient.Answer tryKey(String accessKey, String secret) throws IOException {
        try (StoreClient client = new StoreClient(target.withKey(accessKey, secret))) {
            return client.whoAmI();
        }
    }

    private boolean isOperator() {
        return !caller.path("operator").asString("").equals(OperatorRole.NONE.name());
    }

    /** Whether {@link #s3} signs as the account itself, rather than as one of its users. */
    boolean actsAsRoot() {
        return isOperator() || caller.path("user").asString("").isEmpty();
    }

    /** Lets a comparison fail if its change would need the S3 address, and that is unknown. */
    URI requireS3() throws IOException {
        if (s3.isEmpty()) {
            // It is only offered, because behind a tunnel or a proxy that address may lead to another store.
            String own = findVisible("session").path("s3Address").asString("");
            throw new IOException(
                    "give the store's S3 address with --s3" + (own.isEmpty() ? "" : "; the store itself names " + own));
        }
        return s3.get();
    }

    /** A client of the S3 address within an account. */
    StoreClient s3(String account) throws IOException {
        StoreClient client = byAccount.get(account);
        if (client == null) {
            StoreClient.Target own = target.at(requireS3());
            client = new StoreClient(
                    usesOwnKey(account) ? own : withNewKey(own, account, Durations.print(ABANDONED_AFTER)));
            byAccount.put(account, client);
        }
        return client;
    }

    /** Creates or changes a key of an account. A key that expires may not do that, so an operator's key for it lasts only for this call. */
    void changeKey(String account, String method, String call, Map<String, String> query, Object document)
            throws IOException {
        if (usesOwnKey(account)) {
            require(s3(account).sealed(method, call, query, document));
            return;
        }
        if (account.equals(ownAccount())
                && findVisible("session").at("/secondFactor/required").asBoolean(false)) {
            throw new IOException(
                    "while the second factor is required, only the root applies keys of its own account: run this with a key of the root, or use 'coffer admin key create'");
        }
        // The account may have room for only one more key.
        deleteKeys();
        try (StoreClient client = new StoreClient(withNewKey(target.at(requireS3()), account, ""))) {
            require(client.sealed(method, call, query, document));
        }
        deleteKeys();
    }

    private boolean usesOwnKey(String account) {
        return account.equals(ownAccount())
                && (!isOperator() || caller.path("user").asString("").isEmpty());
    }

    /** @param life empty for a key that does not expire */
    private StoreClient.Target withNewKey(StoreClient.Target address, String account, String life) throws IOException {
        for (JsonNode key : list("keys", Map.of("account", account))) {
            if (key.path("description").asString("").equals(KEY_DESCRIPTION)
                    && Instant.parse(key.path("created").asString(""))
                            .plus(ABANDONED_AFTER)
                            .isBefore(target.clock().instant())) {
                madeKeys.add(key.path("accessKey").asString(""));
            }
        }
        JsonNode key = admin.json(require(admin.api(
                "POST",
                "keys",
                Map.of(),
                Map.of("account", account, "description", KEY_DESCRIPTION, "expires", life))));
        madeKeys.add(key.path("accessKey").asString(""));
        return address.withKey(madeKeys.getLast(), key.path("secretKey").asString(""));
    }

    static StoreClient.Answer require(StoreClient.Answer answer) throws IOException {
        if (!answer.isOk()) {
            throw Set.of(RequestError.APPROVAL_REQUIRED.code(), RequestError.SECOND_FACTOR_REQUIRED.code())
                            .contains(answer.code())
                    ? new SafeguardException(answer.reason())
                    : new IOException(answer.reason());
        }
        return answer;
    }

    /** Deletes the keys of this run. Later calls of {@link #s3} create new ones. */
    void deleteKeys() throws IOException {
        byAccount.values().forEach(StoreClient::close);
        byAccount.clear();
        List<String> failures = new ArrayList<>();
        for (String key : madeKeys) {
            // Another run may have deleted an abandoned key already.
            StoreClient.Answer answer = admin.api("DELETE", "keys/" + key, Map.of(), Map.of());
            if (!answer.isOk() && answer.status() != NOT_FOUND) {
                failures.add("the key " + key + " of this run was not deleted. " + answer.reason());
            }
        }
        madeKeys.clear();
        if (!failures.isEmpty()) {
            throw new IOException(String.join("; ", failures));
        }
    }

    @Override
    public void close() throws IOException {
        try (admin) {
            deleteKeys();
        }
    }
}
