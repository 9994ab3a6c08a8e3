package io.coffer.common.metadata.reclaim;

import io.coffer.common.metadata.Reply;

/**
 * The clock of a reclaim queue, and the size of a stretch of its extents.
 *
 * @param nowMillis the queue's clock at the group's last command; whatever is queued later is due at this time or after it
 * @param untilMillis the exclusive end of the stretch that was measured
 * @param bytes the size of the extents that are due in the stretch
 */
public record QueueReply(long nowMillis, long untilMillis, long bytes) implements Reply {}
