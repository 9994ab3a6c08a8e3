package io.coffer.common.metadata.standin;

import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.BucketGroupQuery;
import org.jspecify.annotations.Nullable;

/**
 * Lists the stand-ins that wait to be coded, in the order of their ids.
 *
 * @param after null to begin with the first
 * @param limit at most {@link #MAX_PAGE}; 0 asks for the totals alone
 */
public record ListStandIns(@Nullable ExtentId after, int limit) implements BucketGroupQuery<StandInsReply> {}
