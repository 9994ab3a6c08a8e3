package io.coffer.common.metadata.search;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.BucketGroupCommand;

/**
 * Does a step of the work that a bucket's search index has in a group. Any gateway may send it at any time, and needs no lease.
 *
 * @param rows about how many rows it reads or writes for the waiting changes, and again for a walk
 */
public record UpdateSearchIndex(BucketId bucket, int rows) implements BucketGroupCommand<SearchIndexState> {}
