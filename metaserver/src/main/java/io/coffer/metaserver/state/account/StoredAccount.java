package io.coffer.metaserver.state.account;

import io.coffer.common.metadata.account.Account;
import io.coffer.proto.metadata.RowMessages;

/**
 * An account.
 *
 * @param buckets how many it owns, in any state
 * @param defaultPolicy the protection policy of its new buckets; empty if none is set
 */
public record StoredAccount(Account account, long buckets, String defaultPolicy) {
    public StoredAccount {
        if (buckets < 0) {
            throw new IllegalArgumentException("an account with " + buckets + " buckets");
        }
    }

    /** An account without a default policy. */
    public StoredAccount(Account account, long buckets) {
        this(account, buckets, "");
    }

    public StoredAccount withDefaultPolicy(String name) {
        return new StoredAccount(account, buckets, name);
    }

    StoredAccount withAccount(Account now) {
        return new StoredAccount(now, buckets, defaultPolicy);
    }

    public StoredAccount plusBuckets(long count) {
        return new StoredAccount(account, buckets + count, defaultPolicy);
    }

    RowMessages.AccountRow toRow() {
        return RowMessages.AccountRow.newBuilder()
                .setAccount(account.toMessage())
                .setBuckets(buckets)
                .setDefaultPolicy(defaultPolicy)
                .build();
    }

    static StoredAccount fromRow(RowMessages.AccountRow row) {
        return new StoredAccount(Account.fromMessage(row.getAccount()), row.getBuckets(), row.getDefaultPolicy());
    }
}
