package io.coffer.deploy.declared;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.metadata.account.AccessKey;
import io.coffer.deploy.client.StoreClient;
import io.coffer.gateway.api.admin.identity.EntityJson.ShownUser;
import io.coffer.gateway.api.admin.key.KeyJson.ListedKey;
import io.coffer.gateway.core.json.JsonReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The items of the keys and passwords of one account. Only MinIO's admin protocol creates a key with a chosen id and secret. */
final class CredentialItems {
    private static final Pattern ACCESS_KEY = Pattern.compile("[A-Za-z0-9_+.@-]{3,128}");
    private static final Pattern SECRET = Pattern.compile("\\P{Cntrl}{8,128}");

    /**
     * The policy with which a key is created. MinIO's protocol would widen a declared policy to MinIO's meaning, so the
     * key starts without rights, and the admin API then sets its policy.
     */
    private static final JsonNode NO_RIGHTS = JsonReader.checkedTree(
            "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\"Deny\",\"Action\":\"*\",\"Resource\":\"*\"}]}");

    private final Items items;
    private final String account;
    private final Secrets secrets;
    private final Predicate<Item> mayReplaceSecret;

    CredentialItems(Items items, String account, Secrets secrets, Predicate<Item> mayReplaceSecret) {
        this.items = items;
        this.account = account;
        this.secrets = secrets;
        this.mayReplaceSecret = mayReplaceSecret;
    }

    void add(Declaration.Account declared) {
        declared.keys().forEach(key -> addKey(key, "", items.declared(Items.account(account))));
        for (Declaration.User user : declared.users()) {
            List<Item> owner = items.declared(Items.entity("user", account, user.name()));
            secrets.read(user.password(), user.passwordVariable(), user.passwordFile())
                    .ifPresent(password -> addPassword(owner.getFirst(), user.name(), password));
            user.keys().forEach(key -> addKey(key, user.name(), owner));
        }
    }

    /** Adds the item that sets a password only if the user has none, because people change their passwords. */
    private void addPassword(Item owner, String user, String password) {
        String path = "accounts/" + account + "/users/" + user;
        items.add(owner.part(
                "password",
                "",
                store -> store.exists(owner)
                                && store.find(ShownUser.class, path)
                                        .filter(ShownUser::hasPassword)
                                        .isPresent()
                        ? Finding.SAME
                        : Finding.create(() -> store.send("PUT", path + "/password", Map.of("password", password)))));
    }

    /** @param user empty for a key of the account itself */
    private void addKey(Declaration.Key key, String user, List<Item> owner) {
        String id = secrets.read(key.accessKey(), key.accessKeyVariable(), key.accessKeyFile())
                .orElseThrow();
        String secret = secrets.read(key.secret(), key.secretVariable(), key.secretFile())
                .orElseThrow();
        String holder = user.isEmpty() ? Items.account(account) : Items.entity("user", account, user);
        checkArgument(
                ACCESS_KEY.matcher(id).matches(),
                "an access key of %s is not 3 to 128 letters, digits and _+.@-",
                holder);
        checkArgument(!id.equals(user), "the access key %s must differ from the name of its user", id);
        checkArgument(
                SECRET.matcher(secret).matches(), "the secret of key %s is not one line of 8 to 128 characters", id);

        Map<String, Object> fields = new HashMap<>(Map.of(
                "targetUser",
                user,
                "accessKey",
                id,
                "secretKey",
                secret,
                "description",
                key.description().orElse("")));
        key.policy().ifPresent(_ -> fields.put("policy", NO_RIGHTS));
        Item item = items.add(Item.thing("key " + id, owner, store -> {
            // A caller that cannot see other accounts learns only at the creation that an id is taken.
            Optional<ListedKey> present = store.findVisible(ListedKey.class, "keys/" + id);
            if (present.isPresent()) {
                return compareOwner(store, present.get(), user);
            }
            store.requireS3();
            return user.isEmpty() && !store.actsAsRoot()
                    ? Finding.conflict("only the account itself or an operator may create a key of the account")
                    : Finding.set(
                            "",
                            "for " + holder,
                            () -> store.changeKey(account, "PUT", "add-service-account", Map.of(), fields));
        }));
        items.add(new Item(
                "secret of " + item.name(),
                secret,
                Item.Secrecy.WHOLLY,
                List.of(item),
                store -> store.exists(item) ? compareSecret(store, item, id, secret) : Finding.SAME));
        key.policy()
                .map(JsonReader::checkedTree)
                .ifPresent(policy -> items.add(item.part("policy", policy.toString(), store -> {
                    Optional<JsonNode> present = store.exists(item)
                            ? store.find(ListedKey.class, "keys/" + id).map(ListedKey::policy)
                            : Optional.empty();
                    return present.equals(Optional.of(policy))
                            ? Finding.SAME
                            : Finding.set(
                                    present.filter(JsonNode::isObject)
                                            .map(JsonNode::toString)
                                            .orElse(""),
                                    policy.toString(),
                                    () -> store.send("PATCH", "keys/" + id, Map.of("policy", policy)));
                })));
    }

    private Finding compareOwner(Store store, ListedKey key, String user) throws IOException {
        if (key.description().equals(AccessKey.ROOT_KEY)) {
            return Finding.conflict("this is the key that the store is started with");
        }
        return key.accountId().equals(store.accountId(account)) && key.user().equalsIgnoreCase(user)
                ? Finding.SAME
                : Finding.conflict("the access key belongs to somebody else");
    }

    private Finding compareSecret(Store store, Item key, String id, String secret) throws IOException {
        StoreClient.Answer answer = store.tryKey(id, secret);
        if (answer.isOk()) {
            return Finding.SAME;
        }
        if (!answer.code().equals("SignatureDoesNotMatch")) {
            return Finding.skip("it cannot be compared, because the key is refused. " + answer.reason());
        }
        if (!mayReplaceSecret.test(key)) {
            return Finding.conflict(
                    "the key has another secret; 'coffer admin apply FILE --replace-secrets' replaces it");
        }
        store.requireS3();
        return Finding.set(
                "the present secret",
                "the declared secret",
                () -> store.changeKey(
                        account,
                        "POST",
                        "update-service-account",
                        Map.of("accessKey", id),
                        Map.of("newSecretKey", secret)));
    }
}
