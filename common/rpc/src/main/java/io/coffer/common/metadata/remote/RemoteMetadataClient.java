package io.coffer.common.metadata.remote;

import com.google.protobuf.MessageLite;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.concurrent.Outcomes;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.ClusterMapReply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.common.metadata.cluster.TimeReply;
import io.coffer.common.metadata.object.SnapshotQuery;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.common.metadata.wire.RpcCodec;
import io.coffer.common.time.Ticker;
import io.coffer.proto.rpc.MetadataMessages.Call;
import io.coffer.proto.rpc.MetadataMessages.HeartbeatRequest;
import io.coffer.proto.rpc.MetadataMessages.QueryRequest;
import io.coffer.proto.rpc.MetadataMessages.SubmitRequest;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the metadata groups over the network, and follows their leaders within a call's deadline. If a server cannot answer, has
 * died or hangs, the call goes to the next, never to two at once. A command keeps its request id, by which the groups detect
 * duplicates.
 *
 * <p>Thread-safe. Futures complete on virtual threads, often on the one that reads a server's responses, so continuations must be
 * quick.
 */
public final class RemoteMetadataClient implements MetadataClient, Closeable {
    /** A map with fewer volumes is simply fetched, which never waits for the watch. */
    private static final int LARGE_MAP_VOLUMES = 500;

    private static final Duration WATCH_PATIENCE = Duration.ofMillis(100);

    private final Settings settings;
    private final Ticker ticker;
    private final GroupTime time = new GroupTime();
    private final Endpoints endpoints;
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final ClusterMapWatch watch;
    private final ChangeWatch changeWatch;
    private volatile @Nullable String dismissed;

    /**
     * The limits for one process's calls.
     *
     * @param deadline for one call, after which its caller may retry
     * @param calls the most calls in flight; more are refused
     * @param bytes the most bytes in flight
     */
    public record Settings(Duration deadline, int calls, long bytes) {
        public static final Settings DEFAULT = new Settings(Duration.ofSeconds(10), 16_384, 128L << 20);
    }

    /**
     * @param contacts {@code host:port} of some metaservers; the others are discovered through them
     */
    public RemoteMetadataClient(Connector connector, List<String> contacts, Settings settings, Ticker ticker) {
        if (contacts.isEmpty()) {
            throw new IllegalArgumentException("no metaserver is known");
        }
        this.settings = settings;
        this.ticker = ticker;
        this.endpoints = new Endpoints(connector, contacts, ticker, time);
        this.watch = new ClusterMapWatch(endpoints);
        watch.listen(endpoints::update);
        watch.start();
        this.changeWatch = new ChangeWatch(endpoints, watch, ticker);
    }

    /** The cluster map, kept up to date. */
    public ClusterMapWatch watch() {
        return watch;
    }

