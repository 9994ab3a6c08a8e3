package io.coffer.common.metadata.remote;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ClusterMapDelta;
import io.coffer.common.metadata.wire.MapUpdates;
import io.coffer.proto.rpc.MetadataMessages.MapUpdate;
import io.coffer.proto.rpc.MetadataMessages.WatchMapRequest;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the cluster map as the metaservers push it. It may lag by the network delay, or by some seconds during a failover. A stale
 * map causes a retry, never a wrong answer. Thread-safe; listeners run on one thread and should return quickly.
 */
public final class ClusterMapWatch implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMapWatch.class);
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(1);

    /** The value passed to {@link #check} in place of a revision when a heartbeat has failed. */
    static final long UNCHECKED = 0;

    private final Endpoints endpoints;
    private final List<Consumer<ClusterMap>> listeners = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Thread thread = Thread.ofVirtual().name("cluster-map-watch").unstarted(this::run);
    private volatile ClusterMap map = ClusterMap.EMPTY;

    /** Whether a server has answered on the current stream. */
    private volatile boolean connected;

    // Guarded by the lock.
    private @Nullable MapStream followed;
    private long leadersRevision = UNCHECKED;

    // Only the watch's thread uses these fields.
    private int turn;
    private long askFrom;

    ClusterMapWatch(Endpoints endpoints) {
        this.endpoints = endpoints;
    }

    void start() {
        thread.start();
    }

    /** The newest map; {@link ClusterMap#EMPTY} until the first has arrived. */
    public ClusterMap current() {
        return map;
    }

    /** Waits for a map with at least this revision; empty if none arrives in time. */
    Optional<ClusterMap> await(long revision, Duration atMost) {
        lock.lock();
        try {
            for (long left = atMost.toNanos(); map.revision() < revision && left > 0; ) {
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
        return Optional.of(map).filter(newest -> newest.revision() >= revision);
    }

    /** Registers a listener, which is called with every newer map from now on. */
    public void listen(Consumer<ClusterMap> listener) {
        listeners.add(listener);
    }

    /**
     * Compares the map with the leader's revision from a heartbeat response. While heartbeats succeed, the stream needs
     * few keep-alives, because this check detects a silent server: the watch moves to another server if the stream has
     * been silent for a while although the leader's map was newer at the last heartbeat.
     */
    void check(long revision) {
        lock.lock();
        try {
            boolean stuck = map.revision() < leadersRevision && followed != null && followed.isSilent();
            if (followed != null && (stuck || (revision == UNCHECKED) != (leadersRevision == UNCHECKED))) {
                followed.leave();
            }
            leadersRevision = revision;
        } finally {
            lock.unlock();
        }
    }

    /** Whether this client's own connection to a metaserver works, as far as the stream of the map shows. */
    boolean isConnected() {
        return connected;
    }

    /** Returns whether heartbeats check the new stream. */
    private boolean begin(MapStream next) {
        lock.lock();
        try {
            followed = next;
            return leadersRevision != UNCHECKED;
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            while (true) {
                Endpoint endpoint = choose();
                Endpoint.Connection connection = endpoint == null ? null : endpoint.connect();
                if (endpoint != null && connection != null) {
                    follow(endpoint, connection);
                }
                Thread.sleep(MetadataClientLimits.FIRST_PAUSE.toMillis());
            }
        } catch (InterruptedException e) {
            // closed
        }
    }

    private @Nullable Endpoint choose() {
        List<Endpoint> all = endpoints.all();
        for (int i = 0; i < all.size(); i++) {
            Endpoint candidate = all.get(Math.floorMod(turn++, all.size()));
            if (candidate.isUsable()) {
                return candidate;
            }
        }
        return null;
    }

    /** Takes one server's updates until it fails or is silent. */
    private void follow(Endpoint endpoint, Endpoint.Connection connection) throws InterruptedException {
        MapStream stream = new MapStream();
        try {
            boolean checked = begin(stream);
            WatchMapRequest request = WatchMapRequest.newBuilder()
                    .setRevision(askFrom)
                    .setChecked(checked)
                    .build();
            connection.stub().watchMap(request, stream);
            MapUpdates updates = new MapUpdates();
            while (true) {
                Optional<MapUpdate> update = stream.next(
                        checked && connected
                                ? MetadataClientLimits.CHECKED_WATCH_SILENCE
                                : MetadataClientLimits.WATCH_SILENCE);
                if (update.isEmpty()) {
                    break;
                }
                endpoint.heard(connection);
                connected = true;
                Optional<ClusterMapDelta> delta = updates.add(update.get());
                if (delta.isPresent()) {
                    apply(gather(delta.get(), updates, stream));
                }
            }
            LOG.debug("the watch of {} ended: {}", endpoint.address(), stream.failure());
            if (stream.isConnectionBroken()) {
                endpoint.broken(connection, stream.failure());
            }
        } catch (IllegalArgumentException e) {
            LOG.warn(
                    "metaserver {} sent a change that does not apply to this node's cluster map; requesting the whole map",
                    endpoint.address(),
                    e);
            askFrom = 0;
        } finally {
            connected = false;
            stream.cancel();
        }
    }

    /** Merges all changes that have arrived, so that the listeners run once for them. */
    private static ClusterMapDelta gather(ClusterMapDelta first, MapUpdates updates, MapStream stream)
            throws InterruptedException {
        ClusterMapDelta all = first;
        for (int i = 0; i < MetadataClientLimits.WATCH_WINDOW; i++) {
            Optional<MapUpdate> next = stream.next(Duration.ZERO);
            if (next.isEmpty()) {
                break;
            }
            Optional<ClusterMapDelta> delta = updates.add(next.get());
            if (delta.isPresent()) {
                all = all.then(delta.get());
            }
        }
        return all;
    }

    private void apply(ClusterMapDelta delta) {
        ClusterMap before = map;
        if (delta.isFull()
                ? delta.revision() <= before.revision()
                : delta.isEmpty() && delta.revision() == delta.from()) {
            return;
        }
        ClusterMap after = delta.applyTo(before);
        askFrom = after.revision();
        lock.lock();
        try {
            map = after;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        for (Consumer<ClusterMap> listener : listeners) {
            try {
                listener.accept(after);
            } catch (RuntimeException e) {
                LOG.error("a listener to the cluster map failed", e);
            }
        }
    }

    /** Waits a moment for the watch to end, because it cannot cancel its call once the connections are closed. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            if (thread.isAlive()) {
                thread.join(CLOSE_WAIT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
