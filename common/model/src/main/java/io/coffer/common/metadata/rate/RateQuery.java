package io.coffer.common.metadata.rate;

import io.coffer.common.metadata.SystemGroupQuery;
import java.util.List;

/** Queries about rate limits. */
public sealed interface RateQuery extends SystemGroupQuery<RateLimitsReply> {
    /** The limits of those of these holders that have any. */
    record FindRateLimits(List<String> holders) implements RateQuery {}

    /** A page of the limits that follow a holder. An empty page is the last. */
    record ListRateLimits(String after) implements RateQuery {}
}
