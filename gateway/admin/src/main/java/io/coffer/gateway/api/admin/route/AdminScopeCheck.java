package io.coffer.gateway.api.admin.route;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.IdentityAccess;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Limits a request to its caller's scope. Operations obtain accounts only through this class, so none can act outside
 * the caller's part of the cluster. Anything outside is answered as if it did not exist. Thread-safe.
 */
public final class AdminScopeCheck {
    /** Stands for the account of the caller. No account can have this name. */
    public static final String OWN_ACCOUNT = "-";

    /** Bounds the work for one page of a tenant's list, where many accounts may have nothing to show. */
    private static final int ACCOUNTS_PER_PAGE = 100;

    private final Identities identities;

    /** Lists something of one account. */
    @FunctionalInterface
    public interface AccountList<T> {
        Page<T> page(Account account, String after, int limit)
                throws AdminException, RefusedException, RequestException;
    }

    public AdminScopeCheck(AdminDependencies dependencies) {
        this.identities = dependencies.identities();
    }

    /** An account by its id or name. */
    public Account account(AdminRequest request, String named) throws AdminException, RequestException {
        Account own = request.caller().account();
        if (request.scope() == Scope.ACCOUNT) {
            if (!List.of(OWN_ACCOUNT, own.name(), own.id().value()).contains(named)) {
                throw AdminException.denied("this key reaches only its own account");
            }
            return own;
        }
        return identities
                .tenants()
                .findAccount(named.equals(OWN_ACCOUNT) ? own.id().value() : named)
                .filter(account -> covers(request, account))
                .orElseThrow(() -> AdminException.noSuchAccount(named));
    }

    /** The account that the path names. */
    public Account account(AdminRequest request) throws AdminException, RequestException {
        return account(request, request.path("account"));
    }

    /** The owner of something that was found by a name of its own; empty if the caller does not reach it. */
    public Optional<Account> owner(AdminRequest request, AccountId id) throws RequestException {
        return identities.tenants().findAccount(id.value()).filter(account -> covers(request, account));
    }

    private static boolean covers(AdminRequest request, Account account) {
        return switch (request.scope()) {
            case CLUSTER -> true;
            case TENANT -> IdentityAccess.administers(request.caller(), account);
            case ACCOUNT -> account.id().equals(request.caller().account().id());
        };
    }

    /** The names of those of these accounts that exist and that the caller reaches. */
    public Map<AccountId, String> names(AdminRequest request, Stream<AccountId> ids) throws RequestException {
        Map<AccountId, String> names = new HashMap<>();
        for (AccountId id : ids.distinct().toList()) {
            owner(request, id).ifPresent(account -> names.put(id, account.name()));
        }
        return names;
    }

    public Tenant tenant(AdminRequest request, String named) throws RequestException {
        return identities
                .tenants()
                .find(named)
                .filter(tenant -> request.scope() == Scope.CLUSTER
                        || tenant.name().equals(request.caller().account().tenant()))
                .orElseThrow(() -> new RequestException(RequestError.NO_SUCH_ENTITY, "There is no such tenant."));
    }

    /**
     * AccessDenied unless the caller may do an IAM action in an account that it reaches.
     *
     * @param self the id of a user, or empty for the account's root, who needs no policy for it; null if nobody is excepted
     */
    public void require(
            AdminRequest request, Caller caller, Account account, String action, String arn, @Nullable String self)
            throws RequestException {
        if (request.scope() == Scope.CLUSTER && caller.operator() != OperatorRole.FULL) {
            // The lesser operators get this far only on routes that show something, which IAM would not allow them.
            Scope.requireNotDenied(caller, action, arn);
        } else {
            identities.access().requireSelfOrAllowed(caller, account, self, action, arn);
        }
    }

    /** The same for the action of the request's route. */
    public void require(AdminRequest request, Account account, String arn, @Nullable String self)
            throws RequestException {
        require(request, request.caller(), account, request.route().access().action(), arn, self);
    }

    /**
     * A page of a list that goes through the accounts of the caller's tenant, or through all accounts for an operator of the cluster. Its cursor
     * is an account's name, a slash, and a cursor within that account.
     */
    public <T> Page<T> acrossTenant(AdminRequest request, String after, AccountList<T> list)
            throws AdminException, RefusedException, RequestException {
        return acrossTenant(request, "", after, list);
    }

    /** @param named the tenant whose accounts are wanted; empty for all accounts that the caller reaches */
    public <T> Page<T> acrossTenant(AdminRequest request, String named, String after, AccountList<T> list)
            throws AdminException, RefusedException, RequestException {
        String tenant = named.isEmpty()
                ? request.caller().account().tenant()
                : tenant(request, named).name();
        int slash = after.indexOf('/');
        String first = slash < 0 ? after : after.substring(0, slash);
        int limit = request.limit();
        var following = identities.tenants().accounts(tenant, first, ACCOUNTS_PER_PAGE);
        List<Account> accounts = new ArrayList<>(following.items());
        if (slash >= 0) {
            identities
                    .tenants()
                    .findAccount(first)
                    .filter(account -> covers(request, account))
                    .ifPresent(accounts::addFirst);
        }
        List<T> items = new ArrayList<>();
        for (Account account : accounts) {
            String within = account.name().equals(first) ? after.substring(slash + 1) : "";
            Page<T> page = list.page(account, within, limit - items.size());
            items.addAll(page.items());
            if (page.next() != null) {
                return new Page<>(items, account.name() + '/' + page.next());
            }
            if (items.size() >= limit) {
                return new Page<>(items, account.name());
            }
        }
        return Page.of(items, following.next());
    }

    /** The ids of the accounts in a list of names with commas, in which {@code *} stands for all. An empty list means the caller's. */
    public List<String> idsOrAll(AdminRequest request, String names) throws AdminException, RequestException {
        Set<String> ids = new TreeSet<>();
        for (String name : (names.isBlank() ? OWN_ACCOUNT : names).split(",", -1)) {
            ids.add(
                    name.strip().equals("*")
                            ? "*"
                            : account(request, name.strip()).id().value());
        }
        return List.copyOf(ids);
    }

    /** The names for the result of {@link #idsOrAll}. A deleted account keeps its id. */
    public List<String> namesOrAll(AdminRequest request, List<String> ids) throws RequestException {
        Map<AccountId, String> names =
                names(request, ids.stream().filter(id -> !id.equals("*")).map(AccountId::new));
        return ids.stream()
                .map(id -> id.equals("*") ? id : names.getOrDefault(new AccountId(id), id))
                .toList();
    }
}
