package io.coffer.common.metadata;

/** A command that is sent to the system group. */
public non-sealed interface SystemGroupCommand<R extends Reply> extends Command<R> {}
