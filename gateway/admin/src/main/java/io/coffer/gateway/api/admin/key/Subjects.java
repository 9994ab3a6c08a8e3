package io.coffer.gateway.api.admin.key;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.key.OwnedKey;
import io.coffer.gateway.access.rights.Holders;
import io.coffer.gateway.api.admin.identity.NamedEntities;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Rights;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the sender of the request that a caller asks about, if the caller may ask about it. Thread-safe. */
final class Subjects {
    private static final Pattern ARN = Pattern.compile(
            "arn:aws:(?:iam|sts)::(?<account>\\d{12}):(?:root|user/(?:.*/)?(?<user>[^/]+)|role/(?:.*/)?(?<role>[^/]+)|assumed-role/(?<session>.+))");

    private final Identities identities;
    private final NamedKeys keys;
    private final NamedEntities named;
    private final AdminScopeCheck reach;
    private final InstantSource clock;

    Subjects(AdminDependencies dependencies, AdminScopeCheck reach) {
        this.identities = dependencies.identities();
        this.keys = new NamedKeys(dependencies, reach);
        this.named = new NamedEntities(dependencies, reach);
        this.reach = reach;
        this.clock = dependencies.clock();
    }

    /** @param barred why its requests are refused whatever they ask; empty if they are not */
    record Subject(Principal who, Rights rights, String barred, Account account) {}

    Subject of(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String accessKey = request.optional("accessKey");
        String accountName = request.optional("account");
        String userName = request.optional("user").strip();
        String roleName = request.optional("role").strip();
        if (Stream.of(accessKey, userName, roleName)
                                .filter(one -> !one.isEmpty())
                                .count()
                        > 1
                || (!accessKey.isEmpty() && !accountName.isEmpty())) {
            throw AdminException.invalid("name one who asks: a key, an account, or a user or role of an account");
        }
        if (!accessKey.isEmpty()) {
            return ofKey(keys.allowed(request, accessKey));
        }
        Caller caller = request.caller();
        String name = userName + roleName;
        if ((accountName + name).isEmpty()) {
            reach.require(
                    request, caller.account(), caller.identity().principal().arn(), caller.user());
            return new Subject(caller.identity().principal(), caller.identity().rights(), "", caller.account());
        }
        Matcher arn = ARN.matcher(name);
        if (arn.matches()) {
            String role = arn.group("role") == null ? arn.group("session") : arn.group("role");
            Account account = reach.account(request, arn.group("account"));
            return role == null
                    ? inAccount(request, account, Objects.toString(arn.group("user"), ""), false)
                    : inAccount(request, account, role, true);
        }
        Account account = reach.account(request, accountName.isEmpty() ? AdminScopeCheck.OWN_ACCOUNT : accountName);
        return displayed(request, account, name, !roleName.isEmpty());
    }

    /** Reads {@code ann@lab} as a name in the account {@code lab}, unless the given account has that very name. */
    private Subject displayed(AdminRequest request, Account account, String name, boolean isRole)
            throws AdminException, RequestException {
        try {
            return inAccount(request, account, name, isRole);
        } catch (RequestException missing) {
            int at = name.lastIndexOf('@');
            if (at <= 0
                    || (missing.error() != RequestError.NO_SUCH_ENTITY
                            && missing.error() != RequestError.ACCESS_DENIED)) {
                throw missing;
            }
            Account other;
            try {
                other = reach.account(request, name.substring(at + 1));
            } catch (AdminException noAccount) {
                throw missing;
            }
            return inAccount(request, other, name.substring(0, at), isRole);
        }
    }

    /** @param name the name of a user or role, or {@code ROLE/SESSION}. The account's root has the account's name, or none */
    private Subject inAccount(AdminRequest request, Account account, String name, boolean isRole)
            throws RequestException {
        String action = request.route().access().action();
        if (isRole || name.contains("/")) {
            String[] parts = name.split("/", 2);
            Role role = named.allowed(request, request.caller(), account, Role.class, parts[0], action, false);
            Holders holders = identities.entities().resolve(account.id(), List.of(role.id()));
            return new Subject(
                    holders.principal(role, parts.length > 1 ? parts[1] : "session", Map.of(), Map.of()),
                    holders.rights(role),
                    barred(account, null),
                    account);
        }
        User user = null;
        if (name.isEmpty() || name.equals(account.name())) {
            reach.require(request, account, NamedEntities.rootArn(account), "");
        } else {
            user = named.selfOrAllowed(request, account, name, action);
        }
        Holders holders = holders(account, user);
        return new Subject(holders.principal(user, Map.of()), holders.rights(user), barred(account, user), account);
    }

    private Subject ofKey(OwnedKey owned) throws RequestException {
        Holders holders = holders(owned.account(), owned.user());
        String barred = barred(owned.account(), owned.user());
        if (!owned.key().enabled()) {
            barred = "the key is disabled";
        } else if (owned.hasExpired(clock.millis())) {
            barred = "the key expired at " + Times.text(owned.key().expiresMillis());
        }
        return new Subject(holders.principal(owned.user(), Map.of()), owned.rights(holders), barred, owned.account());
    }

    private Holders holders(Account account, @Nullable User user) throws RequestException {
        return identities.entities().resolve(account.id(), user == null ? List.of() : List.of(user.id()));
    }

    private String barred(Account account, @Nullable User user) throws RequestException {
        if (user != null && !user.enabled()) {
            return "the user is disabled";
        }
        if (!account.enabled()) {
            return "the account is disabled";
        }
        return account.tenant().isEmpty()
                        || identities.tenants().require(account.tenant()).enabled()
                ? ""
                : "the tenant is disabled";
    }
}
