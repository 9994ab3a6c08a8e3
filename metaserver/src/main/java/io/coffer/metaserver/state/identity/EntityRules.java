package io.coffer.metaserver.state.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.metadata.identity.User;
import io.coffer.metaserver.state.account.AccessKeyRules;
import io.coffer.metaserver.state.account.AccountRules;
import io.coffer.metaserver.state.account.ChangeLog;
import io.coffer.metaserver.state.account.RateRows;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;

/**
 * Entities. Each has one row by id, one index row by name, and one for each of its links; each list of index rows has its count. Every
 * link leads to an entity of the same account or to a built-in policy.
 */
final class EntityRules {
    private EntityRules() {}

    static void put(Transaction tx, Entity entity) throws RefusedException {
        Account account = AccountRules.require(tx, entity.account()).account();
        Entity old = tx.get(IdentityRows.ENTITIES, IdentityRows.entity(entity.id()));
        long revision = entity.info().revision();
        if ((old == null ? 0 : old.info().revision()) != revision) {
            throw new RefusedException(Refusal.STALE_EPOCH);
        }
        if (!entity.id().startsWith(entity.kind().idPrefix())
                || old != null && !old.account().equals(entity.account())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "an entity keeps its kind and its account");
        }
        String holder = tx.get(IdentityRows.INDEX, IdentityRows.byName(entity.account(), entity.kind(), entity.name()));
        if (holder != null && !holder.equals(entity.id())) {
            throw new RefusedException(Refusal.ENTITY_EXISTS, entity.kind().word() + " with the name " + entity.name());
        }
        if (entity instanceof User user) {
            requireFit(user.operator(), account);
        }
        for (String link : entity.links()) {
            if (!ManagedPolicy.isBuiltIn(link) && (old == null || !old.links().contains(link))) {
                require(tx, entity.account(), link);
            }
        }
        reindex(tx, entity.id(), old == null ? List.of() : entries(old), entries(entity));
        tx.put(
                IdentityRows.ENTITIES,
                IdentityRows.entity(entity.id()),
                entity.withInfo(entity.info().withRevision(revision + 1)));
        if (old != null) {
            ChangeLog.note(tx, Subjects.ofEntity(entity.id()));
        } else {
            ChangeLog.noteIfPaired(tx, Subjects.ofEntity(entity.id()));
        }
    }

    private static void requireFit(OperatorRole role, Account account) throws RefusedException {
        if (role.isOfCluster() && !account.root()) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "only users of the root account can be operators of the cluster");
        }
        if (role == OperatorRole.TENANT_ADMIN && account.tenant().isEmpty()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the user's account belongs to no tenant");
        }
    }

    static void delete(Transaction tx, IdentityCommand.DeleteEntity c) throws RefusedException {
        Entity old = tx.get(IdentityRows.ENTITIES, IdentityRows.entity(c.id()));
        if (old == null || old.info().revision() != c.revision()) {
            throw new RefusedException(Refusal.STALE_EPOCH);
        }
        for (EntityKind kind : EntityKind.values()) {
            if (count(tx, IdentityRows.list(old.account(), kind, old.id())) > 0) {
                throw new RefusedException(
                        Refusal.ENTITY_IN_USE,
                        old instanceof Group ? "it has members" : "it is attached to a " + kind.word());
            }
        }
        List<AccessKey> keys = AccessKeyRules.of(tx, old.account(), old.id());
        if (!keys.isEmpty() && !c.withKeys()) {
            throw new RefusedException(Refusal.ENTITY_IN_USE, "it has access keys");
        }
        keys.forEach(key -> AccessKeyRules.delete(tx, key));
        reindex(tx, old.id(), entries(old), List.of());
        RateRows.delete(tx, Subjects.ofEntity(old.id()));
        ClusterRows.deleteDocument(tx, ValueNames.SECOND_FACTOR + old.id());
        tx.delete(IdentityRows.ENTITIES, IdentityRows.entity(old.id()));
        ChangeLog.note(tx, Subjects.ofEntity(old.id()));
    }

    static Entity require(Transaction tx, AccountId account, String id) throws RefusedException {
        Entity entity = tx.get(IdentityRows.ENTITIES, IdentityRows.entity(id));
        if (entity == null || !entity.account().equals(account)) {
            throw new RefusedException(Refusal.NO_SUCH_ENTITY, "entity with the id " + id);
        }
        return entity;
    }

    static long count(Reader reader, String list) {
        Long count = reader.get(IdentityRows.COUNTS, IdentityRows.count(list));
        return count == null ? 0 : count;
    }

    /** A row of the index: the list that it is in, and what it is sorted by there. */
    private record Entry(String list, String order) {
        byte[] row() {
            return Keys.utf8(list + order);
        }
    }

    private static List<Entry> entries(Entity entity) {
        List<Entry> entries = new ArrayList<>();
        entries.add(new Entry(IdentityRows.list(entity.account(), entity.kind(), ""), EntityInfo.fold(entity.name())));
        for (String link : entity.links()) {
            entries.add(new Entry(IdentityRows.list(entity.account(), entity.kind(), link), entity.id()));
        }
        if (entity instanceof User user && user.operator() != OperatorRole.NONE) {
            entries.add(
                    new Entry(IdentityRows.list(user.account(), EntityKind.USER, IdentityQuery.OPERATORS), user.id()));
        }
        return entries;
    }

    private static void reindex(Transaction tx, String id, List<Entry> before, List<Entry> after) {
        for (Entry entry : before) {
            if (!after.contains(entry)) {
                tx.delete(IdentityRows.INDEX, entry.row());
                add(tx, entry.list, -1);
            }
        }
        for (Entry entry : after) {
            if (!before.contains(entry)) {
                tx.put(IdentityRows.INDEX, entry.row(), id);
                add(tx, entry.list, 1);
            }
        }
    }

    private static void add(Transaction tx, String list, int change) {
        long count = count(tx, list) + change;
        if (count == 0) {
            tx.delete(IdentityRows.COUNTS, IdentityRows.count(list));
        } else {
            tx.put(IdentityRows.COUNTS, IdentityRows.count(list), count);
        }
    }
}
