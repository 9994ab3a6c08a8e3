package io.coffer.metaserver.state.usage;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.usage.BucketSize;
import io.coffer.common.metadata.usage.ListPartitionSizes;
import io.coffer.common.metadata.usage.SizesReply;
import io.coffer.common.metadata.usage.UsageExpiry;
import io.coffer.common.metadata.usage.UsageFilter;
import io.coffer.common.metadata.usage.UsageQuery;
import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.common.metadata.usage.UsageTotals;
import io.coffer.common.metadata.usage.UsageTotalsReply;
import io.coffer.common.metadata.usage.UsageTotalsReply.SubjectTotals;
import io.coffer.common.metadata.usage.WindowSample;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Answers the queries about usage, each with a bounded amount of work. */
public final class UsageQueries {
    /** A page ends after this many series and totals were read, but never within a series. */
    private static final int MAX_READS = 5000;

    private static final Quantity OUTDATED = new Quantity(-1, -1);

    private UsageQueries() {}

    public static Reply answer(Reader reader, UsageQuery<?> query) {
        return switch (query) {
            case UsageQuery.ReadUsage q -> read(reader, q);
            case UsageQuery.ListRecordedSizes q -> recordedSizes(reader, q);
        };
    }

    private static UsageTotalsReply read(Reader reader, UsageQuery.ReadUsage q) {
        UsageFilter filter = q.filter();
        byte[] prefix = UsageRows.seriesWithin(
                filter.within(), q.depth(), filter.within().depth() == 0 ? filter.tenant() : "");
        UsageExpiry expiry = reader.get(UsageRows.EXPIRY, UsageRows.EXPIRY_ROW);
        int horizon = expiry == null ? 0 : expiry.horizon();
        List<SubjectTotals> found = new ArrayList<>();
        try (Rows<UsageRows.Series> all =
                        reader.scan(UsageRows.SERIES, UsageRows.resume(q.start(), prefix), Keys.successor(prefix));
                Rows<UsageTotals> rows = reader.scanPrefix(UsageRows.TOTALS, Keys.letter(UsageRows.TOTALS_LETTER))) {
            for (int reads = 0; all.valid() && reads < MAX_READS && found.size() < q.limit(); all.next(), reads++) {
                UsageRows.Series series = all.value();
                if (filter.matchesNames(series.subject())) {
                    List<UsageTotals> totals = Messages.map(
                            q.hours(), hour -> totalsBefore(rows, series.number(), Math.max(hour, horizon)));
                    reads += totals.size();
                    if (!totals.getFirst().equals(totals.getLast())
                            || !totals.getLast().size().equals(Quantity.ZERO)) {
                        found.add(new SubjectTotals(series.subject(), totals));
                    }
                }
            }
            return new UsageTotalsReply(found, ByteBuffer.wrap(all.valid() ? all.key() : new byte[0]));
        }
    }

    private static UsageTotals totalsBefore(Rows<UsageTotals> rows, long series, int hour) {
        rows.seek(UsageRows.totals(series, hour - 1));
        return rows.valid() && Keys.startsWith(rows.key(), UsageRows.totals(series)) ? rows.value() : UsageTotals.NONE;
    }

    private static SizesReply recordedSizes(Reader reader, UsageQuery.ListRecordedSizes q) {
        List<BucketSize> sizes = new ArrayList<>();
        try (Rows<UsageRows.RecordedSize> rows =
                reader.scan(UsageRows.SIZES, UsageRows.size(q.start()), UsageRows.size(Long.MAX_VALUE))) {
            for (; rows.valid() && sizes.size() < Query.MAX_PAGE; rows.next()) {
                UsageRows.RecordedSize row = rows.value();
                sizes.add(new BucketSize(
                        new BucketId(row.subject().at(UsageSubject.BUCKET).id()),
                        row.outdated() ? OUTDATED : row.size()));
            }
            return new SizesReply(
                    sizes, 0, rows.valid() ? sizes.getLast().bucket().value() + 1 : 0, List.of());
        }
    }

    /** Answers in a bucket group. Every row of counters has a row of its partition with the same key. */
    public static SizesReply partitionSizes(Reader reader, ListPartitionSizes q) {
        List<BucketSize> sizes = new ArrayList<>();
        List<WindowSample> windows = new ArrayList<>();
        long objects = 0;
        byte[] start = Keys.number(q.start());
        try (Rows<StoredPartition> partitions = reader.scan(BucketRows.PARTITIONS, start, null);
                Rows<Usage> counters = reader.scan(BucketRows.COUNTERS, start, null)) {
            for (int visits = 0; partitions.valid() && visits < Query.MAX_PAGE; partitions.next(), visits++) {
                StoredPartition partition = partitions.value();
                Usage usage = Usage.NONE;
                if (counters.valid() && Arrays.equals(counters.key(), partitions.key())) {
                    usage = counters.value();
                    if (!usage.quantity().equals(Quantity.ZERO)) {
                        sizes.add(new BucketSize(partition.bucket(), usage.quantity()));
                    }
                    objects += usage.objects();
                    counters.next();
                }
                if (!partition.gone() && partition.settings().window().isOn()) {
                    windows.add(Histories.sample(reader, partition.bucket(), usage));
                }
            }
            return new SizesReply(sizes, objects, partitions.valid() ? Keys.numberOf(partitions.key()) : 0, windows);
        }
    }
}
