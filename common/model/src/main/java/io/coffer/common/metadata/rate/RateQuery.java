package io.coffer.common.metadata.rate;

import io.coffer.common.metadata.SystemGroupQuery;
import java.util.List;

/** Queries about rate limits. */
public sealed interface RateQuery extends SystemGroupQuery<RateLimitsReply> {
    /** Returns the limits of the given holders, omitting the holders that have none. */
    record FindRateLimits(List<String> holders) implements RateQuery {}

    /** A page of the limits that follow a holder. An empty page is the last. */
    record ListRateLimits(String after) implements RateQuery {}
}
