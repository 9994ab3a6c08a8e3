package io.coffer.common.metadata.change;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ChangeMessages;
import io.coffer.proto.metadata.ReplyMessages;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The state of some change logs of a group.
 *
 * @param next empty on the last page
 */
public record ChangeLogsReply(ChangeTotals totals, List<Log> logs, ByteBuffer next) implements Reply {
    /**
     * @param closed whether its bucket is deleted, or is being deleted
     * @param consumers those with a subscription
     */
    public record Log(BucketId bucket, boolean closed, List<Consumer> consumers) {
        public Log {
            consumers = List.copyOf(consumers);
        }

        private ChangeMessages.ChangeLogState toMessage() {
            return ChangeMessages.ChangeLogState.newBuilder()
                    .setBucket(bucket.value())
                    .setClosed(closed)
                    .addAllConsumers(Messages.map(consumers, Consumer::toMessage))
                    .build();
        }

        private static Log fromMessage(ChangeMessages.ChangeLogState m) {
            return new Log(
                    new BucketId(m.getBucket()),
                    m.getClosed(),
                    Messages.map(m.getConsumersList(), Consumer::fromMessage));
        }
    }

    /**
     * @param waiting the stored entries behind its cursor
     * @param lost the entries that were dropped before it had acknowledged them, and of which it has not been told yet
     * @param oldestMillis the time of the first waiting entry; 0 for none
     * @param setAside the changes that it has passed and keeps for later
     */
    public record Consumer(ChangeCursor cursor, long waiting, long lost, long oldestMillis, long setAside) {
        public boolean isBehind() {
            return waiting > 0 || lost > 0;
        }

        private ChangeMessages.ConsumerState toMessage() {
            return ChangeMessages.ConsumerState.newBuilder()
                    .setCursor(cursor.toMessage())
                    .setWaiting(waiting)
                    .setLost(lost)
                    .setOldestMillis(oldestMillis)
                    .setSetAside(setAside)
                    .build();
        }

        private static Consumer fromMessage(ChangeMessages.ConsumerState m) {
            return new Consumer(
                    ChangeCursor.fromMessage(m.getCursor()),
                    m.getWaiting(),
                    m.getLost(),
                    m.getOldestMillis(),
                    m.getSetAside());
        }
    }

    public ChangeLogsReply {
        logs = List.copyOf(logs);
        next = next.asReadOnlyBuffer();
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getChangeLogsBuilder()
                .setTotals(totals.toMessage())
                .addAllLogs(Messages.map(logs, Log::toMessage))
                .setNext(Messages.wrap(next));
    }

    public static ChangeLogsReply fromMessage(ChangeMessages.ChangeLogsReply m) {
        return new ChangeLogsReply(
                ChangeTotals.fromMessage(m.getTotals()),
                Messages.map(m.getLogsList(), Log::fromMessage),
                m.getNext().asReadOnlyByteBuffer());
    }
}
