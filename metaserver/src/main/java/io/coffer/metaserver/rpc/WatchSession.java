package io.coffer.metaserver.rpc;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ClusterMapDelta;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.wire.MapUpdates;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.proto.rpc.MetadataMessages.MapUpdate;
import io.coffer.proto.rpc.MetadataMessages.WatchMapRequest;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * One process that watches the cluster map, served by a thread of its own. It sends no faster than the other side takes; whoever is
 * too slow for the changes that are kept gets the whole map instead. It ends when this server can't tell how old its map is.
 */
final class WatchSession implements Runnable {
    private final MapFeed feed;
    private final Supplier<ClusterMap> pushed;
    private final Supplier<Optional<ConsensusGroup>> systemGroup;
    private final Executor queries;
    private final ServerCallStreamObserver<MapUpdate> out;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition moved = lock.newCondition();
    private final Duration keepAlive;
    private long sent;

    /** @param queries runs what reads a disk */
    WatchSession(
            MapFeed feed,
            Supplier<ClusterMap> pushed,
            Supplier<Optional<ConsensusGroup>> systemGroup,
            Executor queries,
            ServerCallStreamObserver<MapUpdate> out,
            WatchMapRequest request) {
        this.feed = feed;
        this.pushed = pushed;
        this.systemGroup = systemGroup;
        this.queries = queries;
        this.out = out;
        this.sent = request.getRevision();
        this.keepAlive = request.getChecked() ? RpcLimits.STILL_THERE_IF_CHECKED : RpcLimits.STILL_THERE;
        out.setOnReadyHandler(this::wake);
        out.setOnCancelHandler(this::wake);
    }

    private void wake() {
        lock.lock();
        try {
            moved.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void run() {
        try {
            if (serve()) {
                out.onError(Status.ABORTED
                        .withDescription("this server doesn't hear from the system group's leader, or closes")
                        .asRuntimeException());
            }
        } catch (InterruptedException e) {
            out.onError(Status.ABORTED.withDescription("the server closes").asRuntimeException());
        }
    }

    /** False if nobody listens any more. */
    private boolean serve() throws InterruptedException {
        // The first message shows the watcher that its connection works, so it never waits long.
        for (Duration pause = RpcLimits.STILL_THERE; ; pause = keepAlive) {
            Optional<ConsensusGroup> group =
                    systemGroup.get().filter(member -> member.leader().isPresent() && !member.isOutsider());
            if (group.isEmpty()) {
                return refer();
            }
            MapFeed.Next next = feed.after(sent, pause);
            if (next instanceof MapFeed.Next.End) {
                return true;
            }
            boolean listening = switch (next) {
                case MapFeed.Next.Nothing() -> send(sent, List.of(still()));
                case MapFeed.Next.Step(MapFeed.Change change) -> send(change.revision(), change.messages());
                case MapFeed.Next.TooOld() -> sendAll(group.get());
                case MapFeed.Next.End() -> false;
            };
            if (!listening) {
                return false;
            }
        }
    }

    /** A caller without a map may know only this metaserver. The map that was pushed here leads it to the members of the system group. */
    private boolean refer() throws InterruptedException {
        ClusterMap map = pushed.get();
        return sent > 0 || map.revision() == 0 || send(map.revision(), MapUpdates.encode(ClusterMapDelta.full(map)));
    }

    private MapUpdate still() {
        return MapUpdate.newBuilder().setFrom(sent).setRevision(sent).build();
    }

    private boolean sendAll(ConsensusGroup group) throws InterruptedException {
        CompletableFuture<ClusterMap> read = new CompletableFuture<>();
        try {
            queries.execute(() -> read(group, read));
            ClusterMap map = read.get();
            return send(map.revision(), MapUpdates.encode(ClusterMapDelta.full(map)));
        } catch (RejectedExecutionException | ExecutionException e) {
            out.onError(Status.ABORTED.withDescription(e.getMessage()).asRuntimeException());
            return false;
        }
    }

    private static void read(ConsensusGroup group, CompletableFuture<ClusterMap> read) {
        try {
            read.complete(group.answer(new ClusterQuery.GetClusterMap()).map());
        } catch (MetadataUnavailableException | RefusedException | RuntimeException e) {
            read.completeExceptionally(e);
        }
    }

    private boolean send(long revision, List<MapUpdate> messages) throws InterruptedException {
        for (MapUpdate message : messages) {
            if (!awaitReady()) {
                return false;
            }
            out.onNext(message);
        }
        sent = revision;
        return true;
    }

    private boolean awaitReady() throws InterruptedException {
        long left = RpcLimits.WATCHER_PATIENCE.toNanos();
        lock.lockInterruptibly();
        try {
            while (!out.isReady() && !out.isCancelled()) {
                if (left <= 0) {
                    out.onError(Status.ABORTED.withDescription("too slow").asRuntimeException());
                    return false;
                }
                left = moved.awaitNanos(left);
            }
            return !out.isCancelled();
        } finally {
            lock.unlock();
        }
    }
}
