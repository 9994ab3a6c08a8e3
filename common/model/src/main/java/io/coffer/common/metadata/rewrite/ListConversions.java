package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.SystemGroupQuery;

/**
 * The last conversions of at most {@link #MAX_PAGE} buckets.
 *
 * @param unfinished whether to leave out the finished ones
 */
public record ListConversions(boolean unfinished) implements SystemGroupQuery<ConversionsReply> {}
