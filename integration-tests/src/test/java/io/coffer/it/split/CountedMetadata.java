package io.coffer.it.split;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/** Counts the commands and queries that pass it. */
record CountedMetadata(MetadataClient client, LongAdder calls) implements MetadataClient {
    @Override
    public <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command) {
        calls.increment();
        return client.submit(group, request, command);
    }

    @Override
    public <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
        calls.increment();
        return client.query(group, query);
    }

    @Override
    public long birthMillis(long nowMillis) {
        return client.birthMillis(nowMillis);
    }

    @Override
    public Optional<NodeId> lastLeader(GroupId group) {
        return client.lastLeader(group);
    }

    @Override
    public boolean isSingleNode() {
        return client.isSingleNode();
    }
}
