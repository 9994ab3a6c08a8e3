package io.coffer.gateway.access.identity;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntitiesReply;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.OpenIdProvider;
import io.coffer.common.metadata.identity.PolicyHolder;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.rights.BuiltInPolicies;
import io.coffer.gateway.access.rights.Holders;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The users, groups, roles, managed policies and identity providers of accounts. Reads are linearizable, so every gateway knows what any has
 * answered. A change keeps all that it does not name. Thread-safe.
 */
public final class Entities {
    private static final Map<Class<? extends Entity>, EntityKind> KINDS = Map.of(
            User.class,
            EntityKind.USER,
            Group.class,
            EntityKind.GROUP,
            Role.class,
            EntityKind.ROLE,
            ManagedPolicy.class,
            EntityKind.POLICY,
            OpenIdProvider.class,
            EntityKind.PROVIDER);

    private final IdentityStore store;
    private final IdentityAccess access;
    private final NamedPrincipals principals;
    private final SwitchSource switches;
    private final InstantSource clock;
    private final RandomTexts texts;

    Entities(
            IdentityStore store,
            IdentityAccess access,
            NamedPrincipals principals,
            SwitchSource switches,
            InstantSource clock,
            RandomTexts texts) {
        this.switches = switches;
        this.store = store;
        this.access = access;
        this.principals = principals;
        this.clock = clock;
        this.texts = texts;
    }

    public static EntityKind kindOf(Class<? extends Entity> type) {
        return Objects.requireNonNull(KINDS.get(type));
    }

    /** By its name in any letter case. */
    public <E extends Entity> Optional<E> find(Class<E> type, AccountId account, String name) throws RequestException {
        return store.ask(new IdentityQuery.FindEntity(account, kindOf(type), name)).entities().stream()
                .map(type::cast)
                .findFirst();
    }

    /** NoSuchEntity if there is none. */
    public <E extends Entity> E require(Class<E> type, AccountId account, String name) throws RequestException {
        return find(type, account, name).orElseThrow(() -> missing(kindOf(type), name));
    }

    public static RequestException missing(EntityKind kind, String name) {
        return new RequestException(
                RequestError.NO_SUCH_ENTITY,
                "The " + kind.word() + (EntityLimits.isName(name) ? " with name " + name : "") + " cannot be found.");
    }

    /** Those of these ids that exist and are of the type, of whichever account. Built-in policies are among them. */
    public <E extends Entity> List<E> withIds(Class<E> type, List<String> ids) throws RequestException {
        List<Entity> found = new ArrayList<>();
        ids.forEach(id -> BuiltInPolicies.withId(id).ifPresent(found::add));
        found.addAll(store.withIds(
                ids.stream().filter(id -> !ManagedPolicy.isBuiltIn(id)).toList()));
        return found.stream().filter(type::isInstance).map(type::cast).toList();
    }

    public <E extends Entity> Optional<E> withId(Class<E> type, String id) throws RequestException {
        return withIds(type, List.of(id)).stream().findFirst();
    }

    /** By name. A page has at most 1,000 entities, and fewer than {@code limit} if they are large. */
    public <E extends Entity> Page<E> list(Class<E> type, AccountId account, String after, int limit)
            throws RequestException {
        return linkedTo(type, account, "", after, limit);
    }

    /** The same for the names that begin with a prefix, in any letter case. */
    public <E extends Entity> Page<E> startingWith(
            Class<E> type, AccountId account, String prefix, String after, int limit) throws RequestException {
        if (prefix.isEmpty()) {
            return list(type, account, after, limit);
        }
        if (!EntityLimits.isName(prefix.stripTrailing())) {
            return new Page<>(List.of(), "");
        }
        String folded = EntityInfo.fold(prefix);
        Page<E> page = list(type, account, after.isEmpty() ? justBefore(folded) : after, limit);
        List<E> matches = page.items().stream()
                .filter(entity -> EntityInfo.fold(entity.name()).startsWith(folded))
                .toList();
        return new Page<>(matches, matches.size() < page.items().size() ? "" : page.next());
    }

    /** A text that sorts after all smaller names, and before this one. */
    private static String justBefore(String name) {
        int last = name.offsetByCodePoints(name.length(), -1);
        return name.substring(0, last)
                + Character.toString(name.codePointAt(last) - 1)
                + Character.toString(Character.MAX_CODE_POINT);
    }

    /**
     * The members of a group, or those that have a policy attached or as their boundary.
     *
     * @param id the id of the group or policy, or {@link IdentityQuery#OPERATORS} for the users that have an operator's
     *     role
     */
    public <E extends Entity> Page<E> linkedTo(Class<E> type, AccountId account, String id, String after, int limit)
            throws RequestException {
        EntitiesReply reply = store.ask(new IdentityQuery.ListEntities(account, kindOf(type), id, after, limit));
        return new Page<>(reply.entities().stream().map(type::cast).toList(), reply.next());
    }

