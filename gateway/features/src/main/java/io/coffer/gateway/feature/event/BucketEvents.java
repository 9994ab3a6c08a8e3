package io.coffer.gateway.feature.event;

import io.coffer.common.id.NodeId;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.feature.event.sender.EventTargets;
import io.coffer.gateway.feature.event.sender.TargetConnections;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Wires the targets, the configurations and the delivery of events. Thread-safe. */
public final class BucketEvents implements Measured {
    private final EventCounts counts = new EventCounts();
    private final MetadataService metadata;
    private final EventTargets targets;
    private final TargetConnections connections;
    private final ChangeLogs logs;
    private final Notifications notifications;
    private final Watches watches;
    private final EventRights rights;
    private final SetAsideEvents setAside;
    private final FairShares shares;
    private final InstantSource clock;

    public record Dependencies(
            MetadataService metadata,
            ChangeLogs logs,
            BucketService buckets,
            BucketDocuments documents,
            WorkRights rights,
            Sealer sealer,
            Outbound outbound,
            FairShares shares,
            InstantSource clock,
            SecureRandom secrets) {}

    public BucketEvents(Dependencies dependencies) {
        metadata = dependencies.metadata();
        shares = dependencies.shares();
        clock = dependencies.clock();
        targets = new EventTargets(metadata, dependencies.sealer(), dependencies.secrets());
        connections = new TargetConnections(targets, dependencies.outbound(), clock);
        logs = dependencies.logs();
        rights = new EventRights(
                new Subscriptions(dependencies.buckets(), dependencies.documents()), dependencies.rights());
        notifications = new Notifications(
                metadata,
                dependencies.buckets(),
                dependencies.documents(),
                targets,
                connections,
                logs.dispatcher()::wake);
        watches = new Watches(metadata, dependencies.buckets(), logs, shares, dependencies.rights());
        setAside = new SetAsideEvents(metadata, logs, rights, connections, counts);
    }

    public EventTargets targets() {
        return targets;
    }

    public ChangeLogs logs() {
        return logs;
    }

    public Notifications notifications() {
        return notifications;
    }

    public Watches watches() {
        return watches;
    }

    public SetAsideEvents setAside() {
        return setAside;
    }

    /** Sends a test event, and returns once the target has acknowledged it. */
    public void test(EventTarget target) throws IOException {
        connections.send(target, EventJson.test("", "", clock.millis()));
    }

    /** Starts the delivery. */
    public AutoCloseable start(Scheduler scheduler, NodeId self, WorkAssignment.Source share) {
        ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("event-delivery").factory());
        DeliveryTurn.Dependencies dependencies = new DeliveryTurn.Dependencies(
                metadata, targets, rights, connections, counts, new ShardMarks(), threads);
        AutoCloseable job = logs.dispatcher()
                .start(scheduler, JobKind.EVENT_DELIVERY, new EventConsumers(dependencies, shares), share, self);
        return () -> {
            try (connections) {
                job.close();
                threads.shutdownNow();
            }
        };
    }

    @Override
    public MetricSet metrics() {
        return counts.metrics();
    }
}
