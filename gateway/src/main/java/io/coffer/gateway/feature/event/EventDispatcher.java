package io.coffer.gateway.feature.event;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeTotals;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.event.sender.TargetId;
import io.coffer.gateway.store.metadata.GatewayShare;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks this gateway's share of the bucket groups for logs with waiting entries, and starts their deliveries. Every group and every delivery has its
 * own thread, so a silent one delays no other.
 */
final class EventDispatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventDispatcher.class);

    /** The delays between the polls of a group that has subscriptions, and of one that has none. */
    private static final Duration BUSY = Duration.ofMillis(50);

    private static final Duration IDLE = Duration.ofSeconds(2);

    /** The delay is at least this multiple of the poll's time, so that many waiting logs make polls rarer. */
    private static final int REST_FACTOR = 3;

    /** The buckets that send to one target at a time. */
    private static final int TURNS_PER_TARGET = 4;

    /** The job is late once an event has waited for longer. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** The least lateness of a consumer that has lost entries, however young the remaining ones are. It raises the alarm. */
    private static final Duration AFTER_LOSS = Duration.ofHours(2);

    private final DeliveryTurn.Parts parts;
    private final ChangeLogs logs;
    private final GatewayShare.Source share;
    private final Semaphore signal = new Semaphore(0);
    private final Map<GroupId, Poll> polls = new ConcurrentHashMap<>();
    private final Map<TargetId, Semaphore> places = new ConcurrentHashMap<>();
    private final Set<Running> running = ConcurrentHashMap.newKeySet();

    /** The poll of a group has no bucket, and the trim of a log no consumer. */
    private record Running(GroupId group, @Nullable BucketId bucket, String consumer) {}

    /** The result of a group's last poll. */
    private record Poll(boolean busy, long nextNanos) {
        static Poll now() {
            return new Poll(true, System.nanoTime());
        }
    }

    EventDispatcher(DeliveryTurn.Parts parts, ChangeLogs logs, GatewayShare.Source share) {
        this.parts = parts;
        this.logs = logs;
        this.share = share;
    }

    Job job() {
        return Job.every(
                        JobKind.EVENT_DELIVERY,
                        () -> polls.values().stream().anyMatch(Poll::busy) ? BUSY : IDLE,
                        this::pollAll)
                .firstAfter(BUSY)
                .wokenBy(signal)
                .late(this::lateness)
                .abandonedAfter(Duration.ZERO);
    }

    private List<GroupId> ownGroups() throws RequestException {
        LongPredicate isOwn = share.get();
        return logs.groups().stream().filter(group -> isOwn.test(group.value())).toList();
    }

    /** Has all groups polled at once. */
    void wake() {
        polls.replaceAll((_, _) -> Poll.now());
        signal.release();
    }

    private void pollAll() throws RequestException {
        parts.connections().closeIdle();
        List<GroupId> groups = ownGroups();
        polls.keySet().retainAll(groups);
        for (GroupId group : groups) {
            long next = polls.computeIfAbsent(group, _ -> Poll.now()).nextNanos();
            if (System.nanoTime() - next >= 0) {
                start(new Running(group, null, ""), () -> poll(group));
            }
        }
    }

    private void poll(GroupId group) throws RefusedException, RequestException {
        long began = System.nanoTime();
        long now = parts.metadata().idClock().millis();
        ChangeTotals totals = logs.visit(group, now, log -> dispatch(group, log, now));
        boolean busy = totals.subscribedLogs() > 0 || totals.bytes() > 0;
        long rest = Math.min(REST_FACTOR * (System.nanoTime() - began), IDLE.toNanos());
        Poll before = polls.put(
                group, new Poll(busy, began + (busy ? rest : IDLE.minus(BUSY).toNanos())));
        if (busy && before != null && !before.busy()) {
            signal.release();
        }
    }

    private void dispatch(GroupId group, ChangeLogsReply.Log log, long now) {
        List<ChangeCursor> behind = log.consumers().stream()
                .filter(ChangeLogsReply.Consumer::isBehind)
                .map(ChangeLogsReply.Consumer::cursor)
                .toList();
        if (behind.isEmpty()) {
            start(
                    new Running(group, log.bucket(), ""),
                    () -> parts.metadata()
                            .submit(
                                    group,
                                    new ChangeCommand.TrimChangeLog(
                                            log.bucket(),
                                            log.closed()
                                                    && logs.bucket(log.bucket()).isEmpty())));
        }
        for (ChangeCursor cursor : behind) {
            if (cursor.retryMillis() <= now && (cursor.holder() == parts.holder() || cursor.leaseMillis() <= now)) {
                TargetId.ofConsumer(cursor.consumer())
                        .ifPresent(target -> start(
                                new Running(group, log.bucket(), cursor.consumer()),
                                () -> deliver(group, log.bucket(), target)));
            }
        }
    }

    private void deliver(GroupId group, BucketId bucket, TargetId target)
            throws RefusedException, RequestException, InterruptedException, ExecutionException {
        Semaphore place = places.computeIfAbsent(target, _ -> new Semaphore(TURNS_PER_TARGET, true));
        place.acquire();
        try {
            new DeliveryTurn(parts, group, bucket, target).run();
        } finally {
            place.release();
        }
    }

    /** Does nothing while the same work is running. Work that fails is found again by a later poll. */
    private void start(Running work, Job.Pass pass) {
        if (running.add(work)) {
            parts.threads().execute(() -> {
                try {
                    pass.run();
                } catch (RuntimeException | ExecutionException e) {
                    if (!parts.threads().isShutdown()) {
                        LOG.error("the delivery of events has failed", e);
                    }
                } catch (Exception e) {
                    LOG.debug("the delivery of events is repeated later", e);
                } finally {
                    running.remove(work);
                }
            });
        }
    }

    private Duration lateness() throws RefusedException, RequestException {
        long now = parts.metadata().idClock().millis();
        List<ChangeLogsReply.Consumer> consumers = new ArrayList<>();
        for (GroupId group : ownGroups()) {
            logs.visit(group, Long.MAX_VALUE, log -> consumers.addAll(log.consumers()));
        }
        return Duration.ofMillis(consumers.stream()
                .mapToLong(one -> Math.max(
                        one.waiting() > 0 ? now - one.oldestMillis() - PATIENCE.toMillis() : 0,
                        one.lost() > 0 ? AFTER_LOSS.toMillis() : 0))
                .max()
                .orElse(0));
    }

    @Override
    public void close() {
        parts.threads().shutdownNow();
        parts.connections().close();
    }
}
