package io.coffer.common.metadata.usage;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.UsageMessages;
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
            implements UsageCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getRecordTrafficBuilder()
                    .setWriter(writer)
                    .setSequence(sequence)
                    .setSentMillis(sentMillis)
                    .addAllEntries(Messages.map(entries, TrafficEntry::toMessage));
        }

        public static RecordTraffic fromMessage(UsageMessages.RecordTraffic m) {
            return new RecordTraffic(
                    m.getWriter(),
                    m.getSequence(),
                    m.getSentMillis(),
                    Messages.map(m.getEntriesList(), TrafficEntry::fromMessage));
        }
    }

    /**
     * Sets the sizes of buckets from the current hour on, under their current tenants and policies.
     *
     * @param defaultPolicy the policy of buckets that name none
     */
    record RecordSizes(long sentMillis, String defaultPolicy, List<BucketSize> sizes)
            implements UsageCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getRecordSizesBuilder()
                    .setSentMillis(sentMillis)
                    .setDefaultPolicy(defaultPolicy)
                    .addAllSizes(Messages.map(sizes, BucketSize::toMessage));
        }

        public static RecordSizes fromMessage(UsageMessages.RecordSizes m) {
            return new RecordSizes(
                    m.getSentMillis(), m.getDefaultPolicy(), Messages.map(m.getSizesList(), BucketSize::fromMessage));
        }
    }

    /** Deletes a bounded number of the records that are older than {@link Hours#horizon}. */
    record ExpireUsage() implements UsageCommand<UsageExpiry> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.setExpireUsage(UsageMessages.ExpireUsage.getDefaultInstance());
        }
    }
}
