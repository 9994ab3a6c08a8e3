package io.coffer.gateway.store.change;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeTotals;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.store.metadata.GatewayShare;
import io.coffer.gateway.store.metadata.GroupRotation;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks this gateway's share of the bucket groups for the logs in which one kind of consumer has work, and starts its turns. Every group and every turn
 * has its own thread, so a silent one delays no other.
 */
public final class ChangeDispatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeDispatcher.class);

    /** The delays between the polls of a group that has subscriptions, and of one that has none. */
    private static final Duration BUSY = Duration.ofMillis(50);

    private static final Duration IDLE = Duration.ofSeconds(2);

    /** The delay is at least this multiple of the poll's time, so that many waiting logs make polls rarer. */
    private static final int REST_FACTOR = 3;

    private static final int QUIET_POLLS_PER_IDLE = 10;

    /** The job is late once a change has waited for longer. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final JobKind kind;
    private final MetadataService metadata;
    private final ChangeLogs logs;
    private final Consumers consumers;
    private final GatewayShare.Source share;
    private final long holder;
    private final ExecutorService threads;
    private final Semaphore signal = new Semaphore(0);
    private final Map<GroupId, Poll> polls = new ConcurrentHashMap<>();
    private final Set<Running> running = ConcurrentHashMap.newKeySet();
    private volatile long passedNanos = System.nanoTime();

    /** With many groups, the additional delays for one without subscriptions, and for one in which nothing was due. */
    private volatile Duration idleRest = Duration.ZERO;

    private volatile Duration quietRest = Duration.ZERO;

    /** The stopped work, as the last measurement of the lateness has found it. */
    private volatile String stopped = "";

    /** One kind of consumer. */
    public interface Consumers {
        boolean includes(String consumer);

        /** Does a consumer's work for a while. A refusal means that the cursor is gone, or belongs to another gateway. */
        void takeTurn(Turn turn) throws Exception;

        /** The time of the oldest work of a consumer; {@link Long#MAX_VALUE} for none. */
        long oldestMillis(GroupId group, BucketId bucket, ChangeLogsReply.Consumer consumer, long nowMillis)
                throws RefusedException, RequestException;

        /** The reason why work of a consumer waits for a right; empty if none does. */
        default String stop(GroupId group, BucketId bucket, ChangeLogsReply.Consumer consumer)
                throws RefusedException, RequestException {
            return WorkStop.isReason(consumer.cursor().failure())
                    ? consumer.cursor().failure()
                    : "";
        }

        /** Is called with each pass of the job. */
        default void tidy() {}
    }

    /** The poll of a group has no bucket, and the trim of a log no consumer. */
    private record Running(GroupId group, @Nullable BucketId bucket, String consumer) {}

    /** The result of a group's last poll. */
    private record Poll(boolean busy, long nextNanos) {
        static Poll now() {
            return new Poll(true, System.nanoTime());
        }
    }

    /** A restarted gateway continues its own leases at once, because they are held under its id. */
    public ChangeDispatcher(
            JobKind kind,
            MetadataService metadata,
            ChangeLogs logs,
            Consumers consumers,
            GatewayShare.Source share,
            NodeId self) {
        this.kind = kind;
        this.metadata = metadata;
        this.logs = logs;
        this.consumers = consumers;
        this.share = share;
        this.holder = self.value().getLeastSignificantBits();
        this.threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name(kind.label()).factory());
    }

    /** Starts the job. Closing the result ends it and its turns. */
    public AutoCloseable start(Scheduler scheduler) {
        Scheduler.Running job = scheduler.start(Job.every(
                        kind, () -> polls.values().stream().anyMatch(Poll::busy) ? BUSY : IDLE, this::pollAll)
                .firstAfter(BUSY)
                .wokenBy(signal)
                .late(this::lateness)
                .stopping(() -> stopped)
                .abandonedAfter(Duration.ZERO));
        return () -> {
            try (this) {
                job.close();
            }
        };
    }

    private List<GroupId> ownGroups() throws RequestException {
        LongPredicate isOwn = share.get();
        return logs.groups().stream().filter(group -> isOwn.test(group.value())).toList();
    }

    /** Has all groups polled at once. */
    public void wake() {
        polls.replaceAll((_, _) -> Poll.now());
        signal.release();
    }

    private void pollAll() throws RequestException {
        passedNanos = System.nanoTime();
        consumers.tidy();
        List<GroupId> groups = ownGroups();
        polls.keySet().retainAll(Set.copyOf(groups));
        idleRest = GroupRotation.restAfter(groups.size());
        quietRest = GroupRotation.restAfter(
                        (int) polls.values().stream().filter(Poll::busy).count())
                .dividedBy(QUIET_POLLS_PER_IDLE);
        for (GroupId group : groups) {
            long next = polls.computeIfAbsent(group, _ -> Poll.now()).nextNanos();
            if (System.nanoTime() - next >= 0) {
                start(new Running(group, null, ""), () -> poll(group));
            }
        }
    }

    private void poll(GroupId group) throws RefusedException, RequestException {
        long began = System.nanoTime();
        long now = metadata.idClock().millis();
        AtomicBoolean due = new AtomicBoolean();
        ChangeTotals totals = logs.visit(group, now, log -> {
            due.set(true);
            dispatch(group, log, now);
        });
        boolean busy = totals.subscribedLogs() > 0 || totals.bytes() > 0;
        long rest = Math.min(REST_FACTOR * (System.nanoTime() - began), IDLE.toNanos())
                + (due.get() ? 0 : quietRest.toNanos());
        Poll before = polls.put(
                group,
                new Poll(
                        busy,
                        began + (busy ? rest : IDLE.minus(BUSY).plus(idleRest).toNanos())));
        if (busy && before != null && !before.busy()) {
            signal.release();
        }
    }

    private void dispatch(GroupId group, ChangeLogsReply.Log log, long now) {
        if (log.consumers().stream()
                .noneMatch(one -> one.isBehind() || one.cursor().dueMillis(false) <= now)) {
            start(
                    new Running(group, log.bucket(), ""),
                    () -> metadata.submit(
                            group,
                            new ChangeCommand.TrimChangeLog(
                                    log.bucket(),
                                    log.closed() && logs.bucket(log.bucket()).isEmpty())));
        }
        for (ChangeLogsReply.Consumer consumer : log.consumers()) {
            ChangeCursor cursor = consumer.cursor();
            if (consumers.includes(cursor.consumer())
                    && cursor.dueMillis(consumer.isBehind()) <= now
                    && (cursor.holder() == holder || cursor.leaseMillis() <= now)) {
                Turn turn = new Turn(metadata, group, log.bucket(), cursor.consumer(), holder, () -> isAtWork(group));
                start(new Running(group, log.bucket(), cursor.consumer()), () -> consumers.takeTurn(turn));
            }
        }
    }

    /** False once the job is paused, or the group is another gateway's. */
    private boolean isAtWork(GroupId group) {
        return polls.containsKey(group) && System.nanoTime() - passedNanos < 2 * IDLE.toNanos();
    }

    /** Does nothing while the same work is running. Work that fails is found again by a later poll. */
    private void start(Running work, Job.Pass pass) {
        if (running.add(work)) {
            threads.execute(() -> {
                try {
                    pass.run();
                } catch (RuntimeException | ExecutionException e) {
                    if (!threads.isShutdown()) {
                        LOG.error("the job {} has failed", kind.label(), e);
                    }
                } catch (Exception e) {
                    LOG.debug("the job {} repeats its work later", kind.label(), e);
                } finally {
                    running.remove(work);
                }
            });
        }
    }

    private Duration lateness() throws RefusedException, RequestException {
        long now = metadata.idClock().millis();
        long oldest = now;
        Map<BucketId, String> stops = new LinkedHashMap<>();
        for (GroupId group : ownGroups()) {
            List<ChangeLogsReply.Log> due = new ArrayList<>();
            logs.visit(group, Long.MAX_VALUE, due::add);
            for (ChangeLogsReply.Log log : due) {
                for (ChangeLogsReply.Consumer consumer : log.consumers()) {
                    if (consumers.includes(consumer.cursor().consumer())) {
                        oldest = Math.min(oldest, consumers.oldestMillis(group, log.bucket(), consumer, now));
                        String stop = consumer.cursor().dueMillis(consumer.isBehind()) == Long.MAX_VALUE
                                ? ""
                                : consumers.stop(group, log.bucket(), consumer);
                        if (!stop.isEmpty()) {
                            stops.putIfAbsent(log.bucket(), stop);
                        }
                    }
                }
            }
        }
        stopped = stops.isEmpty() ? "" : describe(stops);
        return Duration.ofMillis(Math.max(0, now - oldest - PATIENCE.toMillis()));
    }

    private String describe(Map<BucketId, String> stops) throws RequestException {
        Map.Entry<BucketId, String> first = stops.entrySet().iterator().next();
        String name = logs.bucket(first.getKey())
                .map(Bucket::qualifiedName)
                .orElse("number " + first.getKey().value() + ", which is deleted,");
        return WorkStop.summary(stops.size(), name, first.getValue());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
