package io.coffer.metaserver.state.recovery;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.recovery.ActivityPage;
import io.coffer.common.metadata.recovery.ActivitySteps;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.recovery.HistoryReply;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.listing.KeptListing;
import io.coffer.metaserver.state.listing.Listings;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Steps;
import io.coffer.proto.metadata.RecoveryMessages;

/** Answers the {@link HistoryQuery}s. */
public final class HistoryQueries {
    /** A page ends with the minute in which it reaches so many rows. */
    private static final int ACTIVITY_PER_PAGE = 5000;

    private HistoryQueries() {}

    public static Reply answer(Reader reader, HistoryQuery<?> query, Steps steps) throws RefusedException {
        return switch (query) {
            case HistoryQuery.GetHistory(PartitionRef ref) ->
                describe(
                        reader,
                        ref.epoch() == 0 ? Partitions.find(reader, ref) : Partitions.requireOpenOrClosed(reader, ref));
            case HistoryQuery.FindDifferences q -> Listings.differences(reader, q, steps);
            case HistoryQuery.ListKept q -> KeptListing.page(reader, q);
            case HistoryQuery.ReadActivity q -> activity(reader, q);
        };
    }

    private static Reply describe(Reader reader, StoredPartition partition) {
        RecoveryMessages.HistoryRow history = Histories.find(reader, partition.bucket());
        Usage usage = Usage.of(reader, partition.partition().id());
        return new HistoryReply(
                Histories.earliestMicros(reader, partition),
                Stamp.after(reader).nowMicros() - 1,
                history == null ? 0 : history.getRollbackMicros(),
                usage.keptVersions(),
                usage.keptBytes(),
                partition.closed() ? partition.uploadsAfter() - 1 : Long.MAX_VALUE,
                partition.uploadsAfter(),
                partition.settings().window().rollback() != 0);
    }

    private static Reply activity(Reader reader, HistoryQuery.ReadActivity q) throws RefusedException {
        BucketId bucket = Partitions.requireOpenOrClosed(reader, q.partition()).bucket();
        RecoveryMessages.HistoryRow history = Histories.find(reader, bucket);
        long from = history == null ? Long.MAX_VALUE : Math.max(q.fromMinute(), history.getFirstMinute());
        ActivitySteps found = new ActivitySteps(q.toMinute(), Math.max(1, q.stepMinutes()));
        long minute = from;
        try (Rows<BucketActivity> rows = reader.scan(
                HistoryRows.ACTIVITY,
                HistoryRows.activity(bucket, from, ""),
                HistoryRows.activity(bucket, Math.max(from, q.toMinute()), ""))) {
            for (int read = 0; rows.valid(); rows.next(), read++) {
                BucketActivity activity = rows.value();
                if (read >= ACTIVITY_PER_PAGE && activity.minute() != minute) {
                    return new ActivityPage(found.toList(), activity.minute());
                }
                found.add(activity);
                minute = activity.minute();
            }
        }
        return new ActivityPage(found.toList(), 0);
    }
}
