package io.coffer.gateway.api.admin.storage;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.encryption.GroupRewrap;
import io.coffer.common.metadata.encryption.KeyRewrap;
import io.coffer.common.metadata.encryption.KeyUsers;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.feature.rewrap.KeyRewraps;
import io.coffer.gateway.store.kms.BuiltInKey;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.KeyStoreException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The key store in the admin interface. No key leaves it. Thread-safe. */
public final class MasterKeyOperations {
    private static final int ID_LENGTH = 36;

    /** Users of a key: whoever may read or write the objects, signed or not. */
    private static final String ANYBODY = "anybody";

    private static final String EVERY_ACCOUNT = "every-account";

    private final KeyStore keys;
    private final KeyRewraps rewraps;
    private final AdminScopeCheck reach;

    MasterKeyOperations(AdminScopeCheck reach, KeyStore keys, KeyRewraps rewraps) {
        this.keys = keys;
        this.rewraps = rewraps;
        this.reach = reach;
    }

    /** A key, without what it is. */
    public record ListedMasterKey(
            String keyId,
            String arn,
            String alias,
            String description,
            boolean enabled,
            String created,
            int versions,

            @Meaning("From the first version that data needs to the newest.")
            String dataVersions,

            String rootKey,

            @Meaning("Names of accounts with commas between them, every-account, or anybody.")
            String users,

            @Meaning("The revision of its users.") String revision) {
        static ListedMasterKey of(MasterKey key, Map<AccountId, String> names) {
            return new ListedMasterKey(
                    key.id().toString(),
                    key.arn(),
                    key.alias(),
                    key.description(),
                    key.enabled(),
                    Times.text(key.createdMillis()),
                    key.newest().number(),
                    key.neededFrom() + ".." + key.newest().number(),
                    String.join(
                            " ",
                            key.versions().stream()
                                    .map(MasterKey.Version::root)
                                    .distinct()
                                    .toList()),
                    users(key, names),
                    revisionOf(key.users()));
        }

        private static String users(MasterKey key, Map<AccountId, String> names) {
            return switch (key.users().scope()) {
                case ANYBODY -> ANYBODY;
                case EVERY_ACCOUNT -> EVERY_ACCOUNT;
                case NAMED ->
                    accounts(key)
                            .distinct()
                            .map(id -> names.getOrDefault(id, id.value()))
                            .sorted()
                            .collect(Collectors.joining(","));
            };
        }
    }

    /** How far it is that data keys are wrapped anew; of the pass that runs over each group, or was its last. */
    public record Rewrap(
            String keyId,
            int toVersion,
            @Meaning("running, done or stopped.") String state,
            String reason,
            String begun,
            String changed,
            int groups,
            int groupsDone,
            int pass,
            long scanned,
            long rows,
            long rewrapped,
            long left,
            @Meaning("The node that does the work.") String driver) {
        static Rewrap of(KeyRewrap rewrap) {
            List<GroupRewrap> groups = rewrap.groups();
            return new Rewrap(
                    rewrap.key().toString(),
                    rewrap.below(),
                    rewrap.state().name().toLowerCase(Locale.ROOT),
                    rewrap.reason(),
                    Times.text(rewrap.begunMillis()),
                    Times.text(rewrap.changedMillis()),
                    groups.size(),
                    (int) groups.stream().filter(GroupRewrap::clean).count(),
                    groups.stream().mapToInt(GroupRewrap::pass).max().orElse(0),
                    groups.stream().mapToLong(GroupRewrap::scanned).sum(),
                    groups.stream().mapToLong(GroupRewrap::rows).sum(),
                    rewrap.renewed(),
                    groups.stream().mapToLong(GroupRewrap::left).sum(),
                    rewrap.driver() == null ? "" : rewrap.driver().toString());
        }
    }

    /** How many versions of keys were wrapped anew. */
    record Rewrapped(int versions) {}

    record MasterKeys(
            List<ListedMasterKey> items,
            @Nullable String next,

            @Meaning("Whether the answering node can create keys. A metaserver cannot.")
            boolean hasRootKey,

            @Meaning("Whether an operator has set it. The store otherwise uses its built-in key.")
            boolean rootKeyConfigured,

            @Meaning("Whether another encryption key than the node's current one still wraps a key.")
            boolean needsRewrap) {}

    MasterKeys list(AdminRequest request) throws RefusedException, RequestException {
        List<MasterKey> all = keys.keys();
        Map<AccountId, String> known = reach.names(request, all.stream().flatMap(MasterKeyOperations::accounts));
        return new MasterKeys(
                all.stream().map(key -> ListedMasterKey.of(key, known)).toList(),
                null,
                keys.isOffered(),
                keys.hasGivenKey(),
                all.stream().anyMatch(keys.takeover()::needsRewrap));
    }

    private static Stream<AccountId> accounts(MasterKey key) {
        return Stream.concat(Stream.of(key.account()), key.users().accounts().stream());
    }

    ListedMasterKey create(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String alias = request.optional("alias");
        String description = request.optional("description");
        String named = request.optional("account");
        AccountId account = named.isEmpty()
                ? request.caller().account().id()
                : reach.account(request, named).id();
        return told(request, () -> keys.create(account, alias, description));
    }

