package io.coffer.metaserver.state.quota;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.quota.Allowance;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.QuotaMessages;
import java.nio.ByteBuffer;

/** The tables and row keys of quotas and allowances. See {@code docs/internals/formats/quotas.md}. */
public final class QuotaRows {
    /** In the system group, by {@link #quota}. */
    public static final Table<Quota> QUOTAS =
            Table.ofRecords(Family.BUCKETS, Quota.class, QuotaMessages.Quota.getDefaultInstance());

    /** In the system group, by {@link #holder}: the id. */
    public static final Table<Long> IDS = new Table<>(Family.BUCKETS, ScalarRows.NUMBER);

    /** In bucket groups, by {@link #quota}. */
    public static final Table<Allowance> ALLOWANCES = Table.ofMessages(
            Family.COUNTERS, QuotaMessages.Allowance.parser(), Allowance::toMessage, Allowance::fromMessage);

    /** The first byte of {@link #quota}. */
    public static final char LETTER = 'q';

    private QuotaRows() {}

    public static byte[] quota(long id) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) LETTER)
                .putLong(id)
                .array();
    }

    static byte[] holder(QuotaHolder holder) {
        return Keys.utf8(
                switch (holder) {
                    case QuotaHolder.OfTenant(String tenant) -> "ht" + tenant;
                    case QuotaHolder.OfAccount(AccountId account) -> "ha" + account.value();
                    case QuotaHolder.OfBucket(BucketId bucket) -> "hb" + bucket.value();
                });
    }
}
