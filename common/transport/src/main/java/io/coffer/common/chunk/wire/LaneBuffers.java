package io.coffer.common.chunk.wire;

import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Sizes the socket buffers of a lane. A near peer gets a short backlog, and a distant one the largest window that the host allows. Setting a size ends
 * Linux's own tuning, and Linux cuts it to {@code net.core.rmem_max} or {@code wmem_max}. So a size is set only where that limit leaves enough.
 */
final class LaneBuffers {
    private static final int IPPROTO_TCP = 6;
    private static final int TCP_WINDOW_CLAMP = 10;

    /**
     * The receive buffer for a near peer. Linux doubles it, which matches the window of a write in frames. A longer
     * backlog would delay the commit on a slow disk.
     */
    private static final int NEAR_RECEIVE_BYTES = 512 << 10;

    /**
     * The send buffer for a distant peer. Only bytes in flight can fill it, because unsent bytes have their own limit.
     */
    private static final int FAR_SEND_BYTES = 32 << 20;

    private static final int NEAR_UNSENT_BYTES = 256 << 10;

    /**
     * The limit on unsent bytes for a distant peer. Its acknowledgements come in bursts, during which the writer may be
     * busy with another member of the volume.
     */
    private static final int FAR_UNSENT_BYTES = 1 << 20;

    private static final boolean FIXES_RECEIVE =
            granted(StandardSocketOptions.SO_RCVBUF, NEAR_RECEIVE_BYTES) >= NEAR_RECEIVE_BYTES;

    private static final boolean FIXES_SEND =
            2L * granted(StandardSocketOptions.SO_SNDBUF, FAR_SEND_BYTES) > tunedSendBytes();

    private LaneBuffers() {}

    static void size(EpollSocketChannel channel, boolean far) throws IOException {
        channel.config().setTcpNotSentLowAt(far ? FAR_UNSENT_BYTES : NEAR_UNSENT_BYTES);
        if (far && FIXES_SEND) {
            channel.config().setSendBufferSize(FAR_SEND_BYTES);
        }
        if (!far && FIXES_RECEIVE) {
            channel.config().setReceiveBufferSize(NEAR_RECEIVE_BYTES);
            // Without Linux's tuning, the window would stay at its initial 64 KiB.
            new Socket(channel.fd().intValue()).setIntOpt(IPPROTO_TCP, TCP_WINDOW_CLAMP, 2 * NEAR_RECEIVE_BYTES);
        }
    }

    /** Returns the size before Linux doubles it. */
    private static int granted(SocketOption<Integer> buffer, int wanted) {
        try (SocketChannel probe = SocketChannel.open()) {
            return probe.setOption(buffer, wanted).getOption(buffer);
        } catch (IOException e) {
            return 0;
        }
    }

    /** The size up to which Linux grows a send buffer by itself. */
    private static long tunedSendBytes() {
        try {
            String sizes =
                    Files.readAllLines(Path.of("/proc/sys/net/ipv4/tcp_wmem")).getFirst();
            return Long.parseLong(sizes.substring(sizes.lastIndexOf('\t') + 1));
        } catch (IOException | NumberFormatException e) {
            return 4 << 20;
        }
    }
}
