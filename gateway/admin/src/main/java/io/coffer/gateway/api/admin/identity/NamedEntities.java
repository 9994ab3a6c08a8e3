package io.coffer.gateway.api.admin.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.PolicyHolder;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Principal;
import java.util.List;
import java.util.Optional;

/**
 * Finds the users, groups, roles and policies that a request names, and checks the IAM action of its route on them. That something is missing
 * is told only to a caller who would have been allowed. Thread-safe.
 */
public final class NamedEntities {
    private final Entities entities;
    private final AdminScopeCheck reach;

    public NamedEntities(AdminDependencies dependencies, AdminScopeCheck reach) {
        this.entities = dependencies.identities().entities();
        this.reach = reach;
    }

    Account account(AdminRequest request) throws AdminException, RequestException {
        return reach.account(request);
    }

    /** The entity that the path names under the word for its kind. */
    public <E extends Entity> E allowed(AdminRequest request, Class<E> type) throws AdminException, RequestException {
        return allowed(
                request,
                request.caller(),
                account(request),
                type,
                request.path(Entities.kindOf(type).word()),
                request.route().access().action(),
                false);
    }

    /** The same for a request that names a policy. Conditions see its ARN under the key, even if the entity has another value for that key. */
    <E extends Entity> E allowed(AdminRequest request, Class<E> type, String conditionKey, String policyArn)
            throws AdminException, RequestException {
        Account account = account(request);
        EntityKind kind = Entities.kindOf(type);
        String name = request.path(kind.word());
        Optional<E> found = entities.find(type, account.id(), name);
        Caller caller = found.isEmpty() ? request.caller() : entities.about(request.caller(), found.get());
        reach.require(
                request,
                caller.with(conditionKey, List.of(policyArn)),
                account,
                request.route().access().action(),
                found.map(Entity::arn).orElse(arn(account, kind, name)),
                null);
        return found.orElseThrow(() -> Entities.missing(kind, name));
    }

    /** The same for what users may do to themselves without a policy. */
    public User selfOrAllowed(AdminRequest request, Account account, String name, String action)
            throws RequestException {
        return allowed(request, request.caller(), account, User.class, name, action, true);
    }

    public <E extends Entity> E allowed(
            AdminRequest request,
            Caller caller,
            Account account,
            Class<E> type,
            String name,
            String action,
            boolean orSelf)
            throws RequestException {
        EntityKind kind = Entities.kindOf(type);
        Optional<E> found = entities.find(type, account.id(), name);
        if (found.isEmpty()) {
            reach.require(request, caller, account, action, arn(account, kind, name), null);
            throw Entities.missing(kind, name);
        }
        require(request, caller, account, found.get(), action, orSelf);
        return found.get();
    }

    public void require(
            AdminRequest request, Caller caller, Account account, Entity entity, String action, boolean orSelf)
            throws RequestException {
        reach.require(
                request, entities.about(caller, entity), account, action, entity.arn(), orSelf ? entity.id() : null);
    }

    /** Whether an answer may include the facts that this action shows about an entity. */
    boolean shows(AdminRequest request, Account account, Entity entity, String route, String action)
            throws RequestException {
        try {
            require(request, request.caller(), account, entity, action, entity instanceof User);
            return !Scope.isDenied(request.caller(), route);
        } catch (RequestException e) {
            if (e.error() != RequestError.ACCESS_DENIED) {
                throw e;
            }
            return false;
        }
    }

    public static String arn(Account account, EntityKind kind, String name) {
        return Entity.arn(account.id().value(), kind, "/", name);
    }

    public static String rootArn(Account account) {
        return new Principal.Root(account.id(), account.canonicalId(), account.name()).arn();
    }

    /** The account of a request that may list its entities of a kind. */
    AccountId listable(AdminRequest request, EntityKind kind) throws AdminException, RequestException {
        Account account = account(request);
        reach.require(request, account, arn(account, kind, ""), null);
        return account.id();
    }

    /** The attributes of a new entity from the request's body, after checking that the caller may create it. */
    EntityInfo newInfo(AdminRequest request, EntityKind kind) throws AdminException, RequestException {
        Account account = account(request);
        String name = request.required("name");
        String path = request.optional("path").isEmpty() ? "/" : request.optional("path");
        reach.require(request, account, Entity.arn(account.id().value(), kind, path, name), null);
        return entities.newInfo(kind, account.id(), name)
                .withPath(path)
                .withDescription(request.optional("description"));
    }

    /** The names of the groups or policies with these ids. */
    List<String> names(List<String> ids) throws RequestException {
        return entities.withIds(Entity.class, ids).stream()
                .map(Entity::name)
                .sorted()
                .toList();
    }

    /** The name of a boundary; empty for none. */
    String boundary(PolicyHolder holder) throws RequestException {
        String id = holder.permissions().boundary();
        return id.isEmpty() ? "" : String.join("", names(List.of(id)));
    }
}
