package io.coffer.metaserver.consensus.ratis;

import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.rpc.ClusterTls;
import java.io.Closeable;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoop;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.util.NettyUtils;
import org.jspecify.annotations.Nullable;

/** A server's links to and from its peers, and the one event loop that serves them and the Raft port (decision 0066). Thread-safe. */
public final class RaftLinks implements Closeable {
    /** The key in Ratis' parameters. */
    static final String PARAMETER = RaftLinks.class.getName();

    static {
        // Ratis' gRPC clients are left with votes, checkpoints and members that catch up. Its own setting for their
        // loops would delay each stop by two seconds.
        System.setProperty("org.apache.ratis.thirdparty.io.netty.eventLoopThreads", "1");
    }

    private final EventLoopGroup group = NettyUtils.newEventLoopGroup("raft-links", 1, true);
    private final EventLoop loop = group.next();
    private final ExecutorService threads = Executors.newCachedThreadPool(new NamedThreads("raft-calls"));
    private final @Nullable SslContext accepting;
    private final @Nullable SslContext calling;

    // By the peer's address. Heartbeats have their own connection, so that they never wait behind entries.
    private final Map<String, RaftLink> forEntries = new ConcurrentHashMap<>();
    private final Map<String, RaftLink> forHeartbeats = new ConcurrentHashMap<>();

    private volatile LinkService.@Nullable Follower follower;

    /** The two links to one peer, and their event loop. */
    record Pair(RaftLink entries, RaftLink heartbeats, EventLoop loop) {}

    public RaftLinks(@Nullable ClusterTls tls) {
        this.accepting = tls == null ? null : RaftTls.accepting(tls);
        this.calling = tls == null ? null : RaftTls.calling(tls);
    }

    /** The TLS of incoming connections; null for none. */
    @Nullable
    SslContext accepting() {
        return accepting;
    }

    /** The TLS of outgoing connections; null for none. */
    @Nullable
    SslContext calling() {
        return calling;
    }

    /** Hands this to {@link PeerRpcType}. */
    void addTo(Parameters parameters) {
        parameters.put(PARAMETER, this, RaftLinks.class);
    }

    /** Call it before the port opens. */
    void deliverTo(LinkService.Follower members) {
        follower = members;
    }

    /** Makes the server accept links too. */
    NettyServerBuilder share(NettyServerBuilder port) {
        return port.channelType(NettyUtils.getServerChannelClass(group))
                .bossEventLoopGroup(group)
                .workerEventLoopGroup(group)
                .executor(threads)
                // The connections of gRPC are idle while the links work, and a firewall must not forget them.
                .keepAliveTime(RatisLimits.IDLE_PING.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(RatisLimits.SILENT_SENDER.toMillis(), TimeUnit.MILLISECONDS)
                // A link never completes the handshake of HTTP/2.
                .handshakeTimeout(Long.MAX_VALUE, TimeUnit.MILLISECONDS)
                .protocolNegotiator(
                        new PeerPort(accepting, () -> new LinkService(Objects.requireNonNull(follower), threads)));
    }

    /** Returns the links to a peer if both are open, and begins to open them otherwise. Never waits. */
    Optional<Pair> to(String address) {
        RaftLink entries = link(forEntries, address);
        RaftLink heartbeats = link(forHeartbeats, address);
        return entries.isOpen() && heartbeats.isOpen()
                ? Optional.of(new Pair(entries, heartbeats, loop))
                : Optional.empty();
    }

    private RaftLink link(Map<String, RaftLink> links, String address) {
        return links.compute(address, (_, known) -> {
            if (known != null && !known.mayBeReplaced()) {
                return known;
            }
            RaftLink link = new RaftLink(address, loop, RatisLimits.LINK_CHECKS);
            threads.execute(() -> link.connect(calling));
            return link;
        });
    }

    /** Call it after the server has closed. */
    @Override
    public void close() {
        group.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly(RatisLimits.LINK_OPENING.toMillis());
        threads.shutdown();
    }
}
