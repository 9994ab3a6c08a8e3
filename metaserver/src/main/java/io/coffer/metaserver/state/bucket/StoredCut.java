package io.coffer.metaserver.state.bucket;

import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.split.Cut;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RowMessages;
import org.jspecify.annotations.Nullable;

/**
 * The one cut that a group is preparing.
 *
 * @param counted the exact counters of the partition's keys before {@link Cut#countedUntil}
 */
public record StoredCut(Cut cut, Usage counted) {
    private static final Table<StoredCut> TABLE = Table.ofMessages(
            Family.META,
            RowMessages.CutRow.parser(),
            stored -> RowMessages.CutRow.newBuilder()
                    .setCut(stored.cut.toMessage())
                    .setCounted(stored.counted.toRow())
                    .build(),
            row -> new StoredCut(Cut.fromMessage(row.getCut()), Usage.fromRow(row.getCounted())));
    private static final byte[] ROW = Keys.utf8("cut");

    public static @Nullable StoredCut read(Reader reader) {
        return reader.get(TABLE, ROW);
    }

    /** Null unless the cut concerns this partition. */
    public static @Nullable StoredCut of(Reader reader, PartitionId partition) {
        StoredCut stored = read(reader);
        return stored != null && stored.cut.partition().equals(partition) ? stored : null;
    }

    public void store(Transaction tx) {
        tx.put(TABLE, ROW, this);
    }

    public static void delete(Transaction tx) {
        tx.delete(TABLE, ROW);
    }
}
