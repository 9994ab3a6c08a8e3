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
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.common.rpc.PeerIdentity;
import io.coffer.metaserver.rpc.CallerRights;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Lets another role of a metaserver's process take its shortcut to the groups that it leads. A call that the role may not make goes over the network,
 * where it is refused like that of any other process. Thread-safe.
 */
final class NeighbourMetadataClient implements MetadataClient {
    private final PeerIdentity caller;
    private final Predicate<NodeId> removed;
    private final MetadataClient shortcut;
    private final MetadataClient remote;

    NeighbourMetadataClient(
            PeerIdentity caller, Predicate<NodeId> removed, MetadataClient shortcut, MetadataClient remote) {
        this.caller = caller;
        this.removed = removed;
        this.shortcut = shortcut;
        this.remote = remote;
    }

    @Override
    public <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command) {
        return route(CallerRights.mayTell(caller, MetadataCodec.encode(command)))
                .submit(group, request, command);
    }

    @Override
    public <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
        return route(CallerRights.mayQuery(caller, MetadataCodec.encode(query))).query(group, query);
    }

    @Override
    public Changes changes() {
        return remote.changes();
    }

    @Override
    public long birthMillis(long nowMillis) {
        return shortcut.birthMillis(nowMillis);
    }

    @Override
    public List<Node> silentMetaservers() {
        return remote.silentMetaservers();
    }

    @Override
    public Optional<NodeId> lastLeader(GroupId group) {
        return shortcut.lastLeader(group);
    }

    private MetadataClient route(boolean allowed) {
        return allowed && !removed.test(caller.node()) ? shortcut : remote;
    }
}
