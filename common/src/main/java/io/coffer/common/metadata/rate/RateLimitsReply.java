package io.coffer.common.metadata.rate;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.RateMessages;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** The rate limits that a query has found. */
public record RateLimitsReply(List<RateLimit> limits) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getRateLimitsBuilder().addAllLimits(Messages.map(limits, RateLimit::toMessage));
    }

    public static RateLimitsReply fromMessage(RateMessages.RateLimitsReply m) {
        return new RateLimitsReply(Messages.map(m.getLimitsList(), RateLimit::fromMessage));
    }
}
