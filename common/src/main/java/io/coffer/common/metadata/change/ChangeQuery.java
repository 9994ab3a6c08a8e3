package io.coffer.common.metadata.change;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.proto.metadata.ChangeMessages;
import io.coffer.proto.metadata.QueryMessages;
import java.nio.ByteBuffer;

/** Queries about the change logs of a bucket group. They need version 6 of the cluster. */
public sealed interface ChangeQuery<R extends Reply> extends BucketGroupQuery<R> {
    /** The entries behind a position. The refusal is NO_SUCH_ENTITY if the consumer has no cursor. */
    record ReadChanges(BucketId bucket, String consumer, long after) implements ChangeQuery<ChangesPage> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getReadChangesBuilder()
                    .setBucket(bucket.value())
                    .setConsumer(consumer)
                    .setAfter(after);
        }

        public static ReadChanges fromMessage(ChangeMessages.ReadChanges m) {
            return new ReadChanges(new BucketId(m.getBucket()), m.getConsumer(), m.getAfter());
        }
    }

    /**
     * A page of the logs that need a delivery or a {@link ChangeCommand.TrimChangeLog} by some time.
     *
     * @param after {@link ChangeLogsReply#next} of the previous page; empty for the first
     */
    record ListChangeLogs(long dueMillis, ByteBuffer after) implements ChangeQuery<ChangeLogsReply> {
        public ListChangeLogs {
            after = after.asReadOnlyBuffer();
        }

        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getListChangeLogsBuilder().setDueMillis(dueMillis).setAfter(Messages.wrap(after));
        }

        public static ListChangeLogs fromMessage(ChangeMessages.ListChangeLogs m) {
            return new ListChangeLogs(m.getDueMillis(), m.getAfter().asReadOnlyByteBuffer());
        }
    }

    /** The last {@link ChangeCommand.NoteProgress} of a consumer; empty for none. The reply has no revision. */
    record ReadProgress(BucketId bucket, String consumer) implements ChangeQuery<BucketDocumentReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getReadProgressBuilder().setBucket(bucket.value()).setConsumer(consumer);
        }

        public static ReadProgress fromMessage(ChangeMessages.ReadProgress m) {
            return new ReadProgress(new BucketId(m.getBucket()), m.getConsumer());
        }
    }

    /** The changes behind a number that a consumer has set aside. It needs version 7 of the cluster. */
    record ReadSetAside(BucketId bucket, String consumer, long after) implements ChangeQuery<SetAsidePage> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getReadSetAsideBuilder()
                    .setBucket(bucket.value())
                    .setConsumer(consumer)
                    .setAfter(after);
        }

        public static ReadSetAside fromMessage(ChangeMessages.ReadSetAside m) {
            return new ReadSetAside(new BucketId(m.getBucket()), m.getConsumer(), m.getAfter());
        }
    }

    /** The log of one bucket, whether it is due or not. */
    record GetChangeLog(BucketId bucket) implements ChangeQuery<ChangeLogsReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetChangeLogBuilder().setBucket(bucket.value());
        }
    }
}
