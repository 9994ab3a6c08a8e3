package io.coffer.common.metadata.rate;

import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.metadata.RateMessages;
import java.util.List;

/** Queries about rate limits. They need cluster version 6. */
public sealed interface RateQuery extends SystemGroupQuery<RateLimitsReply> {
    /** The limits of those of these holders that have any. */
    record FindRateLimits(List<String> holders) implements RateQuery {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getFindRateLimitsBuilder().addAllHolders(holders);
        }

        public static FindRateLimits fromMessage(RateMessages.FindRateLimits m) {
            return new FindRateLimits(List.copyOf(m.getHoldersList()));
        }
    }

    /** A page of the limits that follow a holder. An empty page is the last. */
    record ListRateLimits(String after) implements RateQuery {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getListRateLimitsBuilder().setAfter(after);
        }

        public static ListRateLimits fromMessage(RateMessages.ListRateLimits m) {
            return new ListRateLimits(m.getAfter());
        }
    }
}
