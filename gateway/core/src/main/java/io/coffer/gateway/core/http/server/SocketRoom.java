package io.coffer.gateway.core.http.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Asks Linux how full the send buffer of a socket is. */
final class SocketRoom {
    private static final int SOL_SOCKET = 1;
    private static final int SO_MEMINFO = 55;

    // The offsets of SK_MEMINFO_SNDBUF and SK_MEMINFO_WMEM_QUEUED in the answer.
    private static final int SIZE = 12;
    private static final int QUEUED = 20;

    private SocketRoom() {}

    /**
     * Returns about how many bytes the socket takes without waiting, or 0 if that is unknown. Any thread may ask: if the channel is closed meanwhile,
     * the answer may be that of another socket, and nothing is sent anyway.
     */
    static long of(Channel channel) {
        if (!(channel instanceof EpollSocketChannel epoll)) {
            return 0;
        }
        ByteBuffer memory = ByteBuffer.allocate(QUEUED + Integer.BYTES).order(ByteOrder.nativeOrder());
        try {
            new Socket(epoll.fd().intValue()).getRawOpt(SOL_SOCKET, SO_MEMINFO, memory);
        } catch (IOException | ChannelException e) {
            return 0;
        }
        // The kernel's own records and those of TLS take a part.
        return Math.max(0, (long) memory.getInt(SIZE) - memory.getInt(QUEUED)) * 7 / 8;
    }
}
