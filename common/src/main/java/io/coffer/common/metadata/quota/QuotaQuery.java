package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.metadata.QuotaMessages;

/** Queries about quotas. They need cluster version 6. */
public sealed interface QuotaQuery extends SystemGroupQuery<QuotasReply> {
    /** The quota with an id, if it exists. */
    record GetQuota(long quota) implements QuotaQuery {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetQuotaBuilder().setQuota(quota);
        }

        public static GetQuota fromMessage(QuotaMessages.GetQuota m) {
            return new GetQuota(m.getQuota());
        }
    }

    /** The quota of a holder, if it has one. */
    record FindQuota(QuotaHolder holder) implements QuotaQuery {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getFindQuotaBuilder().setHolder(holder.toMessage());
        }

        public static FindQuota fromMessage(QuotaMessages.FindQuota m) {
            return new FindQuota(QuotaHolder.fromMessage(m.getHolder()));
        }
    }

    /** The quotas with higher ids than {@code after}. A page that is shorter than the limit, at most 1,000, is the last. */
    record ListQuotas(long after, int limit) implements QuotaQuery {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getListQuotasBuilder().setAfter(after).setLimit(limit);
        }

        public static ListQuotas fromMessage(QuotaMessages.ListQuotas m) {
            return new ListQuotas(m.getAfter(), m.getLimit());
        }
    }
}
