package io.coffer.common.metadata.usage;

import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import java.util.List;

/** Commands about usage records. They need cluster version 6. */
public sealed interface UsageCommand<R extends Reply> extends SystemGroupCommand<R> {
    /** The most entries or sizes that a sender puts into one command, so that other commands wait only milliseconds. */
    int BATCH = 250;

    /**
     * Adds traffic, unless the writer has already delivered this sequence number or a higher one.
     *
     * @param writer a random number for each start of a gateway
     * @param sentMillis the gateway's clock at this attempt
     */
    record RecordTraffic(long writer, long sequence, long sentMillis, List<TrafficEntry> entries)
            implements UsageCommand<Reply.Done> {}

    /**
     * Sets the sizes of buckets from the current hour on, under their current tenants and policies.
     *
     * @param defaultPolicy the policy of buckets that name none
     */
    record RecordSizes(long sentMillis, String defaultPolicy, List<BucketSize> sizes)
            implements UsageCommand<Reply.Done> {}

    /** Deletes a bounded number of the records that are older than {@link Hours#horizon}. */
    record ExpireUsage() implements UsageCommand<UsageExpiry> {}
}
