package io.coffer.metaserver.background.lifecycle;

import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.Resumable;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery.ListBuckets;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.metaserver.background.bucket.BucketJobLimits;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.background.step.SideBySide;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Applies the lifecycle rules of buckets to the partitions of the groups that this server leads: each once a day, after midnight, and when its
 * bucket's rules change. The groups work side by side. They share a rate of removals, and go on reading while removals wait for it. Two servers
 * that both believe they lead do no harm, because every removal is conditional. The same scans remove the versions and uploads that rollbacks have
 * abandoned. Used by one thread, except for its lateness.
 */
public final class LifecycleEngine implements Step, Resumable {
    private static final Duration DEADLINE = Duration.ofDays(1);

    private final Calls calls;
    private final Groups groups;
    private final LifecyclePace pace;
    private final LifecycleTally tally;
    private final Executor executor;
    private final Map<GroupId, LifecycleQueue> queues = new ConcurrentHashMap<>();

    /** The groups in the order in which they may remove. */
    private final Set<GroupId> turns = new LinkedHashSet<>();

    /** The removals that the rate allowed at the time below, for at most one second. A batch may overdraw them. */
    private double credit;

    private long creditMillis;
    private boolean hasRead;

    /** The count of entries looked at when the engine was last idle. */
    private long lookedBefore;

    /** The position of the listing of the buckets; null between listings. */
    private @Nullable String after = "";

    private long listingMillis;

    public LifecycleEngine(Calls calls, Groups groups, LifecyclePace pace, LifecycleTally tally, Executor executor) {
        this.calls = calls;
        this.groups = groups;
        this.pace = pace;
        this.tally = tally;
        this.executor = executor;
    }

    /** Lists a page of buckets if that is due, and takes a step in each group. The caller must keep the {@link #pause} between steps. */
    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        boolean waitedForCredit = !canRead();
        List<GroupId> led = groups.ledBucketGroups();
        queues.keySet().retainAll(led);
        turns.retainAll(led);
        turns.addAll(led);
        led.forEach(this::queueOf);
        if (after == null
                && Math.abs(calls.now() - listingMillis) >= pace.look().toMillis()) {
            after = "";
        }
        hasRead = canRead();
        if (after != null) {
            after = led.isEmpty() ? null : list(after);
        }
        Set<LifecycleQueue> removing = grantRemovals(waitedForCredit);
        List<LifecycleQueue> working = queues.values().stream()
                .filter(queue -> removing.contains(queue) || queue.canRead())
                .toList();
        SideBySide.run(executor, working, queue -> queue.step(removing.contains(queue)));
        tally.underWay(
                queues.values().stream().mapToInt(LifecycleQueue::underWay).sum());
        if (after != null || !queues.values().stream().allMatch(LifecycleQueue::isEmpty)) {
            return Progress.MORE;
        }
        after = "";
        lookedBefore = tally.looked();
        return Progress.DONE;
    }

    private LifecycleQueue queueOf(GroupId group) {
        LifecycleQueue known = queues.get(group);
        return known != null ? known : takeOver(group, new LifecycleCursor(calls.now(), Map.of()));
    }

    private LifecycleQueue takeOver(GroupId group, LifecycleCursor cursor) {
        LifecycleQueue queue = new LifecycleQueue(calls, pace.day(), tally, cursor);
        queues.put(group, queue);
        // The buckets of the group may be on pages that were listed before it was led from here.
        after = "";
        return queue;
    }

    /** Returns the position of the next page; null after the last. */
    private @Nullable String list(String from)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (from.isEmpty()) {
            listingMillis = calls.now();
        }
        BucketsReply page =
                calls.ask(GroupId.SYSTEM, new ListBuckets(null, "", from, "", BucketJobLimits.BUCKETS_PER_STEP));
        for (Bucket bucket : page.buckets()) {
            long revision = LifecycleOrders.revisionOf(bucket);
            for (Partition partition : bucket.partitions()) {
                LifecycleQueue queue = queues.get(partition.group());
                if (queue != null && revision != 0 && bucket.state() == Bucket.State.ACTIVE) {
                    queue.offer(bucket, partition, revision);
                }
            }
        }
        if (page.truncated() && !page.buckets().isEmpty()) {
            return page.buckets().getLast().qualifiedName();
        }
        queues.values().forEach(queue -> queue.listingEnded(listingMillis));
        return null;
    }

    /** @param waited whether the last pause has paid off the overdraft, whatever the time of day says */
    private Set<LifecycleQueue> grantRemovals(boolean waited) {
        long now = calls.now();
        credit = waited ? Math.max(0, creditAt(now)) : creditAt(now);
        creditMillis = now;
        Set<LifecycleQueue> granted = new HashSet<>();
        for (GroupId group : List.copyOf(turns)) {
            LifecycleQueue queue = queueOf(group);
            if (credit >= 0 && queue.nextRemovals() > 0) {
                credit -= queue.nextRemovals();
                granted.add(queue);
                turns.remove(group);
                turns.add(group);
            }
        }
        return granted;
    }

    private double creditAt(long millis) {
        return Math.min(
                pace.removalsPerSecond(),
                credit + Math.max(0, millis - creditMillis) / 1000.0 * pace.removalsPerSecond());
    }

    private boolean canRead() {
        return after != null || queues.values().stream().anyMatch(LifecycleQueue::canRead);
    }

    /** The time until the next removal is allowed, if there is nothing else to do. */
    public Duration pause() {
        return canRead()
                ? Duration.ZERO
                : Duration.ofNanos((long) (Math.max(0, -creditAt(calls.now())) * 1e9 / pace.removalsPerSecond()));
    }

    /** Reading is paced by the time that it takes. */
    public int restFactor() {
        return hasRead ? LifecycleLimits.LIFECYCLE_REST : 0;
    }

    /** The versions and uploads looked at in this pass. */
    public Job.Amount progress() {
        return new Job.Amount(tally.looked() - lookedBefore, 0);
    }

    public Duration lateness() {
        long now = calls.now();
        long oldest = queues.entrySet().stream()
                .filter(entry -> groups.leads(entry.getKey()))
                .mapToLong(entry -> entry.getValue().dueMillis())
                .reduce(now, Math::min);
        return Duration.ofMillis(now - oldest).minus(DEADLINE);
    }

    @Override
    public String cursor(GroupId group) {
        return queueOf(group).cursor().encode();
    }

    @Override
    public void resume(GroupId group, String cursor) {
        takeOver(group, LifecycleCursor.decode(cursor));
    }
}
