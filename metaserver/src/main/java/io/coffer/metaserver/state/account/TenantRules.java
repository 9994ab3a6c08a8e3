package io.coffer.metaserver.state.account;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.identity.BrandedHosts;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.quota.Ledgers;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.util.List;

/** Tenants. An account that belongs to one has an index row under it, and a tenant with accounts cannot be deleted. */
public final class TenantRules {
    private TenantRules() {}

    public static void put(Transaction tx, IdentityCommand.PutTenant c) throws RefusedException {
        String name = c.tenant().name();
        if (name.isEmpty() || name.contains("/")) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a tenant needs a name without a slash");
        }
        if (!c.create()) {
            require(tx, name);
        } else if (tx.get(AccountRows.TENANTS, AccountRows.tenant(name)) != null) {
            throw new RefusedException(Refusal.ENTITY_EXISTS, "tenant " + name);
        }
        tx.put(AccountRows.TENANTS, AccountRows.tenant(name), c.tenant());
        ChangeLog.note(tx, Subjects.ofTenant(name));
    }

    public static void delete(Transaction tx, String name) throws RefusedException {
        require(tx, name);
        byte[] accounts = AccountRows.accountOfTenant(name, "");
        if (tx.first(AccountRows.ACCOUNT_INDEX, accounts, Keys.successor(accounts)) != null) {
            throw new RefusedException(Refusal.ENTITY_IN_USE, "it has accounts");
        }
        RateRows.delete(tx, Subjects.ofTenant(name));
        Ledgers.delete(tx, new QuotaHolder.OfTenant(name));
        deleteBranding(tx, name);
        tx.delete(AccountRows.TENANTS, AccountRows.tenant(name));
        ChangeLog.noteIfPaired(tx, Subjects.ofTenant(name));
    }

    /** A later tenant of the same name must inherit nothing. Neither value exists before cluster version 7. */
    private static void deleteBranding(Transaction tx, String tenant) {
        ClusterRows.deleteDocument(tx, ValueNames.TENANT_BRANDING + tenant);
        byte[] key = ClusterRows.document(ValueNames.BRANDED_HOSTS);
        DocumentReply hosts = tx.get(ClusterRows.DOCUMENTS, key);
        if (hosts != null) {
            BrandedHosts rest = BrandedHosts.decode(hosts.value()).with(tenant, List.of());
            tx.put(ClusterRows.DOCUMENTS, key, new DocumentReply(hosts.name(), hosts.revision() + 1, rest.encode()));
        }
    }

    /** @param tenant empty for none */
    public static void move(Transaction tx, AccountId id, String tenant) throws RefusedException {
        StoredAccount stored = AccountRules.require(tx, id);
        Account moved = stored.account().withTenant(tenant);
        leave(tx, stored.account());
        join(tx, moved);
        AccountIndexes.remove(tx, stored);
        AccountIndexes.add(tx, stored.withAccount(moved));
        tx.put(AccountRows.ACCOUNTS, AccountRows.account(id), stored.withAccount(moved));
        ChangeLog.note(tx, Subjects.ofAccount(id));
    }

    static void join(Transaction tx, Account account) throws RefusedException {
        if (account.tenant().isEmpty()) {
            return;
        }
        if (account.root()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the root account belongs to no tenant");
        }
        require(tx, account.tenant());
        tx.put(AccountRows.ACCOUNT_INDEX, AccountRows.accountOfTenant(account.tenant(), account.name()), account.id());
    }

    static void leave(Transaction tx, Account account) {
        if (!account.tenant().isEmpty()) {
            tx.delete(AccountRows.ACCOUNT_INDEX, AccountRows.accountOfTenant(account.tenant(), account.name()));
        }
    }

    public static void require(Transaction tx, String name) throws RefusedException {
        if (tx.get(AccountRows.TENANTS, AccountRows.tenant(name)) == null) {
            throw new RefusedException(Refusal.NO_SUCH_ENTITY, "tenant " + name);
        }
    }
}
