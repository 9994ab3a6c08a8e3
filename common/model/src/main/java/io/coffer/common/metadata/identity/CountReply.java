package io.coffer.common.metadata.identity;

import io.coffer.common.metadata.Reply;

/** A number of entities, or of runs. */
public record CountReply(long count) implements Reply {}
