package io.coffer.metaserver.state.content;

import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.split.ForkHistory;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.SplitMessages;
import java.util.Objects;

/** The row with the groups that may name the same extents as this one. See {@code docs/internals/formats/splits.md}. */
public final class Relatives {
    private static final Table<ForkHistory> TABLE =
            Table.ofRecords(Family.META, ForkHistory.class, SplitMessages.ForkHistory.getDefaultInstance());
    private static final byte[] ROW = Keys.utf8("relatives");

    private Relatives() {}

    public static ForkHistory read(Reader reader) {
        return Objects.requireNonNullElse(reader.get(TABLE, ROW), ForkHistory.NONE);
    }

    public static void store(Transaction tx, ForkHistory history) {
        tx.put(TABLE, ROW, history);
    }

    /** The birth of the group's newest extent, found by bisection because rows are only read forwards. It depends on no clock. */
    public static long newestMillis(Reader reader) {
        long low = 0;
        long high = 1L << 47;
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (reader.first(ContentRows.EXTENTS, Keys.after(ContentRows.extent(ExtentId.lastBefore(middle))), null)
                    == null) {
                high = middle - 1;
            } else {
                low = middle;
            }
        }
        return low;
    }
}
