package io.coffer.common.metadata.rate;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** The rate limits that a query has found. */
public record RateLimitsReply(List<RateLimit> limits) implements Reply {}
