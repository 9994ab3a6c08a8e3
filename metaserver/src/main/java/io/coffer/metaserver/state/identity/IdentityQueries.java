package io.coffer.metaserver.state.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountReply;
import io.coffer.common.metadata.account.AccountsReply;
import io.coffer.common.metadata.identity.CountReply;
import io.coffer.common.metadata.identity.EntitiesReply;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.KeysReply;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.ResolvedReply;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.identity.TenantsReply;
import io.coffer.metaserver.state.account.AccessKeyRules;
import io.coffer.metaserver.state.account.AccountQueries;
import io.coffer.metaserver.state.account.AccountRows;
import io.coffer.metaserver.state.account.ChangeLog;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers the queries about identities. Every reply is bounded. */
public final class IdentityQueries {
    /** A page ends once its entities or keys have so many bytes. */
    private static final int PAGE_BYTES = 1 << 20;

    /** The most bytes of policies that one caller may have, through all its groups together. */
    private static final int RESOLVED_BYTES = 2 << 20;

    private IdentityQueries() {}

    public static Reply answer(Reader reader, IdentityQuery<?> query) throws RefusedException {
        return switch (query) {
            case IdentityQuery.GetEntities q -> entities(reader, q.ids());
            case IdentityQuery.FindEntity q -> {
                String id = reader.get(IdentityRows.INDEX, IdentityRows.byName(q.account(), q.kind(), q.name()));
                yield entities(reader, id == null ? List.of() : List.of(id));
            }
            case IdentityQuery.ListEntities q ->
                q.linkedTo().equals(IdentityQuery.DEVICE_HOLDERS) ? deviceHolders(reader, q) : list(reader, q);
            case IdentityQuery.CountEntities q ->
                new CountReply(EntityRules.count(reader, IdentityRows.list(q.account(), q.kind(), q.linkedTo())));
            case IdentityQuery.ResolveKey q -> {
                AccessKey key = reader.get(AccountRows.ACCESS_KEYS, AccountRows.accessKey(q.accessKey()));
                if (key == null) {
                    throw new RefusedException(Refusal.NO_SUCH_ACCESS_KEY);
                }
                yield resolve(reader, key, key.account(), key.user().isEmpty() ? List.of() : List.of(key.user()));
            }
            case IdentityQuery.ResolveEntities q -> resolve(reader, null, q.account(), q.ids());
            case IdentityQuery.GetIdentityChanges q -> ChangeLog.after(reader, q.after());
            case IdentityQuery.GetKey q ->
                withUses(
                        reader,
                        oneOrNone(reader.get(AccountRows.ACCESS_KEYS, AccountRows.accessKey(q.accessKey()))),
                        "");
            case IdentityQuery.ListKeys q -> keys(reader, q);
            case IdentityQuery.FindAccount q -> {
                AccountId id = reader.get(
                        AccountRows.ACCOUNT_INDEX,
                        q.canonicalId().isEmpty()
                                ? AccountRows.accountByName(q.name())
                                : AccountRows.accountByCanonicalId(q.canonicalId()));
                if (id == null) {
                    throw new RefusedException(Refusal.NO_SUCH_ACCOUNT);
                }
                yield new AccountReply(AccountQueries.account(reader, id));
            }
            case IdentityQuery.PageAccounts q -> accounts(reader, q);
            case IdentityQuery.GetTenant q ->
                new TenantsReply(oneOrNone(reader.get(AccountRows.TENANTS, AccountRows.tenant(q.name()))));
            case IdentityQuery.ListTenants q ->
                new TenantsReply(page(reader, AccountRows.TENANTS, AccountRows.tenant(""), q.after(), q.limit()));
        };
    }

    /** The reply's {@code next} is the first id that was left out for want of room. */
    private static EntitiesReply entities(Reader reader, List<String> ids) {
        List<Entity> found = new ArrayList<>();
        int bytes = 0;
        for (String id : ids) {
            if (bytes >= PAGE_BYTES) {
                return new EntitiesReply(found, id);
            }
            Entity entity = reader.get(IdentityRows.ENTITIES, IdentityRows.entity(id));
            if (entity != null) {
                found.add(entity);
                bytes += entity.toMessage().getSerializedSize();
            }
        }
        return new EntitiesReply(found, "");
    }

    private static EntitiesReply list(Reader reader, IdentityQuery.ListEntities q) {
        int limit = bounded(q.limit());
        List<String> ids = rows(
                reader,
                IdentityRows.INDEX,
                Keys.utf8(IdentityRows.list(q.account(), q.kind(), q.linkedTo())),
                q.after(),
                limit + 1);
        List<Entity> found =
                entities(reader, ids.subList(0, Math.min(limit, ids.size()))).entities();
        if (found.size() == ids.size()) {
            return new EntitiesReply(found, "");
        }
        return new EntitiesReply(
                found,
                q.linkedTo().isEmpty()
                        ? EntityInfo.fold(found.getLast().name())
                        : found.getLast().id());
    }

    private static EntitiesReply deviceHolders(Reader reader, IdentityQuery.ListEntities q) {
        EntitiesReply users = list(
                reader, new IdentityQuery.ListEntities(q.account(), q.kind(), "", q.after(), IdentityQuery.MAX_PAGE));
        int limit = bounded(q.limit());
        List<Entity> holders = users.entities().stream()
                .filter(user ->
                        reader.get(ClusterRows.DOCUMENTS, ClusterRows.document(ValueNames.SECOND_FACTOR + user.id()))
                                != null)
                .toList();
        return holders.size() <= limit
                ? new EntitiesReply(holders, users.next())
                : new EntitiesReply(
                        holders.subList(0, limit),
                        EntityInfo.fold(holders.get(limit - 1).name()));
    }

