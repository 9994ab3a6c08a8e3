package io.coffer.common.chunk.remote;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.wire.FrameDecoder;
import io.coffer.common.chunk.wire.FrameEncoder;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.netty.channel.Channel;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Puts the real client of the chunk transport on given channels. It never opens a socket, so a connection that breaks stays broken. */
public final class SimulatedChunkClient {
    private SimulatedChunkClient() {}

    public static ChunkStore connect(ClusterId cluster, NodeId self, NodeId peer, Supplier<Channel> channels) {
        ChunkClient client = new ChunkClient(cluster, self, null, ChunkClientOptions.DEFAULT);
        RemoteChunkStore store = new RemoteChunkStore(client, new DataserverAddress(peer, "simulated", 1));
        try {
            List<Object> links = new ArrayList<>((List<?>) field(store, "bulk").get(store));
            links.add(field(store, "small").get(store));
            for (Object link : links) {
                Channel channel = channels.get();
                PeerConnection connection = new PeerConnection(channel, peer);
                channel.pipeline()
                        .addLast(FrameEncoder.INSTANCE, new FrameDecoder(FrameType.Sender.SERVER, connection));
                connection.begin(client);
                // A closed link uses the connection that it has, and makes no other.
                ((PeerLink) link).close();
                field(link, "current").set(link, connection.welcomed().join());
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the chunk client has changed", e);
        }
        return store;
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
