package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.Reply;
import java.util.List;
import java.util.Optional;

/**
 * Quotas, in the order of their ids.
 *
 * @param next the id after which the next page of a list begins; 0 if there is none
 */
public record QuotasReply(List<Counted> quotas, long next) implements Reply {
    public QuotasReply(List<Counted> quotas) {
        this(quotas, 0);
    }

    /** @param buckets the holder's number of buckets if the quota limits it and was found by its holder or listed; otherwise 0 */
    public record Counted(Quota quota, long buckets) {}

    public Optional<Quota> first() {
        return quotas.stream().map(Counted::quota).findFirst();
    }
}
