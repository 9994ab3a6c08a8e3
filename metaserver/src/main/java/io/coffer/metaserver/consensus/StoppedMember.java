package io.coffer.metaserver.consensus;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.storage.RaftStorageDirectory;

/** Reads the newest state out of a group's directory while its metaserver is stopped. */
public final class StoppedMember {
    private StoppedMember() {}

    /**
     * Opens a copy of the state, and applies the rest of the log to it. No majority is left to say which of those entries are committed, and any of
     * them may have been acknowledged.
     *
     * @param metadata the metaserver's directory
     * @param copy the path of a new directory on the same disk
     */
    public static ReplicatedState openNewest(
            FileSystem metadata, ClusterId cluster, GroupId group, ReplicatedState.Opener opener, String copy)
            throws IOException {
        FileSystem directory = metadata.subdirectory(RaftNode.DIRECTORY + "/" + GroupNames.nameOf(cluster, group));
        try (ReplicatedState stored = new StateDirectory(group, directory, opener).openNewest()) {
            stored.checkpoint(copy);
        }
        ReplicatedState state = opener.open(group, copy);
        try {
            FileSystem log = directory.subdirectory(RaftStorageDirectory.CURRENT_DIR_NAME);
            long next = state.applied().index() + 1;
            for (LogEntryProto entry : LogCopy.entriesBehind(log, next - 1)) {
                if (entry.getIndex() != next++) {
                    break;
                }
                if (entry.hasStateMachineLogEntry()) {
                    var _ = state.apply(
                            new LogPosition(entry.getTerm(), entry.getIndex()),
                            entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
                }
            }
            return state;
        } catch (IOException | RuntimeException e) {
            state.close();
            throw e;
        }
    }
}
