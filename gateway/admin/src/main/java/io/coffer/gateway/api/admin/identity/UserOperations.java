package io.coffer.gateway.api.admin.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.Passwords;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Users in the admin interface. Thread-safe. */
final class UserOperations {
    private final Identities identities;
    private final Entities entities;
    private final AccessKeys keys;
    private final Passwords passwords;
    private final Federation federation;
    private final NamedEntities named;
    private final AdminScopeCheck reach;

    UserOperations(AdminDependencies dependencies, NamedEntities named, AdminScopeCheck reach, Federation federation) {
        this.identities = dependencies.identities();
        this.entities = dependencies.identities().entities();
        this.keys = dependencies.identities().keys();
        this.passwords = dependencies.identities().passwords();
        this.federation = federation;
        this.named = named;
        this.reach = reach;
    }

    Page<EntityJson.ListedUser> list(AdminRequest request) throws AdminException, RequestException {
        named.listable(request, EntityKind.USER);
        return page(
                request,
                named.account(request),
                request.parameter("after"),
                request.limit(),
                EntityJson.ListedUser::of);
    }

    Page<EntityJson.FoundUser> search(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return reach.acrossTenant(
                request,
                request.parameter("tenant"),
                request.parameter("after"),
                (account, after, limit) -> mayList(request, account)
                        ? page(
                                request,
                                account,
                                after,
                                limit,
                                (user, details) -> EntityJson.FoundUser.of(account, user, details))
                        : Page.all(List.of()));
    }

    private <T> Page<T> page(
            AdminRequest request,
            Account account,
            String after,
            int limit,
            BiFunction<User, EntityJson.@Nullable UserDetails, T> toJson)
            throws AdminException, RequestException {
        boolean detailed = request.switchedOn("details");
        var page = matching(request, account.id(), after, limit);
        UserLinks links = new UserLinks(identities, named, request, account, detailed ? page.items() : List.of());
        List<T> items = new ArrayList<>();
        for (User user : page.items()) {
            items.add(toJson.apply(user, detailed ? links.details(user) : null));
        }
        return Page.of(items, page.next());
    }

    /** A policy that denies listing an account's users hides them from a search too. */
    private boolean mayList(AdminRequest request, Account account) {
        try {
            reach.require(
                    request,
                    request.caller(),
                    account,
                    "iam:ListUsers",
                    NamedEntities.arn(account, EntityKind.USER, ""),
                    null);
            return true;
        } catch (RequestException denied) {
            return false;
        }
    }

    private io.coffer.gateway.store.metadata.Page<User> matching(
            AdminRequest request, AccountId account, String after, int limit) throws AdminException, RequestException {
        String prefix = request.parameter("prefix");
        if (!request.switchedOn("operators")) {
            return entities.startingWith(User.class, account, prefix, after, limit);
        }
        if (!prefix.isEmpty()) {
            throw AdminException.invalid("give either 'prefix' or 'operators'");
        }
        return entities.linkedTo(User.class, account, IdentityQuery.OPERATORS, after, limit);
    }

    EntityJson.ListedUser create(AdminRequest request) throws AdminException, RequestException {
        return EntityJson.ListedUser.of(
                entities.create(request.caller(), new User(named.newInfo(request, EntityKind.USER))));
    }

    EntityJson.ShownUser show(AdminRequest request) throws AdminException, RequestException {
        User user = named.selfOrAllowed(
                request,
                named.account(request),
                request.path("user"),
                request.route().access().action());
        return new EntityJson.ShownUser(
                user.name(),
                user.arn(),
                user.id(),
                user.info().description(),
                user.enabled(),
                user.operator(),
                user.password() != null,
                user.origin(),
                Times.text(user.info().createdMillis()),
                EntityJson.lastSignIn(user),
                named.names(user.groups()),
                new UserLinks(identities, named, request, named.account(request), List.of(user)).groupPolicies(user),
                named.names(user.permissions().attached()),
                EntityJson.inline(user),
                named.boundary(user));
    }

    void disable(AdminRequest request) throws AdminException, RequestException {
        entities.change(request.caller(), other(request, "disabled"), user -> user.withEnabled(false));
    }

    void enable(AdminRequest request) throws AdminException, RequestException {
        entities.change(request.caller(), named.allowed(request, User.class), user -> user.withEnabled(true));
    }

    void delete(AdminRequest request) throws AdminException, RequestException {
        User user = other(request, "deleted");
        if (!request.switchedOn("force")
                && !keys.list(user.account(), user.id(), "", 1).items().isEmpty()) {
            throw new RequestException(
                    RequestError.DELETE_CONFLICT,
                    "the user has keys: it takes --force (force=true) to delete them with it");
        }
        entities.deleteWithAll(request.caller(), user);
    }

    /** The user that the path names, unless that is the caller, who would be locked out. */
    private User other(AdminRequest request, String what) throws AdminException, RequestException {
        User user = named.allowed(request, User.class);
        if (request.caller().is(user.account(), user.id())) {
            throw new AdminException(
                    409, "KeyInUse", "the user whose key signs this request can't be " + what + " by it");
        }
        return user;
    }

    void setPassword(AdminRequest request) throws AdminException, RequestException {
        String password = request.required("password");
        String old = request.optional("oldPassword");
        Account account = named.account(request);
        User user;
        if (old.isEmpty()) {
            user = named.allowed(request, User.class);
            if (user.password() == null) {
                named.require(request, request.caller(), account, user, "iam:CreateLoginProfile", false);
            }
        } else {
            user = named.selfOrAllowed(request, account, request.path("user"), "iam:ChangePassword");
            if (!request.caller().is(user.account(), user.id())) {
                throw AdminException.denied("'oldPassword' is for changing the caller's own password");
            }
            passwords.verify(Party.of(request.caller().account()), user, old);
        }
        passwords.set(request.caller(), user, password, request.flag("temporary"));
    }

    void removePassword(AdminRequest request) throws AdminException, RequestException {
        passwords.remove(request.caller(), named.allowed(request, User.class));
    }

    /** The metaserver gives the roles of the cluster only to users of the root account, which no tenant's administrator reaches. */
    void setOperator(AdminRequest request) throws AdminException, RequestException {
        User user = entities.require(User.class, named.account(request).id(), request.path("user"));
        String asked = request.required("role").strip().toUpperCase(Locale.ROOT).replace('-', '_');
        OperatorRole role = Stream.of(OperatorRole.values())
                .filter(one -> one.name().equals(asked))
                .findFirst()
                .orElseThrow(() ->
                        AdminException.invalid("'role' must be full, operations, read-only, tenant-admin or none"));
        entities.change(request.caller(), user, stored -> {
            OperatorRole before = stored.operator();
            request.expectedRevision().require(Revisions.of(before == OperatorRole.NONE ? "" : before.name()));
            return stored.withOperator(role);
        });
    }

    record Rebound(
            @Meaning("The names of the users that have a new entry now.")
            List<String> users) {}

    Rebound rebind(AdminRequest request) throws AdminException, RequestException {
        String name = request.optional("user");
        if (name.isEmpty() != request.flag("all")) {
            throw AdminException.invalid("give either 'user' or 'all'");
        }
        request.protect(Act.CHANGE_IDENTITY_PROVIDER, "the directory");
        return new Rebound(federation.rebind(request.caller(), name).stream()
                .map(User::name)
                .toList());
    }

    void revokeSessions(AdminRequest request) throws AdminException, RequestException {
        User user = named.selfOrAllowed(
                request,
                named.account(request),
                request.path("user"),
                request.route().access().action());
        entities.change(request.caller(), user, User::withoutSessions);
    }
}
