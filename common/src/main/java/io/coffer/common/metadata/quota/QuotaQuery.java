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

    /**
     * The quotas with higher ids than {@code after}. A page examines at most 1,000, so it may be empty without being the last.
     *
     * @param tenant selects the quotas of this tenant, its accounts and their buckets; empty for all
     */
    record ListQuotas(String tenant, long after, int limit) implements QuotaQuery {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getListQuotasBuilder().setTenant(tenant).setAfter(after).setLimit(limit);
        }

        public static ListQuotas fromMessage(QuotaMessages.ListQuotas m) {
            return new ListQuotas(m.getTenant(), m.getAfter(), m.getLimit());
        }
    }
}
