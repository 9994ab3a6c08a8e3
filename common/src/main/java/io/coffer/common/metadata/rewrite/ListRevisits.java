package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.proto.metadata.RewriteMessages;
import org.jspecify.annotations.Nullable;

/**
 * The queued keys of a group, by bucket and key.
 *
 * @param after null to begin with the first
 */
public record ListRevisits(@Nullable Revisit after, int limit) implements BucketGroupQuery<RevisitsReply> {
    public RewriteMessages.ListRevisits toMessage() {
        RewriteMessages.ListRevisits.Builder m =
                RewriteMessages.ListRevisits.newBuilder().setLimit(limit);
        if (after != null) {
            m.setAfter(after.toMessage());
        }
        return m.build();
    }

    public static ListRevisits fromMessage(RewriteMessages.ListRevisits m) {
        return new ListRevisits(m.hasAfter() ? Revisit.fromMessage(m.getAfter()) : null, m.getLimit());
    }
}
