package io.coffer.metaserver.state.reclaim;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.reclaim.TraceReply;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.PlaintextRows;
import io.coffer.metaserver.state.content.RestoredCopies;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Table;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@link ReclaimQuery.FindTrace}. The tables are read in the order in which released content passes through them, so none escapes a search
 * that takes many pages. A position is the number of a table, followed by the key of a row.
 */
final class TraceSearch {
    private record Section<V>(Table<V> table, Supplier<byte[]> prefix, Predicate<Rows<V>> keepsPlaintext) {
        Section(Table<V> table, Predicate<Rows<V>> keepsPlaintext) {
            this(table, () -> new byte[0], keepsPlaintext);
        }
    }

    private TraceSearch() {}

    /** @param limit the most rows to read */
    static TraceReply page(Reader reader, ReclaimQuery.FindTrace q, int limit) throws RefusedException {
        List<Section<?>> sections = List.of(
                new Section<>(HistoryRows.KEPT, row -> hasPlaintext(row.value().content())),
                new Section<>(
                        ContentRows.PIECES, row -> hasPlaintext(row.value().content())),
                new Section<>(ContentRows.PARTS, row -> hasPlaintext(row.value().content())),
                new Section<>(
                        ContentRows.RETIRED, row -> hasPlaintext(row.value().content())),
                new Section<>(
                        ContentRows.EXTENTS,
                        row -> row.value().packedBy() != null
                                && row.value().references() > 0
                                && ContentRows.extentId(row.key()).birthMillis() < q.packsBeforeMillis()),
                new Section<>(
                        RestoredCopies.COPIES,
                        RestoredCopies::rows,
                        row -> RestoredCopies.mayBePlaintext(reader, row.value(), q.packsBeforeMillis())));
        ByteBuffer position = q.position().duplicate();
        int number = position.hasRemaining() ? position.get() : 0;
        if (number < 0 || number >= sections.size()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a position of this search");
        }
        byte[] from = new byte[position.remaining()];
        position.get(from);
        TraceReply stopped = scan(reader, sections.get(number), number, from, limit);
        if (stopped != null) {
            return stopped;
        }
        return new TraceReply(
                number + 1 < sections.size() ? position(number + 1, new byte[0]) : ByteBuffer.allocate(0), false);
    }

    /** Returns null at the end of the table. */
    private static <V> @Nullable TraceReply scan(
            Reader reader, Section<V> section, int number, byte[] from, int limit) {
        byte[] prefix = section.prefix().get();
        try (Rows<V> rows = reader.scan(
                section.table(),
                from.length == 0 ? prefix : from,
                prefix.length == 0 ? null : Keys.successor(prefix))) {
            for (int count = 0; rows.valid(); rows.next(), count++) {
                boolean found = section.keepsPlaintext().test(rows);
                if (found || count == limit) {
                    return new TraceReply(position(number, rows.key()), found);
                }
            }
        }
        return null;
    }

    /** The runs of assemblies and chains are in rows of their own. */
    private static boolean hasPlaintext(Content content) {
        return content instanceof Content.Runs(List<StoredRun> runs)
                && runs.stream()
                        .anyMatch(run -> run.length() > 0 && run.seal().isNone() && PlaintextRows.isOnDrives(run));
    }

    private static ByteBuffer position(int section, byte[] row) {
        return ByteBuffer.allocate(1 + row.length).put((byte) section).put(row).flip();
    }
}
