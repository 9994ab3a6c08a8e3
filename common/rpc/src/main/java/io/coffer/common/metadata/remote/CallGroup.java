package io.coffer.common.metadata.remote;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/** Calls on a channel that can be failed together, while the channel stays open. Thread-safe. */
final class CallGroup extends Channel {
    private final Channel channel;
    private final Context.CancellableContext context = Context.ROOT.withCancellation();

    CallGroup(Channel channel) {
        this.channel = channel;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        Context previous = context.attach();
        try {
            return channel.newCall(method, options);
        } finally {
            context.detach(previous);
        }
    }

    @Override
    public String authority() {
        return channel.authority();
    }

    /** Fails the present calls, and all later ones, with UNAVAILABLE. */
    void fail(String why) {
        context.cancel(Status.UNAVAILABLE.withDescription(why).asRuntimeException());
    }
}
