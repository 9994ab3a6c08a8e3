package io.coffer.deploy.declared;

import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.unit.Durations;
import io.coffer.deploy.client.Answers;
import io.coffer.deploy.client.StoreClient;
import io.coffer.gateway.api.admin.account.AccountJson.ListedAccount;
import io.coffer.gateway.api.admin.key.KeyJson.CreatedKey;
import io.coffer.gateway.api.admin.key.KeyJson.ListedKey;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.api.admin.session.SessionOperations.BrowserSession;
import io.coffer.gateway.api.admin.storage.BucketJson.ListedBucket;
import io.coffer.gateway.api.admin.storage.OwnBuckets.OwnBucket;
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

/**
 * The store that a file is applied to. An operator's role gives no rights in S3, so an operator works in an account with a key that is made for this
 * run. The key is deleted at the end. If the run is killed, the key expires, and a later run deletes it. Used by one thread.
 */
public final class Store implements AutoCloseable {
    private static final String KEY_DESCRIPTION = "Made for one run that applies declared state";

    /** The lifetime of a run's key. A younger key may belong to a run that is still under way. */
    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final StoreClient.Target target;
    private final Optional<URI> s3;
    private final StoreClient admin;
    private final Sender caller;
    private final Map<String, StoreClient> byAccount = new HashMap<>();
    private final List<String> madeKeys = new ArrayList<>();

    /** The findings of the comparison, by the names of their items. */
    private final Map<String, Finding> findings = new HashMap<>();

    /** @param name the name in the admin API, which may begin with that of the tenant */
    record Bucket(String name, String protection) {}

    /** A page of a list, before its items are read as records. */
    private record RawPage(List<JsonNode> items, String next) {}

    /**
     * @param target the admin address and the caller's key
     * @param s3 empty if it is unknown, which suffices for a file without buckets and keys
     */
    public Store(StoreClient.Target target, Optional<URI> s3) throws IOException {
        this.target = target;
        this.s3 = s3;
        this.admin = new StoreClient(target);
        try {
            this.caller = read(Sender.class, admin.whoAmI());
        } catch (IOException e) {
            admin.close();
            throw e;
        }
    }

    public String ownAccount() {
        return caller.account();
    }

    String ownTenant() {
        return caller.tenant();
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

    /** The document at a path of the admin API, if there is one. */
    <T extends Record> Optional<T> find(Class<T> type, String path) throws IOException {
        StoreClient.Answer answer = get(path);
        return answer.status() == NOT_FOUND || require(answer).body().length == 0
                ? Optional.empty()
                : Optional.of(read(type, answer));
    }

    /** Like {@link #find}, but also empty if the caller must not see the document. */
    <T extends Record> Optional<T> findVisible(Class<T> type, String path) throws IOException {
        return get(path).status() == FORBIDDEN ? Optional.empty() : find(type, path);
    }

    /** The id of the named account; empty if there is no such account. */
    String accountId(String name) throws IOException {
        return name.equals(ownAccount())
                ? caller.accountId()
                : account(name).map(ListedAccount::accountId).orElse("");
    }

    Optional<ListedAccount> account(String name) throws IOException {
        return find(ListedAccount.class, "accounts/" + name);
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

    /** Reads a successful answer as the record of its route, and throws for any other. */
    <T extends Record> T read(Class<T> type, StoreClient.Answer answer) throws IOException {
        return read(type, admin.json(require(answer)));
    }

    private static <T extends Record> T read(Class<T> type, JsonNode document) throws IOException {
        try {
            return Answers.read(type, document);
        } catch (Answers.Unreadable e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The bucket of this name that the account owns, unless it is being deleted. */
    Optional<Bucket> bucket(String account, String name) throws IOException {
        if (account.equals(ownAccount()) && !isOperator()) {
            return list(OwnBucket.class, "own-buckets", Map.of("contains", name)).stream()
                    .filter(bucket -> !bucket.deleting() && isNamed(bucket.name(), name))
                    .findFirst()
                    .map(bucket -> new Bucket(bucket.name(), bucket.protection()));
        }
        Optional<Bucket> found = listedBucket(name, Map.of("account", account, "prefix", name));
        // The listed name may begin with that of the tenant.
        return found.isEmpty()
                        && account(account)
                                .filter(owner -> !owner.tenant().isEmpty())
                                .isPresent()
                ? listedBucket(name, Map.of("account", account))
                : found;
    }

    private Optional<Bucket> listedBucket(String name, Map<String, String> parameters) throws IOException {
        return list(ListedBucket.class, "buckets", parameters).stream()
                .filter(bucket -> bucket.state().equals("ACTIVE") && isNamed(bucket.name(), name))
                .findFirst()
                .map(bucket -> new Bucket(bucket.name(), bucket.protection()));
    }

    private static boolean isNamed(String listedName, String name) {
        return listedName.replaceFirst(".*:", "").equals(name);
    }

    private <T extends Record> List<T> list(Class<T> type, String path, Map<String, String> parameters)
            throws IOException {
        List<T> items = new ArrayList<>();
        Map<String, String> query = new HashMap<>(parameters);
        RawPage page;
        do {
            page = read(RawPage.class, admin.api("GET", path, query, Map.of()));
            for (JsonNode item : page.items()) {
                items.add(read(type, item));
            }
            query.put("after", page.next());
        } while (!page.next().isEmpty());
        return items;
    }

    /** Signs a request with a key, which is the only way to compare a secret. */
    StoreClient.Answer tryKey(String accessKey, String secret) throws IOException {
        try (StoreClient client = new StoreClient(target.withKey(accessKey, secret))) {
            return client.whoAmI();
        }
    }

    private boolean isOperator() {
        return caller.operator() != OperatorRole.NONE;
    }

    /** Whether {@link #s3} signs as the account itself, rather than as one of its users. */
    boolean actsAsRoot() {
        return isOperator() || caller.user().isEmpty();
    }

    /** Returns the S3 address, or throws if it is unknown. Comparisons call this so that a run fails before it changes anything. */
    URI requireS3() throws IOException {
        if (s3.isEmpty()) {
            // The store's own address is only suggested, because behind a tunnel or a proxy it may lead elsewhere.
            String own = findVisible(BrowserSession.class, "session")
                    .map(BrowserSession::s3Address)
                    .orElse("");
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
                && findVisible(BrowserSession.class, "session")
                        .filter(session -> session.secondFactor().required())
                        .isPresent()) {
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
        return account.equals(ownAccount()) && (!isOperator() || caller.user().isEmpty());
    }

    /** @param life empty for a key that does not expire */
    private StoreClient.Target withNewKey(StoreClient.Target address, String account, String life) throws IOException {
        for (ListedKey key : list(ListedKey.class, "keys", Map.of("account", account))) {
            if (key.description().equals(KEY_DESCRIPTION)
                    && Instant.parse(key.created())
                            .plus(ABANDONED_AFTER)
                            .isBefore(target.clock().instant())) {
                madeKeys.add(key.accessKey());
            }
        }
        CreatedKey key = read(
                CreatedKey.class,
                post("keys", Map.of("account", account, "description", KEY_DESCRIPTION, "expires", life)));
        madeKeys.add(key.accessKey());
        return address.withKey(key.accessKey(), key.secretKey());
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