    /** All users of an account that have an operator's role. */
    public List<User> operators(AccountId account) throws RequestException {
        return store.operators(account);
    }

    /** @param linkedTo the id of a group or policy; empty to count all */
    public long count(EntityKind kind, AccountId account, String linkedTo) throws RequestException {
        return store.ask(new IdentityQuery.CountEntities(account, kind, linkedTo))
                .count();
    }

    /** The caller with what conditions see of the entity that it acts on: the tags and the boundary. */
    public Caller about(Caller caller, Entity entity) throws RequestException {
        Map<String, List<String>> facts = new HashMap<>(caller.facts());
        entity.info().tags().forEach((key, value) -> {
            facts.put("aws:ResourceTag/" + key, List.of(value));
            facts.put("iam:ResourceTag/" + key, List.of(value));
        });
        if (entity instanceof PolicyHolder holder
                && !holder.permissions().boundary().isEmpty()) {
            withId(ManagedPolicy.class, holder.permissions().boundary())
                    .ifPresent(boundary -> facts.put("iam:PermissionsBoundary", List.of(boundary.arn())));
        }
        return caller.withFacts(facts);
    }

    /** An entity with all that decides its rights, for a simulation. */
    public Holders resolve(AccountId account, List<String> ids) throws RequestException {
        return new Holders(store.ask(new IdentityQuery.ResolveEntities(account, ids)));
    }

    /** The initial attributes of a new entity: a new id, the path {@code /}, and the current time. */
    public EntityInfo newInfo(EntityKind kind, AccountId account, String name) {
        long now = clock.millis();
        return new EntityInfo(texts.entityId(kind), account, name, "/", "", Map.of(), now, now, 0);
    }

    /** EntityAlreadyExists if the name is taken. */
    public <E extends Entity> E create(Caller caller, E entity) throws RequestException {
        if (entity instanceof Role) {
            switches.ofAccountNow(entity.account()).require(Switch.ROLES);
        }
        EntityLimits.atMost(
                count(entity.kind(), entity.account(), "") + 1,
                EntityLimits.count(entity.kind()),
                entity.kind().word() + " entries in one account");
        return store.add(() -> put(caller, null, entity));
    }

    /** Changes the entity that has this one's id, as it is stored by then. */
    public <E extends Entity> E change(Caller caller, E entity, Change<E> change) throws RequestException {
        return store.change(() -> {
            E before = current(entity);
            E after = change.of(before);
            if (before instanceof User was
                    && after instanceof User now
                    && was.sshKeys().stream()
                            .anyMatch(key -> key.enabled() && !now.sshKeys().contains(key))
                    && !store.metadata().hasReached(KnownVersions.RELEASE_0_6)) {
                // A gateway of release 0.5.0 does not know which SSH key has begun a session.
                after = same(after, now.withoutSessions());
            }
            return put(
                    caller,
                    before,
                    after.equals(before)
                            ? before
                            : same(after, after.withInfo(after.info().withChangedMillis(clock.millis()))));
        });
    }

    /** The same for a record of logins, which is no change by anybody and touches no rights. */
    User note(User user, Change<User> change) throws RequestException {
        return store.add(() -> {
            User before = current(user);
            return put(Caller.GATEWAY, before, change.of(before));
        });
    }

    /** Passes the users of all accounts. A user or an account that is deleted meanwhile is no failure. */
    void forEachUser(Pages.Action<User, RequestException> action) throws RequestException {
        Pages.forEach(
                after -> Page.byName(
                        store.ask(new IdentityQuery.PageAccounts("", after, IdentityQuery.MAX_PAGE))
                                .accounts(),
                        IdentityQuery.MAX_PAGE,
                        Account::name),
                unlessGone((Account account) -> Pages.forEach(
                        after -> {
                            EntitiesReply page = store.ask(new IdentityQuery.ListEntities(
                                    account.id(), EntityKind.USER, "", after, IdentityQuery.MAX_PAGE));
                            return new Page<>(page.entities(), page.next());
                        },
                        unlessGone((Entity user) -> action.accept((User) user)))));
    }

    private static <T> Pages.Action<T, RequestException> unlessGone(Pages.Action<T, RequestException> action) {
        return item -> {
            try {
                action.accept(item);
            } catch (RequestException e) {
                if (e.error() != RequestError.NO_SUCH_ENTITY) {
                    throw e;
                }
            }
        };
    }

