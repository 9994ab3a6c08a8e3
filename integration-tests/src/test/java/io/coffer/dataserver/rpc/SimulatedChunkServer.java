package io.coffer.dataserver.rpc;

import io.coffer.common.chunk.wire.FrameDecoder;
import io.coffer.common.chunk.wire.FrameEncoder;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.chunk.wire.Lane;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.netty.channel.Channel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Serves chunks as {@link ChunkServer} does, on given threads and channels. */
public final class SimulatedChunkServer implements AutoCloseable {
    private final ChunkService service;
    private final List<Channel> channels = new ArrayList<>();
    private final Map<NodeId, ServerConnection> latest = new HashMap<>();

    public SimulatedChunkServer(LocalChunkStore store, ClusterId cluster, NodeId node, Threads threads) {
        service = ChunkService.of(store, cluster, node, ChunkServerOptions.DEFAULT, threads);
    }

    /** Adds a lane to the caller's latest connection. Returns its number, or 0 for a refusal. */
    public long accept(NodeId caller, Lane lane) {
        try {
            return service.lanes().add(latest.get(caller).number(), caller, true, () -> lane);
        } catch (IOException e) {
            return 0;
        }
    }

    public void accept(NodeId caller, Channel channel) {
        ServerConnection connection = new ServerConnection(channel, service, _ -> false);
        channel.pipeline().addLast(FrameEncoder.INSTANCE, new FrameDecoder(FrameType.Sender.CLIENT, connection));
        connection.watch();
        channels.add(channel);
        latest.put(caller, connection);
    }

    @Override
    public void close() {
        channels.forEach(Channel::close);
        service.threads().close();
    }
}
