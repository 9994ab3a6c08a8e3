package io.coffer.dataserver.rpc;

import io.coffer.common.chunk.wire.FrameDecoder;
import io.coffer.common.chunk.wire.FrameEncoder;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;

/** Serves chunks as {@link ChunkServer} does, on given threads and channels. */
public final class SimulatedChunkServer implements AutoCloseable {
    private final ChunkService service;
    private final List<Channel> channels = new ArrayList<>();

    public SimulatedChunkServer(LocalChunkStore store, ClusterId cluster, NodeId node, Threads threads) {
        service = ChunkService.of(store, cluster, node, ChunkServerOptions.DEFAULT, threads);
    }

    public void accept(Channel channel) {
        ServerConnection connection = new ServerConnection(channel, service, _ -> false);
        channel.pipeline().addLast(FrameEncoder.INSTANCE, new FrameDecoder(FrameType.Sender.CLIENT, connection));
        connection.watch();
        channels.add(channel);
    }

    @Override
    public void close() {
        channels.forEach(Channel::close);
        service.threads().close();
    }
}
