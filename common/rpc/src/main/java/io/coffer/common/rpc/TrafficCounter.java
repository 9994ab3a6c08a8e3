package io.coffer.common.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;

/** Reports the bytes of both directions of a channel to its {@link NodeConnection}. */
final class TrafficCounter extends ChannelDuplexHandler {
    private final NodeConnection connection;

    TrafficCounter(NodeConnection connection) {
        this.connection = connection;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        count(message);
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        count(message);
        context.write(message, promise);
    }

    private void count(Object message) {
        if (message instanceof ByteBuf bytes) {
            connection.carried(bytes.readableBytes());
        }
    }
}
