package io.coffer.metaserver.state.account;

import io.coffer.common.metadata.account.Account;
import io.coffer.proto.metadata.RowMessages;

/**
 * An account.
 *
 * @param buckets how many it owns, in any state
 */
public record StoredAccount(Account account, long buckets) {
    public StoredAccount {
        if (buckets < 0) {
            throw new IllegalArgumentException("an account with " + buckets + " buckets");
        }
    }

    StoredAccount withAccount(Account now) {
        return new StoredAccount(now, buckets);
    }

    public StoredAccount plusBuckets(long count) {
        return new StoredAccount(account, buckets + count);
    }

    RowMessages.AccountRow toRow() {
        return RowMessages.AccountRow.newBuilder()
                .setAccount(account.toMessage())
                .setBuckets(buckets)
                .build();
    }

    static StoredAccount fromRow(RowMessages.AccountRow row) {
        return new StoredAccount(Account.fromMessage(row.getAccount()), row.getBuckets());
    }
}
