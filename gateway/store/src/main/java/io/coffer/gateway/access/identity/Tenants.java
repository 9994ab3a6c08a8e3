package io.coffer.gateway.access.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.metadata.Page;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tenants, and the accounts in them. The protocol decides who may call. Thread-safe. */
public final class Tenants {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_.-]{0,63}");
    private static final int MAX_DESCRIPTION = 1000;

    private final IdentityStore store;
    private final SwitchSource switches;
    private final InstantSource clock;

    Tenants(IdentityStore store, SwitchSource switches, InstantSource clock) {
        this.switches = switches;
        this.store = store;
        this.clock = clock;
    }

    /** Names are taken in any letter case, and kept in small letters. */
    public Optional<Tenant> find(String name) throws RequestException {
        return store.ask(new IdentityQuery.GetTenant(EntityInfo.fold(name))).tenants().stream()
                .findFirst();
    }

    public Tenant require(String name) throws RequestException {
        return find(name)
                .orElseThrow(() -> new RequestException(RequestError.NO_SUCH_ENTITY, "There is no such tenant."));
    }

    public Page<Tenant> list(String after, int limit) throws RequestException {
        return Page.byName(
                store.ask(new IdentityQuery.ListTenants(after, limit)).tenants(), limit, Tenant::name);
    }

    public Tenant create(String name, String description) throws RequestException {
        Tenant tenant = new Tenant(EntityInfo.fold(name), description, true, clock.millis());
        EntityLimits.valid(
                NAME.matcher(tenant.name()).matches(),
                "A tenant's name has 1 to 64 letters, digits and _.- and begins with a letter or digit.");
        EntityLimits.checkDescription(description, MAX_DESCRIPTION);
        store.change(new IdentityCommand.PutTenant(tenant, true));
        return tenant;
    }

    public void setEnabled(String name, boolean enabled) throws RequestException {
        store.change(new IdentityCommand.PutTenant(require(name).withEnabled(enabled), false));
    }

    /** DeleteConflict while it has accounts. */
    public void delete(String name) throws RequestException {
        store.change(new IdentityCommand.DeleteTenant(require(name).name()));
    }

    /** @param tenant empty to take the account out of its tenant */
    public void move(AccountId account, String tenant) throws RequestException {
        store.change(new IdentityCommand.SetAccountTenant(account, EntityInfo.fold(tenant)));
        switches.accountMoved();
    }

    /** An account of whichever tenant, or of none, by its id or its name. This works in a cluster of any version, as does the next. */
    public Optional<Account> findAccount(String idOrName) throws RequestException {
        try {
            if (idOrName.matches("[0-9]{12}")) {
                return Optional.of(store.metadata()
                        .query(new AccountQuery.GetAccount(new AccountId(idOrName)))
                        .account());
            }
            return Optional.of(store.metadata()
                    .query(new IdentityQuery.FindAccount(idOrName))
                    .account());
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_ACCOUNT) {
                return Optional.empty();
            }
            throw IdentityStore.error(e);
        }
    }

    /** @param tenant empty for the accounts of the whole cluster */
    public Page<Account> accounts(String tenant, String after, int limit) throws RequestException {
        List<Account> found = store.ask(new IdentityQuery.PageAccounts(EntityInfo.fold(tenant), after, limit))
                .accounts();
        return Page.byName(found, limit, Account::name);
    }

    /** LimitExceeded if the tenant has all its accounts. Calls at the same moment can pass the limit by their number. */
    public void requireRoomForAccount(String tenant) throws RequestException {
        int most = EntityLimits.ACCOUNTS_OF_TENANT;
        if (accounts(tenant, "", most).items().size() >= most) {
            throw new RequestException(
                    RequestError.LIMIT_EXCEEDED,
                    "A tenant has at most " + most + " accounts. An operator of the cluster can make more.");
        }
    }
}
