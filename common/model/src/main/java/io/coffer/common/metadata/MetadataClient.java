package io.coffer.common.metadata;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends commands and queries to the metadata groups, directly within a process or over the network. Futures fail only with
 * {@link RefusedException} or {@link MetadataUnavailableException}. Thread-safe.
 */
public interface MetadataClient {
    /**
     * Commits a command by a majority of its group. The reply is what the rules decided when it was applied; repeating the same
     * request id gives the same reply.
     */
    <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command);

    /** Answers from a state that contains every command acknowledged before the call (linearizable). */
    <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query);

    /**
     * Returns the creation time for a new request or extent id. A group's time never goes back, even after its hosts' clocks were
     * corrected, and it refuses ids that seem older than its history.
     *
     * @param nowMillis the caller's time
     * @return at least that time, and at least the groups' time as far as this client knows it
     */
    default long birthMillis(long nowMillis) {
        return nowMillis;
    }

    /** The metaserver that has last answered this client as a group's leader, if it is known. */
    default Optional<NodeId> lastLeader(GroupId group) {
        return Optional.empty();
    }

    /** The metaservers whose last connection from this client has failed. This is known even while no group answers. */
    default List<Node> silentMetaservers() {
        return List.of();
    }

    /** Returns the tracker of the times at which the groups last changed. */
    default Changes changes() {
        return Changes.UNKNOWN;
    }

    /** Whether one process holds all metadata, so that no other can take over when it runs out of space. */
    default boolean isSingleNode() {
        return false;
    }
}
