package io.coffer.common.metadata.reclaim;

import io.coffer.common.metadata.Reply;

/** How many part rows one command has released, and whether more are due. */
public record ReleasedReply(int parts, boolean more) implements Reply {}
