package io.coffer.metaserver.consensus.ratis;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;

/**
 * Holds a follower's acknowledgement back until the entries are on its disk. When a leader repeats entries that still wait for their sync, Ratis
 * finds them in its cache and acknowledges them at once. It would also apply new entries while the disk still has those that they replace,
 * and drop the entries that wait for the disk when a checkpoint arrives.
 */
final class DurableAppends {
    private static final Executor LATER = CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);

    private final RaftServer server;

    /** While an unfinished append truncates the log, the flush index still counts the replaced entries. */
    private final Set<Append> unfinished = ConcurrentHashMap.newKeySet();

    /** The members that are installing a checkpoint, and take no entries meanwhile. */
    private final Set<RaftServer.Division> installing = ConcurrentHashMap.newKeySet();

    /** Held while a member takes entries. Ratis fails if two connections append at once, and that member would never stand for election again. */
    private final Map<RaftGroupMemberId, Object> turns = new ConcurrentHashMap<>();

    /** @param overlaps whether the log may have entries at its indexes, which it would replace */
    private record Append(RaftServer.Division member, long term, boolean overlaps, CompletableFuture<Void> finished) {}

    private DurableAppends(RaftServer server) {
        this.server = server;
    }

    /** Returns the server as the transport must call it. */
    static RaftServer of(RaftServer server) {
        DurableAppends appends = new DurableAppends(server);
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, (_, method, arguments) -> {
                    if (method.getName().equals("appendEntriesAsync")) {
                        return appends.append((AppendEntriesRequestProto) arguments[0]);
                    }
                    if (method.getName().equals("installSnapshot")) {
                        return appends.install((InstallSnapshotRequestProto) arguments[0]);
                    }
                    try {
                        return method.invoke(server, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    /** A new member may have the address of a lost one. Ratis would let it answer for both, and the leader would count its disk twice. */
    private RaftServer.Division member(RaftRpcRequestProto request) throws IOException {
        if (!request.getReplyId().equals(server.getId().toByteString())) {
            throw new IOException("this address belongs to " + server.getId() + ", not to "
                    + request.getReplyId().toStringUtf8());
        }
        return server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
    }

    /** Completes when the member's current appends have finished. */
    private CompletableFuture<Void> finished(RaftServer.Division member) {
        return CompletableFuture.allOf(unfinished.stream()
                .filter(append -> append.member().equals(member))
                .map(Append::finished)
                .toArray(CompletableFuture<?>[]::new));
    }

    /** A dropped append would never finish, and would hold back all later ones. {@link CheckpointReceiver} passes one part at a time. */
    private InstallSnapshotReplyProto install(InstallSnapshotRequestProto part) throws IOException {
        RaftServer.Division member = member(part.getServerRequest());
        installing.add(member);
        try {
            IOUtils.getFromFuture(
                    finished(member),
                    () -> "the appends before a checkpoint",
                    TimeDuration.valueOf(RatisLimits.TURN.toMillis(), TimeUnit.MILLISECONDS));
            return server.installSnapshot(part);
        } finally {
            installing.remove(member);
        }
    }

    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto received) throws IOException {
        RaftServer.Division member = member(received.getServerRequest());
        if (received.getEntriesCount() == 0) {
            return append(member, received);
        }
        synchronized (turns.computeIfAbsent(member.getMemberId(), _ -> new Object())) {
            return append(member, received);
        }
    }

    /** A leader may call before a starting member has opened its log. It gets Ratis' own refusal for that case, which is not logged with a stack trace. */
    private static RaftLog logOf(RaftServer.Division member) throws ServerNotReadyException {
        try {
            return member.getRaftLog();
        } catch (IllegalStateException e) {
            throw new ServerNotReadyException(e.getMessage());
        }
    }

    private CompletableFuture<AppendEntriesReplyProto> append(
            RaftServer.Division member, AppendEntriesRequestProto received) throws IOException {
        RaftLog log = logOf(member);
        boolean overlaps = received.getEntriesCount() > 0
                && (mayFollowAnotherLeader(member, received.getLeaderTerm())
                        || received.getEntries(0).getIndex() < log.getNextIndex());
        // The log is read first, because an append registers before it changes the log. A later request repeats the
        // commit index.
        boolean unsettled = overlaps
                || received.hasPreviousLog() && !log.contains(TermIndex.valueOf(received.getPreviousLog()))
                || unfinished.stream()
                        .anyMatch(append -> append.overlaps() && append.member().equals(member));
        AppendEntriesRequestProto request = unsettled
                ? received.toBuilder()
                        .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                        .build()
                : received;
        if (request.getEntriesCount() == 0) {
            return server.appendEntriesAsync(request);
        }
        // A closed member never finishes its appends.
        unfinished.removeIf(append -> !append.member().getInfo().isAlive());
        CompletableFuture<AppendEntriesReplyProto> reply = begin(request, member, overlaps);
        return finished(member).thenCompose(_ -> reply).thenCompose(stored -> {
            CompletableFuture<AppendEntriesReplyProto> durable = new CompletableFuture<>();
            release(member, request.getLeaderTerm(), stored, durable);
            return durable;
        });
    }

    /** Whether another leader's entries can still reach the log. The term is read first, because it stops further appends of that leader. */
    private boolean mayFollowAnotherLeader(RaftServer.Division member, long term) {
        return member.getInfo().getCurrentTerm() != term
                || unfinished.stream()
                        .anyMatch(append ->
                                append.term() != term && append.member().equals(member));
    }

    private CompletableFuture<AppendEntriesReplyProto> begin(
            AppendEntriesRequestProto request, RaftServer.Division member, boolean overlaps) {
        CompletableFuture<Void> finished = new CompletableFuture<>();
        Append append = new Append(member, request.getLeaderTerm(), overlaps, finished);
        unfinished.add(append);
        CompletableFuture<AppendEntriesReplyProto> reply;
        try {
            // An installation that begins after this check waits for the append.
            reply = installing.contains(member)
                    ? CompletableFuture.failedFuture(new IOException("the member is installing a checkpoint"))
                    : server.appendEntriesAsync(request);
        } catch (IOException | RuntimeException e) {
            reply = CompletableFuture.failedFuture(e);
        }
        return reply.whenComplete((_, failure) -> {
            unfinished.remove(append);
            if (failure == null) {
                finished.complete(null);
            } else {
                finished.completeExceptionally(failure);
            }
        });
    }

    /** @param leaderTerm that of the request, because the reply to a leader's first request has the earlier term */
    private static void release(
            RaftServer.Division member,
            long leaderTerm,
            AppendEntriesReplyProto reply,
            CompletableFuture<AppendEntriesReplyProto> durable) {
        if (reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS) {
            durable.complete(reply);
            return;
        }
        try {
            // The term is read last, because a later leader may have replaced the entries.
            long flushed = member.getRaftLog().getFlushIndex();
            long term = member.getInfo().getCurrentTerm();
            if (term != leaderTerm) {
                durable.complete(reply.toBuilder()
                        .setResult(AppendEntriesReplyProto.AppendResult.NOT_LEADER)
                        .setTerm(term)
                        .build());
            } else if (flushed >= reply.getMatchIndex()) {
                durable.complete(reply);
            } else if (member.getInfo().isAlive()) {
                LATER.execute(() -> release(member, leaderTerm, reply, durable));
            } else {
                durable.completeExceptionally(
                        new IOException("the member was closed before it had stored the entries"));
            }
        } catch (RuntimeException e) {
            durable.completeExceptionally(e);
        }
    }
}
