package io.coffer.metaserver.consensus;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.storage.RaftStorageDirectory;

/** Tells how far the groups in a metaserver's directory are, without opening them. */
public final class StoredGroups {
    private static final Pattern CLOSED_SEGMENT = Pattern.compile("log_\\d+-(\\d+)");

    static final String TERM_AND_VOTE = "raft-meta";
    static final String MEMBERS = "raft-meta.conf";
    private static final String FIRST_PEERS = "raft-meta.bootstrap";
    private static final int MAX_META_BYTES = 1 << 20;

    private StoredGroups() {}

    /**
     * The last entry that each group has, in its log or in a checkpoint; -1 for a group that has none.
     *
     * @param directory the metaserver's own
     */
    public static Map<GroupId, Long> lastEntries(FileSystem directory, ClusterId cluster) throws IOException {
        Map<GroupId, Long> last = new TreeMap<>();
        if (directory.exists(RaftNode.DIRECTORY)) {
            for (String name : directory.list(RaftNode.DIRECTORY)) {
                Optional<GroupId> group = GroupNames.groupOf(cluster, name);
                if (group.isPresent()) {
                    last.put(group.get(), lastEntry(directory.subdirectory(RaftNode.DIRECTORY + "/" + name)));
                }
            }
        }
        return last;
    }

    /**
     * Deletes Ratis' record of the peers that a member was last opened with, because Ratis would refuse any others.
     *
     * @param groups the directory of all groups
     */
    static void forgetFirstPeers(FileSystem groups, ClusterId cluster, GroupId group) throws IOException {
        String file =
                GroupNames.nameOf(cluster, group) + "/" + RaftStorageDirectory.CURRENT_DIR_NAME + "/" + FIRST_PEERS;
        if (groups.exists(file)) {
            groups.delete(file);
        }
    }

    /** Like {@link #lastEntries}, with the term of each entry. */
    static Map<GroupId, LogPosition> lastPositions(FileSystem directory, ClusterId cluster) throws IOException {
        Map<GroupId, LogPosition> positions = new TreeMap<>();
        for (Map.Entry<GroupId, Long> last : lastEntries(directory, cluster).entrySet()) {
            FileSystem group =
                    directory.subdirectory(RaftNode.DIRECTORY + "/" + GroupNames.nameOf(cluster, last.getKey()));
            LogPosition checkpoint = new Checkpoints(group).newest().orElse(LogPosition.NONE);
            positions.put(
                    last.getKey(), new LogPosition(Math.max(lastTerm(group), checkpoint.term()), last.getValue()));
        }
        return positions;
    }

    /**
     * Looks for a bad record in the open segment of each log: {@link #lastEntries} counts only the entries before it.
     *
     * @throws DamagedFileException if there is one that can't be a torn write
     */
    public static void verifyOpenSegments(FileSystem directory, ClusterId cluster) throws IOException {
        for (GroupId group : lastEntries(directory, cluster).keySet()) {
            FileSystem log = directory.subdirectory(RaftNode.DIRECTORY + "/" + GroupNames.nameOf(cluster, group) + "/"
                    + RaftStorageDirectory.CURRENT_DIR_NAME);
            for (LogCopy.Segment segment : log.exists("") ? LogCopy.segments(log) : List.<LogCopy.Segment>of()) {
                if (segment.last() == Long.MAX_VALUE && LogTail.isDamaged(log, segment)) {
                    throw new DamagedFileException(
                            log.realPath(segment.name()).orElse(segment.name()), "it has a bad record");
                }
            }
        }
    }

    /** Where the groups keep their states, as the paths of a disk; without those that have a checkpoint alone. */
    public static List<String> states(FileSystem directory, ClusterId cluster) throws IOException {
        List<String> states = new ArrayList<>();
        if (directory.exists(RaftNode.DIRECTORY)) {
            for (String name : directory.list(RaftNode.DIRECTORY)) {
                String state = RaftNode.DIRECTORY + "/" + name + "/" + StateDirectory.NAME;
                if (GroupNames.groupOf(cluster, name).isPresent() && directory.exists(state)) {
                    directory.realPath(state).ifPresent(states::add);
                }
            }
        }
        return states;
    }

    /**
     * The terms of all groups, added up. Each start begins a new term in each group, so that of two logs the one with the lower term was used
     * earlier, however many entries it has that nobody was told of.
     */
    static long terms(FileSystem directory, ClusterId cluster) throws IOException {
        long sum = 0;
        for (GroupId group : lastEntries(directory, cluster).keySet()) {
            String meta = RaftNode.DIRECTORY + "/" + GroupNames.nameOf(cluster, group) + "/"
                    + RaftStorageDirectory.CURRENT_DIR_NAME + "/" + TERM_AND_VOTE;
            if (directory.exists(meta)) {
                Properties values = new Properties();
                values.load(new ByteArrayInputStream(directory.readSmall(meta, MAX_META_BYTES)));
                sum += Long.parseLong(values.getProperty("term", "0").strip());
            }
        }
        return sum;
    }

    /** The term of the last entry in a group's log; -1 if the log has none. */
    static long lastTerm(FileSystem group) throws IOException {
        String log = RaftStorageDirectory.CURRENT_DIR_NAME;
        List<LogEntryProto> last =
                group.exists(log) ? LogCopy.entriesBehind(group.subdirectory(log), lastEntry(group) - 1) : List.of();
        return last.isEmpty() ? -1 : last.getLast().getTerm();
    }

    /** The last entry of one group, in its directory. */
    static long lastEntry(FileSystem group) throws IOException {
        long last = new Checkpoints(group).newest().orElse(LogPosition.NONE).index();
        String log = RaftStorageDirectory.CURRENT_DIR_NAME;
        if (group.exists(log)) {
            FileSystem segments = group.subdirectory(log);
            for (String name : segments.list("")) {
                Matcher closed = CLOSED_SEGMENT.matcher(name);
                if (closed.matches()) {
                    last = Math.max(last, Long.parseLong(closed.group(1)));
                } else if (name.startsWith(LogTail.OPEN_SEGMENT_PREFIX)) {
                    last = Math.max(last, LogTail.lastEntry(segments, name));
                }
            }
        }
        return last;
    }
}
