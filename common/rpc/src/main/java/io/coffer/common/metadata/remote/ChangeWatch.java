package io.coffer.common.metadata.remote;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Changes;
import io.coffer.common.time.Ticker;
import io.coffer.proto.rpc.MetadataMessages.Changed;
import io.coffer.proto.rpc.MetadataMessages.WatchChangesRequest;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.io.Closeable;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Receives change notifications from every reachable metaserver. All members of a group announce its changes, so a
 * member that hangs hides no change. While any stream is missing, the changes count as incomplete. Thread-safe.
 */
final class ChangeWatch implements Closeable {
    private final Endpoints endpoints;
    private final ClusterMapWatch maps;
    private final Changes changes;
    private final Semaphore events = new Semaphore(0);
    private final Thread thread = Thread.ofVirtual().name("change-watch").unstarted(this::run);

    /** The stream of each metaserver. Only the watch's thread uses this map. */
    private final Map<NodeId, Stream> streams = new HashMap<>();

    private boolean started;

    ChangeWatch(Endpoints endpoints, ClusterMapWatch maps, Ticker ticker) {
        this.endpoints = endpoints;
        this.maps = maps;
        this.changes = new Changes(ticker);
    }

    /** The first call opens the streams. */
    synchronized Changes changes() {
        if (!started) {
            started = true;
            maps.listen(_ -> events.release());
            thread.start();
        }
        return changes;
    }

    private void run() {
        try {
            while (true) {
                boolean complete = keepStreams(maps.current());
                changes.setComplete(complete);
                if (complete) {
                    events.acquire();
                } else {
                    var _ = events.tryAcquire(MetadataClientLimits.CHANGES_RETRY.toNanos(), TimeUnit.NANOSECONDS);
                }
                events.drainPermits();
            }
        } catch (InterruptedException e) {
            // closed
        } finally {
            changes.setComplete(false);
            streams.values().forEach(Stream::cancel);
        }
    }

    /** Returns whether all streams are open. */
    private boolean keepStreams(ClusterMap map) {
        Set<NodeId> up = map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER && node.state() == Node.State.UP)
                .map(Node::id)
                .collect(Collectors.toSet());
        for (NodeId node : Set.copyOf(streams.keySet())) {
            Stream stream = streams.get(node);
            if (stream != null && (!up.contains(node) || stream.mayBeReplaced())) {
                stream.cancel();
                streams.remove(node);
            }
        }
        for (NodeId node : up) {
            if (!streams.containsKey(node)) {
                endpoints.of(node).filter(Endpoint::isUsable).ifPresent(endpoint -> open(node, endpoint));
            }
        }
        return !up.isEmpty()
                && streams.size() == up.size()
                && streams.values().stream().allMatch(stream -> stream.open);
    }

    private void open(NodeId node, Endpoint endpoint) {
        Endpoint.Connection connection = endpoint.connect();
        if (connection != null) {
            Stream stream = new Stream(endpoint, connection);
            streams.put(node, stream);
            connection.stub().watchChanges(WatchChangesRequest.getDefaultInstance(), stream);
        }
    }

    @Override
    public synchronized void close() {
        started = true;
        thread.interrupt();
    }

    private final class Stream implements ClientResponseObserver<WatchChangesRequest, Changed> {
        private final Endpoint endpoint;
        private final Endpoint.Connection connection;
        private final long beganNanos = System.nanoTime();
        private @Nullable ClientCallStreamObserver<WatchChangesRequest> call;

        /** Whether the stream has received the server's first message and has not ended. */
        private volatile boolean open;

        private volatile boolean ended;

        Stream(Endpoint endpoint, Endpoint.Connection connection) {
            this.endpoint = endpoint;
            this.connection = connection;
        }

        boolean mayBeReplaced() {
            return ended && System.nanoTime() - beganNanos >= MetadataClientLimits.CHANGES_RETRY.toNanos();
        }

        void cancel() {
            if (call != null && !ended) {
                call.cancel("no longer listened to", null);
            }
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<WatchChangesRequest> requestStream) {
            call = requestStream;
        }

        @Override
        public void onNext(Changed changed) {
            if (changed.getSettings()) {
                changes.of(Changes.Kind.SETTINGS).note();
            }
            if (changed.getData()) {
                changes.of(Changes.Kind.DATA).note();
            }
            if (!open) {
                open = true;
                events.release();
            }
        }

        @Override
        public void onError(Throwable why) {
            Status status = Status.fromThrowable(why);
            if (status.getCode() == Status.Code.UNAVAILABLE) {
                endpoint.broken(connection, status.getCode() + ", " + status.getDescription());
            }
            onCompleted();
        }

        @Override
        public void onCompleted() {
            open = false;
            ended = true;
            events.release();
        }
    }
}
