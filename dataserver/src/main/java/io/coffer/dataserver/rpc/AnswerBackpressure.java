package io.coffer.dataserver.rpc;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Stops reading requests from a caller that does not read its responses, which would otherwise accumulate. */
@ChannelHandler.Sharable
final class AnswerBackpressure extends ChannelInboundHandlerAdapter {
    static final AnswerBackpressure INSTANCE = new AnswerBackpressure();

    private AnswerBackpressure() {}

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(context.channel().isWritable());
        context.fireChannelWritabilityChanged();
    }
}