    /** Replaces those whom a key serves beside its own account. */
    ListedMasterKey share(AdminRequest request) throws AdminException, RefusedException, RequestException {
        UUID id = id(request);
        KeyUsers users = users(request, request.optional("users"));
        ExpectedRevision expected = request.expectedRevision();
        for (MasterKey key : keys.keys()) {
            if (key.id().equals(id) && !BuiltInKey.isInternal(key)) {
                expected.require(revisionOf(key.users()));
                if (!users.includes(key.users())) {
                    protect(request, key);
                }
            }
        }
        boolean mayWithdraw = request.check().isProtected();
        Predicate<KeyUsers> replaces =
                stored -> expected.matches(revisionOf(stored)) && (mayWithdraw || users.includes(stored));
        ListedMasterKey changed = told(request, () -> keys.setUsers(id, users, replaces));
        if (!changed.revision().equals(revisionOf(users))) {
            expected.require(changed.revision());
        }
        return changed;
    }

    private static String revisionOf(KeyUsers users) {
        Stream<String> accounts =
                users.accounts().stream().map(AccountId::value).sorted();
        return Revisions.of(
                Stream.concat(Stream.of(users.scope().name()), accounts).toList());
    }

    private KeyUsers users(AdminRequest request, String text)
            throws AdminException, RefusedException, RequestException {
        if (text.equals(ANYBODY)) {
            return KeyUsers.ANYBODY;
        }
        if (text.equals(EVERY_ACCOUNT)) {
            return KeyUsers.EVERY_ACCOUNT;
        }
        Set<AccountId> named = new HashSet<>();
        for (String account : text.split(",", -1)) {
            if (!account.isBlank()) {
                named.add(reach.account(request, account.strip()).id());
            }
        }
        return new KeyUsers(KeyUsers.Scope.NAMED, named);
    }

    ListedMasterKey rotate(AdminRequest request) throws AdminException, RefusedException, RequestException {
        UUID id = id(request);
        return told(request, () -> keys.rotate(id));
    }

    void enable(AdminRequest request) throws AdminException, RefusedException, RequestException {
        UUID id = id(request);
        told(request, () -> keys.setEnabled(id, true));
    }

    void disable(AdminRequest request) throws AdminException, RefusedException, RequestException {
        UUID id = id(request);
        for (MasterKey key : keys.keys()) {
            if (key.id().equals(id) && !BuiltInKey.isOne(key)) {
                if (!key.enabled()) {
                    return;
                }
                protect(request, key);
            }
        }
        told(request, () -> keys.setEnabled(id, false));
    }

    private static void protect(AdminRequest request, MasterKey key) throws RequestException {
        request.protect(Act.DISABLE_MASTER_KEY, "master key " + (key.alias().isEmpty() ? key.id() : key.alias()));
    }

    Rewrap rewrapData(AdminRequest request) throws AdminException, RequestException {
        try {
            return Rewrap.of(rewraps.begin(id(request)));
        } catch (KeyStoreException e) {
            throw refused(e);
        }
    }

    Page<Rewrap> rewraps(AdminRequest request) throws RequestException {
        return Page.all(rewraps.all().stream().map(Rewrap::of).toList());
    }

    Rewrapped rewrap(AdminRequest request) throws AdminException, RequestException {
        try {
            return new Rewrapped(keys.takeover().rewrap());
        } catch (KeyStoreException e) {
            throw refused(e);
        }
    }

    private static UUID id(AdminRequest request) throws AdminException {
        String text = request.path("keyId");
        try {
            if (text.length() == ID_LENGTH) {
                return UUID.fromString(text);
            }
        } catch (IllegalArgumentException e) {
            // Said below.
        }
        throw new AdminException(404, "NoSuchKey", "there is no key '" + text + "'; list shows their ids");
    }

    @FunctionalInterface
    private interface Change {
        MasterKey make() throws RequestException, KeyStoreException;
    }

    private ListedMasterKey told(AdminRequest request, Change change)
            throws AdminException, RefusedException, RequestException {
        try {
            MasterKey key = change.make();
            request.note("alias", key.alias());
            return ListedMasterKey.of(key, reach.names(request, accounts(key)));
        } catch (KeyStoreException e) {
            throw refused(e);
        }
    }

    private static AdminException refused(KeyStoreException e) {
        String message = String.valueOf(e.getMessage());
        return switch (e.reason()) {
            case NO_ROOT_KEY -> new AdminException(409, "NoRootKey", message);
            case NO_SUCH_KEY -> new AdminException(404, "NoSuchKey", message);
            case ALIAS_EXISTS -> new AdminException(409, "AliasExists", message);
            case BUILT_IN -> new AdminException(409, "BuiltInKey", message);
            case FULL -> new AdminException(409, "KeyStoreFull", message);
            case INVALID -> AdminException.invalid(message);
            case UNAVAILABLE -> new AdminException(503, "RootKeyUnavailable", message);
        };
    }
}
