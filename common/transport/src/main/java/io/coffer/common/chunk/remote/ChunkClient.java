package io.coffer.common.chunk.remote;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.net.EventLoops;
import io.coffer.common.rpc.ChunkTls;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Holds the state that all chunk connections of a process share. */
final class ChunkClient implements AutoCloseable {
    private final ClusterId cluster;
    private final NodeId self;
    private final @Nullable ChunkTls tls;
    private final ChunkClientOptions options;

    /** The channels to all dataservers. One that connects during the shutdown is closed too. */
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    private final Semaphore lanes = new Semaphore(ChunkClientLimits.MAX_LANES);

    /** @param tls null for none */
    ChunkClient(ClusterId cluster, NodeId self, @Nullable ChunkTls tls, ChunkClientOptions options) {
        this.cluster = cluster;
        this.self = self;
        this.tls = tls;
        this.options = options;
    }

    ClusterId cluster() {
        return cluster;
    }

    NodeId self() {
        return self;
    }

    @Nullable
    ChunkTls tls() {
        return tls;
    }

    ChunkClientOptions options() {
        return options;
    }

    /** Returns the semaphore that limits this client's lanes. Each lane takes one permit. */
    Semaphore lanes() {
        return lanes;
    }

    /** Registers a channel, which is closed when this client is closed. */
    void add(Channel channel) {
        channels.add(channel);
    }

    @Override
    public void close() {
        EventLoops.CHUNKS.close(channels);
    }
}
