package io.coffer.gateway.access.identity;

import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.KeysReply;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.OpenIdProvider;
import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.SshKey;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.factor.Devices;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the protected acts among the changes of identities, for every protocol. They are the changes that could turn one operator into two, or shut an operator out.
 * Thread-safe.
 */
record IdentityActs(IdentityStore store, Safeguards safeguards, Devices devices, RootPasswords roots) {

    /** Checks the creation, change or deletion of an entity. */
    void ofEntity(Caller caller, @Nullable Entity before, @Nullable Entity after) throws RequestException {
        Entity entity = before != null ? before : Objects.requireNonNull(after);
        if (!applyTo(caller)) {
            return;
        }
        switch (entity) {
            case User user -> ofUser(caller, user, after instanceof User changed ? changed : null);
            case OpenIdProvider _ -> protect(caller, Act.CHANGE_IDENTITY_PROVIDER, entity.arn());
            case Group _, ManagedPolicy _ -> {
                if (before != null && after != null && bindsOperator(entity)) {
                    protect(caller, Act.CHANGE_OPERATOR, entity.arn(), entity.id(), gainedRevisions(before, after));
                }
            }
            case Role _ -> {}
        }
    }

    private void ofUser(Caller caller, User before, @Nullable User after) throws RequestException {
        if (!before.operator().isOfCluster()) {
            if (after != null
                    && after.operator().isOfCluster()
                    && store.account(before.account()).root()) {
                ofPromotion(caller, before);
            }
            return;
        }
        if (after == null
                || after.operator() != before.operator()
                || after.enabled() != before.enabled()
                || !after.groups().equals(before.groups())
                || !after.permissions().equals(before.permissions())
                || !after.info().withChangedMillis(0).equals(before.info().withChangedMillis(0))) {
            protect(
                    caller,
                    Act.CHANGE_OPERATOR,
                    before.arn(),
                    before.id(),
                    after == null ? List.of() : gainedRevisions(before, after));
        } else if (!caller.is(before.account(), before.id()) || !isOwnAffair(caller, before, after)) {
            if (after.equals(before.withoutSessions().withInfo(after.info()))) {
                checkOf(caller).protectUnlessOnHost(Act.CHANGE_CREDENTIALS, before.arn(), before.id());
            } else {
                protect(caller, Act.CHANGE_CREDENTIALS, before.arn(), before.id());
            }
        }
    }

    /** Any operator can change the credentials of an ordinary user, so the approval holds only for those that the user had at the request. */
    private void ofPromotion(Caller caller, User user) throws RequestException {
        List<AccessKey> keys = Pages.all(after -> {
                    KeysReply page = store.ask(
                            new IdentityQuery.ListKeys(user.account(), user.id(), after, IdentityQuery.MAX_PAGE));
                    return new Page<>(page.keys(), page.next());
                })
                .stream()
                .filter(key -> !key.isLimited())
                .toList();
        Password password = user.password();
        protect(
                caller,
                Act.CHANGE_OPERATOR,
                "%s (password: %s; keys: %s)"
                        .formatted(
                                user.arn(),
                                password == null ? "none" : "set at " + Instant.ofEpochMilli(password.createdMillis()),
                                keys.isEmpty()
                                        ? "none"
                                        : keys.stream()
                                                .map(AccessKey::accessKey)
                                                .collect(Collectors.joining(", "))),
                user.id(),
                Devices.idOf(devices.active(user.id()).orElse(null)),
                user.origin(),
                password == null ? "" : password.hash(),
                user.sshKeys().stream().map(SshKey::id).toList(),
                keys.stream()
                        .map(key -> List.of(key.createdMillis(), key.rotation().millis()))
                        .toList());
    }

    /** Operators end their own sessions and SSH keys at once. A thief must not replace their password, because they need it for the veto. */
    private static boolean isOwnAffair(Caller caller, User before, User after) {
        Password old = before.password();
        boolean proven = after.password() != null && (hasFreshCode(caller) || (old != null && old.resetRequired()));
        return (proven || Objects.equals(old, after.password()))
                && before.sshKeys().containsAll(after.sshKeys())
                && after.origin().equals(before.origin());
    }

