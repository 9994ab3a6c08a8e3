package io.coffer.common.metadata.remote;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.concurrent.ControlThreads;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.common.metadata.cluster.TimeReply;
import io.coffer.common.time.ClusterClock;
import java.io.Closeable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a node's heartbeat to the system group's leader every second. The response carries the cluster's time, and the
 * map revision by which {@link ClusterMapWatch} detects a stalled stream.
 */
public final class HeartbeatSender implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSender.class);

    private final RemoteMetadataClient client;
    private final LongFunction<Heartbeat> heartbeats;
    private final ClusterClock clock;
    private final Consumer<String> removed;
    private final CountDownLatch answered = new CountDownLatch(1);
    private final Thread thread = Threads.PLATFORM.unstarted("heartbeats", this::run);
    private final List<HeartbeatSender> passengers = new CopyOnWriteArrayList<>();

    private volatile long answeredNanos = System.nanoTime();

    /** Whether another sender, the carrier, currently sends this sender's heartbeats. Guarded by this. */
    private boolean carried;

    /** The last heartbeat that was made for the carrier. Used by the carrier's thread. */
    private @Nullable Future<Heartbeat> making;

    private HeartbeatSender(
            RemoteMetadataClient client,
            LongFunction<Heartbeat> heartbeats,
            ClusterClock clock,
            Consumer<String> removed) {
        this.client = client;
        this.heartbeats = heartbeats;
        this.clock = clock;
        this.removed = removed;
    }

    /**
     * Starts sending heartbeats, until the sender is closed or the node is removed from the cluster.
     *
     * @param disks returns the current state of a dataserver's disks; must return quickly
     * @param clock is corrected with the time in each response
     * @param removed is called once, with a message for the operator, if this process is no longer a node of the
     *     cluster or does not know the cluster's version
     */
    public static HeartbeatSender start(
            RemoteMetadataClient client,
            NodeId node,
            Supplier<List<DiskStatus>> disks,
            ClusterClock clock,
            Consumer<String> removed) {
        return start(client, millis -> new Heartbeat(node, disks.get(), millis), clock, removed);
    }

    /**
     * Starts sending heartbeats that the caller builds.
     *
     * @param heartbeats makes each heartbeat, given this host's time of day
     */
    public static HeartbeatSender start(
            RemoteMetadataClient client,
            LongFunction<Heartbeat> heartbeats,
            ClusterClock clock,
            Consumer<String> removed) {
        HeartbeatSender sender = new HeartbeatSender(client, heartbeats, clock, removed);
        sender.thread.start();
        return sender;
    }

    /** Sends the heartbeats of another role of this process in the same call. Only a metaserver may do so. */
    public void carry(HeartbeatSender other) {
        passengers.add(other);
    }

    private void run() {
        long period = MetadataClientLimits.HEARTBEAT_PERIOD.toMillis();
        try {
            while (true) {
                awaitOwnTurn();
                long began = System.nanoTime();
                boolean awaitsTime = false;
                Map<HeartbeatSender, Heartbeat> others = collect();
                Set<HeartbeatSender> aboard = others.keySet();
                try {
                    // A late heartbeat is useless, so it is not retried: the next heartbeat replaces it.
                    TimeReply reply = client.heartbeat(make(), List.copyOf(others.values()))
                            .get(2 * period, TimeUnit.MILLISECONDS);
                    awaitsTime = reply.clusterMillis() <= 0 && answered.getCount() > 0;
                    learn(reply, began);
                    for (HeartbeatSender other : aboard) {
                        other.setCarried(reply.carried() && reply.clusterMillis() > 0);
                        if (reply.carried()) {
                            other.learn(reply, began);
                        }
                    }
                } catch (ExecutionException | TimeoutException | RuntimeException e) {
                    aboard.forEach(other -> other.setCarried(false));
                    client.watch().check(ClusterMapWatch.UNCHECKED);
                    if (e.getCause() instanceof RefusedException refused && refused.refusal() == Refusal.NODE_REMOVED) {
                        removed.accept(refused.detail());
                        return;
                    }
                    LOG.debug("a heartbeat failed", e);
                }
                long took = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
                Thread.sleep(Math.max(period / 10, awaitsTime ? 0 : period - took));
            }
        } catch (InterruptedException e) {
            // closed
        } finally {
            passengers.forEach(other -> other.setCarried(false));
        }
    }

    /**
     * Collects the heartbeats of the carried roles. A role that cannot build its heartbeat in time, or cannot reach a
     * metaserver, goes back to sending its own, so that its state does not affect the other roles.
     */
    private Map<HeartbeatSender, Heartbeat> collect() throws InterruptedException {
        passengers.removeIf(other -> !other.thread.isAlive());
        Map<HeartbeatSender, Heartbeat> made = new HashMap<>();
        for (HeartbeatSender other : passengers) {
            other.makeForCarrier().ifPresentOrElse(one -> made.put(other, one), () -> other.setCarried(false));
        }
        return made;
    }

    private Optional<Heartbeat> makeForCarrier() throws InterruptedException {
        if (!client.watch().isConnected() || (making != null && !making.isDone())) {
            return Optional.empty();
        }
        making = CompletableFuture.supplyAsync(this::make, ControlThreads.POOL);
        try {
            return Optional.of(making.get(MetadataClientLimits.PASSENGER_PATIENCE.toNanos(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        }
    }

    private Heartbeat make() {
        return heartbeats.apply(clock.ownMillis());
    }

    private void learn(TimeReply reply, long askedNanos) {
        answeredNanos = System.nanoTime();
        client.watch().check(reply.mapRevision());
        // A leader that does not know the time yet sends none.
        if (reply.clusterMillis() > 0) {
            clock.learn(reply.clusterMillis(), Duration.ofNanos(System.nanoTime() - askedNanos));
            answered.countDown();
        }
    }

    private synchronized void setCarried(boolean now) {
        carried = now;
        if (!now) {
            notifyAll();
        }
    }

    /**
     * Waits while a carrier sends this sender's heartbeats successfully. The carrier reports each failure within two
     * periods.
     */
    private synchronized void awaitOwnTurn() throws InterruptedException {
        while (carried) {
            wait();
        }
    }

    /** The time since the system group's leader last accepted a heartbeat of this node, or since the start. */
    public Duration silence() {
        return Duration.ofNanos(System.nanoTime() - answeredNanos);
    }

    /** Waits until the cluster's time is known, but not for long. */
    public void awaitAnswer() throws InterruptedException {
        if (!answered.await(MetadataClientLimits.CLOCK_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
            LOG.info("no metaserver has answered a heartbeat yet");
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
