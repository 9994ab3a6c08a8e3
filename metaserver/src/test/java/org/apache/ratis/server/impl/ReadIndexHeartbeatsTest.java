package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.impl.ReadIndexHeartbeats.AppendEntriesListener;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.Test;

/** A leader with one follower, whose commit index stays the same. Each triggered heartbeat takes the next call id. */
final class ReadIndexHeartbeatsTest {
    private static final long COMMITTED = 7;
    private static final RaftPeerId FOLLOWER = RaftPeerId.valueOf("follower");

    private final ReadIndexHeartbeats heartbeats = new ReadIndexHeartbeats();
    private long nextCall;
    private final LogAppender appender = (LogAppender) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {LogAppender.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "triggerHeartbeat" -> nextCall++;
                case "getCallId" -> nextCall;
                case "getFollowerId" -> FOLLOWER;
                case "hashCode" -> System.identityHashCode(proxy);
                default -> throw new UnsupportedOperationException(method.getName());
            });

    private CompletableFuture<Long> read() {
        return heartbeats
                .addAppendEntriesListener(COMMITTED, index -> new AppendEntriesListener(index, List.of(appender)))
                .getFuture();
    }

    private void answer(long call, boolean accepted) {
        AppendEntriesReplyProto.Builder reply = AppendEntriesReplyProto.newBuilder();
        reply.getServerReplyBuilder().setCallId(call).setSuccess(accepted);
        heartbeats.onAppendEntriesReply(appender, reply.build(), members -> members.test(FOLLOWER));
    }

    @Test
    void onlyAnAcceptedRequestThatWasSentAfterAReadConfirmsIt() {
        CompletableFuture<Long> first = read();
        CompletableFuture<Long> second = read();
        CompletableFuture<Long> third = first.thenCompose(_ -> read());

        answer(0, true);
        assertThat(first).isCompletedWithValue(COMMITTED);
        assertThat(second).isNotDone();
        answer(1, false);
        assertThat(second).isNotDone();
        assertThat(third).isNotDone();
        answer(2, true);
        assertThat(second).isCompletedWithValue(COMMITTED);
        assertThat(third).isCompletedWithValue(COMMITTED);
        assertThat(read()).isNotDone();
    }

    @Test
    void aLeaderThatStepsDownFailsWaitingAndLaterReads() {
        CompletableFuture<Long> waiting = read();

        heartbeats.failListeners(new IOException("not the leader"));

        assertThat(waiting).isCompletedExceptionally();
        assertThat(read()).isCompletedExceptionally();
    }
}
