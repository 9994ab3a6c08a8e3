package io.coffer.metaserver.state.account;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.Account;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import java.util.Objects;

/** The derived rows that spare requests a scan of accounts: accounts by e-mail address, and the number of each tenant's buckets. They exist from cluster version 6. */
public final class AccountIndexes {
    private static final Table<Long> COUNTS = new Table<>(Family.ACCOUNTS, ScalarRows.NUMBER);

    private AccountIndexes() {}

    /** Raises the version of the system group, and builds the rows when it reaches theirs. */
    public static Reply raiseVersion(Transaction tx, int version) {
        boolean existed = exist(tx);
        Reply reply = ClusterVersionRules.raise(tx, version);
        if (!existed && exist(tx)) {
            tx.all(AccountRows.ACCOUNTS, Keys.letter('a')).forEach(stored -> add(tx, stored));
        }
        return reply;
    }

    public static long bucketsOf(Reader reader, String tenant) {
        return Objects.requireNonNullElse(reader.get(COUNTS, AccountRows.bucketsOfTenant(tenant)), 0L);
    }

    static void add(Transaction tx, StoredAccount stored) {
        Account account = stored.account();
        if (exist(tx) && !account.email().isEmpty()) {
            tx.put(AccountRows.ACCOUNT_INDEX, emailRow(account), account.id());
        }
        countBuckets(tx, account.tenant(), stored.buckets());
    }

    static void remove(Transaction tx, StoredAccount stored) {
        Account account = stored.account();
        if (exist(tx) && !account.email().isEmpty()) {
            tx.delete(AccountRows.ACCOUNT_INDEX, emailRow(account));
        }
        countBuckets(tx, account.tenant(), -stored.buckets());
    }

    static void countBuckets(Transaction tx, String tenant, long change) {
        if (tenant.isEmpty() || change == 0 || !exist(tx)) {
            return;
        }
        long count = bucketsOf(tx, tenant) + change;
        if (count == 0) {
            tx.delete(COUNTS, AccountRows.bucketsOfTenant(tenant));
        } else {
            tx.put(COUNTS, AccountRows.bucketsOfTenant(tenant), count);
        }
    }

    private static byte[] emailRow(Account account) {
        return AccountRows.accountByEmail(account.tenant(), account.email(), account.name());
    }

    private static boolean exist(Transaction tx) {
        return ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_3);
    }
}
