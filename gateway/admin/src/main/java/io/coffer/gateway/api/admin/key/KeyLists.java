package io.coffer.gateway.api.admin.key;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.key.KeyFinding;
import io.coffer.gateway.access.key.OwnedKey;
import io.coffer.gateway.api.admin.identity.NamedEntities;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Principal;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists of access keys in the admin interface, narrowed to what the caller may see. Thread-safe. */
final class KeyLists {
    private static final Duration OLD_AFTER = Duration.ofDays(365);

    private final Identities identities;
    private final NamedKeys named;
    private final NamedEntities entities;
    private final AdminScopeCheck reach;
    private final InstantSource clock;

    KeyLists(AdminDependencies dependencies, AdminScopeCheck reach) {
        this.identities = dependencies.identities();
        this.named = new NamedKeys(dependencies, reach);
        this.entities = new NamedEntities(dependencies, reach);
        this.reach = reach;
        this.clock = dependencies.clock();
    }

    Page<KeyJson.ListedKey> list(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String user = request.parameter("user");
        boolean ofUsers = request.switchedOn("users");
        Page<OwnedKey> page = page(request, user, ofUsers, request.parameter("after"));
        if (request.asksForPage() || ofUsers || !user.isEmpty()) {
            return new Page<>(page.items().stream().map(KeyJson.ListedKey::of).toList(), page.next());
        }
        List<OwnedKey> all = new ArrayList<>(page.items());
        while (page.next() != null) {
            page = page(request, "", false, page.next());
            all.addAll(page.items());
        }
        return whole(all);
    }

    private static Page<KeyJson.ListedKey> whole(List<OwnedKey> keys) {
        return Page.all(keys.stream()
                .map(KeyJson.ListedKey::of)
                .sorted(Comparator.comparing(KeyJson.ListedKey::accessKey))
                .toList());
    }

    Page<KeyJson.ReportedKey> report(AdminRequest request) throws AdminException, RefusedException, RequestException {
        long now = clock.millis();
        long unusedSince = now
                - Times.duration("unusedFor", request.parameter("unusedFor"), KeyFinding.UNUSED_AFTER)
                        .toMillis();
        long oldSince = now
                - Times.duration("olderThan", request.parameter("olderThan"), OLD_AFTER)
                        .toMillis();
        Page<OwnedKey> page = page(request, "", true, request.parameter("after"));
        List<KeyJson.ReportedKey> items = new ArrayList<>();
        for (OwnedKey owned : page.items()) {
            if (!owned.key().enabled() || owned.hasExpired(now)) {
                continue;
            }
            List<KeyFinding> findings = new ArrayList<>();
            if (owned.isUnusedSince(unusedSince)) {
                findings.add(KeyFinding.UNUSED);
            }
            if (owned.secretMadeMillis() <= oldSince) {
                findings.add(KeyFinding.OLD);
            }
            findings.addAll(KeyFinding.ofPower(
                    owned, identities.entities(), request.caller().facts()));
            if (!findings.isEmpty()) {
                items.add(new KeyJson.ReportedKey(
                        owned.key().accessKey(),
                        owned.account().name(),
                        owned.userName(),
                        owned.key().name(),
                        findings,
                        Times.text(owned.secretMadeMillis()),
                        Times.textOrNever(owned.lastUsedMillis()),
                        owned.reach(),
                        owned.buckets()));
            }
        }
        return new Page<>(items, page.next());
    }

    /** Without an account or a user, operators get the keys of all accounts that they reach, and users get their own. */
    private Page<OwnedKey> page(AdminRequest request, String userName, boolean ofUsers, String after)
            throws AdminException, RefusedException, RequestException {
        String accountName = request.parameter("account");
        String owner = ofUsers ? null : "";
        if (accountName.isEmpty() && userName.isEmpty() && request.scope() != Scope.ACCOUNT) {
            // Among all keys of the cluster, those of the accounts themselves could be found only by reading those of
            // all users.
            Page<AccessKeys.Listed> page = request.scope() == Scope.CLUSTER && ofUsers
                    ? stored(null, null, after, request.limit())
                    : reach.acrossTenant(
                            request, after, (account, within, limit) -> stored(account.id(), owner, within, limit));
            return visible(request, page.items(), page.next());
        }
        Account account = reach.account(request, accountName.isEmpty() ? AdminScopeCheck.OWN_ACCOUNT : accountName);
        String user = accountName.isEmpty()
                        && userName.isEmpty()
                        && request.caller().identity().principal() instanceof Principal.User self
                ? self.name()
                : userName;
        Page<AccessKeys.Listed> page;
        if (user.isEmpty()) {
            reach.require(
                    request,
                    account,
                    ofUsers ? NamedEntities.arn(account, EntityKind.USER, "*") : NamedEntities.rootArn(account),
                    "");
            page = stored(account.id(), owner, after, request.limit());
        } else {
            User found = entities.selfOrAllowed(
                    request, account, user, request.route().access().action());
            page = stored(account.id(), found.id(), after, request.limit());
        }
        return visible(request, page.items(), page.next());
    }

    private Page<AccessKeys.Listed> stored(@Nullable AccountId account, @Nullable String user, String after, int limit)
            throws RequestException {
        return Page.of(identities.keys().list(account, user, after, limit), key -> key);
    }

    /** A policy may allow a list and deny the keys of single users in it. */
    private Page<OwnedKey> visible(AdminRequest request, List<AccessKeys.Listed> keys, @Nullable String next)
            throws RequestException {
        List<OwnedKey> visible = new ArrayList<>();
        for (OwnedKey owned : named.withOwners(request, keys)) {
            try {
                named.require(request, owned, request.route().access().action());
                visible.add(owned);
            } catch (RequestException e) {
                if (e.error() != RequestError.ACCESS_DENIED) {
                    throw e;
                }
            }
        }
        return new Page<>(visible, next);
    }
}
