package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.SystemGroupQuery;

/** Queries about quotas. */
public sealed interface QuotaQuery extends SystemGroupQuery<QuotasReply> {
    /** The quota with an id, if it exists. */
    record GetQuota(long quota) implements QuotaQuery {}

    /** The quota of a holder, if it has one. */
    record FindQuota(QuotaHolder holder) implements QuotaQuery {}

    /**
     * The quotas with higher ids than {@code after}. A page examines at most 1,000, so it may be empty without being the last.
     *
     * @param tenant selects the quotas of this tenant, its accounts and their buckets; empty for all
     */
    record ListQuotas(String tenant, long after, int limit) implements QuotaQuery {}
}