    @Override
    public List<Node> silentMetaservers() {
        return watch.current().nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER
                        && endpoints.of(node.id()).filter(Endpoint::hasFailed).isPresent())
                .toList();
    }

    @Override
    public Optional<NodeId> lastLeader(GroupId group) {
        return endpoints.leadingNode(group);
    }

    /** A channel to a metaserver of the map, for the calls between metaservers. */
    public Optional<Channel> channel(NodeId metaserver) {
        return endpoints.of(metaserver).map(Endpoint::connect).map(Endpoint.Connection::channel);
    }

    /**
     * Makes one attempt of a unary call to a metaserver of the map. It fails without an answer by its deadline, and its result is empty if the
     * server refuses the call or does not know it.
     */
    public <A> CompletableFuture<Optional<A>> callOnce(NodeId metaserver, BiConsumer<Channel, StreamObserver<A>> send) {
        Endpoint target = endpoints.of(metaserver).filter(Endpoint::isUsable).orElse(null);
        Endpoint.Connection connection = target == null ? null : target.connect();
        if (target == null || connection == null) {
            return CompletableFuture.failedFuture(
                    new MetadataUnavailableException("metaserver " + metaserver + " can't be reached", null));
        }
        SingleCall<A> call = new SingleCall<>(target, connection);
        send.accept(connection.channel(), call);
        return call.result();
    }

    @Override
    public <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command) {
        SubmitRequest message = SubmitRequest.newBuilder()
                .setGroup(group.value())
                .setRequest(IdCodec.encode(request))
                .setCommand(MetadataCodec.encode(command))
                .build();
        return call(
                group,
                null,
                message,
                (connection, timeout, answer) ->
                        connection.exchange().send(Call.newBuilder().setSubmit(message), timeout, answer),
                command.getClass().getSimpleName());
    }

    @Override
    @SuppressWarnings("unchecked") // A query's type parameter is the type of its reply.
    public <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
        return query instanceof ClusterQuery.GetClusterMap
                        && watch.current().volumes().size() >= LARGE_MAP_VOLUMES
                ? (CompletableFuture<R>) confirmedMap(group)
                : send(group, query);
    }

    /** Asks the leader only for its revision, and answers with the watched map once that is as new. Otherwise it fetches the whole map. */
    private CompletableFuture<ClusterMapReply> confirmedMap(GroupId group) {
        long known = watch.current().revision();
        return send(group, new ClusterQuery.GetClusterMap(true))
                .thenComposeAsync(
                        reply -> {
                            long revision = reply.map().revision();
                            // A lower revision than before means that the metadata were restored from a backup.
                            Optional<ClusterMap> watched =
                                    revision < known ? Optional.empty() : watch.await(revision, WATCH_PATIENCE);
                            return watched.isPresent()
                                    ? CompletableFuture.completedFuture(new ClusterMapReply(watched.get()))
                                    : send(group, new ClusterQuery.GetClusterMap());
                        },
                        Thread::startVirtualThread);
    }

    private <R extends Reply> CompletableFuture<R> send(GroupId group, Query<R> query) {
        QueryRequest message = QueryRequest.newBuilder()
                .setGroup(group.value())
                .setQuery(MetadataCodec.encode(query))
                .build();
        return call(
                group,
                SnapshotQuery.followerOf(query),
                message,
                (connection, timeout, answer) ->
                        connection.exchange().send(Call.newBuilder().setQuery(message), timeout, answer),
                query.getClass().getSimpleName());
    }

    @Override
    public Changes changes() {
        return changeWatch.changes();
    }

    @Override
    public long birthMillis(long nowMillis) {
        return Math.max(nowMillis, time.millis());
    }

    /** Sends a node's heartbeat to the leader of the system group. A metaserver may add those of other nodes. */
    CompletableFuture<TimeReply> heartbeat(Heartbeat heartbeat, List<Heartbeat> carried) {
        HeartbeatRequest message = RpcCodec.encode(heartbeat).toBuilder()
                .addAllCarried(carried.stream().map(RpcCodec::encode).toList())
                .build();
        return call(
                GroupId.SYSTEM,
                null,
                message,
                (connection, timeout, answer) -> connection
                        .stub()
                        .withDeadlineAfter(timeout, TimeUnit.NANOSECONDS)
                        .heartbeat(message, answer),
                "Heartbeat");
    }

    private <R extends Reply> CompletableFuture<R> call(
            GroupId group, @Nullable NodeId follower, MessageLite message, RemoteCall.Send send, String what) {
        String why = dismissed;
        if (why != null) {
            return CompletableFuture.failedFuture(new RefusedException(Refusal.NODE_REMOVED, why));
        }
        int size = message.getSerializedSize();
        if (size > MetadataGrpcLimits.REQUEST_BYTES) {
            return CompletableFuture.failedFuture(
                    new RefusedException(Refusal.INVALID_ARGUMENT, "a request of " + size + " bytes"));
        }
        boolean admitted = calls.incrementAndGet() <= settings.calls();
        admitted &= bytes.addAndGet(size) <= settings.bytes();
        CompletableFuture<R> result = new CompletableFuture<>();
        Outcomes.observe(result, (reply, failure) -> {
            calls.decrementAndGet();
            bytes.addAndGet(-size);
        });
        if (!admitted) {
            result.completeExceptionally(
                    MetadataUnavailableException.overloaded("too many metadata calls are in flight"));
            return result;
        }
        new RemoteCall<>(endpoints, ticker, group, follower, what, send, result, settings.deadline()).start();
        return result;
    }

    /** Closes the client of a process that must no longer reach the metadata. Later calls are refused, so that they are not retried. */
    public void dismiss(String why) {
        dismissed = why;
        close();
    }

    /** Calls in flight fail. */
    @Override
    public void close() {
        changeWatch.close();
        watch.close();
        endpoints.close();
    }
}
