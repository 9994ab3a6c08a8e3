package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.metadata.QuotaMessages;
import java.util.List;

/** A group's allowances for these quotas, in the same order. */
public record GetAllowances(List<Long> quotas) implements BucketGroupQuery<AllowancesReply> {
    @Override
    public void writeTo(QueryMessages.Query.Builder envelope) {
        envelope.getGetAllowancesBuilder().addAllQuotas(quotas);
    }

    public static GetAllowances fromMessage(QuotaMessages.GetAllowances m) {
        return new GetAllowances(m.getQuotasList());
    }
}
