package io.coffer.common.metadata.recovery;

import io.coffer.common.metadata.Reply;

/**
 * The extent of a partition's history.
 *
 * @param earliestMicros the earliest moment that it can show; {@link Long#MAX_VALUE} without a window
 * @param clockMicros the time of its group's last command
 * @param rollbackMicros a moment just before the first change of its last rollback; 0 for none
 * @param openUntilMicros the moment before the deletion of its bucket reached it; {@link Long#MAX_VALUE} while it is open
 * @param lastClosedMicros the time of its last closing, even if it is open again; 0 for never
 * @param rollsBack whether a rollback in place is running
 */
public record HistoryReply(
        long earliestMicros,
        long clockMicros,
        long rollbackMicros,
        long keptVersions,
        long keptBytes,
        long openUntilMicros,
        long lastClosedMicros,
        boolean rollsBack)
        implements Reply {
    public boolean hasWindow() {
        return earliestMicros != Long.MAX_VALUE;
    }
}
