package io.coffer.gateway.store.rewrite;

import io.coffer.common.erasure.PackIndex;
import io.coffer.common.id.PartitionId;
import io.coffer.common.job.JobException;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.FoundRuns;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.metadata.WorkAssignment;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Packs the cold small objects of this gateway's share of the buckets, and repacks short and mostly unused packs, each under the policy of its
 * storage class or bucket. It thereby empties a separate disk class for small extents, at any age while that is full. A sweep asks each partition
 * for a counter, and walks it only if the counter has changed, if objects were too young at the last walk, or after a week. Used by one thread.
 */
public final class Packer implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(Packer.class);
    private static final int BUCKETS_PER_PAGE = 100;

    /** The packs that one step writes. Only the last of them may be short. */
    private static final int PACKS_PER_STEP = 16;

    /** The counter misses the packs that only copies in other buckets still use, and changes of the cluster. */
    private static final Duration LONGEST_BETWEEN_WALKS = Duration.ofDays(7);

    /** In a class for small extents, the counter also misses shared extents and those that are too long for any pack. */
    private static final Duration LONGEST_WITH_SMALL_CLASS = Duration.ofDays(1);

    private static final Duration LONGEST_WHILE_FULL = Duration.ofMinutes(15);

    /** A partition rests for this multiple of the time that the queries of its last walk took. */
    private static final int WALK_REST_FACTOR = 50;

    private static final Duration SHORTEST_BETWEEN_SWEEPS = Duration.ofSeconds(1);
    private static final Duration PAUSE_PER_BUCKET = Duration.ofMillis(100);

    private final Rewrites rewrites;
    private final MetadataService metadata;
    private final WorkAssignment.Source share;
    private final Duration packAfter;

    private final Deque<Walk> sweep = new ArrayDeque<>();
    private final Map<PartitionId, LastWalk> lastWalks = new HashMap<>();
    private final Set<PartitionId> swept = new HashSet<>();
    private String after = "";
    private int sweptBuckets;

    /** See {@link PlaintextTraces#packsBeforeMillis}. */
    private long packsBeforeMillis;

    /** The classes in this cluster that take objects, and the absence of a class. */
    private List<Optional<StorageClass>> places = List.of();

    /** @param isFinal whether it left nothing for a later walk */
    private record LastWalk(long changes, long beganMillis, long restMillis, boolean isFinal) {}

    Packer(Rewrites rewrites, WorkAssignment.Source share, Duration packAfter) {
        this.rewrites = rewrites;
        this.metadata = rewrites.metadata;
        this.share = share;
        this.packAfter = packAfter;
    }

    /** The pause after a sweep, which grows with the number of buckets. */
    Duration betweenSweeps() {
        return Duration.ofMillis(Math.clamp(
                        packAfter.toMillis() / 4,
                        SHORTEST_BETWEEN_SWEEPS.toMillis(),
                        Duration.ofMinutes(1).toMillis()))
                .plus(PAUSE_PER_BUCKET.multipliedBy(sweptBuckets));
    }

    @Override
    public Progress run() throws JobException, RefusedException, RequestException {
        if (sweep.isEmpty()) {
            listBuckets();
        }
        Walk walk = sweep.pollFirst();
        try {
            if (walk != null && walk.step()) {
                sweep.addFirst(walk);
            }
        } catch (RefusedException e) {
            // The bucket was deleted or split, or has got another policy.
            if (e.refusal() != Refusal.NO_SUCH_BUCKET
                    && e.refusal() != Refusal.SOURCE_CHANGED
                    && !Refusals.isAfterSplit(e)) {
                throw e;
            }
        }
        return sweep.isEmpty() && after.isEmpty() ? Progress.DONE : Progress.MORE;
    }

    private void listBuckets() throws RequestException {
        packsBeforeMillis = PlaintextTraces.in(metadata).read().value().packsBeforeMillis();
        BucketsReply page = rewrites.buckets.listWithDeleted(null, "", after, BUCKETS_PER_PAGE);
        places = Stream.concat(
                        Stream.of(Optional.<StorageClass>empty()),
                        rewrites.tiers.classes().all().stream()
                                .filter(one -> one.isActive() && one.tier() == null)
                                .map(Optional::of))
                .toList();
        LongPredicate isMine = share.get();
        sweptBuckets = (after.isEmpty() ? 0 : sweptBuckets) + page.buckets().size();
        for (Bucket bucket : page.buckets()) {
            if (bucket.hasUpkeep()
                    && !bucket.policyChange().converting()
                    && isMine.test(bucket.id().value())) {
                for (Partition partition : bucket.partitions()) {
                    swept.add(partition.id());
                    sweep.add(new Walk(bucket, partition));
                }
            }
        }
        after = page.next();
        if (after.isEmpty()) {
            lastWalks.keySet().retainAll(swept);
            swept.clear();
        }
    }

    /** The walk of one partition. */
    private final class Walk {
        private final Bucket bucket;
        private final Partition partition;
        private final Map<Optional<StorageClass>, List<FoundRun>> collected = new HashMap<>();

        /** Null until the walk has begun. */
        private @Nullable ByteBuffer position;

        private long changes;
        private long beganMillis;
        private long queryMillis;
        private boolean isFinal = true;

        Walk(Bucket bucket, Partition partition) {
            this.bucket = bucket;
            this.partition = partition;
        }

        /** Returns whether there is more to do. */
        boolean step() throws JobException, RefusedException, RequestException {
            Map<Optional<StorageClass>, PolicyLayout> layouts = packingLayouts();
            long shorterThan = layouts.values().stream()
                    .mapToLong(PolicyLayout::movedBelow)
                    .max()
                    .orElse(0);
            if (layouts.isEmpty() || (position == null && !begin(layouts.values()))) {
                return false;
            }
            long now = rewrites.clock.millis();
            FoundRuns page = find(position == null ? ByteBuffer.allocate(0) : position, shorterThan, Query.MAX_PAGE);
            queryMillis += Math.max(0, rewrites.clock.millis() - now);
            position = page.next();
            Map<Optional<StorageClass>, List<FoundRun>> found = rewrites.byClass(bucket, page.runs());
            boolean isEnd = !page.next().hasRemaining();
            boolean isBlocked = false;
            for (Map.Entry<Optional<StorageClass>, PolicyLayout> place : layouts.entrySet()) {
                PolicyLayout layout = place.getValue();
                List<FoundRun> runs = collected.computeIfAbsent(place.getKey(), _ -> new ArrayList<>());
                collect(found.getOrDefault(place.getKey(), List.of()), layout, now, runs);
                if (!runs.isEmpty() && (isEnd || fillsAStep(runs, layout))) {
                    isBlocked |= !pack(place.getKey(), runs);
                    runs.clear();
                }
            }
            // Another policy may have room, so the walk is given up only if there is none.
            boolean isLast = isEnd || (isBlocked && layouts.size() == 1);
            if (isLast) {
                lastWalks.put(
                        partition.id(), new LastWalk(changes, beganMillis, WALK_REST_FACTOR * queryMillis, isFinal));
            }
            return !isLast;
        }

        /** The layouts that have packs or a small class to empty, among those of the bucket's own policy and of the classes in this cluster. */
        private Map<Optional<StorageClass>, PolicyLayout> packingLayouts() throws JobException, RequestException {
            Map<Optional<StorageClass>, PolicyLayout> layouts = new HashMap<>();
            for (Optional<StorageClass> place : places) {
                PolicyLayout layout = rewrites.target(bucket, partition, rewrites.policyOf(bucket, place), List.of())
                        .layout();
                if (layout.movedBelow() > 0) {
                    layouts.put(place, layout);
                }
            }
            return layouts;
        }

        private void collect(List<FoundRun> found, PolicyLayout layout, long nowMillis, List<FoundRun> into) {
            for (FoundRun run : found) {
                if (isInOldPack(run)) {
                    // A further walk checks that none has stayed.
                    isFinal = false;
                    into.add(run);
                    continue;
                }
                boolean isLeaving = layout.isLeaving(run.stored());
                if (!isLeaving && !isWasteful(run, layout)) {
                    continue;
                }
                if (nowMillis - run.modifiedMillis() >= packAfter.toMillis()
                        || (isLeaving && layout.isSmallClassFull())) {
                    into.add(run);
                } else {
                    isFinal = false;
                }
            }
        }

        private static boolean fillsAStep(List<FoundRun> runs, PolicyLayout layout) {
            return runs.size() >= PACKS_PER_STEP * PackIndex.MAX_ENTRIES
                    || runs.stream().mapToLong(run -> run.stored().length()).sum()
                            >= PACKS_PER_STEP * layout.packCapacity();
        }

        /** Returns false if no volume takes packs now. Packing can wait, so that is no failure. */
        private boolean pack(Optional<StorageClass> place, List<FoundRun> runs)
                throws RefusedException, RequestException {
            try {
                RunRewriter.Target target = rewrites.target(bucket, partition, rewrites.policyOf(bucket, place), runs);
                List<FoundRun> old = runs.stream().filter(this::isInOldPack).toList();
                RunRewriter.Result result = rewrites.rewriter.rewrite(
                        target,
                        runs.stream()
                                .filter(run ->
                                        !isInOldPack(run) && target.layout().mayPack(run.stored()))
                                .toList());
                if (!old.isEmpty()) {
                    result = result.and(rewrites.rewriter.encrypt(target, old));
                }
                rewrites.packedBytes.add(result.bytes());
                isFinal &= result.failed().isEmpty();
                return true;
            } catch (JobException e) {
                LOG.debug("packing bucket {} is postponed: {}", bucket.qualifiedName(), e.getMessage());
                isFinal = false;
                return false;
            }
        }

        /** Returns false if a walk is not due. */
        private boolean begin(Collection<PolicyLayout> layouts) throws RefusedException, RequestException {
            boolean isUrgent = layouts.stream().anyMatch(PolicyLayout::isSmallClassFull);
            Duration longest = layouts.stream().anyMatch(PolicyLayout::emptiesSmallClass)
                    ? LONGEST_WITH_SMALL_CLASS
                    : LONGEST_BETWEEN_WALKS;
            beganMillis = rewrites.clock.millis();
            LastWalk last = lastWalks.get(partition.id());
            // A clock that was set back ends the wait too.
            long age = last == null ? 0 : Math.abs(beganMillis - last.beganMillis());
            if (last != null && age < Math.max(last.restMillis(), isUrgent ? 0 : packAfter.toMillis() / 4)) {
                return false;
            }
            // A conversion changes the layout without a write.
            changes = find(ByteBuffer.allocate(0), 0, 0).changes()
                    + bucket.policyChange().millis()
                    + packsBeforeMillis;
            boolean isDue = last == null
                    || !last.isFinal()
                    || last.changes() != changes
                    || age >= (isUrgent ? LONGEST_WHILE_FULL : longest).toMillis();
            rewrites.packingWalks.add(isDue ? 1 : 0);
            return isDue;
        }

        private FoundRuns find(ByteBuffer from, long shorterThan, int limit) throws RefusedException, RequestException {
            return metadata.query(
                    partition.group(),
                    new FindRuns(MetadataService.ref(bucket, partition), "", from, shorterThan, false, limit));
        }

        /** Whether a run keeps a pack in use that may have the plaintext of other objects. */
        private boolean isInOldPack(FoundRun run) {
            return run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                    && slice.packing() != null
                    && !run.isInTier()
                    && slice.extent().birthMillis() < packsBeforeMillis;
        }

        private static boolean isWasteful(FoundRun run, PolicyLayout layout) {
            return run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                    && slice.extentLength() < layout.packedBelow()
                    && (slice.packing() == null
                            || 2 * run.packLiveBytes() < slice.lengthOnDisks()
                            || 4 * slice.lengthOnDisks() < layout.packCapacity());
        }
    }
}
