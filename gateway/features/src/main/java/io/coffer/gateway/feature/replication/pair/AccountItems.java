package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.account.AccountReply;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Accounts with their settings. For the root account, only the settings are replicated. */
record AccountItems(MetadataService metadata, NamedFields values) implements ItemKind {
    static final String KIND = "account";

    private static final String ROOT_PASSWORD = "password";

    private static final Map<String, String> VALUES = Map.of(
            "block", ValueNames.ACCOUNT_PUBLIC_ACCESS_BLOCK,
            "operator-block", ValueNames.ACCOUNT_OPERATOR_BLOCK,
            "suspension", ValueNames.ACCOUNT_SUSPENSION);

    private static final Map<String, String> LAYERS = Map.of(
            "switches", ValueNames.ACCOUNT_SWITCHES,
            "guards", ValueNames.ACCOUNT_GUARDS,
            "ownership", ValueNames.ACCOUNT_OBJECT_OWNERSHIP);

    @Override
    public String name() {
        return KIND;
    }

    static List<Account> all(MetadataService metadata) throws RefusedException, RequestException {
        return Pages.all(after -> Page.byName(
                metadata.query(new IdentityQuery.PageAccounts("", after, IdentityQuery.MAX_PAGE))
                        .accounts(),
                IdentityQuery.MAX_PAGE,
                Account::name));
    }

    @Override
    public List<String> ids() throws RefusedException, RequestException {
        return all(metadata).stream().map(account -> account.id().value()).toList();
    }

    private @Nullable Account find(SystemGroupQuery<AccountReply> query) throws RefusedException, RequestException {
        return metadata.queryIfPresent(query, Refusal.NO_SUCH_ACCOUNT)
                .map(AccountReply::account)
                .orElse(null);
    }

    private @Nullable Account find(String id) throws RefusedException, RequestException {
        return find(new AccountQuery.GetAccount(new AccountId(id)));
    }

    @Override
    public @Nullable ItemFields read(String id) throws RefusedException, RequestException {
        Account account = find(id);
        if (account == null) {
            return null;
        }
        ItemFields fields = new ItemFields().put("name", account.name());
        for (Map<String, String> names : List.of(VALUES, LAYERS)) {
            for (Map.Entry<String, String> value : names.entrySet()) {
                fields.put(value.getKey(), values.read(value.getValue() + id));
            }
        }
        if (account.root()) {
            return fields;
        }
        ByteBuffer password = password(id).read().value();
        return fields.put("canonical-id", account.canonicalId())
                .put("email", account.email())
                .put("tenant", account.tenant())
                .flag("disabled", !account.enabled())
                .put(
                        ROOT_PASSWORD,
                        password.hasRemaining()
                                ? EntityItems.describe(values.secrets().open(Password.fromBytes(password)))
                                : "");
    }

    private NamedValue<ByteBuffer, RequestException> password(String id) {
        return NamedValue.ofBytes(metadata, ValueNames.ACCOUNT_ROOT_PASSWORD + id);
    }

    @Override
    public void write(String id, ItemChange change) throws PairException, RefusedException, RequestException {
        ItemFields wanted = change.wanted();
        Account account = find(id);
        if (account == null && change.before() != null) {
            throw new PairException("it was changed meanwhile");
        }
        // The settings come first, so that a new account is never without its guards.
        for (Map.Entry<String, String> value : VALUES.entrySet()) {
            if (change.touches(value.getKey())) {
                values.write(value.getValue() + id, wanted.get(value.getKey()));
            }
        }
        for (Map.Entry<String, String> layer : LAYERS.entrySet()) {
            if (change.touches(layer.getKey())) {
                values.writeLayer(layer.getValue() + id, wanted.get(layer.getKey()));
            }
        }
        if (account == null) {
            account = metadata.submit(new AccountCommand.CreateAccount(
                            new AccountId(id),
                            wanted.get("canonical-id"),
                            wanted.get("name"),
                            wanted.get("email"),
                            false,
                            wanted.get("tenant")))
                    .account();
        }
        if (account.root()) {
            return;
        }
        if (change.touches("disabled")) {
            metadata.submit(new AccountCommand.SetAccountEnabled(account.id(), !wanted.has("disabled")));
        }
        if (change.touches(ROOT_PASSWORD)) {
            Password password = EntityItems.password(wanted, null, values.secrets());
            password(id).rewrite(_ -> password == null ? ByteBuffer.allocate(0) : password.toBytes());
        }
        if (change.touches("tenant") && !account.tenant().equals(wanted.get("tenant"))) {
            metadata.submit(new IdentityCommand.SetAccountTenant(account.id(), wanted.get("tenant")));
            NamedValue.ofText(metadata, ValueNames.PROFILES).rewrite(catalog -> catalog);
        }
    }

    @Override
    public void remove(String id) throws PairException, RefusedException, RequestException {
        Account account = find(id);
        if (account != null && account.root()) {
            throw new PairException("the root account is never deleted");
        }
        try {
            metadata.submit(new AccountCommand.DeleteAccount(new AccountId(id)));
        } catch (RefusedException e) {
            // A bucket may keep the account for long, and its password must not work meanwhile.
            if (account != null && account.enabled()) {
                metadata.submit(new AccountCommand.SetAccountEnabled(account.id(), false));
            }
            throw e;
        }
    }

    @Override
    public Optional<String> clash(String id, ItemFields theirs, boolean merges)
            throws RefusedException, RequestException {
        Account named = find(new IdentityQuery.FindAccount(theirs.get("name")));
        return Objects.equals(named, find(id)) ? Optional.empty() : Optional.of("the account " + theirs.get("name"));
    }
}
