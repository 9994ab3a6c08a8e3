package io.coffer.metaserver.consensus;

/**
 * A member of a group in figures, for metrics.
 *
 * @param members the number of the group's members, according to the local log
 * @param term the newest that it has seen
 * @param lastEntry the index of the last entry in the local log, committed or not
 * @param committed the last entry here that is known to be committed
 * @param followerLag on the leader: how many entries the follower that is furthest behind lacks, or 0; on others 0
 * @param logEntries that the log here still holds
 * @param checkpointLag entries that were applied here since the newest checkpoint
 * @param checkpointSeconds since the newest checkpoint, or since the start if none was taken since
 * @param stalledSeconds for how long entries have waited for the disk here without any being synced
 * @param differs whether an entry was found, since the group was opened here, that has changed something else here than on the leader
 */
public record RaftFigures(
        int members,
        long term,
        long lastEntry,
        long committed,
        long followerLag,
        long logEntries,
        long checkpointLag,
        double checkpointSeconds,
        int stalledSeconds,
        boolean differs) {

    /** Whether the disk of the log here has stopped answering. */
    public boolean hangs() {
        return stalledSeconds >= ConsensusLimits.HUNG_LOG_SECONDS;
    }
}
