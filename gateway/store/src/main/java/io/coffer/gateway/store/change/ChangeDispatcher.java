package io.coffer.gateway.store.change;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeTotals;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.store.metadata.GroupRotation;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Asks this gateway's share of the bucket groups for the logs in which consumers have work, and starts their turns. Each kind of consumer has its own
 * job. A poll serves all of them, whichever has begun it, but only a job's own pass starts its turns, so that a pause affects no other.
 * Every poll and every turn has its own thread, so a silent one delays no other. Thread-safe.
 */
public final class ChangeDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeDispatcher.class);

    /** The delays between the polls of a group that has subscriptions, and of one that has none. */
    private static final Duration BUSY = Duration.ofMillis(50);

    private static final Duration IDLE = Duration.ofSeconds(2);

    /** The delay is at least this multiple of the poll's time, so that many waiting logs make polls rarer. */
    private static final int REST_FACTOR = 3;

    private static final int QUIET_POLLS_PER_IDLE = 10;

    /** A job is late once a change has waited for longer. Work that fails then counts as stopped. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** It stands for the text of a failure, which may contain keys and addresses, because alarms are sent to other systems. */
    private static final String FAILS = "It is overdue, and the last attempt has failed.";

    private final MetadataService metadata;
    private final ChangeLogs logs;
    private final List<ConsumerJob> jobs = new CopyOnWriteArrayList<>();
    private final Map<GroupId, Poll> polls = new ConcurrentHashMap<>();
    private final Set<Work> running = ConcurrentHashMap.newKeySet();

    /** One kind of consumer. */
    public interface Consumers {
        boolean includes(String consumer);

        /**
         * Does a consumer's work for a while. An exception makes the job fail, unless the turn was only {@linkplain ChangeDispatcher#isPostponed postponed}. A failure
         * of the consumer's own target belongs into its cursor instead: see {@link Turn#advance}.
         */
        void takeTurn(Turn turn) throws Exception;

        /** The time of the oldest work of a consumer; {@link Long#MAX_VALUE} for none. */
        long oldestMillis(GroupId group, BucketId bucket, ChangeLogsReply.Consumer consumer, long nowMillis)
                throws RefusedException, RequestException;

        /** The reason why work of a consumer fails, preferably a {@link WorkStop}; empty if none does. */
        default String failure(GroupId group, BucketId bucket, ChangeLogsReply.Consumer consumer)
                throws RefusedException, RequestException {
            return consumer.cursor().failure();
        }

        /** Is called with each pass of the job. */
        default void tidy() {}
    }

    /** A turn, the trim of a log, which has no consumer, or the poll of a group, which has no bucket either. */
    private record Work(GroupId group, @Nullable BucketId bucket, String consumer) {}

    /** The result of a group's last poll. */
    private record Poll(boolean busy, long nextNanos) {
        static Poll now() {
            return new Poll(true, System.nanoTime());
        }
    }

    /** The last failure of a turn. The delay before the next attempt doubles from {@link #BUSY} up to {@link #IDLE}. */
    private record Failure(String reason, long nanos, long delayNanos) {
        static Failure after(@Nullable Failure earlier, String reason) {
            long delay = earlier == null ? BUSY.toNanos() : Math.min(2 * earlier.delayNanos, IDLE.toNanos());
            return new Failure(reason, System.nanoTime(), delay);
        }
    }

    ChangeDispatcher(MetadataService metadata, ChangeLogs logs) {
        this.metadata = metadata;
        this.logs = logs;
    }

    /**
     * Starts the job of one kind of consumer. Closing the result ends it and its turns. A restarted gateway continues its own leases at once, because
     * they are held under its id.
     */
    public AutoCloseable start(
            Scheduler scheduler, JobKind kind, Consumers consumers, WorkAssignment.Source share, NodeId self) {
        ConsumerJob job = new ConsumerJob(kind, consumers, share, self.value().getLeastSignificantBits());
        jobs.add(job);
        Scheduler.Running started = scheduler.start(Job.every(kind, () -> hasSubscriptions() ? BUSY : IDLE, job::pass)
                .watching(Changes.Kind.DATA)
                .awakeWhile(this::hasSubscriptions, IDLE)
                .firstAfter(BUSY)
                .wokenBy(job.signal)
                .late(job::lateness)
                .stopping(() -> job.stopped)
                .failingWhile(() -> !job.failures.isEmpty())
                .abandonedAfter(Duration.ZERO));
        return () -> {
            jobs.remove(job);
            started.close();
            job.threads.shutdownNow();
        };
    }

    private boolean hasSubscriptions() {
        return polls.values().stream().anyMatch(Poll::busy);
    }

    /** Has all groups polled at once. */
    public void wake() {
        polls.replaceAll((_, _) -> Poll.now());
        jobs.forEach(job -> job.signal.raise());
    }

    /** Starts the polls that are due, on the threads of the job that asks first. */
    private void pollAll(List<GroupId> groups, ConsumerJob asker) {
        polls.keySet().retainAll(Set.copyOf(groups));
        // With many groups, one without subscriptions and one in which nothing was due wait longer.
        Duration idleRest = GroupRotation.restAfter(groups.size());
        Duration quietRest = GroupRotation.restAfter(
                        (int) polls.values().stream().filter(Poll::busy).count())
                .dividedBy(QUIET_POLLS_PER_IDLE);
        for (GroupId group : groups) {
            Poll last = polls.computeIfAbsent(group, _ -> Poll.now());
            long began = System.nanoTime();
            if (began - last.nextNanos() >= 0
                    && polls.replace(group, last, new Poll(last.busy(), began + BUSY.toNanos()))) {
                asker.start(new Work(group, null, ""), () -> poll(group, asker, began, idleRest, quietRest));
            }
        }
    }

    private void poll(GroupId group, ConsumerJob asker, long began, Duration idleRest, Duration quietRest)
            throws RefusedException, RequestException {
        long reached = metadata.idClock().millis();
        long date = metadata.dateClock().millis();
        boolean wasAhead = date < reached && metadata.hasReached(KnownVersions.RELEASE_0_6);
        long now = wasAhead ? date : reached;
        List<ChangeLogsReply.Log> due = new ArrayList<>();
        ChangeTotals totals = logs.visit(group, now, due::add);
        List<ChangeLogsReply.Log> offered = wasAhead ? new ArrayList<>() : due;
        if (wasAhead) {
            // The turns that were planned by the wrong clock are due too.
            logs.visit(group, reached + ChangeCursor.LONGEST_WAIT.toMillis(), offered::add);
        }
        boolean busy = totals.subscribedLogs() > 0 || totals.bytes() > 0;
        long rest = Math.clamp(REST_FACTOR * (System.nanoTime() - began), BUSY.toNanos(), IDLE.toNanos())
                + (due.isEmpty() ? quietRest.toNanos() : 0);
        long delay = busy ? rest : IDLE.minus(BUSY).plus(idleRest).toNanos();
        Poll before = polls.put(group, new Poll(busy, began + delay));
        for (ConsumerJob job : jobs) {
            if (job.offer(group, offered, now) || (busy && before != null && !before.busy())) {
                job.signal.raise();
            }
        }
        for (ChangeLogsReply.Log log : due) {
            if (log.consumers().stream()
                    .noneMatch(one -> one.isBehind() || one.cursor().dueMillis(false) <= now)) {
                asker.start(new Work(group, log.bucket(), ""), () -> trim(group, log));
            }
        }
    }

    private void trim(GroupId group, ChangeLogsReply.Log log) throws RefusedException, RequestException {
        boolean bucketGone = log.closed() && logs.isErased(log.bucket());
        metadata.submit(group, new ChangeCommand.TrimChangeLog(log.bucket(), bucketGone));
    }

    /**
     * Whether a turn has ended for an ordinary reason: its cursor or bucket is gone, has moved in a split or belongs to another gateway, its owner has
     * to wait for a fair share, or it was told to stop.
     */
    private static boolean isPostponed(Exception e) {
        return switch (e) {
            case RefusedException refused ->
                switch (refused.refusal()) {
                    case NO_SUCH_ENTITY, NO_SUCH_BUCKET, WRONG_PARTITION, STALE_EPOCH -> true;
                    default -> false;
                };
            case RequestException failed ->
                failed.error() == RequestError.NO_SUCH_BUCKET || failed.error() == RequestError.SLOW_DOWN;
            default -> e instanceof InterruptedException;
        };
    }

    /** The message of an exception may contain a tenant's names, and alarms are sent to other systems, so only the log has it. */
    private static String reasonOf(Exception e) {
        return switch (e) {
            case RefusedException refused -> refused.refusal().name();
            case RequestException failed -> failed.error().code();
            case ExecutionException wrapper when wrapper.getCause() instanceof Exception cause -> reasonOf(cause);
            default -> e.getClass().getName();
        };
    }

    /** The job of one kind of consumer. */
    private final class ConsumerJob {
        private final JobKind kind;
        private final Consumers consumers;
        private final WorkAssignment.Source share;
        private final long holder;
        private final ExecutorService threads;
        private final Signal signal = new Signal();

        /** The turns that the last poll of each group has found, until the next pass starts them. */
        private final Map<GroupId, List<Work>> found = new ConcurrentHashMap<>();

        /** The turns that have failed, until they make progress or are no longer due. */
        private final Map<Work, Failure> failures = new ConcurrentHashMap<>();

        private final AtomicBoolean hasNewFailure = new AtomicBoolean();

        private volatile long passedNanos = System.nanoTime();

        /** The stopped work, as the last measurement of the lateness has found it. */
        private volatile String stopped = "";

        ConsumerJob(JobKind kind, Consumers consumers, WorkAssignment.Source share, long holder) {
            this.kind = kind;
            this.consumers = consumers;
            this.share = share;
            this.holder = holder;
            this.threads = Executors.newThreadPerTaskExecutor(
                    Thread.ofVirtual().name(kind.label()).factory());
        }

        private List<GroupId> ownGroups() throws RequestException {
            LongPredicate isOwn = share.get();
            return logs.groups().stream()
                    .filter(group -> isOwn.test(group.value()))
                    .toList();
        }

        void pass() throws JobException, RequestException {
            passedNanos = System.nanoTime();
            consumers.tidy();
            List<GroupId> groups = ownGroups();
            for (GroupId group : groups) {
                for (Work turn : Objects.requireNonNullElse(found.remove(group), List.<Work>of())) {
                    start(turn, () -> takeTurn(turn));
                }
            }
            found.keySet().retainAll(Set.copyOf(groups));
            pollAll(groups, this);
            failures.keySet().removeIf(turn -> !groups.contains(turn.group()));
            if (hasNewFailure.getAndSet(false)) {
                Optional<String> reason =
                        failures.values().stream().map(Failure::reason).min(Comparator.naturalOrder());
                if (reason.isPresent()) {
                    throw new JobException(reason.get());
                }
            }
        }

        /** Takes the result of a poll, and returns whether there is a turn to start. */
        boolean offer(GroupId group, List<ChangeLogsReply.Log> dueLogs, long now) {
            Set<Work> due = new LinkedHashSet<>();
            for (ChangeLogsReply.Log log : dueLogs) {
                for (ChangeLogsReply.Consumer consumer : log.consumers()) {
                    ChangeCursor cursor = consumer.cursor().correctedAt(now);
                    if (consumers.includes(cursor.consumer())
                            && cursor.dueMillis(consumer.isBehind()) <= now
                            && (cursor.holder() == holder || cursor.leaseMillis() <= now)) {
                        due.add(new Work(group, log.bucket(), cursor.consumer()));
                    }
                }
            }
            failures.keySet().removeIf(turn -> turn.group().equals(group) && !due.contains(turn));
            due.removeIf(turn -> running.contains(turn) || restsAfterFailure(turn));
            found.put(group, List.copyOf(due));
            return !due.isEmpty();
        }

        private boolean restsAfterFailure(Work turn) {
            Failure failure = failures.get(turn);
            return failure != null && System.nanoTime() - failure.nanos() < failure.delayNanos();
        }

        private void takeTurn(Work work) throws Exception {
            BucketId bucket = Objects.requireNonNull(work.bucket());
            try {
                consumers.takeTurn(
                        new Turn(metadata, work.group(), bucket, work.consumer(), holder, () -> goesOn(work)));
                failures.remove(work);
            } catch (Exception e) {
                if (isPostponed(e) || threads.isShutdown()) {
                    throw e;
                }
                String reason = "the work on bucket number " + bucket.value() + " in group "
                        + work.group().value() + " has failed with " + reasonOf(e);
                Failure earlier = failures.put(work, Failure.after(failures.get(work), reason));
                hasNewFailure.set(true);
                if (earlier == null || !earlier.reason().equals(reason)) {
                    LOG.atLevel(isBug(e) ? Level.ERROR : Level.WARN)
                            .setCause(e)
                            .log("job {} will be retried for {}: {}", kind.label(), work.consumer(), reason);
                }
            }
        }

        /** A turn that asks has made progress. The answer is false once the job is paused, or the group is another gateway's. */
        private boolean goesOn(Work turn) {
            failures.remove(turn);
            return polls.containsKey(turn.group()) && System.nanoTime() - passedNanos < 2 * IDLE.toNanos();
        }

        /** Does nothing while the same work is running. Work that fails is found again by a later poll. */
        void start(Work work, Job.Pass pass) {
            threads.execute(() -> {
                if (!running.add(work)) {
                    return;
                }
                try {
                    pass.run();
                } catch (Exception e) {
                    LOG.atLevel(isBug(e) && !threads.isShutdown() ? Level.ERROR : Level.DEBUG)
                            .setCause(e)
                            .log("job {} repeats its work later", kind.label());
                } finally {
                    running.remove(work);
                }
            });
        }

        private static boolean isBug(Exception e) {
            return e instanceof RuntimeException || e instanceof ExecutionException;
        }

        Duration lateness() throws RefusedException, RequestException {
            long now = metadata.idClock().millis();
            long oldest = now;
            Map<BucketId, String> stops = new LinkedHashMap<>();
            for (GroupId group : ownGroups()) {
                List<ChangeLogsReply.Log> due = new ArrayList<>();
                logs.visit(group, Long.MAX_VALUE, due::add);
                for (ChangeLogsReply.Log log : due) {
                    for (ChangeLogsReply.Consumer consumer : log.consumers()) {
                        if (consumers.includes(consumer.cursor().consumer())) {
                            long since = consumers.oldestMillis(group, log.bucket(), consumer, now);
                            oldest = Math.min(oldest, since);
                            String failure = consumer.cursor().dueMillis(consumer.isBehind()) == Long.MAX_VALUE
                                    ? ""
                                    : consumers.failure(group, log.bucket(), consumer);
                            if (WorkStop.isReason(failure)) {
                                stops.put(log.bucket(), failure);
                            } else if (!failure.isEmpty() && since <= now - PATIENCE.toMillis()) {
                                stops.putIfAbsent(log.bucket(), FAILS);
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
    }
}
