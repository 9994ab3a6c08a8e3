package io.coffer.metaserver.cut;

import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.backup.log.LogRun;
import io.coffer.common.id.GroupId;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** The logs of one metaserver's groups: this one's, or another's over the network. Thread-safe. */
public interface LogSource {
    /**
     * The state of the backup on the data disks. Nothing changes for a group that is missing.
     *
     * @param saved the disks that answer have the logs up to here
     * @param needed some disk still needs the entries after these
     */
    record Progress(LogPositions saved, LogPositions needed) {
        public static final Progress UNKNOWN = new Progress(LogPositions.NONE, LogPositions.NONE);
    }

    /**
     * @param nowNanos the server's monotonic clock when it received the question
     * @param positions the ends of the groups that it leads, and has led since the moment
     * @param listed the groups on the cluster map, read after the positions; empty unless it leads the system group
     * @param version the cluster version, on the same terms
     */
    record Ends(long nowNanos, LogPositions positions, Set<GroupId> listed, int version) {}

    /** @param untilNanos a moment by the server's monotonic clock; empty for now */
    Ends ends(OptionalLong untilNanos, Progress progress) throws IOException;

    /** The beginnings of those ranges that the server has, with about {@link LogRun#BYTES} in all. */
    List<LogRun> read(List<LogRun> ranges) throws IOException;
}