    private <E extends Entity> E put(Caller caller, @Nullable E before, E after)
            throws RefusedException, RequestException {
        access.requireMayChange(caller, before, after);
        if (after.equals(before)) {
            return after;
        }
        EntityLimits.check(before, after);
        if (before == null || !before.name().equals(after.name())) {
            requireFree(after);
        }
        access.acts().ofEntity(caller, before, after);
        if (before == null || !before.arn().equals(after.arn())) {
            handOverName(before, after);
        }
        store.submit(new IdentityCommand.PutEntity(after));
        if (before != null && !before.arn().equals(after.arn())) {
            principals.release(before, true);
        }
        return same(after, after.withInfo(after.info().withRevision(after.info().revision() + 1)));
    }

    /** A change that is refused because the name is taken leaves all policies as they are. */
    private void handOverName(@Nullable Entity before, Entity after) throws RefusedException, RequestException {
        if (before != null
                && find(after.getClass(), after.account(), after.name())
                        .filter(other -> !other.id().equals(after.id()))
                        .isPresent()) {
            throw new RefusedException(Refusal.ENTITY_EXISTS, after.kind().word() + " with the name " + after.name());
        }
        principals.beforeTaking(after);
        if (before != null) {
            principals.release(before, true);
        }
    }

    /** Policies may name an account's root as the user that has the account's name, so no other user can have that name. */
    private void requireFree(Entity entity) throws RequestException {
        if (entity instanceof User && store.account(entity.account()).name().equalsIgnoreCase(entity.name())) {
            throw new RequestException(
                    RequestError.ENTITY_ALREADY_EXISTS,
                    "The name " + entity.name() + " is that of the account's root user.");
        }
    }

    /** Deletes an entity that nothing belongs to, as IAM does: DeleteConflict while it has keys, a password, groups or policies. */
    public void delete(Caller caller, Entity entity) throws RequestException {
        delete(caller, entity, false, false);
    }

    /** Deletes an entity with its keys, password and policies. DeleteConflict only while others link to it, as members do to a group. */
    public void deleteWithAll(Caller caller, Entity entity) throws RequestException {
        delete(caller, entity, true, false);
    }

    /** The same during the deletion of its account. No newcomer gets its ARN, because the id of an account is not given again. */
    public void deleteWithAccount(Caller caller, Entity entity) throws RequestException {
        delete(caller, entity, true, true);
    }

    private void delete(Caller caller, Entity entity, boolean withAll, boolean withAccount) throws RequestException {
        Entity deleted = store.change(() -> {
            Entity stored = current(entity);
            access.requireMayChange(caller, stored, null);
            String left = withAll ? null : whatIsLeft(stored);
            if (left != null) {
                throw new RefusedException(Refusal.ENTITY_IN_USE, "it still has " + left);
            }
            if (!withAll && hasKeys(stored)) {
                throw new RefusedException(Refusal.ENTITY_IN_USE, "it has access keys");
            }
            access.acts().ofEntity(caller, stored, null);
            if (!withAccount) {
                principals.release(stored, false);
            }
            store.submit(
                    new IdentityCommand.DeleteEntity(stored.id(), stored.info().revision(), withAll));
            return stored;
        });
        if (!withAccount) {
            principals.release(deleted, false);
        }
    }

    private boolean hasKeys(Entity entity) throws RequestException {
        return entity instanceof User
                && !store.ask(new IdentityQuery.ListKeys(entity.account(), entity.id(), "", 1))
                        .keys()
                        .isEmpty();
    }

    private static @Nullable String whatIsLeft(Entity entity) {
        return switch (entity) {
            case User user when user.password() != null -> "a login profile";
            case User user when !user.sshKeys().isEmpty() -> "SSH keys";
            case User user when !user.groups().isEmpty() -> "groups";
            case PolicyHolder holder when !holder.permissions().inline().isEmpty() -> "inline policies";
            case PolicyHolder holder when !holder.permissions().attached().isEmpty() -> "attached policies";
            case ManagedPolicy policy when policy.versions().size() > 1 -> "versions beside the default one";
            default -> null;
        };
    }

    private <E extends Entity> E current(E entity) throws RequestException {
        if (ManagedPolicy.isBuiltIn(entity.id())) {
            throw new RequestException(RequestError.ACCESS_DENIED, "A built-in policy cannot be changed or deleted.");
        }
        return same(entity, withId(Entity.class, entity.id()).orElseThrow(() -> missing(entity.kind(), entity.name())));
    }

    /** Every kind of entity is a final class, and an id or a copy keeps its kind. */
    @SuppressWarnings("unchecked")
    private static <E extends Entity> E same(E like, Entity entity) {
        return (E) like.getClass().cast(entity);
    }
}
