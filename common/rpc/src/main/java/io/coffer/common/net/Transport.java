package io.coffer.common.net;

import io.netty.channel.Channel;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;

/** Selects the socket transport: epoll if its native library loads, and otherwise the JDK's selector. */
public record Transport(
        String name, IoHandlerFactory io, Class<? extends Channel> client, Class<? extends ServerChannel> server) {
    public static Transport best() {
        return Epoll.isAvailable()
                ? new Transport(
                        "epoll",
                        ReadmittingEpoll.newFactory(),
                        EpollSocketChannel.class,
                        EpollServerSocketChannel.class)
                : nio();
    }

    public static Transport nio() {
        return new Transport("nio", NioIoHandler.newFactory(), NioSocketChannel.class, NioServerSocketChannel.class);
    }
}
