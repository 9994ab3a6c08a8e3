package io.coffer.metaserver.state.account;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.account.AccountCommand.CreateAccount;
import io.coffer.common.metadata.account.AccountCommand.DeleteAccount;
import io.coffer.common.metadata.account.AccountCommand.SetAccountEnabled;
import io.coffer.common.metadata.account.AccountReply;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.quota.Ledgers;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;

/** Accounts. Invariant: each has one row by id, one by name, one by canonical id. */
public final class AccountRules {
    private AccountRules() {}

    public static Reply apply(Transaction tx, Stamp stamp, AccountCommand<?> command) throws RefusedException {
        return switch (command) {
            case AccountCommand.CreateAccount c -> create(tx, stamp, c);
            case AccountCommand.SetAccountEnabled c -> setEnabled(tx, c);
            case AccountCommand.DeleteAccount c -> delete(tx, c);
            case AccountCommand.CreateAccessKey c -> AccessKeyRules.create(tx, stamp, c);
            case AccountCommand.SetAccessKeyEnabled c -> AccessKeyRules.setEnabled(tx, c);
            case AccountCommand.DeleteAccessKey c -> AccessKeyRules.delete(tx, c);
        };
    }

    static Reply create(Transaction tx, Stamp stamp, CreateAccount c) throws RefusedException {
        if (c.name().isEmpty() || c.canonicalId().isEmpty()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "an account needs a name and a canonical id");
        }
        if (tx.get(AccountRows.ACCOUNTS, AccountRows.account(c.id())) != null) {
            throw new RefusedException(Refusal.ACCOUNT_EXISTS, "id");
        }
        if (tx.get(AccountRows.ACCOUNT_INDEX, AccountRows.accountByName(c.name())) != null) {
            throw new RefusedException(Refusal.ACCOUNT_EXISTS, "name");
        }
        if (tx.get(AccountRows.ACCOUNT_INDEX, AccountRows.accountByCanonicalId(c.canonicalId())) != null) {
            throw new RefusedException(Refusal.ACCOUNT_EXISTS, "canonical id");
        }
        Account account = new Account(
                c.id(), c.canonicalId(), c.name(), c.email(), c.root(), true, stamp.dateMillis(), c.tenant());
        TenantRules.join(tx, account);
        StoredAccount stored = new StoredAccount(account, 0);
        tx.put(AccountRows.ACCOUNTS, AccountRows.account(c.id()), stored);
        AccountIndexes.add(tx, stored);
        tx.put(AccountRows.ACCOUNT_INDEX, AccountRows.accountByName(c.name()), c.id());
        tx.put(AccountRows.ACCOUNT_INDEX, AccountRows.accountByCanonicalId(c.canonicalId()), c.id());
        ChangeLog.noteIfPaired(tx, Subjects.ofAccount(c.id()));
        return new AccountReply(account);
    }

    static Reply setEnabled(Transaction tx, SetAccountEnabled c) throws RefusedException {
        StoredAccount stored = require(tx, c.id());
        Account old = stored.account();
        Account account = old.withEnabled(c.enabled());
        tx.put(AccountRows.ACCOUNTS, AccountRows.account(c.id()), stored.withAccount(account));
        ChangeLog.note(tx, Subjects.ofAccount(c.id()));
        return Reply.DONE;
    }

    static Reply delete(Transaction tx, DeleteAccount c) throws RefusedException {
        StoredAccount stored = require(tx, c.id());
        if (stored.buckets() > 0) {
            throw new RefusedException(Refusal.ACCOUNT_NOT_EMPTY);
        }
        byte[] entities = Keys.utf8(AccountRows.entityNames(c.id()));
        try (Rows<String> rows = tx.scanPrefix(new Table<>(Family.ACCOUNTS, ScalarRows.TEXT), entities)) {
            if (rows.valid()) {
                throw new RefusedException(
                        Refusal.ENTITY_IN_USE, "it has users, groups, roles, policies or identity providers");
            }
        }
        AccessKeyRules.of(tx, c.id(), "").forEach(key -> AccessKeyRules.delete(tx, key));
        TenantRules.leave(tx, stored.account());
        AccountIndexes.remove(tx, stored);
        RateRows.delete(tx, Subjects.ofAccount(c.id()));
        ClusterRows.deleteDocument(tx, ValueNames.SECOND_FACTOR + c.id().value());
        ClusterRows.deleteDocument(tx, ValueNames.VIRTUAL_DEVICES + c.id().value());
        Ledgers.delete(tx, new QuotaHolder.OfAccount(c.id()));
        ChangeLog.note(tx, Subjects.ofAccount(c.id()));
        tx.delete(AccountRows.ACCOUNTS, AccountRows.account(c.id()));
        tx.delete(
                AccountRows.ACCOUNT_INDEX,
                AccountRows.accountByName(stored.account().name()));
        tx.delete(
                AccountRows.ACCOUNT_INDEX,
                AccountRows.accountByCanonicalId(stored.account().canonicalId()));
        return Reply.DONE;
    }

    public static StoredAccount require(Transaction tx, AccountId id) throws RefusedException {
        StoredAccount stored = tx.get(AccountRows.ACCOUNTS, AccountRows.account(id));
        if (stored == null) {
            throw new RefusedException(Refusal.NO_SUCH_ACCOUNT);
        }
        return stored;
    }

    /** Moves the number of buckets an account owns. */
    public static void countBuckets(Transaction tx, AccountId id, int change) throws RefusedException {
        StoredAccount stored = require(tx, id);
        tx.put(AccountRows.ACCOUNTS, AccountRows.account(id), stored.plusBuckets(change));
        AccountIndexes.countBuckets(tx, stored.account().tenant(), change);
    }
}
