package io.coffer.gateway.access.grants;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.account.AccountReply;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.gateway.core.acl.Accounts;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.PrincipalName;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the accounts, users and roles that grants and policies name. E-mail addresses and accounts are looked up again
 * for each ACL and policy that is stored, because a stale answer would give one account's rights to another.
 * Thread-safe.
 */
public final class KnownAccounts {
    private final MetadataService metadata;

    public KnownAccounts(MetadataService metadata) {
        this.metadata = metadata;
    }

    /** The accounts for one list or policy. */
    public Now now() {
        return new Now();
    }

    /** Asks the system group at most once for each thing that is looked for. Used by one thread. */
    public final class Now implements Accounts {
        private final Map<SystemGroupQuery<AccountReply>, Optional<Account>> found = new HashMap<>();
        private final Map<List<String>, List<Account>> byEmail = new HashMap<>();

        private Now() {}

        @Override
        public List<Account> withCanonicalId(String id) throws RequestException {
            return one(new IdentityQuery.FindAccount("", id)).stream().toList();
        }

        @Override
        public List<Account> withEmail(String address, String tenant) throws RequestException {
            List<Account> accounts = byEmail.get(List.of(tenant, address));
            if (accounts == null) {
                accounts = Pages.all(after -> pageWithEmail(address, tenant, after));
                byEmail.put(List.of(tenant, address), accounts);
            }
            return accounts.stream()
                    .filter(account ->
                            account.tenant().equals(tenant) && account.email().equalsIgnoreCase(address))
                    .toList();
        }

        private Page<Account> pageWithEmail(String address, String tenant, String after) throws RequestException {
            return Page.byName(
                    metadata.read(new IdentityQuery.PageAccounts(tenant, after, IdentityQuery.MAX_PAGE, address))
                            .accounts(),
                    IdentityQuery.MAX_PAGE,
                    Account::name);
        }

        private Optional<Account> one(SystemGroupQuery<AccountReply> query) throws RequestException {
            Optional<Account> account = found.get(query);
            if (account == null) {
                account = metadata.readIfPresent(query, Refusal.NO_SUCH_ACCOUNT).map(reply -> reply.account());
                found.put(query, account);
            }
            return account;
        }

        /** Whether there is somebody whom a policy names. A pinned name passes, so that a policy that was read can be stored again. */
        public boolean knows(PrincipalName name) throws RequestException {
            return name.isPinned()
                    || switch (name) {
                        case PrincipalName.Everyone(), PrincipalName.Service _ -> true;
                        case PrincipalName.Federated _ -> false;
                        case PrincipalName.Role(AccountId id, String role) -> has(id, EntityKind.ROLE, role);
                        case PrincipalName.Session(AccountId id, String role, String _) ->
                            find(id, EntityKind.ROLE, role)
                                    .filter(found -> found.name().equals(role))
                                    .isPresent();
                        case PrincipalName.OfAccount(AccountId id) ->
                            one(new AccountQuery.GetAccount(id)).isPresent();
                        case PrincipalName.User(AccountId id, String user) ->
                            one(new AccountQuery.GetAccount(id))
                                            .filter(account -> account.name().equals(user))
                                            .isPresent()
                                    || has(id, EntityKind.USER, user);
                        case PrincipalName.CanonicalUser(String id) ->
                            !withCanonicalId(id).isEmpty();
                    };
        }

        /** Path and letter case have to be the entity's own, because a policy that spells it otherwise would name nobody. */
        private boolean has(AccountId account, EntityKind kind, String pathAndName) throws RequestException {
            return find(account, kind, pathAndName.substring(pathAndName.lastIndexOf('/') + 1))
                    .filter(found -> (found.path() + found.name()).equals('/' + pathAndName))
                    .isPresent();
        }

        private Optional<EntityInfo> find(AccountId account, EntityKind kind, String name) throws RequestException {
            if (name.isEmpty()) {
                return Optional.empty();
            }
            return metadata.readIfPresent(new IdentityQuery.FindEntity(account, kind, name), Refusal.NO_SUCH_ACCOUNT)
                    .flatMap(
                            reply -> reply.entities().stream().map(Entity::info).findFirst());
        }
    }
}
