package io.coffer.metaserver.state.listing;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.recovery.KeptPage;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import java.util.ArrayList;
import java.util.List;

/** Lists the versions that a recovery window keeps, for the jobs that look after their bytes. */
public final class KeptListing {
    private KeptListing() {}

    public static Reply page(Reader reader, HistoryQuery.ListKept q) throws RefusedException {
        if (q.limit() < 1 || q.limit() > Query.MAX_PAGE) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a page of " + q.limit());
        }
        byte[] prefix = Keys.utf8(q.prefix());
        byte[] afterKey = Keys.utf8(q.afterKey());
        KeyRange range = KeyRange.of(
                Partitions.requireOpenOrClosed(reader, q.partition()), prefix, KeyRange.later(prefix, afterKey));
        List<KeptPage.KeptVersion> found = new ArrayList<>();
        if (!range.isEmpty()) {
            byte[] behind = Keys.after(HistoryRows.kept(range.bucket(), afterKey, q.afterSequence(), q.afterMicros()));
            try (Rows<StoredVersion> rows = reader.scan(
                    HistoryRows.KEPT,
                    KeyRange.later(HistoryRows.kept(range.escapedFrom()), behind),
                    HistoryRows.kept(range.escapedTo()))) {
                for (; rows.valid() && found.size() < q.limit(); rows.next()) {
                    String key = Keys.text(Keys.escapedKey(rows.key()), 0);
                    found.add(new KeptPage.KeptVersion(
                            rows.value().toObjectVersion(key, false), HistoryRows.microsOf(rows.key())));
                }
            }
        }
        return new KeptPage(found);
    }
}
