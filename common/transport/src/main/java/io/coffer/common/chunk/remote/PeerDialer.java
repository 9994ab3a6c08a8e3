package io.coffer.common.chunk.remote;

import io.coffer.common.chunk.wire.ChunkTransport;
import io.coffer.common.chunk.wire.Distance;
import io.coffer.common.chunk.wire.FrameDecoder;
import io.coffer.common.chunk.wire.FrameEncoder;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.concurrent.ControlThreads;
import io.coffer.common.net.EventLoops;
import io.coffer.common.rpc.ChunkTls;
import io.coffer.common.rpc.NodeConnection;
import io.coffer.common.rpc.PeerIdentity;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Opens connections to one dataserver, and checks that the expected node answers. */
record PeerDialer(ChunkClient client, DataserverAddress peer) {
    private static final int FLUSHES_TOGETHER = 64;

    /**
     * Receives the result of a connection attempt, once. After a success, it is called on the connection's event loop,
     * before the connection reads anything else.
     */
    @FunctionalInterface
    interface Outcome {
        /** @param connection null if the attempt has failed for the given reason */
        void accept(@Nullable PeerConnection connection, String why);
    }

    /** @param laneOf the number of the connection whose lane the new one becomes, or 0 */
    void dial(long laneOf, Outcome outcome) {
        CompletableFuture<PeerConnection> welcomed = new CompletableFuture<>();
        var _ = welcomed.whenComplete((connection, failure) ->
                outcome.accept(connection, failure == null ? "" : String.valueOf(failure.getMessage())));
        // Looking up a name blocks.
        ControlThreads.POOL.execute(() -> connect(laneOf, welcomed));
    }

    private void connect(long laneOf, CompletableFuture<PeerConnection> welcomed) {
        InetSocketAddress address = new InetSocketAddress(peer.host(), peer.port());
        if (address.isUnresolved()) {
            welcomed.completeExceptionally(new UnknownHostException("no address is known for " + peer.host()));
            return;
        }
        ChannelFuture connecting = new Bootstrap()
                .group(EventLoops.CHUNKS.group())
                .channel(EventLoops.CHUNKS.transport().client())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) ChunkClientLimits.CONNECT_TIMEOUT.toMillis())
                .option(ChannelOption.ALLOCATOR, ChunkTransport.ALLOCATOR)
                .option(ChannelOption.RECVBUF_ALLOCATOR, ChunkTransport.readSizes())
                .handler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelActive(ChannelHandlerContext context) {
                        greet(new PeerConnection(context.channel(), PeerDialer.this, welcomed), laneOf);
                    }
                })
                .connect(address);
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                welcomed.completeExceptionally(done.cause());
            }
        });
    }

    /** Measures the {@link Distance} of a new connection to a channel's peer, and closes that connection. */
    static CompletableFuture<Duration> probe(Channel channel) {
        CompletableFuture<Duration> distance = new CompletableFuture<>();
        ChannelFuture connecting = new Bootstrap()
                .group(channel.eventLoop())
                .channel(EventLoops.CHUNKS.transport().client())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) ChunkClientLimits.CONNECT_TIMEOUT.toMillis())
                .handler(new ChannelInboundHandlerAdapter())
                .connect(channel.remoteAddress());
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                distance.complete(Distance.of(connecting.channel()));
                connecting.channel().close();
            } else {
                distance.completeExceptionally(done.cause());
            }
        });
        return distance;
    }

    private void greet(PeerConnection connection, long laneOf) {
        Channel channel = connection.channel();
        channel.pipeline()
                .addLast(
                        new FlushConsolidationHandler(FLUSHES_TOGETHER, true),
                        FrameEncoder.INSTANCE,
                        new FrameDecoder(FrameType.Sender.SERVER, connection));
        channel.eventLoop()
                .schedule(
                        connection::requireWelcome,
                        ChunkClientLimits.CONNECT_TIMEOUT.toMillis(),
                        TimeUnit.MILLISECONDS);
        ChunkTls tls = client.tls();
        if (tls == null) {
            connection.begin(laneOf);
        } else {
            SslHandler handler = tls.newHandler(channel, peer.host(), peer.port());
            if (laneOf == 0) {
                // A lane ends with its shared connection.
                Objects.requireNonNull(NodeConnection.of(channel)).retireBy(connection::retire);
            }
            handler.handshakeFuture().addListener(done -> {
                if (!done.isSuccess()) {
                    connection.close("no TLS: " + done.cause().getMessage());
                } else if (isPeer(handler)) {
                    connection.begin(laneOf);
                } else {
                    connection.close("it shows another node's certificate");
                }
            });
            channel.pipeline().addFirst(handler);
        }
        client.add(channel);
    }

    /**
     * Whether the peer's certificate names the expected node. The TLS context checks only the cluster and the role,
     * which any dataserver would pass.
     */
    private boolean isPeer(SslHandler handler) {
        try {
            return PeerIdentity.of(handler.engine().getSession()).node().equals(peer.node());
        } catch (CertificateException e) {
            return false;
        }
    }
}
