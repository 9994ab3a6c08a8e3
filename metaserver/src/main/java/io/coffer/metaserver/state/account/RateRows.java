package io.coffer.metaserver.state.account;

import io.coffer.common.metadata.rate.Rates;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RateMessages;

/** The rows of rate limits. Gateways learn of their changes from the {@link ChangeLog}. See {@code docs/internals/formats/rate-limits.md}. */
public final class RateRows {
    /** By {@link #key}. */
    public static final Table<Rates> RATES =
            Table.ofMessages(Family.ACCOUNTS, RateMessages.Rates.parser(), Rates::toMessage, Rates::fromMessage);

    private RateRows() {}

    public static byte[] key(String holder) {
        return Keys.utf8('s' + holder);
    }

    public static String holder(byte[] key) {
        return Keys.text(key, 1);
    }

    public static void put(Transaction tx, String holder, Rates rates) {
        tx.put(RATES, key(holder), rates);
        ChangeLog.note(tx, holder);
    }

    /** Changes nothing if the holder has no limits. */
    public static void delete(Transaction tx, String holder) {
        if (tx.get(RATES, key(holder)) != null) {
            tx.delete(RATES, key(holder));
            ChangeLog.note(tx, holder);
        }
    }
}
