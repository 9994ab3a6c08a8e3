package io.coffer.metaserver.state.split;

import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.split.NeededReply;
import io.coffer.common.metadata.split.PartitionsPage;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.Relatives;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Answers the {@link SplitQuery}s. */
public final class SplitQueries {
    private SplitQueries() {}

    /** @param rates supplies the requests a second of each partition */
    public static Reply answer(Reader reader, SplitQuery<?> query, Supplier<Map<PartitionId, Long>> rates)
            throws RefusedException {
        return switch (query) {
            case SplitQuery.GetSplitState() -> SplitRules.state(reader);
            case SplitQuery.ListPartitions(long start) -> partitions(reader, start, rates.get());
            case SplitQuery.FindNeeded q -> needed(reader, q);
        };
    }

    private static Reply partitions(Reader reader, long start, Map<PartitionId, Long> rates) {
        List<PartitionsPage.Load> found = new ArrayList<>();
        try (Rows<StoredPartition> rows = reader.scan(BucketRows.PARTITIONS, Keys.number(start), null)) {
            for (int visits = 0; rows.valid() && visits < Query.MAX_PAGE; rows.next(), visits++) {
                StoredPartition stored = rows.value();
                if (!stored.closed()) {
                    PartitionId id = stored.partition().id();
                    Usage usage = Usage.of(reader, id);
                    found.add(new PartitionsPage.Load(
                            stored.bucket(),
                            stored.partition(),
                            usage.rows(),
                            usage.quantity().bytes(),
                            rates.getOrDefault(id, 0L),
                            stored.renames()));
                }
            }
            return new PartitionsPage(found, rows.valid() ? Keys.numberOf(rows.key()) : 0);
        }
    }

    private static Reply needed(Reader reader, SplitQuery.FindNeeded q) throws RefusedException {
        if (q.extents().size() > StateLimits.MAX_EXTENTS) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, q.extents().size() + " extents");
        }
        return new NeededReply(
                q.extents().stream()
                        .filter(id -> {
                            StoredExtent extent = reader.get(ContentRows.EXTENTS, ContentRows.extent(id));
                            return extent != null
                                    && (extent.references() > 0 || extent.dueMillis() >= q.keptFromMillis());
                        })
                        .toList(),
                Relatives.read(reader));
    }
}
