package io.coffer.common.metadata;

/** A query that is sent to the system group. */
public non-sealed interface SystemGroupQuery<R extends Reply> extends Query<R> {}
