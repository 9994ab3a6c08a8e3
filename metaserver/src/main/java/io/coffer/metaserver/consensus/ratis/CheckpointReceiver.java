package io.coffer.metaserver.consensus.ratis;

import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusException;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCallStreamObserver;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's side of checkpoints that leaders send: answers their offers, and stands before Ratis when the files come.
 *
 * <p>While a group is being opened, its parts wait. Ratis takes one before it knows its own role, becomes a follower by it, and then can't become
 * one: the group fails to open. (It has other messages wait by itself.) Thread-safe.
 */
public final class CheckpointReceiver implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointReceiver.class);
    private static final String INSTALL =
            RaftServerProtocolServiceGrpc.getInstallSnapshotMethod().getFullMethodName();

    private final Function<RaftGroupId, FileSystem> directories;
    private final ToLongFunction<RaftGroupId> committed;
    private final Map<RaftGroupId, Member> members = new ConcurrentHashMap<>();

    /**
     * @param directories each group's own
     * @param committed the last entry that a group is known to have committed here
     */
    public CheckpointReceiver(Function<RaftGroupId, FileSystem> directories, ToLongFunction<RaftGroupId> committed) {
        this.directories = directories;
        this.committed = committed;
    }

    private static final class Member {
        /** Held while the group is opened or looked through, and while it receives a part. */
        final ReentrantLock lock = new ReentrantLock();

        final CheckpointInbox inbox;

        Member(CheckpointInbox inbox) {
            this.inbox = inbox;
        }

        /** Waits while something else has the lock: turning a message away would end its transfer. False if that takes too long. */
        boolean lock() {
            try {
                return lock.tryLock(RatisLimits.TURN.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    /** Opens a group while none of its parts is received. */
    public void whileClosed(RaftGroupId group, Opening opening) throws IOException {
        Member member = members.computeIfAbsent(group, this::member);
        member.lock.lock();
        try {
            opening.run();
        } finally {
            member.lock.unlock();
        }
    }

    @FunctionalInterface
    public interface Opening {
        void run() throws IOException;
    }

    private Member member(RaftGroupId group) {
        return new Member(new CheckpointInbox(
                directories.apply(group), () -> awaitedByOthers(group), () -> committed.applyAsLong(group)));
    }

    private long awaitedByOthers(RaftGroupId group) {
        return members.entrySet().stream()
                .filter(other -> !other.getKey().equals(group))
                .mapToLong(other -> other.getValue().inbox.awaitedBytes())
                .sum();
    }

    /** The group is no longer here. */
    public void forget(RaftGroupId group) {
        members.remove(group);
    }

    /** Deletes what was received of a checkpoint whose leader went away in the middle. */
    public void clearAbandoned(RaftGroupId group) throws IOException {
        Member member = members.get(group);
        if (member != null && member.lock.tryLock()) {
            try {
                member.inbox.clearAbandoned();
            } finally {
                member.lock.unlock();
            }
        }
    }

    /** The service that answers {@link CheckpointOffers} and {@link CheckpointFiles}. */
    ServerServiceDefinition offers() {
        return ServerServiceDefinition.builder(CheckpointOffers.METHOD.getServiceName())
                .addMethod(CheckpointOffers.METHOD, unary(CheckpointInbox::offered))
                .addMethod(CheckpointFiles.METHOD, unary(CheckpointInbox::store))
                .build();
    }

    /** Passes an offer or a part to a group's inbox. */
    @FunctionalInterface
    private interface Handling {
        /** Returns the files that are to be sent. */
        List<FileChunkProto> handle(CheckpointInbox inbox, SnapshotChunkProto message) throws IOException;
    }

    private ServerCallHandler<InstallSnapshotRequestProto, SnapshotChunkProto> unary(Handling handling) {
        return ServerCalls.asyncUnaryCall((request, answer) -> {
            try {
                SnapshotChunkProto done = handle(request, handling, (ServerCallStreamObserver<?>) answer);
                answer.onNext(done);
                answer.onCompleted();
            } catch (StatusException e) {
                answer.onError(e);
            }
        });
    }

    /** Returns the answer. The next message may come as soon as it is sent, and must not find the lock taken. */
    private SnapshotChunkProto handle(
            InstallSnapshotRequestProto request, Handling handling, ServerCallStreamObserver<?> call)
            throws StatusException {
        Member member = members.get(groupOf(request));
        if (member == null || !member.lock()) {
            throw Status.UNAVAILABLE
                    .withDescription("the group isn't open here")
                    .asException();
        }
        try {
            if (call.isCancelled()) {
                // An offer that waited for too long would end the transfer that came after it.
                throw Status.CANCELLED.asException();
            }
            return SnapshotChunkProto.newBuilder()
                    .addAllFileChunks(handling.handle(member.inbox, request.getSnapshotChunk()))
                    .build();
        } catch (IOException | RuntimeException e) {
            LOG.warn("a checkpoint can't be received: {}", e.getMessage());
            throw Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asException();
        } finally {
            member.lock.unlock();
        }
    }

    private static RaftGroupId groupOf(InstallSnapshotRequestProto message) {
        return RaftGroupId.valueOf(message.getServerRequest().getRaftGroupId().getId());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ServerCall.Listener<Q> listener = next.startCall(call, headers);
        return INSTALL.equals(call.getMethodDescriptor().getFullMethodName()) ? new Parts<>(listener, call) : listener;
    }

    private final class Parts<Q> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private boolean turnedAway;

        Parts(ServerCall.Listener<Q> listener, ServerCall<Q, ?> call) {
            super(listener);
            this.call = call;
        }

        /** Ratis handles a part before it returns. */
        @Override
        public void onMessage(Q message) {
            if (turnedAway) {
                return;
            }
            InstallSnapshotRequestProto request = (InstallSnapshotRequestProto) message;
            Member member = members.get(groupOf(request));
            if (member == null || !member.lock()) {
                turnAway("the group isn't open here");
                return;
            }
            try {
                member.inbox.expect(request.getSnapshotChunk());
                super.onMessage(message);
                member.inbox.stored(request.getSnapshotChunk());
            } catch (IOException e) {
                LOG.warn("a checkpoint can't be received: {}", e.getMessage());
                turnAway(String.valueOf(e.getMessage()));
            } finally {
                member.lock.unlock();
            }
        }

        private void turnAway(String why) {
            turnedAway = true;
            try {
                call.close(Status.UNAVAILABLE.withDescription(why), new Metadata());
            } catch (IllegalStateException closed) {
                LOG.debug("Ratis has ended this transfer already", closed);
            }
        }

        @Override
        public void onHalfClose() {
            if (!turnedAway) {
                super.onHalfClose();
            }
        }
    }
}
