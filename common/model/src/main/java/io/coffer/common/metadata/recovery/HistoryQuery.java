package io.coffer.common.metadata.recovery;

import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;

/** Reads the history that a recovery window has recorded in a partition, which may be closed. */
public sealed interface HistoryQuery<R extends Reply> extends BucketGroupQuery<R> {
    /** Returns the extent of a partition's history. A reference with the epoch 0 means the partition in any epoch. */
    record GetHistory(PartitionRef partition) implements HistoryQuery<HistoryReply> {}

    /**
     * A page of the differences between the moment of the reference and the present, by key. OUTSIDE_WINDOW.
     *
     * @param oneKey whether the prefix is a whole key, and no longer key is meant
     * @param startKey {@link DifferencesPage#nextKey}, which stays valid after a split; empty to begin
     * @param below {@link DifferencesPage#below}; 0 to begin
     * @param keepsDates whether an object with another date differs
     */
    record FindDifferences(
            PartitionRef partition, String prefix, boolean oneKey, String startKey, long below, boolean keepsDates)
            implements HistoryQuery<DifferencesPage> {}

    /**
     * Lists the kept versions after a given version, by key and with the newest first. Only a full page is followed by
     * another.
     *
     * @param afterKey empty to begin
     */
    record ListKept(
            PartitionRef partition, String prefix, String afterKey, long afterSequence, long afterMicros, int limit)
            implements HistoryQuery<KeptPage> {}
    /** A page of whole minutes, which are counted from 1970. The end is exclusive. They are summed in steps that are counted back from the end, and a step may continue on the next page. */
    record ReadActivity(PartitionRef partition, long fromMinute, long toMinute, long stepMinutes)
            implements HistoryQuery<ActivityPage> {}
}