    private static ResolvedReply resolve(Reader reader, @Nullable AccessKey key, AccountId id, List<String> ids)
            throws RefusedException {
        Account account = AccountQueries.account(reader, id);
        Tenant tenant = account.tenant().isEmpty()
                ? null
                : reader.get(AccountRows.TENANTS, AccountRows.tenant(account.tenant()));
        Set<String> seen = new HashSet<>();
        List<Entity> found = new ArrayList<>();
        Deque<String> open = new ArrayDeque<>(ids);
        int bytes = 0;
        while (!open.isEmpty()) {
            String next = open.remove();
            Entity entity = seen.add(next) ? reader.get(IdentityRows.ENTITIES, IdentityRows.entity(next)) : null;
            if (entity != null && entity.account().equals(id)) {
                found.add(
                        entity instanceof ManagedPolicy policy
                                ? new ManagedPolicy(policy.info(), policy.document())
                                : entity);
                open.addAll(entity.links());
                bytes += found.getLast().toMessage().getSerializedSize();
                if (bytes > RESOLVED_BYTES) {
                    throw new RefusedException(
                            Refusal.ENTITY_TOO_LARGE, "its groups and policies have more than 2 MiB together");
                }
            }
        }
        return new ResolvedReply(ChangeLog.revision(reader), key, account, tenant == null || tenant.enabled(), found);
    }

    private static KeysReply keys(Reader reader, IdentityQuery.ListKeys q) {
        int limit = bounded(q.limit());
        AccountId account = q.account();
        if (account == null) {
            List<AccessKey> keys =
                    rows(reader, AccountRows.ACCESS_KEYS, AccountRows.accessKey(""), q.after(), limit + 1);
            return keyPage(reader, keys, limit, AccessKey::accessKey);
        }
        // A cursor is the owner, a slash and the key. The account's own keys have no owner, and come first.
        int slash = q.after().indexOf('/');
        String user = q.user();
        List<String> names = new ArrayList<>();
        if (user == null ? slash <= 0 : user.isEmpty()) {
            names.addAll(rows(
                    reader,
                    AccountRows.ACCESS_KEY_INDEX,
                    AccountRows.accessKeyOf(account, ""),
                    q.after().substring(slash + 1),
                    limit + 1));
        }
        if (user == null) {
            names.addAll(rows(
                    reader,
                    AccountRows.ACCESS_KEY_INDEX,
                    AccountRows.accessKeysOfUsers(account),
                    slash <= 0 ? "" : q.after(),
                    limit + 1 - names.size()));
        } else if (!user.isEmpty()) {
            names.addAll(rows(
                    reader,
                    AccountRows.ACCESS_KEY_INDEX,
                    AccountRows.accessKeyOf(account, user, ""),
                    q.after().substring(slash + 1),
                    limit + 1));
        }
        return keyPage(reader, AccessKeyRules.named(reader, names), limit, key -> key.user() + "/" + key.accessKey());
    }

    /** @param found one more than the limit if there is another page */
    private static KeysReply keyPage(
            Reader reader, List<AccessKey> found, int limit, Function<AccessKey, String> cursor) {
        int count = 0;
        for (int bytes = 0; count < Math.min(limit, found.size()) && bytes < PAGE_BYTES; count++) {
            bytes += found.get(count).toMessage().getSerializedSize();
        }
        return withUses(
                reader, found.subList(0, count), count == found.size() ? "" : cursor.apply(found.get(count - 1)));
    }

    private static KeysReply withUses(Reader reader, List<AccessKey> keys, String next) {
        return new KeysReply(
                keys,
                keys.stream()
                        .flatMap(key -> Stream.ofNullable(
                                reader.get(AccountRows.KEY_USES, AccountRows.keyUse(key.accessKey()))))
                        .toList(),
                next);
    }

    private static AccountsReply accounts(Reader reader, IdentityQuery.PageAccounts q) throws RefusedException {
        byte[] prefix =
                q.tenant().isEmpty() ? AccountRows.accountByName("") : AccountRows.accountOfTenant(q.tenant(), "");
        if (!q.email().isEmpty()) {
            prefix = AccountRows.accountByEmail(q.tenant(), q.email(), "");
        }
        List<Account> accounts = new ArrayList<>();
        for (AccountId id : page(reader, AccountRows.ACCOUNT_INDEX, prefix, q.after(), q.limit())) {
            accounts.add(AccountQueries.account(reader, id));
        }
        return new AccountsReply(accounts);
    }

    private static <V> List<V> oneOrNone(@Nullable V value) {
        return value == null ? List.of() : List.of(value);
    }

    private static int bounded(int limit) {
        return Math.clamp(limit, 1, IdentityQuery.MAX_PAGE);
    }

    private static <V> List<V> page(Reader reader, Table<V> table, byte[] prefix, String after, int limit) {
        return rows(reader, table, prefix, after, bounded(limit));
    }

    /** At most {@code count} of the rows whose keys are the prefix and something that follows {@code after}. */
    private static <V> List<V> rows(Reader reader, Table<V> table, byte[] prefix, String after, int count) {
        List<V> values = new ArrayList<>();
        try (Rows<V> rows =
                reader.scan(table, Keys.after(Keys.utf8(Keys.text(prefix, 0) + after)), Keys.successor(prefix))) {
            for (; values.size() < count && rows.valid(); rows.next()) {
                values.add(rows.value());
            }
        }
        return values;
    }
}
