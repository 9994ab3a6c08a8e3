package io.coffer.gateway.store.rewrite;

import io.coffer.common.cluster.KnownVersions;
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
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.FoundRuns;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.GatewayShare;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Packs the cold small objects of this gateway's share of the buckets, and repacks short and mostly unused packs. A sweep asks each partition
 * for a counter, and walks it only if the counter has changed, if objects were too young at the last walk, or after a week. Used by one thread.
 */
public final class Packer implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(Packer.class);
    private static final int BUCKETS_PER_PAGE = 100;

    /** The packs that one step writes. Only the last of them may be short. */
    private static final int PACKS_PER_STEP = 16;

    /** The counter misses the packs that only copies in other buckets still use, and changes of the cluster. */
    private static final Duration LONGEST_BETWEEN_WALKS = Duration.ofDays(7);

    /** A partition rests for this multiple of the time that the queries of its last walk took. */
    private static final int WALK_REST_FACTOR = 50;

    private static final Duration SHORTEST_BETWEEN_SWEEPS = Duration.ofSeconds(1);
    private static final Duration PAUSE_PER_BUCKET = Duration.ofMillis(100);

    private final Rewrites rewrites;
    private final MetadataService metadata;
    private final GatewayShare.Source share;
    private final Duration packAfter;

    private final Deque<Walk> sweep = new ArrayDeque<>();
    private final Map<PartitionId, LastWalk> lastWalks = new HashMap<>();
    private final Set<PartitionId> swept = new HashSet<>();
    private String after = "";
    private int sweptBuckets;

    /** @param isFinal whether it left nothing for a later walk */
    private record LastWalk(long changes, long beganMillis, long restMillis, boolean isFinal) {}

    Packer(Rewrites rewrites, GatewayShare.Source share, Duration packAfter) {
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
        if (!metadata.hasReached(KnownVersions.DISK_FAULTS)) {
            return Progress.DONE;
        }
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
                    && !Rewrites.isAfterSplit(e)) {
                throw e;
            }
        }
        return sweep.isEmpty() && after.isEmpty() ? Progress.DONE : Progress.MORE;
    }

    private void listBuckets() throws RequestException {
        BucketsReply page = rewrites.buckets.list(null, "", after, "", BUCKETS_PER_PAGE);
        LongPredicate isMine = share.get();
        sweptBuckets = (after.isEmpty() ? 0 : sweptBuckets) + page.buckets().size();
        for (Bucket bucket : page.buckets()) {
            if (bucket.state() == Bucket.State.ACTIVE
                    && !bucket.policyChange().converting()
                    && isMine.test(bucket.id().value())) {
                for (Partition partition : bucket.partitions()) {
                    swept.add(partition.id());
                    sweep.add(new Walk(bucket, partition));
                }
            }
        }
        after = page.truncated() ? page.buckets().getLast().qualifiedName() : "";
        if (after.isEmpty()) {
            lastWalks.keySet().retainAll(swept);
            swept.clear();
        }
    }

    /** The walk of one partition. */
    private final class Walk {
        private final Bucket bucket;
        private final Partition partition;
        private final List<FoundRun> collected = new ArrayList<>();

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
            RunRewriter.Target target = rewrites.target(bucket, partition, List.of());
            PolicyLayout layout = target.layout();
            if (layout.packedBelow() == 0 || (position == null && !begin(target))) {
                return false;
            }
            long now = rewrites.clock.millis();
            FoundRuns page = find(target, position == null ? ByteBuffer.allocate(0) : position, Query.MAX_PAGE);
            queryMillis += Math.max(0, rewrites.clock.millis() - now);
            position = page.next();
            for (FoundRun run : rewrites.byClass(bucket, page.runs()).getOrDefault(Optional.empty(), List.of())) {
                if (!isWasteful(run, layout)) {
                    continue;
                }
                if (now - run.modifiedMillis() >= packAfter.toMillis()) {
                    collected.add(run);
                } else {
                    isFinal = false;
                }
            }
            boolean isLast = !page.next().hasRemaining();
            if (isLast
                    || collected.size() >= PACKS_PER_STEP * PackIndex.MAX_ENTRIES
                    || collected.stream()
                                    .mapToLong(run -> run.stored().length())
                                    .sum()
                            >= PACKS_PER_STEP * layout.packCapacity()) {
                isLast |= !pack();
            }
            if (isLast) {
                lastWalks.put(
                        partition.id(),
                        new LastWalk(
                                changes,
                                beganMillis,
                                Math.max(packAfter.toMillis() / 4, WALK_REST_FACTOR * queryMillis),
                                isFinal));
            }
            return !isLast;
        }

        /** Returns false if no volume takes packs now. Packing can wait, so that is no failure. */
        private boolean pack() throws RefusedException, RequestException {
            try {
                RunRewriter.Target target = rewrites.target(bucket, partition, collected);
                RunRewriter.Result result = rewrites.rewriter.rewrite(
                        target,
                        collected.stream()
                                .filter(run -> target.layout().mayPack(run.stored()))
                                .toList());
                rewrites.packedBytes.add(result.bytes());
                isFinal &= result.failed().isEmpty();
                collected.clear();
                return true;
            } catch (JobException e) {
                LOG.debug("bucket {} is packed later: {}", bucket.qualifiedName(), e.getMessage());
                isFinal = false;
                return false;
            }
        }

        /** Returns false if a walk is not due. */
        private boolean begin(RunRewriter.Target target) throws RefusedException, RequestException {
            beganMillis = rewrites.clock.millis();
            LastWalk last = lastWalks.get(partition.id());
            // A clock that was set back ends the wait too.
            long age = last == null ? 0 : Math.abs(beganMillis - last.beganMillis());
            if (last != null && age < last.restMillis()) {
                return false;
            }
            // A conversion changes the layout without a write.
            changes = find(target, ByteBuffer.allocate(0), 0).changes()
                    + bucket.policyChange().millis();
            boolean isDue = last == null
                    || !last.isFinal()
                    || last.changes() != changes
                    || age >= LONGEST_BETWEEN_WALKS.toMillis();
            rewrites.packingWalks.add(isDue ? 1 : 0);
            return isDue;
        }

        private FoundRuns find(RunRewriter.Target target, ByteBuffer from, int limit)
                throws RefusedException, RequestException {
            return metadata.query(
                    partition.group(),
                    new FindRuns(target.ref(), "", from, target.layout().packedBelow(), false, limit));
        }

        private static boolean isWasteful(FoundRun run, PolicyLayout layout) {
            return run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                    && (slice.packing() == null
                            || 2 * run.packLiveBytes() < slice.lengthOnDisks()
                            || 4 * slice.lengthOnDisks() < layout.packCapacity());
        }
    }
}
