package io.coffer.common.metadata.quota;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.QuotaMessages;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** Allowances of one bucket group. */
public record AllowancesReply(List<Allowance> allowances) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getAllowancesBuilder().addAllAllowances(Messages.map(allowances, Allowance::toMessage));
    }

    public static AllowancesReply fromMessage(QuotaMessages.AllowancesReply m) {
        return new AllowancesReply(Messages.map(m.getAllowancesList(), Allowance::fromMessage));
    }
}
