package io.coffer.common.chunk.remote;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.wire.FrameDecoder;
import io.coffer.common.chunk.wire.FrameEncoder;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.chunk.wire.Lane;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.netty.channel.Channel;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Puts the real client of the chunk transport on given channels. It never opens a socket, so a connection that breaks stays broken. */
public final class SimulatedChunkClient {
    private SimulatedChunkClient() {}

    /** The lanes that are ready from the start. */
    private static final int LANES = 128;

    /** @param lanes gives the server the other end of a lane and returns the lane's number, or 0 for a refusal */
    public static ChunkStore connect(
            ClusterId cluster, NodeId self, NodeId peer, Supplier<Channel> channels, ToLongFunction<Lane> lanes) {
        ChunkClient client = new ChunkClient(cluster, self, null, ChunkClientOptions.DEFAULT);
        RemoteChunkStore store = new RemoteChunkStore(client, new DataserverAddress(peer, "simulated", 1));
        PeerDialer dialer = new PeerDialer(client, store.peer());
        connect(store.bulk, dialer, channels.get());
        LanePool pool = connect(store.shared, dialer, channels.get()).lanes();
        for (int i = 0; i < LANES; i++) {
            addLane(pool, lanes);
        }
        return store;
    }

    private static void addLane(LanePool pool, ToLongFunction<Lane> server) {
        SimulatedLane lane = new SimulatedLane();
        long number = server.applyAsLong(lane.otherEnd());
        if (number != 0) {
            synchronized (pool) {
                ownLanes(pool).add(lane);
                pool.giveBack(number, lane);
            }
            var _ = lane.closed().thenRun(() -> addLane(pool, server));
        }
    }

    /** A pool takes back only the lanes in this set. */
    @SuppressWarnings("unchecked") // The field is declared with this type.
    private static Set<Lane> ownLanes(LanePool pool) {
        try {
            return (Set<Lane>) field(pool, "all").get(pool);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the chunk client has changed", e);
        }
    }

    private static PeerConnection connect(PeerLink link, PeerDialer dialer, Channel channel) {
        CompletableFuture<PeerConnection> welcomed = new CompletableFuture<>();
        PeerConnection connection = new PeerConnection(channel, dialer, welcomed);
        channel.pipeline().addLast(FrameEncoder.INSTANCE, new FrameDecoder(FrameType.Sender.SERVER, connection));
        connection.begin(0);
        // A closed link uses the connection that it has, and makes no other.
        link.close();
        try {
            field(link, "current").set(link, welcomed.join());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the chunk client has changed", e);
        }
        return connection;
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
