package io.coffer.metaserver.consensus.ratis;

import io.coffer.common.concurrent.ControlThreads;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a follower's part of the leader's lease, which Ratis does not (decision 0003): a refusal renews no lease, and no vote leaves while a lease that
 * this member has renewed may be in use. Thread-safe.
 */
final class LeaseGuard {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseGuard.class);

    /** The id of no request. Ratis renews the lease whenever it finds the request of a reply, but it reads the term of any reply. */
    private static final long NO_CALL = -1;

    private final RaftServer server;

    /** The shortest election timeout, which outlasts a lease. */
    private final long promisedNanos;

    /** By the id of the group. */
    private final Map<ByteString, Renewal> renewals = new ConcurrentHashMap<>();

    /** The last request of the newest leader. */
    private record Renewal(ByteString leader, long term, long nanos) {
        Renewal orNewer(Renewal other) {
            return other.term > term || (other.term == term && other.nanos - nanos > 0) ? other : this;
        }
    }

    private LeaseGuard(RaftServer server) {
        this.server = server;
        this.promisedNanos =
                RaftServerConfigKeys.Rpc.timeoutMin(server.getProperties()).toLong(TimeUnit.NANOSECONDS);
    }

    /** Returns the server as the transport must call it. */
    static RaftServer of(RaftServer server) {
        LeaseGuard guard = new LeaseGuard(server);
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, (_, method, arguments) -> {
                    try {
                        return switch (method.getName()) {
                            case "appendEntriesAsync" -> guard.append((AppendEntriesRequestProto) arguments[0]);
                            case "requestVote" -> guard.vote((RequestVoteRequestProto) arguments[0]);
                            default -> method.invoke(server, arguments);
                        };
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    /** The request is noted before Ratis can accept it, so a vote finds every renewal of an earlier term. */
    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        renewals.merge(
                request.getServerRequest().getRaftGroupId().getId(),
                new Renewal(request.getServerRequest().getRequestorId(), request.getLeaderTerm(), System.nanoTime()),
                Renewal::orNewer);
        return server.appendEntriesAsync(request).thenApply(reply -> {
            if (reply.getResult() != AppendEntriesReplyProto.AppendResult.NOT_LEADER) {
                return reply;
            }
            return reply.toBuilder()
                    .setServerReply(reply.getServerReply().toBuilder().setCallId(NO_CALL))
                    .build();
        });
    }

    /** Ratis votes first, because the new term prevents further renewals. */
    private RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        RequestVoteReplyProto reply = server.requestVote(request);
        Renewal last = renewals.get(request.getServerRequest().getRaftGroupId().getId());
        if (!request.getPreVote()
                && reply.getServerReply().getSuccess()
                && last != null
                && !last.leader().equals(request.getServerRequest().getRequestorId())) {
            awaitEndOfLease(last, request);
        }
        return reply;
    }

    /** A leader that can be called steps down at once when it sees the request, so a hand-over does not wait for the lease to run out. */
    private void awaitEndOfLease(Renewal last, RequestVoteRequestProto request) throws IOException {
        long left = last.nanos() + promisedNanos - System.nanoTime();
        if (left <= 0) {
            return;
        }
        RequestVoteRequestProto forLeader = request.toBuilder()
                .setServerRequest(request.getServerRequest().toBuilder().setReplyId(last.leader()))
                .build();
        CountDownLatch deposed = new CountDownLatch(1);
        ControlThreads.POOL.execute(() -> {
            try {
                RequestVoteReplyProto answer = server.getServerRpc().requestVote(forLeader);
                if (answer.getServerReply().getReplyId().equals(last.leader()) && answer.getTerm() > last.term()) {
                    deposed.countDown();
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("a vote waits for the lease of {}", last.leader().toStringUtf8(), e);
            }
        });
        try {
            var _ = deposed.await(left, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw IOUtils.toInterruptedIOException("interrupted before the end of a lease", e);
        }
    }
}
