package io.coffer.metaserver.consensus;

import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;

/** The files with the term, the vote and the members of a group. Without them its directory counts as empty. */
final class GroupVotes {
    private static final List<String> FILES = List.of(StoredGroups.TERM_AND_VOTE, StoredGroups.MEMBERS);
    private static final int MAX_BYTES = 1 << 20;

    private GroupVotes() {}

    /** The contents of those that are there, by their paths in the group's directory. */
    static Map<String, byte[]> read(FileSystem group) throws IOException {
        Map<String, byte[]> votes = new LinkedHashMap<>();
        for (String name : FILES) {
            String path = pathOf(name);
            if (group.exists(path)) {
                votes.put(path, group.readSmall(path, MAX_BYTES));
            }
        }
        return votes;
    }

    /**
     * These files have no checksums, so this looks for what would keep the group from being opened.
     *
     * @param logTerm the term of an entry in the log; negative if there is none
     * @param soleMember the only member of a group that never has others; null for any other group
     * @throws DamagedFileException if the files are implausible
     */
    static void verify(FileSystem group, long logTerm, @Nullable RaftPeerId soleMember) throws IOException {
        // A member of a larger group may receive a checkpoint before it stores that term.
        Optional<LogPosition> checkpoint = soleMember == null ? Optional.empty() : new Checkpoints(group).newest();
        long leastTerm = Math.max(logTerm, checkpoint.map(LogPosition::term).orElse(-1L));
        Map<String, byte[]> votes = read(group);
        byte[] term = votes.get(pathOf(StoredGroups.TERM_AND_VOTE));
        if (leastTerm >= 0 && (term == null || termIn(term) < leastTerm)) {
            throw damaged(group, StoredGroups.TERM_AND_VOTE, "it lacks the term of the log");
        }
        byte[] members = votes.get(pathOf(StoredGroups.MEMBERS));
        if (members != null && soleMember != null && !namesOnly(members, soleMember)) {
            throw damaged(group, StoredGroups.MEMBERS, "it names another member");
        }
    }

    /** Negative if the file can't be understood. */
    private static long termIn(byte[] file) throws IOException {
        try {
            Properties values = new Properties();
            values.load(new StringReader(new String(file, StandardCharsets.UTF_8)));
            return values.containsKey("votedFor") ? Long.parseLong(values.getProperty("term", "")) : -1;
        } catch (IllegalArgumentException e) {
            return -1;
        }
    }

    private static boolean namesOnly(byte[] file, RaftPeerId member) {
        try {
            RaftConfigurationProto members = LogEntryProto.parseFrom(file).getConfigurationEntry();
            return members.getPeersCount() == 1 && members.getPeers(0).getId().equals(member.toByteString());
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    private static DamagedFileException damaged(FileSystem group, String name, String problem) {
        return new DamagedFileException(group.realPath(pathOf(name)).orElse(name), problem);
    }

    private static String pathOf(String name) {
        return RaftStorageDirectory.CURRENT_DIR_NAME + "/" + name;
    }

    static void write(Map<String, byte[]> votes, FileSystem group) throws IOException {
        for (Map.Entry<String, byte[]> file : votes.entrySet()) {
            group.replace(file.getKey(), file.getValue());
        }
    }
}
