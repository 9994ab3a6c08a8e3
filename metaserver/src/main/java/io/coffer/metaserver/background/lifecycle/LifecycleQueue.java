package io.coffer.metaserver.background.lifecycle;

import io.coffer.common.id.PartitionId;
import io.coffer.common.job.Step;
import io.coffer.common.lifecycle.LifecycleDay;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.recovery.AbandonedPeriods;
import io.coffer.metaserver.background.lifecycle.LifecycleCursor.Position;
import io.coffer.metaserver.background.step.Calls;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The due lifecycle scans of one group. A partition waits only behind partitions whose size has the same power of ten, and the scans under way
 * take turns. Used by one thread at a time, except for {@link #dueMillis()}.
 */
final class LifecycleQueue {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleQueue.class);

    /** The partitions whose size one step reads. */
    private static final int SIZED_PER_STEP = 20;

    /** The scan of a partition with fewer than 10^4 entries is repeated by a successor, to keep the cursor short. */
    private static final int STORED_MAGNITUDE = 4;

    /** This many complete scans fit into a named value beside the unfinished ones. */
    private static final int MAX_STORED = 4000;

    private final Calls calls;
    private final LifecycleDay day;
    private final LifecycleTally tally;

    /** All due scans. Each is in one of the three queues below. */
    private final Map<PartitionId, Task> tasks = new HashMap<>();

    private final Deque<Task> unsized = new ArrayDeque<>();
    private final Map<Integer, Deque<Task>> byMagnitude = new TreeMap<>();
    private final Deque<Active> active = new ArrayDeque<>();

    /** The last complete scan of each partition, or the unfinished one of an earlier leader. */
    private final Map<PartitionId, Position> positions;

    /** The partitions whose positions go into the cursor. */
    private final Set<PartitionId> stored;

    /** The partitions with rules that the current listing of the buckets has shown. */
    private final Set<PartitionId> listed = new HashSet<>();

    /** Every scan that came due before this time has become a task; 0 until the buckets were listed here. */
    private long listedUntilMillis;

    /** The due times of the scans that were refused, so that a scan which never succeeds becomes late. */
    private final Map<PartitionId, Long> refused = new HashMap<>();

    private volatile long dueMillis;

    private record Task(Bucket bucket, Partition partition, long dueMillis) {}

    private record Active(
            Task task, int magnitude, LifecycleOrders orders, LifecycleScan scan, Position start, long sinceMillis) {}

    LifecycleQueue(Calls calls, LifecycleDay day, LifecycleTally tally, LifecycleCursor cursor) {
        this.calls = calls;
        this.day = day;
        this.tally = tally;
        this.positions = new HashMap<>(cursor.positions());
        this.stored = new HashSet<>(positions.keySet());
        this.dueMillis = cursor.dueMillis();
    }

    /** Queues a partition of a bucket with rules, unless it was scanned today with these rules. */
    void offer(Bucket bucket, Partition partition, long revision) {
        listed.add(partition.id());
        long now = calls.now();
        Position last = positions.get(partition.id());
        if (tasks.containsKey(partition.id()) || new Position(revision, day.of(now), null).equals(last)) {
            return;
        }
        long due = listedUntilMillis == 0 ? dueMillis : now;
        if (last != null && last.revision() == revision && last.key() == null) {
            due = Math.max(dueMillis, (last.day() + 1) * day.millis());
        }
        Task task = new Task(
                bucket, partition, Objects.requireNonNullElse(refused.remove(partition.id()), Math.min(due, now)));
        tasks.put(partition.id(), task);
        enqueue(unsized, task);
    }

    /** An unfinished scan of an earlier leader comes first. */
    private void enqueue(Deque<Task> queue, Task task) {
        Position last = positions.get(task.partition().id());
        if (last != null && last.key() != null) {
            queue.addFirst(task);
        } else {
            queue.addLast(task);
        }
    }

    /** Notes that a listing which began at this time has offered all partitions. */
    void listingEnded(long beganMillis) {
        positions.keySet().retainAll(listed);
        stored.retainAll(listed);
        refused.keySet().retainAll(listed);
        listed.clear();
        listedUntilMillis = day.after(beganMillis, 0);
        updateDue();
    }

    private void updateDue() {
        if (listedUntilMillis != 0) {
            dueMillis = Stream.concat(tasks.values().stream().map(Task::dueMillis), refused.values().stream())
                    .reduce(listedUntilMillis, Math::min);
        }
    }

    /** The due time of the oldest scan that is not known to be complete. */
    long dueMillis() {
        return dueMillis;
    }

    LifecycleCursor cursor() {
        Map<PartitionId, Position> kept = new HashMap<>(positions);
        kept.keySet().retainAll(stored);
        active.forEach(one ->
                kept.put(one.task().partition().id(), one.start().at(one.scan().completeKey())));
        return new LifecycleCursor(dueMillis, kept);
    }

    boolean isEmpty() {
        return tasks.isEmpty();
    }

    int underWay() {
        return active.size();
    }

    /** Whether a step has work other than removals. */
    boolean canRead() {
        return !unsized.isEmpty()
                || next(false).isPresent()
                || byMagnitude.entrySet().stream().anyMatch(this::canBegin);
    }

    /** The removals of the next step, if it may remove. */
    int nextRemovals() {
        return next(true).map(one -> one.scan().nextRemovals()).orElse(0);
    }

    private Optional<Active> next(boolean removing) {
        return active.stream()
                .filter(one -> (one.scan().nextRemovals() > 0) == removing)
                .findFirst();
    }

    private boolean canBegin(Map.Entry<Integer, Deque<Task>> waiting) {
        int magnitude = waiting.getKey();
        return !waiting.getValue().isEmpty()
                && active.stream().filter(one -> one.magnitude() == magnitude).count()
                        < LifecycleLimits.LIFECYCLE_SCANS;
    }

    /** Begins waiting scans, reads a page of one scan, and removes a batch of another if that is allowed. */
    void step(boolean mayRemove) throws MetadataUnavailableException, InterruptedException {
        for (int i = 0; i < SIZED_PER_STEP && !unsized.isEmpty(); i++) {
            size(unsized.element());
            unsized.remove();
        }
        for (Map.Entry<Integer, Deque<Task>> waiting : byMagnitude.entrySet()) {
            if (canBegin(waiting)) {
                begin(waiting.getValue().element(), waiting.getKey());
                waiting.getValue().remove();
            }
        }
        Optional<Active> removing = next(true);
        Optional<Active> reading = next(false);
        if (mayRemove && removing.isPresent()) {
            proceed(removing.get());
        }
        if (reading.isPresent()) {
            proceed(reading.get());
        }
        if (tasks.isEmpty()) {
            updateDue();
        }
    }

    private void size(Task task) throws MetadataUnavailableException, InterruptedException {
        Partition partition = task.partition();
        try {
            UsageReply usage = calls.ask(
                    partition.group(),
                    new GetUsage(new PartitionRef(task.bucket().id(), partition.id(), partition.epoch())));
            long entries = usage.versions() + usage.deleteMarkers() + usage.uploads();
            int magnitude = (int) Math.log10((double) Math.max(LifecycleLimits.REMOVED_PER_STEP, entries));
            enqueue(byMagnitude.computeIfAbsent(magnitude, _ -> new ArrayDeque<>()), task);
        } catch (RefusedException e) {
            drop(task, e);
        }
    }

    private void begin(Task task, int magnitude) throws MetadataUnavailableException, InterruptedException {
        long now = calls.now();
        PartitionId id = task.partition().id();
        LifecycleOrders orders = LifecycleOrders.read(calls, task.bucket());
        if (orders.revision() == 0) {
            tasks.remove(id);
            return;
        }
        Position start = new Position(orders.revision(), day.of(now), "");
        LifecycleRules rules;
        List<AbandonedPeriods.Period> abandoned;
        try {
            rules = orders.rules();
            abandoned = orders.periodsIn(task.partition());
        } catch (IllegalArgumentException e) {
            LOG.error(
                    "the lifecycle rules of bucket {} can't be read, and aren't applied",
                    task.bucket().qualifiedName(),
                    e);
            positions.put(id, start.at(null));
            tasks.remove(id);
            return;
        }
        Position left = positions.get(id);
        if (left != null && left.key() != null && left.revision() == start.revision()) {
            // It keeps the day on which it began, so a scan that began yesterday is followed by a whole one.
            start = left;
        }
        LifecycleScan scan = new LifecycleScan(
                calls,
                task.bucket(),
                task.partition(),
                rules,
                abandoned,
                day,
                tally,
                Objects.requireNonNull(start.key()));
        active.add(new Active(task, magnitude, orders, scan, start, now));
    }

    /** The rules are read before every step, because the job may have been paused with removals left. */
    private void proceed(Active current) throws MetadataUnavailableException, InterruptedException {
        active.remove(current);
        active.addLast(current);
        try {
            if (LifecycleOrders.read(calls, current.task().bucket()).isSameAs(current.orders())) {
                if (current.scan().step() == Step.Progress.MORE) {
                    return;
                }
                if (current.scan().hasMetNothingAbandoned()) {
                    current.orders()
                            .clear(
                                    calls,
                                    current.task().bucket(),
                                    current.task().partition());
                }
                finish(current);
            }
            tasks.remove(current.task().partition().id());
        } catch (RefusedException e) {
            drop(current.task(), e);
        }
        active.removeLast();
    }

    /** Usually the partition has moved or was deleted with its bucket. The next listing shows its new state. */
    private void drop(Task task, RefusedException e) {
        LOG.debug(
                "the lifecycle scan of bucket {} was interrupted: {}",
                task.bucket().qualifiedName(),
                e.getMessage());
        refused.put(task.partition().id(), task.dueMillis());
        tasks.remove(task.partition().id());
    }

    private void finish(Active done) {
        PartitionId id = done.task().partition().id();
        tally.scanned(Math.max(0, calls.now() - done.sinceMillis()));
        positions.put(id, done.start().at(null));
        stored.remove(id);
        if (done.magnitude() >= STORED_MAGNITUDE && stored.size() < MAX_STORED) {
            stored.add(id);
        }
    }
}
