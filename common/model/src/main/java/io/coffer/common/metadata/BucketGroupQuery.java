package io.coffer.common.metadata;

/** A query that is sent to a bucket group. */
public non-sealed interface BucketGroupQuery<R extends Reply> extends Query<R> {}
