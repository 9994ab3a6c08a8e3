package io.coffer.common.net;

import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A group of threads that read and write sockets. They must never block. Thread-safe.
 *
 * <p>All roles of a process share four groups, which last as long as the process. A loop serves its connections in turn, so the groups
 * keep the kinds of traffic from waiting for each other (decision 0002). A loop gets its thread with its first connection.
 */
public final class EventLoops {
    private static final int CORES = Runtime.getRuntime().availableProcessors();
    private static final int HALF_THE_CORES = Math.max(1, CORES / 2);
    private static final long CLOSE_MILLIS = 2000;

    /** Serves the calls between nodes, whose delay would be taken for a failure. */
    public static final EventLoops CONTROL = new EventLoops("control", HALF_THE_CORES, Transport.best());

    /** Serves the admin endpoints. Anybody can connect to them, so they must not delay the calls between nodes. */
    public static final EventLoops ADMIN = new EventLoops("admin", HALF_THE_CORES, Transport.best());

    /** Serves a gateway's clients, and the metadata calls of their requests. */
    public static final EventLoops CLIENTS = new EventLoops("s3", HALF_THE_CORES, Transport.best());

    /** Serves both ends of the chunk transport, whose encryption may need every core of a small host. */
    public static final EventLoops CHUNKS =
            new EventLoops("chunks", Math.max(Math.min(CORES, 8), HALF_THE_CORES), Transport.best());

    private final EventLoopGroup group;
    private final int threads;
    private final Transport transport;

    /** Creates a further group. Its creator shuts it down. */
    public EventLoops(String name, int threads, Transport transport) {
        this.group = new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory(name, true), transport.io());
        this.threads = threads;
        this.transport = transport;
    }

    public EventLoopGroup group() {
        return group;
    }

    public int threads() {
        return threads;
    }

    public Transport transport() {
        return transport;
    }

    /** Puts a gRPC channel on these loops. */
    public NettyChannelBuilder carry(NettyChannelBuilder channel) {
        return channel.eventLoopGroup(group).channelType(transport.client());
    }

    /** Puts a gRPC server on these loops. */
    public NettyServerBuilder carry(NettyServerBuilder server) {
        return server.bossEventLoopGroup(group).workerEventLoopGroup(group).channelType(transport.server());
    }

    /** Closes channels of these loops, and waits a few seconds at most until their handlers have been notified. */
    public void close(ChannelGroup channels) {
        channels.close().awaitUninterruptibly(CLOSE_MILLIS);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_MILLIS);
        for (EventExecutor loop : group) {
            // Closing a channel queues a second task that notifies its handlers, so wait for two tasks in turn.
            for (int turn = 0; turn < 2; turn++) {
                loop.submit(() -> {}).awaitUninterruptibly(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        }
    }
}
