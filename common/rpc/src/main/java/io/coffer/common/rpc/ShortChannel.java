package io.coffer.common.rpc;

import io.coffer.common.config.HostPort;
import io.coffer.common.net.EventLoops;
import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;

/**
 * A gRPC channel for one call.
 *
 * @param channel open until this is closed
 */
public record ShortChannel(ManagedChannel channel) implements AutoCloseable {
    /** How long one call may take, the connection included: far above a change of leader. */
    public static final Duration DEADLINE = Duration.ofSeconds(15);

    /** The size limit of a response. Each certificate in it has about a kilobyte. */
    private static final int MAX_ANSWER_BYTES = 64 << 10;

    public static ShortChannel open(HostPort server, ChannelCredentials credentials) {
        return new ShortChannel(EventLoops.CONTROL
                .carry(NettyChannelBuilder.forAddress(server.host(), server.port(), credentials))
                .maxInboundMessageSize(MAX_ANSWER_BYTES)
                .build());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
