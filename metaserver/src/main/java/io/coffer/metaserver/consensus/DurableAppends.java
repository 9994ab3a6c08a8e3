package io.coffer.metaserver.consensus;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;

/**
 * Holds a follower's acknowledgement back until the entries are on its disk. When a leader repeats entries that still wait for their sync, Ratis
 * finds them in its cache and acknowledges them at once.
 */
final class DurableAppends {
    private static final Executor LATER = CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);

    private DurableAppends() {}

    /** Returns the server as the transport must call it. */
    static RaftServer of(RaftServer server) {
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, (_, method, arguments) -> {
                    if (method.getName().equals("appendEntriesAsync")) {
                        return server.appendEntriesAsync((AppendEntriesRequestProto) arguments[0])
                                .thenCompose(reply -> {
                                    CompletableFuture<AppendEntriesReplyProto> durable = new CompletableFuture<>();
                                    release(server, reply, durable);
                                    return durable;
                                });
                    }
                    try {
                        return method.invoke(server, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    private static void release(
            RaftServer server, AppendEntriesReplyProto reply, CompletableFuture<AppendEntriesReplyProto> durable) {
        if (reply.getIsHearbeat() || reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS) {
            durable.complete(reply);
            return;
        }
        try {
            RaftServer.Division member = server.getDivision(
                    ProtoUtils.toRaftGroupId(reply.getServerReply().getRaftGroupId()));
            // The term is read last, because a later leader may have replaced the entries.
            long flushed = member.getRaftLog().getFlushIndex();
            long term = member.getInfo().getCurrentTerm();
            if (term != reply.getTerm()) {
                durable.complete(reply.toBuilder()
                        .setResult(AppendEntriesReplyProto.AppendResult.NOT_LEADER)
                        .setTerm(term)
                        .build());
            } else if (flushed >= reply.getMatchIndex()) {
                durable.complete(reply);
            } else if (member.getInfo().isAlive()) {
                LATER.execute(() -> release(server, reply, durable));
            } else {
                durable.completeExceptionally(
                        new IOException("the member was closed before it had stored the entries"));
            }
        } catch (IOException | RuntimeException e) {
            durable.completeExceptionally(e);
        }
    }
}
