package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.BucketGroupQuery;
import org.jspecify.annotations.Nullable;

/**
 * The queued keys of a group, by bucket and key.
 *
 * @param after null to begin with the first
 */
public record ListRevisits(@Nullable Revisit after, int limit) implements BucketGroupQuery<RevisitsReply> {}
