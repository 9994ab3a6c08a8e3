package io.coffer.common.metadata.reclaim;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.QueryMessages;
import java.util.List;

/** Queries about the reclaim queue, through which the bytes of removed versions and parts are given back. */
public sealed interface ReclaimQuery<R extends Reply> extends BucketGroupQuery<R> {
    /** Which of these extents nothing in the group references or is about to reclaim. */
    record FindUnreferenced(List<ExtentId> extents) implements ReclaimQuery<ExtentsReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getFindUnreferencedBuilder().addAllExtents(Messages.map(extents, IdCodec::encode));
        }

        public static FindUnreferenced fromMessage(QueryMessages.FindUnreferenced m) {
            return new FindUnreferenced(Messages.map(m.getExtentsList(), IdCodec::extent));
        }
    }

    /** Extents on the reclaim queue that are due, oldest first. */
    record DueExtents(long nowMillis, int limit) implements ReclaimQuery<ReclaimReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getDueExtentsBuilder().setNowMillis(nowMillis).setLimit(limit);
        }

        public static DueExtents fromMessage(QueryMessages.DueExtents m) {
            return new DueExtents(m.getNowMillis(), m.getLimit());
        }
    }
}
