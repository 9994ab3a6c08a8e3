package io.coffer.common.metadata.usage;

import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupQuery;
import java.nio.ByteBuffer;
import java.util.List;

/** Queries about usage records. */
public sealed interface UsageQuery<R extends Reply> extends SystemGroupQuery<R> {
    /**
     * The totals of the subjects of one depth, in the order of their names. Subjects without usage between the first and the last hour are omitted.
     *
     * @param hours ascending; the totals are those at the start of each
     * @param start the {@code next} of the previous page, or empty
     */
    record ReadUsage(UsageFilter filter, int depth, List<Integer> hours, ByteBuffer start, int limit)
            implements UsageQuery<UsageTotalsReply> {}

    /** A page of the last recorded sizes other than zero. A size is negative if its bucket has changed its tenant or policy since. */
    record ListRecordedSizes(long start) implements UsageQuery<SizesReply> {}
}
