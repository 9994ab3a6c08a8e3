package io.coffer.gateway.access.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.KeyUse;
import io.coffer.common.metadata.identity.KeysReply;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.metadata.Resealer;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Manages the access keys of users and accounts. Secrets are stored sealed, and are returned only when they are new or
 * through {@link #reveal}. Thread-safe.
 */
public final class AccessKeys {
    /** The longest time for which an old secret stays valid beside the new one. */
    public static final Duration MAX_OVERLAP = Duration.ofDays(30);

    /** Excludes the characters that delimit an access key in a signature's scope or header. */
    private static final Pattern ACCESS_KEY = Pattern.compile("[A-Za-z0-9_+.@-]{3,128}");

    private static final Pattern SECRET = Pattern.compile("\\P{Cntrl}{8,128}");
    private static final int MAX_NAME = 128;
    private static final int MAX_DESCRIPTION = 1000;

    private final IdentityStore store;
    private final Entities entities;
    private final IdentityAccess access;
    private final SecretSealer sealer;
    private final SwitchSource switches;
    private final InstantSource clock;
    private final RandomTexts texts;

    /**
     * The requested properties of a new key. Empty texts and 0 mean none.
     *
     * @param accessKey empty to generate one; an empty secret is generated too
     */
    public record Wanted(
            String accessKey,
            String secret,
            String name,
            String description,
            String policy,
            long expiresMillis,
            boolean enabled) {
        public static final Wanted PLAIN = new Wanted("", "", "", "", "", 0, true);

        @Override
        public String toString() {
            return "Wanted[" + accessKey + "]";
        }
    }

    /** A key with its new secret. */
    public record Issued(AccessKey key, String secret) {
        @Override
        public String toString() {
            return "Issued[" + key.accessKey() + "]";
        }
    }

    /** @param lastUse null if it was never used */
    public record Listed(AccessKey key, @Nullable KeyUse lastUse) {}

    AccessKeys(
            IdentityStore store,
            Entities entities,
            IdentityAccess access,
            SecretSealer sealer,
            SwitchSource switches,
            InstantSource clock,
            RandomTexts texts) {
        this.store = store;
        this.entities = entities;
        this.access = access;
        this.sealer = sealer;
        this.switches = switches;
        this.clock = clock;
        this.texts = texts;
    }

    /** Finds a key by its id in any account. */
    public Optional<Listed> find(String accessKey) throws RequestException {
        return listed(store.ask(new IdentityQuery.GetKey(accessKey))).items().stream()
                .findFirst();
    }

    /**
     * @param account null for the keys of all accounts
     * @param user a user's id; empty for the account's own keys; null for both the account's and its users'
     */
    public Page<Listed> list(@Nullable AccountId account, @Nullable String user, String after, int limit)
            throws RequestException {
        return listed(store.ask(new IdentityQuery.ListKeys(account, user, after, limit)));
    }

    private static Page<Listed> listed(KeysReply reply) {
        Map<String, KeyUse> uses = reply.uses().stream().collect(Collectors.toMap(KeyUse::accessKey, use -> use));
        return new Page<>(
                reply.keys().stream()
                        .map(key -> new Listed(key, uses.get(key.accessKey())))
                        .toList(),
                reply.next());
    }

    /**
     * Creates a key. Fails with EntityAlreadyExists if its id is taken anywhere in the cluster, and with LimitExceeded
     * beyond the limits in the account's switches.
     *
     * @param user an id, or empty for a key of the account itself
     */
    public Issued create(Caller caller, AccountId account, String user, Wanted wanted) throws RequestException {
        String id = wanted.accessKey.isEmpty() ? texts.accessKey() : wanted.accessKey;
        EntityLimits.valid(ACCESS_KEY.matcher(id).matches(), "An access key has 3 to 128 letters, digits and _+.@-");
        EntityLimits.valid(
                !AccessKey.looksLikeHostKey(id), "Access keys of the form root@HOST_ABC123 belong to hosts.");
        String secret = secret(wanted.secret);
        AccessKey key = new AccessKey(
                id,
                account,
                sealer.seal(id, Secret.of(secret)),
                wanted.description,
                wanted.enabled,
                clock.millis(),
                user,
                wanted.name,
                wanted.policy,
                wanted.expiresMillis,
                AccessKey.Rotation.NEVER);
        return new Issued(store.change(() -> replace(caller, null, key)), secret);
    }

    /** Applies a change to the currently stored key. Its owner stays the same. */
    public AccessKey change(Caller caller, AccessKey key, Change<AccessKey> change) throws RequestException {
        return store.change(() -> {
            AccessKey before = current(key);
            return replace(caller, before, change.of(before));
        });
    }

    /**
     * Gives a key a new secret and leaves the rest as it is.
     *
     * @param wanted the new secret; empty to generate one
     * @param overlap how long the current secret stays valid
     */
    public Issued rotate(Caller caller, AccessKey key, String wanted, Duration overlap) throws RequestException {
        String secret = secret(wanted);
        return new Issued(change(caller, key, stored -> withSecret(stored, secret, overlap)), secret);
    }

    /** The key with another secret, for a change that also changes other things. */
    public AccessKey withSecret(AccessKey key, String secret, Duration overlap) throws RequestException {
        EntityLimits.valid(
                !overlap.isNegative() && overlap.compareTo(MAX_OVERLAP) <= 0,
                "An overlap lasts at most " + MAX_OVERLAP.toDays() + " days.");
        long now = clock.millis();
        AccessKey.Rotation rotation = overlap.isZero()
                ? new AccessKey.Rotation(now, ByteBuffer.allocate(0), 0)
                : new AccessKey.Rotation(now, key.sealedSecret(), now + overlap.toMillis());
        return key.withSecret(sealer.seal(key.accessKey(), Secret.of(checked(secret))), rotation);
    }

    public void delete(Caller caller, AccessKey key) throws RequestException {
        store.change(() -> {
            AccessKey before = current(key);
            access.acts().ofKey(caller, requireMayChange(caller, before), before, null);
            store.submit(new IdentityCommand.ReplaceAccessKey(before, null, 0, 0));
            return before;
        });
    }

    /**
     * The secret of a key, for a protocol that shows it again where the operator has allowed that. It needs the
     * permission to change the key.
     */
    public String reveal(Caller caller, AccessKey key) throws RequestException {
        requireMayChange(caller, key);
        try {
            return sealer.open(key.accessKey(), key.sealedSecret()).reveal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the secret of access key " + key.accessKey() + " does not open", e);
        }
    }

    /** Seals the secrets of all keys again. Their sessions go on. */
    public void reseal(Resealer resealer) throws RequestException {
        Pages.forEach(after -> list(null, null, after, IdentityQuery.MAX_PAGE), listed -> {
            if (!resealed(listed.key(), resealer).equals(listed.key())) {
                store.add(() -> reseal(listed.key().accessKey(), resealer));
            }
        });
    }

    private Reply reseal(String accessKey, Resealer resealer) throws RefusedException, RequestException {
        for (AccessKey stored : store.ask(new IdentityQuery.GetKey(accessKey)).keys()) {
            store.submit(new IdentityCommand.ReplaceAccessKey(stored, resealed(stored, resealer), 0, 0));
        }
        return Reply.DONE;
    }

    private static AccessKey resealed(AccessKey key, Resealer resealer) {
        AccessKey.Rotation last = key.rotation();
        return key.withSecret(
                resealer.withMark(key.accessKey(), key.sealedSecret()),
                new AccessKey.Rotation(
                        last.millis(),
                        resealer.withMark(key.accessKey(), last.previousSealedSecret()),
                        last.previousUntilMillis()));
    }

    private AccessKey replace(Caller caller, @Nullable AccessKey before, AccessKey after)
            throws RefusedException, RequestException {
        User owner = requireMayChange(caller, after);
        if (!after.equals(before)) {
            check(before, after);
            Switches rules = switches.ofAccountNow(after.account());
            if (before != null && caller.operator() != OperatorRole.FULL) {
                requireOffered(rules, before, after);
            }
            access.acts().ofKey(caller, owner, before, after);
            store.submit(new IdentityCommand.ReplaceAccessKey(
                    before, after, rules.get(Switch.MAX_ACTIVE_KEYS), maxKeys(caller, after, rules)));
        }
        return after;
    }

    /** Full operators skip this check, so that they can always respond to a leak. */
    private static void requireOffered(Switches rules, AccessKey before, AccessKey after) throws RequestException {
        if (before.enabled() && !after.enabled()) {
            rules.require(Switch.INACTIVE_KEYS);
        }
        if (!before.sealedSecret().equals(after.sealedSecret())) {
            rules.require(Switch.REGENERATE_KEYS);
        }
    }

    /**
     * Only a full operator may create unlimited keys for an account's root, so that no account can fill the metadata
     * with them.
     */
    private static int maxKeys(Caller caller, AccessKey key, Switches rules) {
        if (!key.user().isEmpty()) {
            return rules.get(Switch.MAX_KEYS_PER_USER);
        }
        return caller.operator() == OperatorRole.FULL ? 0 : Switch.MOST_KEYS_PER_USER;
    }

    private void check(@Nullable AccessKey before, AccessKey key) throws RequestException {
        EntityLimits.checkDescription(key.name(), MAX_NAME);
        if (before == null || !before.description().equals(key.description())) {
            EntityLimits.checkDescription(key.description(), MAX_DESCRIPTION);
            // The key with this description is replaced at the next start of the store.
            EntityLimits.valid(
                    !key.isRootKey() && (before == null || !before.isRootKey()),
                    "The description '" + AccessKey.ROOT_KEY + "' belongs to the key that the store is started with.");
            // Under another description, the key would be copied to the other site and outlive the pairing.
            EntityLimits.valid(
                    !key.isPairKey() && (before == null || !before.isPairKey()),
                    "The description '" + AccessKey.PAIR_KEY + "' belongs to the key of a pairing.");
            // Under another description, the key would outlive its metaserver.
            EntityLimits.valid(
                    !key.isHostKey() && (before == null || !before.isHostKey()),
                    "The description of a host's key belongs to its metaserver.");
        }
        if (!key.policy().isEmpty() && (before == null || !before.policy().equals(key.policy()))) {
            EntityLimits.checkPolicy(key.policy());
        }
        if (key.expiresMillis() != 0 && (before == null || before.expiresMillis() != key.expiresMillis())) {
            EntityLimits.valid(key.expiresMillis() > clock.millis(), "The expiry lies in the past.");
        }
    }

    /** Returns the key's user, or null for a key of an account's root. */
    private @Nullable User requireMayChange(Caller caller, AccessKey key) throws RequestException {
        User user = key.user().isEmpty()
                ? null
                : entities.withId(User.class, key.user()).orElseThrow(() -> Entities.missing(EntityKind.USER, ""));
        access.requireMayChangeKeys(caller, key.account(), user);
        return user;
    }

    private AccessKey current(AccessKey key) throws RequestException {
        return find(key.accessKey())
                .map(Listed::key)
                .filter(stored ->
                        stored.account().equals(key.account()) && stored.user().equals(key.user()))
                .orElseThrow(() -> missing(key.accessKey()));
    }

    public static RequestException missing(String accessKey) {
        return new RequestException(
                RequestError.NO_SUCH_ENTITY,
                "The Access Key" + (ACCESS_KEY.matcher(accessKey).matches() ? " with id " + accessKey : "")
                        + " cannot be found.");
    }

    private String secret(String wanted) throws RequestException {
        return wanted.isEmpty() ? texts.secret() : checked(wanted);
    }

    private static String checked(String secret) throws RequestException {
        EntityLimits.valid(SECRET.matcher(secret).matches(), "A secret key has 8 to 128 characters.");
        return secret;
    }
}
