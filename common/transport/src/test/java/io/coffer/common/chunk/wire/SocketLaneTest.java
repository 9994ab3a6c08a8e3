package io.coffer.common.chunk.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.coffer.common.net.EventLoops;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.Socket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The socket options of a lane, whose effect the loopback cannot show. */
@EnabledOnOs(OS.LINUX)
final class SocketLaneTest {
    private static final int IPPROTO_TCP = 6;
    private static final int TCP_WINDOW_CLAMP = 10;

    private static Channel connect(ServerSocket server) throws InterruptedException {
        return new Bootstrap()
                .group(EventLoops.CHUNKS.group())
                .channel(EventLoops.CHUNKS.transport().client())
                .handler(new ChannelInboundHandlerAdapter())
                .connect(server.getLocalSocketAddress())
                .sync()
                .channel();
    }

    @Test
    void linuxTunesTheReceiveBufferOfADistantLane() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            EpollSocketChannel channel = (EpollSocketChannel) connect(server);
            try {
                int receive = channel.config().getReceiveBufferSize();
                int send = channel.config().getSendBufferSize();

                LaneBuffers.size(channel, true);

                assertThat(channel.config().getReceiveBufferSize()).isEqualTo(receive);
                assertThat(channel.config().getSendBufferSize()).isGreaterThanOrEqualTo(send);
            } finally {
                channel.close().sync();
            }
        }
    }

    @Test
    void theReceiveWindowMayFillAFixedBuffer() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Channel channel = connect(server);
            try (Lane lane = channel.eventLoop()
                    .submit(() -> SocketLane.takeOver(channel, true))
                    .get()) {
                Socket socket = (Socket) ((SocketLane) lane).fd();
                assumeThat(socket.getReceiveBufferSize()).isEqualTo(1 << 20);

                assertThat(socket.getIntOpt(IPPROTO_TCP, TCP_WINDOW_CLAMP)).isEqualTo(1 << 20);
            } finally {
                SocketLane.retire(channel);
                channel.closeFuture().sync();
            }
        }
    }

    @Test
    void aHeapBufferNeverReachesTheNativeSocket() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Channel channel = connect(server);
            try (Lane lane = channel.eventLoop()
                    .submit(() -> SocketLane.takeOver(channel, true))
                    .get()) {
                assertThatThrownBy(() -> lane.read(ByteBuffer.allocate(1))).hasMessage("a lane needs a direct buffer");
                assertThatThrownBy(() -> lane.write(ByteBuffer.allocate(1))).hasMessage("a lane needs a direct buffer");
            } finally {
                SocketLane.retire(channel);
                channel.closeFuture().sync();
            }
        }
    }
}
