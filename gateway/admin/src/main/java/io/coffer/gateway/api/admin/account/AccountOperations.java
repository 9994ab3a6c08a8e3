package io.coffer.gateway.api.admin.account;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.OpenIdProvider;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Suspensions;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.Pages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Accounts in the admin interface. Thread-safe. */
final class AccountOperations {
    /**
     * A valid account name fits on one line of a listing, needs no quoting in a shell, and cannot be taken for an
     * account's id.
     */
    private static final Pattern ACCOUNT_NAME = Pattern.compile("(?![0-9]{12}$)[A-Za-z0-9_][A-Za-z0-9_.@+-]{0,63}");

    private static final Pattern EMAIL = Pattern.compile("[^\\s@]{1,64}@[^\\s@]{1,189}");

    /** As many as people read in one line. */
    private static final int MAX_NAMED_BUCKETS = 10;

    /** Each kind comes before those that it links to. */
    private static final List<Class<? extends Entity>> ORDER_OF_DELETION =
            List.of(User.class, Role.class, Group.class, ManagedPolicy.class, OpenIdProvider.class);

    private final BucketService buckets;
    private final RecoveryWindows windows;
    private final AccountKeys accounts;
    private final Identities identities;
    private final Federation federation;
    private final Quotas quotas;
    private final Holdings holdings;
    private final Suspensions suspensions;
    private final AdminScopeCheck reach;

    AccountOperations(AdminDependencies dependencies, AdminScopeCheck reach, Federation federation, Holdings holdings) {
        this.buckets = dependencies.buckets();
        this.windows = new RecoveryWindows(dependencies.metadata(), buckets);
        this.accounts = dependencies.accounts();
        this.identities = dependencies.identities();
        this.federation = federation;
        this.quotas = holdings.quotas();
        this.holdings = holdings;
        this.suspensions = new Suspensions(dependencies);
        this.reach = reach;
    }

    AccountJson.CreatedAccount create(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String name = request.required("name");
        String email = request.optional("email");
        if (!ACCOUNT_NAME.matcher(name).matches()) {
            throw AdminException.invalid(
                    "an account's name has 1 to 64 letters, digits and _.@+-, and isn't twelve digits");
        }
        if (!email.isEmpty() && !EMAIL.matcher(email).matches()) {
            throw AdminException.invalid("'" + email + "' is not an e-mail address");
        }
        String tenant = tenant(request, request.optional("tenant"));
        if (request.scope() != Scope.CLUSTER) {
            identities.tenants().requireRoomForAccount(tenant);
            if (federation.reserves(name, tenant)) {
                throw AdminException.denied(
                        "this name is reserved for the logins of an identity provider; choose another, or ask an operator");
            }
        }
        Account account = accounts.createAccount(name, email, tenant);
        request.note("accountId", account.id().value());
        return AccountJson.CreatedAccount.of(account);
    }

    /** The tenant that is named, or else the one that the caller is confined to; empty for none. */
    private String tenant(AdminRequest request, String named) throws RequestException {
        if (!named.isEmpty()) {
            return reach.tenant(request, named).name();
        }
        return request.scope() == Scope.CLUSTER
                ? ""
                : request.caller().account().tenant();
    }

    Page<AccountJson.ListedAccount> list(AdminRequest request) throws AdminException, RequestException {
        String tenant = tenant(request, request.parameter("tenant"));
        List<Account> found = new ArrayList<>();
        String after = request.parameter("after");
        do {
            var page = identities.tenants().accounts(tenant, after, request.limit());
            found.addAll(page.items());
            after = page.next();
        } while (!after.isEmpty() && !request.asksForPage());
        var held = holdings.read(
                request,
                tenant,
                found.stream()
                        .map(account -> new QuotaHolder.OfAccount(account.id()))
                        .toList());
        return Page.of(
                found.stream()
                        .map(account -> AccountJson.ListedAccount.of(
                                account, held.apply(new QuotaHolder.OfAccount(account.id()))))
                        .toList(),
                after);
    }

    AccountJson.ListedAccount show(AdminRequest request) throws AdminException, RequestException {
        return AccountJson.ListedAccount.of(reach.account(request), Holdings.Holding.UNKNOWN);
    }

    void enable(AdminRequest request) throws AdminException, RefusedException, RequestException {
        suspensions.enable(reach.account(request).id(), request.scope());
    }

    void disable(AdminRequest request) throws AdminException, RefusedException, RequestException {
        suspensions.disable(dispensable(request, "disabled").id(), request.scope());
    }

