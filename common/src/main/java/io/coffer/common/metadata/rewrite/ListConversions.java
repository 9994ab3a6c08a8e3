package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.metadata.RewriteMessages;

/**
 * The last conversions of at most {@link #MAX_PAGE} buckets. It needs version 6 of the cluster.
 *
 * @param unfinished whether to leave out the finished ones
 */
public record ListConversions(boolean unfinished) implements SystemGroupQuery<ConversionsReply> {
    @Override
    public void writeTo(QueryMessages.Query.Builder envelope) {
        envelope.getListConversionsBuilder().setUnfinished(unfinished);
    }

    public static ListConversions fromMessage(RewriteMessages.ListConversions m) {
        return new ListConversions(m.getUnfinished());
    }
}
