package io.coffer.common.metadata.change;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import java.nio.ByteBuffer;

/** Queries about the change logs of a bucket group. */
public sealed interface ChangeQuery<R extends Reply> extends BucketGroupQuery<R> {
    /** The entries behind a position. The refusal is NO_SUCH_ENTITY if the consumer has no cursor. */
    record ReadChanges(BucketId bucket, String consumer, long after) implements ChangeQuery<ChangesPage> {}

    /**
     * A page of the logs that need a delivery or a {@link ChangeCommand.TrimChangeLog} by some time.
     *
     * @param after {@link ChangeLogsReply#next} of the previous page; empty for the first
     */
    record ListChangeLogs(long dueMillis, ByteBuffer after) implements ChangeQuery<ChangeLogsReply> {
        public ListChangeLogs {
            after = after.asReadOnlyBuffer();
        }
    }

    /** The last {@link ChangeCommand.NoteProgress} of a consumer; empty for none. The reply has no revision. */
    record ReadProgress(BucketId bucket, String consumer) implements ChangeQuery<BucketDocumentReply> {}

    /** The changes behind a number that a consumer has set aside. */
    record ReadSetAside(BucketId bucket, String consumer, long after) implements ChangeQuery<SetAsidePage> {}

    /** The log of one bucket, whether it is due or not. */
    record GetChangeLog(BucketId bucket) implements ChangeQuery<ChangeLogsReply> {}
}
