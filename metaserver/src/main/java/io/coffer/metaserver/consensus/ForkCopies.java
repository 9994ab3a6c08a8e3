package io.coffer.metaserver.consensus;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copy of a group's state from which this server's member of a forked group begins. It is made at the entry that pauses the group, so it is the same
 * on every member, and it is deleted when the pause ends. A member that lacks it joins the child like a new one. Used by the applier.
 */
final class ForkCopies {
    private static final Logger LOG = LoggerFactory.getLogger(ForkCopies.class);
    private static final String PREFIX = "fork-";

    /** The first position of a forked group's state and log. */
    static final LogPosition START = new LogPosition(1, 1);

    private final FileSystem directory;
    private Optional<GroupId> child = Optional.empty();

    /** @param directory the parent's */
    ForkCopies(FileSystem directory) {
        this.directory = directory;
    }

    /** A state that was opened may be past the entry, so no copy is made of it. */
    void opened(ReplicatedState state) {
        child = state.forking();
        update(null);
    }

    void applied(ReplicatedState state) {
        if (!state.forking().equals(child)) {
            child = state.forking();
            update(state);
        }
    }

    private void update(@Nullable ReplicatedState copied) {
        Optional<String> wanted = child.map(ForkCopies::nameOf);
        try {
            for (String name : directory.list("")) {
                if (name.startsWith(PREFIX) && !wanted.equals(Optional.of(name))) {
                    RaftNode.deleteWhole(directory, name);
                }
            }
            if (copied != null && wanted.isPresent()) {
                new Checkpoints(directory).requireRoom(copied);
                String unfinished = wanted.get() + FileSystem.TEMPORARY_SUFFIX;
                copied.checkpoint(directory.realPath(unfinished).orElseThrow());
                directory.rename(unfinished, wanted.get());
                directory.syncDirectory("");
            }
        } catch (IOException e) {
            LOG.warn("this server has no copy for the fork of a metadata group: {}", e.getMessage());
        }
    }

    private static String nameOf(GroupId child) {
        return PREFIX + child.value();
    }

    /**
     * Makes the directory of the child from the copy. Any thread may call it.
     *
     * @param groups the directory of all groups
     */
    static void install(FileSystem groups, ClusterId cluster, GroupId parent, GroupSpec child) throws IOException {
        String copy = GroupNames.nameOf(cluster, parent) + "/" + nameOf(child.group());
        if (!groups.exists(copy)) {
            throw new IOException("this server has no copy of group " + parent.value() + " at its fork");
        }
        String name = GroupNames.nameOf(cluster, child.group()).toString();
        String unfinished = name + FileSystem.TEMPORARY_SUFFIX;
        String votes = unfinished + "/" + RaftStorageDirectory.CURRENT_DIR_NAME;
        groups.deleteRecursively(unfinished);
        groups.createDirectories(votes);
        GroupImages.writeVotes(groups.subdirectory(votes), child.peers(), START);
        groups.rename(copy, unfinished + "/" + StateDirectory.NAME);
        groups.syncDirectory(unfinished);
        groups.rename(unfinished, name);
        groups.syncDirectory("");
    }

    /** Has a member of a new group stand for election now, so that the parent's pause does not last for an election timeout. */
    static void stand(RaftServer server, RaftGroupId group) throws IOException {
        server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(server.getId().toByteString())
                        .setReplyId(server.getId().toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString())))
                .setLeaderLastEntry(START.toTermIndex().toProto())
                .build());
    }
}
