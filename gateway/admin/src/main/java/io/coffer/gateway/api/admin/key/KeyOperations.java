package io.coffer.gateway.api.admin.key;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.key.KeyPurpose;
import io.coffer.gateway.access.key.OwnedKey;
import io.coffer.gateway.api.admin.identity.NamedEntities;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes and changes access keys in the admin interface. Thread-safe. */
final class KeyOperations {
    private static final int MAX_DESCRIPTION = 200;

    /** Whoever widens a key or sees its new secret gains as much as by making one. */
    private static final String CREATE = "iam:CreateAccessKey";

    private final AccessKeys keys;
    private final NamedKeys named;
    private final NamedEntities entities;
    private final AdminScopeCheck reach;
    private final InstantSource clock;
    private final MetadataService metadata;

    KeyOperations(AdminDependencies dependencies, AdminScopeCheck reach) {
        this.keys = dependencies.identities().keys();
        this.named = new NamedKeys(dependencies, reach);
        this.entities = new NamedEntities(dependencies, reach);
        this.reach = reach;
        this.clock = dependencies.clock();
        this.metadata = dependencies.metadata();
    }

    KeyJson.CreatedKey create(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Account account = reach.account(request, request.required("account"));
        String userName = request.optional("user");
        String user = "";
        if (userName.isEmpty()) {
            reach.require(request, account, NamedEntities.rootArn(account), "");
        } else {
            user = entities.selfOrAllowed(request, account, userName, CREATE).id();
        }
        AccessKeys.Wanted wanted = new AccessKeys.Wanted(
                "",
                "",
                request.optional("name"),
                description(request),
                policy(request, account),
                expires(request),
                true);
        notePolicy(request, wanted.policy());
        String purpose = request.has("purpose") ? request.required("purpose") : null;
        String warning = purpose == null
                ? null
                : KeyBuckets.read(request, account, metadata).warning();
        KeyJson.CreatedKey made = created(keys.create(request.caller(), account.id(), user, wanted), purpose, warning);
        request.note("accessKey", made.accessKey());
        return made;
    }

    KeyJson.ListedKey show(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return KeyJson.ListedKey.of(key(request));
    }

    KeyJson.ListedKey update(AdminRequest request) throws AdminException, RefusedException, RequestException {
        OwnedKey owned = key(request);
        boolean setsPolicy = request.has("policy") || hasPurpose(request);
        if (setsPolicy || request.has("expires")) {
            named.require(request, owned, CREATE);
            refuseConfigured(owned, "limited");
            refuseOwn(request, owned, "limited");
        }
        String name = request.optional("name");
        String description = description(request);
        String policy = policy(request, owned.account());
        long expires = expires(request);
        notePolicy(request, policy);
        if (request.has("expires") && expires == 0) {
            request.note("expires", "never");
        }
        String warning = hasPurpose(request)
                ? KeyBuckets.read(request, owned.account(), metadata).warning()
                : null;
        AccessKey changed = keys.change(request.caller(), owned.key(), key -> {
            request.expectedRevision().require(Revisions.of(key.policy()));
            return key.withName(request.has("name") ? name : key.name())
                    .withDescription(request.has("description") ? description : key.description())
                    .withPolicy(setsPolicy ? policy : key.policy())
                    .withExpiresMillis(request.has("expires") ? expires : key.expiresMillis());
        });

        return KeyJson.ListedKey.of(new OwnedKey(changed, owned.account(), owned.user(), owned.lastUse()), warning);
    }

    KeyJson.CreatedKey rotate(AdminRequest request) throws AdminException, RefusedException, RequestException {
        OwnedKey owned = key(request);
        named.require(request, owned, CREATE);
        refuseConfigured(owned, "rotated");
        return created(
                keys.rotate(
                        request.caller(),
                        owned.key(),
                        "",
                        Times.duration("overlap", request.optional("overlap"), Duration.ZERO)),
                null,
                null);
    }

    void enable(AdminRequest request) throws AdminException, RefusedException, RequestException {
        setEnabled(request, key(request), true);
    }

    void disable(AdminRequest request) throws AdminException, RefusedException, RequestException {
        OwnedKey owned = key(request);
        refuseOwn(request, owned, "disabled");
        setEnabled(request, owned, false);
    }

    private void setEnabled(AdminRequest request, OwnedKey owned, boolean enabled)
            throws RefusedException, RequestException {
        keys.change(request.caller(), owned.key(), key -> key.withEnabled(enabled));
    }

    void delete(AdminRequest request) throws AdminException, RefusedException, RequestException {
        OwnedKey owned = key(request);
        refuseOwn(request, owned, "deleted");
        keys.delete(request.caller(), owned.key());
    }

    private OwnedKey key(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return named.allowed(request, request.path("accessKey"));
    }

    private static String description(AdminRequest request) throws AdminException {
        String description = request.optional("description");
        if (description.length() > MAX_DESCRIPTION) {
            throw AdminException.invalid("a description has at most " + MAX_DESCRIPTION + " characters");
        }
        return description;
    }

    private long expires(AdminRequest request) throws AdminException {
        return Times.future("expires", request.optional("expires"), clock.millis());
    }

    private static boolean hasPurpose(AdminRequest request) {
        return request.has("purpose") || request.has("buckets");
    }

    private String policy(AdminRequest request, Account account) throws AdminException, RequestException {
        if (!hasPurpose(request)) {
            return request.document("policy");
        }
        if (request.has("policy")) {
            throw AdminException.invalid("give either a policy, or a purpose with buckets");
        }
        return KeyPurposes.read(request, "purpose", List.of(KeyPurpose.values()))
                .policy(KeyBuckets.read(request, account, metadata).targets());
    }

    private static void notePolicy(AdminRequest request, String policy) {
        if (request.has("policy") || hasPurpose(request)) {
            request.note("policy", policy.isEmpty() ? "removed" : "set");
            request.note("document", policy);
        }
    }

    private static KeyJson.CreatedKey created(
            AccessKeys.Issued issued, @Nullable String purpose, @Nullable String warning) {
        return new KeyJson.CreatedKey(issued.key().accessKey(), issued.secret(), purpose, warning);
    }

    private static void refuseOwn(AdminRequest request, OwnedKey owned, String what) throws AdminException {
        if (owned.key().accessKey().equals(request.caller().identity().accessKey())) {
            throw new AdminException(409, "KeyInUse", "the key that signs this request can't be " + what + " by it");
        }
    }

    /** The next start would silently bring the old secret back. */
    private static void refuseConfigured(OwnedKey owned, String what) throws AdminException {
        if (owned.isConfigured()) {
            throw new AdminException(
                    409,
                    "RootKey",
                    "the key that the store is started with can't be " + what + ": start the store with another pair");
        }
    }
}
