package io.coffer.common.metadata.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.time.Ticker;
import io.coffer.proto.rpc.MetadataGrpc;
import io.coffer.proto.rpc.MetadataMessages.Answer;
import io.coffer.proto.rpc.MetadataMessages.HeartbeatRequest;
import io.coffer.proto.rpc.MetadataMessages.PingReply;
import io.coffer.proto.rpc.MetadataMessages.PingRequest;
import io.grpc.Channel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class EndpointTest {
    private static final class SlowServer extends MetadataGrpc.MetadataImplBase {
        @Override
        public void heartbeat(HeartbeatRequest request, StreamObserver<Answer> neverAnswered) {}

        @Override
        public void ping(PingRequest request, StreamObserver<PingReply> reply) {
            long delay = MetadataClientLimits.PING_TIMEOUT.toMillis() * 3 / 2;
            CompletableFuture.delayedExecutor(delay, TimeUnit.MILLISECONDS).execute(() -> {
                reply.onNext(PingReply.getDefaultInstance());
                reply.onCompleted();
            });
        }
    }

    @Test
    void aSlowServerLosesItsCallsButKeepsItsConnection() throws Exception {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new SlowServer())
                .build()
                .start();
        AtomicInteger channels = new AtomicInteger();
        Endpoint endpoint = new Endpoint(
                "127.0.0.1:" + server.getPort(),
                address -> {
                    channels.incrementAndGet();
                    return NettyChannelBuilder.forTarget(address).usePlaintext();
                },
                Ticker.SYSTEM,
                new GroupTime());
        try {
            Channel channel = Objects.requireNonNull(endpoint.begin()).channel();
            assertThatThrownBy(() ->
                            MetadataGrpc.newBlockingStub(channel).heartbeat(HeartbeatRequest.getDefaultInstance()))
                    .hasMessage("UNAVAILABLE: it doesn't answer");
            awaitUsable(endpoint, false);
            awaitUsable(endpoint, true);
            assertThat(channels).hasValue(1);
        } finally {
            endpoint.close();
            server.shutdownNow();
        }
    }

    private static void awaitUsable(Endpoint endpoint, boolean expected) {
        await().atMost(Duration.ofSeconds(30)).until(() -> endpoint.isUsable() == expected);
    }
}
