package io.coffer.metaserver.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower whose disk is slow, and a leader that sends its entries again on a new stream. */
final class DurableAppendsTest {
    private static final RaftPeerId FOLLOWER = RaftPeerId.valueOf("follower");

    private final RaftGroupId group = RaftGroupId.randomId();
    private final CompletableFuture<Void> disk = new CompletableFuture<>();
    private final CompletableFuture<Void> truncation = new CompletableFuture<>();
    private long term = 1;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void repeatedEntriesAreAcknowledgedOnlyOnceTheyAreDurable(int last) throws Exception {
        try (RaftServer server = follower()) {
            server.start();
            RaftLog log = server.getDivision(group).getRaftLog();
            ManagedChannel channel = connect(server);
            try {
                CompletableFuture<Long> first = append(channel, 0);
                await().until(() -> log.getNextIndex() == 1);
                CompletableFuture<Long> repeated = append(channel, last);
                CompletableFuture<Long> flushedAtReply = repeated.thenApply(_ -> log.getFlushIndex());
                disk.completeOnTimeout(null, 500, TimeUnit.MILLISECONDS);

                assertThat(flushedAtReply.get(1, TimeUnit.MINUTES))
                        .isEqualTo(repeated.get())
                        .isEqualTo(last);
                assertThat(first.get(1, TimeUnit.MINUTES)).isZero();
            } finally {
                disk.complete(null);
                channel.shutdownNow();
            }
        }
    }

    @Test
    void repeatedEntriesThatReplaceOthersWaitForTheTruncation() throws Exception {
        disk.complete(null);
        try (RaftServer server = follower()) {
            server.start();
            RaftLog log = server.getDivision(group).getRaftLog();
            ManagedChannel channel = connect(server);
            try {
                assertThat(append(channel, 2).get(1, TimeUnit.MINUTES)).isEqualTo(2);
                term = 2;
                CompletableFuture<Long> first = append(channel, 1);
                await().until(() -> log.getNextIndex() == 2);

                CompletableFuture<Boolean> truncatedAtReply = append(channel, 1).thenApply(_ -> truncation.isDone());
                truncation.completeOnTimeout(null, 500, TimeUnit.MILLISECONDS);

                assertThat(truncatedAtReply.get(1, TimeUnit.MINUTES)).isTrue();
                assertThat(first.get(1, TimeUnit.MINUTES)).isOne();
            } finally {
                truncation.complete(null);
                channel.shutdownNow();
            }
        }
    }

    private static ManagedChannel connect(RaftServer server) {
        return NettyChannelBuilder.forAddress(
                        "127.0.0.1",
                        server.getServerRpc().getInetSocketAddress().getPort())
                .usePlaintext()
                .build();
    }

    private RaftServer follower() throws Exception {
        RaftProperties properties = RatisProperties.of(RaftSettings.DEFAULTS, false);
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        return RaftServer.newBuilder()
                .setServerId(FOLLOWER)
                .setGroup(RaftGroup.valueOf(group))
                .setProperties(properties)
                .setParameters(new Parameters())
                .setStateMachine(new BaseStateMachine() {
                    @Override
                    public CompletableFuture<Void> flush(long index) {
                        return disk;
                    }

                    @Override
                    public CompletableFuture<Void> truncate(long index) {
                        return truncation;
                    }
                })
                .build();
    }

    /** Sends the entries from the first one, and returns the acknowledged index. */
    private CompletableFuture<Long> append(ManagedChannel channel, int last) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setLeaderTerm(term)
                .setLeaderCommit(-1)
                .setInitializing(true);
        request.getServerRequestBuilder()
                .setRequestorId(RaftPeerId.valueOf("leader").toByteString())
                .setReplyId(FOLLOWER.toByteString())
                .getRaftGroupIdBuilder()
                .setId(group.toByteString());
        for (int index = 0; index <= last; index++) {
            request.addEntriesBuilder()
                    .setTerm(term)
                    .setIndex(index)
                    .getMetadataEntryBuilder()
                    .setCommitIndex(0);
        }
        CompletableFuture<Long> acknowledged = new CompletableFuture<>();
        RaftServerProtocolServiceGrpc.newStub(channel)
                .appendEntries(new StreamObserver<>() {
                    @Override
                    public void onNext(AppendEntriesReplyProto reply) {
                        if (reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
                            acknowledged.complete(reply.getMatchIndex());
                        } else {
                            onError(new AssertionError("refused as " + reply.getResult()));
                        }
                    }

                    @Override
                    public void onError(Throwable failure) {
                        acknowledged.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {}
                })
                .onNext(request.build());
        return acknowledged;
    }
}
