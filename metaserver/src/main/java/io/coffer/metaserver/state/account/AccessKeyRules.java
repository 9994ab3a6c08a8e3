package io.coffer.metaserver.state.account;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.AccountCommand.CreateAccessKey;
import io.coffer.common.metadata.account.AccountCommand.DeleteAccessKey;
import io.coffer.common.metadata.account.AccountCommand.SetAccessKeyEnabled;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.KeyUse;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Access keys. Invariant: each has one row by itself and one under its account or its user. */
public final class AccessKeyRules {
    private AccessKeyRules() {}

    static Reply create(Transaction tx, Stamp stamp, CreateAccessKey c) throws RefusedException {
        if (c.accessKey().isEmpty()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "an empty access key");
        }
        AccountRules.require(tx, c.account());
        refuseRemovedHost(tx, c);
        if (tx.get(AccountRows.ACCESS_KEYS, AccountRows.accessKey(c.accessKey())) != null) {
            throw new RefusedException(Refusal.ACCESS_KEY_EXISTS);
        }
        tx.put(
                AccountRows.ACCESS_KEYS,
                AccountRows.accessKey(c.accessKey()),
                new AccessKey(c.accessKey(), c.account(), c.sealedSecret(), c.description(), true, stamp.dateMillis()));
        tx.put(AccountRows.ACCESS_KEY_INDEX, AccountRows.accessKeyOf(c.account(), c.accessKey()), c.accessKey());
        ChangeLog.note(tx, Subjects.ofKey(c.accessKey()));
        return Reply.DONE;
    }

    /** A metaserver that has not heard of its removal yet would replace the key that the removal has deleted. */
    private static void refuseRemovedHost(Transaction tx, CreateAccessKey c) throws RefusedException {
        if (c.accessKey().startsWith(AccessKey.HOST_KEY_ID)
                && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4)
                && tx.all(ClusterRows.REMOVED_NODES, Keys.letter('o')).stream()
                        .anyMatch(node -> c.description().equals(AccessKey.hostKeyOf(node.id())))) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the metaserver of this key was removed");
        }
    }

    static Reply setEnabled(Transaction tx, SetAccessKeyEnabled c) throws RefusedException {
        AccessKey old = require(tx, c.accessKey());
        tx.put(AccountRows.ACCESS_KEYS, AccountRows.accessKey(c.accessKey()), old.withEnabled(c.enabled()));
        ChangeLog.note(tx, Subjects.ofKey(c.accessKey()));
        return Reply.DONE;
    }

    static Reply delete(Transaction tx, DeleteAccessKey c) throws RefusedException {
        delete(tx, require(tx, c.accessKey()));
        return Reply.DONE;
    }

    public static void delete(Transaction tx, AccessKey key) {
        tx.delete(AccountRows.ACCESS_KEYS, AccountRows.accessKey(key.accessKey()));
        tx.delete(AccountRows.ACCESS_KEY_INDEX, AccountRows.accessKeyOf(key.account(), key.user(), key.accessKey()));
        if (tx.get(AccountRows.KEY_USES, AccountRows.keyUse(key.accessKey())) != null) {
            tx.delete(AccountRows.KEY_USES, AccountRows.keyUse(key.accessKey()));
        }
        ChangeLog.note(tx, Subjects.ofKey(key.accessKey()));
    }

    /** Deletes the key of a metaserver's host, if it has one. */
    public static void deleteOfHost(Transaction tx, NodeId metaserver) {
        if (!ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4)) {
            return;
        }
        for (AccessKey key : tx.all(AccountRows.ACCESS_KEYS, AccountRows.accessKey(AccessKey.HOST_KEY_ID))) {
            if (key.isHostKey() && key.description().equals(AccessKey.hostKeyOf(metaserver))) {
                delete(tx, key);
            }
        }
    }

    public static void replace(Transaction tx, IdentityCommand.ReplaceAccessKey c) throws RefusedException {
        AccessKey before = c.before();
        AccessKey after = c.after();
        if (before != null
                && !before.equals(tx.get(AccountRows.ACCESS_KEYS, AccountRows.accessKey(before.accessKey())))) {
            throw new RefusedException(Refusal.STALE_EPOCH);
        }
        if (after == null) {
            if (before != null) {
                delete(tx, before);
            }
            return;
        }
        byte[] indexRow = AccountRows.accessKeyOf(after.account(), after.user(), after.accessKey());
        if (before == null) {
            requireNew(tx, after, c.maxPerUser());
        } else if (!Arrays.equals(
                indexRow, AccountRows.accessKeyOf(before.account(), before.user(), before.accessKey()))) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a key keeps its id and its owner");
        }
        if (after.enabled() && (before == null || !before.enabled()) && c.maxActive() > 0) {
            requireFewerActive(tx, after.account(), c.maxActive());
        }
        tx.put(AccountRows.ACCESS_KEYS, AccountRows.accessKey(after.accessKey()), after);
        tx.put(AccountRows.ACCESS_KEY_INDEX, indexRow, after.accessKey());
        ChangeLog.note(tx, Subjects.ofKey(after.accessKey()));
    }

    private static void requireNew(Transaction tx, AccessKey key, int maxPerUser) throws RefusedException {
        if (key.accessKey().isEmpty()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "an empty access key");
        }
        AccountRules.require(tx, key.account());
        if (tx.get(AccountRows.ACCESS_KEYS, AccountRows.accessKey(key.accessKey())) != null) {
            throw new RefusedException(Refusal.ACCESS_KEY_EXISTS);
        }
        if (maxPerUser > 0
                && tx.all(AccountRows.ACCESS_KEY_INDEX, AccountRows.accessKeyOf(key.account(), key.user(), ""))
                                .size()
                        >= maxPerUser) {
            throw new RefusedException(Refusal.TOO_MANY_KEYS, maxPerUser + " keys for one user");
        }
    }

    private static void requireFewerActive(Transaction tx, AccountId account, int limit) throws RefusedException {
        int active = 0;
        for (byte[] prefix : List.of(AccountRows.accessKeyOf(account, ""), AccountRows.accessKeysOfUsers(account))) {
            try (Rows<String> rows = tx.scanPrefix(AccountRows.ACCESS_KEY_INDEX, prefix)) {
                for (; rows.valid(); rows.next()) {
                    AccessKey key = require(tx, rows.value());
                    if (key.enabled() && !key.isHostKey() && ++active >= limit) {
                        throw new RefusedException(Refusal.TOO_MANY_KEYS, limit + " active keys for one account");
                    }
                }
            }
        }
    }

    public static void noteUses(Transaction tx, List<KeyUse> uses) {
        for (KeyUse use : uses) {
            KeyUse last = tx.get(AccountRows.KEY_USES, AccountRows.keyUse(use.accessKey()));
            if ((last == null || last.millis() < use.millis())
                    && tx.get(AccountRows.ACCESS_KEYS, AccountRows.accessKey(use.accessKey())) != null) {
                tx.put(AccountRows.KEY_USES, AccountRows.keyUse(use.accessKey()), use);
            }
        }
    }

    /** The keys of a user, or with an empty id those of the account itself. */
    public static List<AccessKey> of(Reader reader, AccountId account, String user) {
        return named(reader, reader.all(AccountRows.ACCESS_KEY_INDEX, AccountRows.accessKeyOf(account, user, "")));
    }

    public static List<AccessKey> named(Reader reader, List<String> accessKeys) {
        return accessKeys.stream()
                .flatMap(name -> Stream.ofNullable(reader.get(AccountRows.ACCESS_KEYS, AccountRows.accessKey(name))))
                .toList();
    }

    private static AccessKey require(Transaction tx, String accessKey) throws RefusedException {
        AccessKey key = tx.get(AccountRows.ACCESS_KEYS, AccountRows.accessKey(accessKey));
        if (key == null) {
            throw new RefusedException(Refusal.NO_SUCH_ACCESS_KEY);
        }
        return key;
    }
}
