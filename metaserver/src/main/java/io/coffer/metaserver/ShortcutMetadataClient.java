package io.coffer.metaserver;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.SnapshotQuery;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a metaserver call all groups: directly if it leads them, and otherwise over the network. A command whose direct call failed
 * may have been applied, so the caller retries it under the same request id and reaches the next leader.
 */
final class ShortcutMetadataClient implements MetadataClient {
    private final GroupMembers members;
    private final MetadataClient local;
    private final MetadataClient remote;

    ShortcutMetadataClient(GroupMembers members, MetadataClient local, MetadataClient remote) {
        this.members = members;
        this.local = local;
        this.remote = remote;
    }

    @Override
    public <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command) {
        return of(group).submit(group, request, command);
    }

    @Override
    public <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
        return (SnapshotQuery.followerOf(query) == null ? of(group) : remote).query(group, query);
    }

    @Override
    public Changes changes() {
        return remote.changes();
    }

    @Override
    public long birthMillis(long nowMillis) {
        return Math.max(local.birthMillis(nowMillis), remote.birthMillis(nowMillis));
    }

    @Override
    public List<Node> silentMetaservers() {
        return remote.silentMetaservers();
    }

    @Override
    public Optional<NodeId> lastLeader(GroupId group) {
        GroupMembers.Member member = members.get(group);
        return member != null && member.group().leads() ? member.group().leader() : remote.lastLeader(group);
    }

    private MetadataClient of(GroupId group) {
        GroupMembers.Member member = members.get(group);
        return member != null && member.group().leads() ? local : remote;
    }
}
