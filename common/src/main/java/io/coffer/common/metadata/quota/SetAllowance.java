package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.QuotaMessages;

/** Tells a group its total of grants. A recall then takes all its room away. A late or repeated command never adds room. */
public record SetAllowance(long quota, Quantity granted, boolean recall)
        implements BucketGroupCommand<AllowancesReply> {
    @Override
    public void writeTo(CommandMessages.Command.Builder envelope) {
        envelope.getSetAllowanceBuilder()
                .setQuota(quota)
                .setGranted(granted.toMessage())
                .setRecall(recall);
    }

    public static SetAllowance fromMessage(QuotaMessages.SetAllowance m) {
        return new SetAllowance(m.getQuota(), Quantity.fromMessage(m.getGranted()), m.getRecall());
    }
}
