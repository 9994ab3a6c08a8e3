package io.coffer.common.metadata.rate;

import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.RateMessages;

/**
 * Changes the named limits of a holder and keeps its others. {@code QuotaLimits.UNLIMITED} removes a limit. NO_SUCH_ENTITY, and QUOTA_PROTECTED
 * if a higher authority has set them.
 */
public record SetRates(String holder, Rates changes) implements SystemGroupCommand<Reply.Done> {
    @Override
    public void writeTo(CommandMessages.Command.Builder envelope) {
        envelope.getSetRatesBuilder().setHolder(holder).setChanges(changes.toMessage());
    }

    public static SetRates fromMessage(RateMessages.SetRates m) {
        return new SetRates(m.getHolder(), Rates.fromMessage(m.getChanges()));
    }
}
