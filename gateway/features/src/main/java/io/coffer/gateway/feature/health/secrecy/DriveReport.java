package io.coffer.gateway.feature.health.secrecy;

import io.coffer.common.id.NodeId;
import io.coffer.gateway.store.peer.Peers;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The drives under the directories of one node, as that node sees them.
 *
 * @param machine equal for the nodes that run under one kernel; empty if it is unknown
 */
public record DriveReport(String machine, List<Directory> directories) {
    private static final String TOPIC = "drives";

    /**
     * A disk, or the directory with the node's own keys.
     *
     * @param disk the disk's id; empty for the node's own directory
     * @param createdMillis when it became a disk; 0 for the node's own directory
     * @param serials the serial numbers of its drives, as far as they have any
     * @param drives names each of its drives within the machine; empty if they are unknown
     * @param fileSystem names its file system within the machine; empty if it is unknown
     */
    public record Directory(
            String disk,
            String path,
            long createdMillis,
            List<String> serials,
            List<String> drives,
            String fileSystem) {
        public Directory {
            serials = List.copyOf(serials);
            drives = List.copyOf(drives);
        }

        boolean sharesDriveWith(Directory other) {
            return !Collections.disjoint(drives, other.drives)
                    || (!fileSystem.isEmpty() && fileSystem.equals(other.fileSystem));
        }
    }

    public DriveReport {
        directories = List.copyOf(directories);
    }

    /** From now on this node answers with its report. */
    public static void serve(Peers peers, Supplier<DriveReport> own) {
        var _ = peers.serve(
                new Peers.Topic<>(TOPIC, String.class, DriveReport.class, _ -> own.get(), Thread::startVirtualThread));
    }

    /** Empty if the node does not answer. */
    public static Optional<DriveReport> ask(Peers peers, NodeId node) {
        return peers.ask(node, TOPIC, "", DriveReport.class);
    }
}
