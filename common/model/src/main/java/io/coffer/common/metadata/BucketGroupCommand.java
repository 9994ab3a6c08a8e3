package io.coffer.common.metadata;

/** A command that is sent to a bucket group. It is atomic: versions, parts, counters, references and the reclaim queue change together. */
public non-sealed interface BucketGroupCommand<R extends Reply> extends Command<R> {}