    /** The account that the path names, unless the caller or all operators would be locked out without it. */
    private Account dispensable(AdminRequest request, String what) throws AdminException, RequestException {
        Account account = reach.account(request);
        if (account.root()) {
            throw new AdminException(409, "RootAccount", "the root account can't be " + what);
        }
        if (account.id().equals(request.caller().account().id())) {
            throw new AdminException(
                    409, "KeyInUse", "the account whose key signs this request can't be " + what + " by it");
        }
        return account;
    }

    void move(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Account account = reach.account(request);
        if (!request.has("tenant")) {
            throw AdminException.invalid("'tenant' is missing");
        }
        String tenant = tenant(request, request.optional("tenant"));
        if (tenant.equals(account.tenant())) {
            return;
        }
        if (!account.root()
                && identities.entities().count(EntityKind.USER, account.id(), IdentityQuery.OPERATORS) > 0) {
            throw new AdminException(
                    409,
                    "HasAdministrators",
                    "users of the account administer its tenant, and would administer the new one: take their role away first ('user list --operators' shows them)");
        }
        identities.tenants().move(account.id(), tenant);
        quotas.enforce(new QuotaHolder.OfAccount(account.id()));
        quotas.enforce(new QuotaHolder.OfTenant(EntityInfo.fold(tenant)));
    }

    void delete(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Account account = dispensable(request, "deleted");
        suspensions.requireDeletable(account.id(), request.scope());
        eraseEmptyBuckets(account);
        if (request.switchedOn("force")) {
            requireNoBuckets(account);
            request.protect(Act.FORCE_DELETE_ACCOUNT, "account " + account.name(), account.id());
            request.check().keepAlarms();
            // If this breaks off, nobody works with half of the account's policies, and another call goes on.
            suspensions.disable(account.id(), request.scope());
            for (Class<? extends Entity> type : ORDER_OF_DELETION) {
                deleteAll(request.caller(), account, type);
            }
        }
        try {
            accounts.deleteAccount(account.id());
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.ENTITY_IN_USE) {
                throw new AdminException(
                        409,
                        "AccountNotEmpty",
                        "the account has users, groups, roles, policies or identity providers: it takes --force (force=true) to delete them with it");
            }
            if (e.refusal() == Refusal.ACCOUNT_NOT_EMPTY) {
                requireNoBuckets(account);
            }
            throw e;
        }
        identities.credentials().refresh();
    }

    private void deleteAll(Caller caller, Account account, Class<? extends Entity> type) throws RequestException {
        Pages.forEach(
                after -> identities.entities().list(type, account.id(), after, IdentityQuery.MAX_PAGE),
                entity -> identities.entities().deleteWithAccount(caller, entity));
    }

    /** A deleted bucket whose window keeps no version has nothing to recover, and need not hold its account up. Nothing changes if another bucket does. */
    private void eraseEmptyBuckets(Account account) throws RefusedException, RequestException {
        List<Bucket> all =
                buckets.listWithDeleted(account.id(), "", "", Query.MAX_PAGE).buckets();
        List<WindowCommand.PurgeWindow> purges = new ArrayList<>();
        for (Bucket bucket : all) {
            if (bucket.isLive()) {
                return;
            }
            if (bucket.window().isOn()) {
                WindowState state =
                        windows.state(bucket.id()).windows().getFirst().state();
                if (windows.history(bucket).keptVersions() > 0 || state.isPinnedBefore(Long.MAX_VALUE)) {
                    return;
                }
                purges.add(new WindowCommand.PurgeWindow(
                        bucket.id(), TimeUnit.MILLISECONDS.toMicros(state.deletedMillis())));
            }
        }
        for (WindowCommand.PurgeWindow purge : purges) {
            windows.change(purge);
            windows.change(new WindowCommand.AdvanceWindow(purge.bucket()));
        }
    }

    /** Names the buckets that stand in the way. */
    private void requireNoBuckets(Account account) throws AdminException, RefusedException, RequestException {
        BucketsReply owned = buckets.list(account.id(), "", "", "", MAX_NAMED_BUCKETS);
        if (!owned.buckets().isEmpty()) {
            String names = owned.buckets().stream().map(Bucket::qualifiedName).collect(Collectors.joining(", "));
            throw AdminException.ownsBuckets(owned.truncated() ? names + " and more" : names);
        }
        List<Bucket> kept = buckets.listWithDeleted(account.id(), "", "", 1).buckets();
        if (!kept.isEmpty()) {
            throw new AdminException(
                    409,
                    "AccountNotEmpty",
                    "a recovery window or a view still keeps the account's deleted bucket "
                            + kept.getFirst().qualifiedName()
                            + ": disable the account until that ends. 'coffer admin bucket deleted' and 'coffer admin bucket view list' show the dates");
        }
    }
}
