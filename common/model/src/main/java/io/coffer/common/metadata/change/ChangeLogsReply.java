package io.coffer.common.metadata.change;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Reply;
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
    }

    /**
     * @param waiting the stored entries behind its cursor
     * @param lost the entries that were dropped before it had acknowledged them, and that have not been reported to it
     *     yet
     * @param oldestMillis the time of the first waiting entry; 0 for none
     * @param setAside the changes that it has passed and keeps for later
     */
    public record Consumer(ChangeCursor cursor, long waiting, long lost, long oldestMillis, long setAside) {
        public boolean isBehind() {
            return waiting > 0 || lost > 0;
        }
    }

    public ChangeLogsReply {
        logs = List.copyOf(logs);
        next = next.asReadOnlyBuffer();
    }
}