    /** Groups and policies change freely until they bind an operator, so the approval holds only for their state at the request. */
    private List<String> gainedRevisions(Entity before, Entity after) throws RequestException {
        List<Entity> gained =
                stored(after.links().stream().filter(id -> !before.links().contains(id)));
        return Stream.concat(gained.stream(), stored(gained.stream().flatMap(one -> one.links().stream())).stream())
                .map(one -> one.id() + '/' + one.info().revision())
                .toList();
    }

    private List<Entity> stored(Stream<String> ids) throws RequestException {
        return store.withIds(ids.filter(id -> !ManagedPolicy.isBuiltIn(id)).toList());
    }

    private boolean bindsOperator(Entity groupOrPolicy) throws RequestException {
        List<User> operators = store.operators(groupOrPolicy.account()).stream()
                .filter(user -> user.operator().isOfCluster())
                .toList();
        List<Entity> groups = store.withIds(
                operators.stream().flatMap(user -> user.groups().stream()).toList());
        return Stream.concat(operators.stream(), groups.stream())
                .anyMatch(holder -> holder.links().contains(groupOrPolicy.id()));
    }

    /**
     * Checks the creation, change or deletion of a key. One with a policy or an expiry of its own carries no operator's role.
     *
     * @param user null for a key of an account's root
     */
    void ofKey(Caller caller, @Nullable User user, @Nullable AccessKey before, @Nullable AccessKey after)
            throws RequestException {
        AccessKey key = before != null ? before : Objects.requireNonNull(after);
        if (!applyTo(caller)
                || (key.isLimited() && (after == null || after.isLimited()))
                || !(user == null
                        ? store.account(key.account()).root()
                        : user.operator().isOfCluster())) {
            return;
        }
        boolean own = caller.is(key.account(), key.user()) && !key.isPairKey() && !key.isHostKey();
        boolean ends = after == null || (before != null && after.equals(before.withEnabled(false)));
        // Such a key can only read without its owner's device. The root is shared, and one of its keys may be the
        // rescue key.
        boolean harmless = user != null
                && caller.identity().hasSecondFactor()
                && safeguards.rule().secondFactor();
        if (!own && user != null && ends && after != null) {
            checkOf(caller).protectUnlessOnHost(Act.CHANGE_CREDENTIALS, user.arn(), key.user());
        } else if (!own || !(ends || harmless) || mayBeOnlyWayIn(caller, user, key)) {
            protect(caller, Act.CHANGE_CREDENTIALS, user == null ? "the root" : user.arn(), key.user());
        }
    }

    /** A thief of a session must not take the key behind it from an owner who has no login, and so needs that key for the veto. */
    private boolean mayBeOnlyWayIn(Caller caller, @Nullable User user, AccessKey key) throws RequestException {
        return key.accessKey().equals(caller.identity().standing().lineage().accessKey())
                && safeguards.rule().secondFactor()
                && (user == null
                        ? roots.find(key.account()).isEmpty()
                        : user.password() == null && user.origin().isEmpty());
    }

    /** @param replaced whether a new password is set, and not only the old one removed */
    void ofRootPassword(Caller caller, Account account, boolean replaced) throws RequestException {
        if (account.root() && applyTo(caller) && !(replaced && caller.is(account.id(), "") && hasFreshCode(caller))) {
            protect(caller, Act.CHANGE_CREDENTIALS, "the root");
        }
    }

    private boolean applyTo(Caller caller) throws RequestException {
        return !caller.equals(Caller.GATEWAY) && safeguards.rule().alarms();
    }

    private static boolean hasFreshCode(Caller caller) {
        return caller.check() != null && caller.check().hasFreshCode();
    }

    void protect(Caller caller, Act act, String subject, Object... ids) throws RequestException {
        checkOf(caller).protect(act, subject, ids);
    }

    private ActCheck checkOf(Caller caller) {
        return Objects.requireNonNullElseGet(caller.check(), () -> safeguards.beginUnapprovable(caller.identity()));
    }
}
