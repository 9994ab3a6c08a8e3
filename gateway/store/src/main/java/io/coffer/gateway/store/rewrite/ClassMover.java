package io.coffer.gateway.store.rewrite;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.FoundRuns;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.rewrite.RevisitsReply;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.store.metadata.GroupRounds;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Moves the bytes of this gateway's share of the queued keys to the places of their storage classes. A key leaves the queue only when all its
 * runs were found in place or moved, so any gateway can continue. Used by one thread.
 *
 * <p>A second mover has the queue of new locks, and sees only the locked runs that lie in remote tiers. A pause of the first one, or its
 * backlog, therefore leaves no lock without effect.
 */
public final class ClassMover implements Step {

    /** One step takes no further key once it has found this many bytes. */
    private static final long BYTES_PER_STEP = 256L << 20;

    private static final int REST_AFTER_FAILURE = 4;

    private final Rewrites rewrites;
    private final MetadataService metadata;
    private final WorkAssignment.Source share;
    private final GroupRounds rounds;
    private final boolean isForLocks;
    private final ArchiveWaits waits;
    private final ArchiveMoves archiveMoves;
    private boolean hasWrittenDisks;

    /**
     * The position of the walk through the runs of a key.
     *
     * @param key without a sequence
     * @param entries those that leave the queue when the walk ends
     */
    private record Walk(Revisit key, List<Revisit> entries, ByteBuffer position) {}

    ClassMover(Rewrites rewrites, WorkAssignment.Source share, boolean isForLocks) {
        this.rewrites = rewrites;
        this.isForLocks = isForLocks;
        this.metadata = rewrites.metadata;
        this.share = share;
        this.waits = new ArchiveWaits(rewrites);
        this.archiveMoves = new ArchiveMoves(rewrites, waits);
        this.rounds = new GroupRounds(rewrites.groupsForClasses(), group -> list(group, null));
    }

    Job job() {
        if (isForLocks) {
            return rounds.job(JobKind.TIER_LOCKS, this).resting(1);
        }
        Pace pace = new Pace(metadata::routedCalls, Ticker.SYSTEM);
        Signal uploading = new Signal();
        Signal.Listening _ = rewrites.tiers.classes().assignments().listen(() -> {
            rounds.expectMore();
            uploading.raise();
        });
        // A move to a remote mostly waits. Only a move to the cluster's own disks competes with the clients.
        return rounds.job(JobKind.TIER_MOVES, this)
                .wokenBy(uploading)
                .resting(() ->
                        rounds.hasFailed() ? REST_AFTER_FAILURE : Math.min(hasWrittenDisks ? 1 : 0, pace.restFactor()));
    }

    @Override
    public Progress run() throws Exception {
        hasWrittenDisks = false;
        return rounds.run();
    }

    private void list(GroupId group, @Nullable Revisit after) throws RefusedException, RequestException {
        ListRevisits next = new ListRevisits(after, TierCommand.MAX_KEYS);
        TierQuery<RevisitsReply> query = isForLocks ? new TierQuery.ListNewLocks(next) : new TierQuery.ListMoves(next);
        List<Revisit> page = rounds.found(group, metadata.query(group, query).revisits());
        LongPredicate isMine = share.get();
        Deque<Walk> walks = new ArrayDeque<>();
        page.stream()
                .filter(move -> isMine.test(move.key().hashCode()))
                .collect(Collectors.groupingBy(
                        move -> new Revisit(move.bucket(), move.key(), 0), LinkedHashMap::new, Collectors.toList()))
                .forEach((key, entries) -> walks.add(new Walk(key, entries, ByteBuffer.allocate(0))));
        walks.removeIf(walk -> waits.isResting(walk.entries()));
        work(group, walks, () -> {
            if (page.size() == TierCommand.MAX_KEYS) {
                list(group, page.getLast());
            }
        });
    }

    /** Advances the first keys, and leaves the rest to later steps. */
    private void work(GroupId group, Deque<Walk> walks, Job.Pass afterwards) {
        if (!walks.isEmpty()) {
            BucketId bucket = walks.getFirst().key().bucket();
            List<Revisit> taken = new ArrayList<>();
            try {
                advance(group, bucket, walks, taken);
            } catch (RefusedException | RequestException e) {
                walks.removeIf(walk -> walk.key().bucket().equals(bucket));
                rounds.fail(e);
            } finally {
                taken.forEach(rewrites.moving::remove);
            }
        }
        rounds.then(walks.isEmpty() ? afterwards : () -> work(group, walks, afterwards));
    }

    /** @param taken receives the keys that it adds to {@link Rewrites#moving} */
    private void advance(GroupId group, BucketId id, Deque<Walk> walks, List<Revisit> taken)
            throws RefusedException, RequestException {
        Bucket bucket = rewrites.buckets.findEvenDeleted(id).orElse(null);
        if (bucket == null || !bucket.hasUpkeep()) {
            List<Revisit> moves = walks.stream()
                    .filter(walk -> walk.key().bucket().equals(id))
                    .flatMap(walk -> walk.entries().stream())
                    .toList();
            walks.removeIf(walk -> walk.key().bucket().equals(id));
            // A deletion that has not ended may be cancelled.
            finish(group, bucket == null ? moves : List.of());
            return;
        }
        rewrites.buckets.settle(bucket);
        if (walks.getFirst().key().key().isEmpty()) {
            queueKeys(group, bucket, walks);
            return;
        }
        // After a split the key may belong to another group, whose copy of the queue may lack it.
        Partition partition =
                MetadataService.partitionOf(bucket, walks.getFirst().key().key());
        List<Walk> advanced = new ArrayList<>();
        List<FoundRun> runs = new ArrayList<>();
        long bytes = 0;
        while (!walks.isEmpty()
                && bytes < BYTES_PER_STEP
                && isIn(bucket, partition, walks.getFirst().key())) {
            Walk walk = walks.removeFirst();
            // A lock that is extended during an upload must wait for that upload.
            if (!rewrites.moving.add(walk.key())) {
                continue;
            }
            taken.add(walk.key());
            FoundRuns found = metadata.query(
                    partition.group(),
                    new FindRuns(
                            MetadataService.ref(bucket, partition),
                            walk.key().key(),
                            walk.position(),
                            Long.MAX_VALUE,
                            false,
                            Query.MAX_PAGE));
            List<FoundRun> due = found.runs().stream()
                    .filter(run -> !isForLocks || (run.isLocked() && run.isInTier()))
                    .toList();
            runs.addAll(due);
            bytes += due.stream().mapToLong(run -> run.stored().length()).sum();
            advanced.add(new Walk(walk.key(), walk.entries(), found.next()));
        }
        Map<Optional<StorageClass>, List<FoundRun>> byClass = rewrites.byClass(bucket, runs);
        Map<String, Long> waiting = new HashMap<>();
        Set<String> failed = place(bucket, partition, byClass, waiting);
        Set<String> leaving = isForLocks ? keysThatLeave(byClass) : Set.of();
        List<Revisit> done = new ArrayList<>();
        for (Walk walk : advanced.reversed()) {
            if (failed.contains(walk.key().key())) {
                continue;
            }
            Long again = waiting.get(walk.key().key());
            if (again != null) {
                waits.rest(walk.entries(), again);
            }
            // The walk of a waiting key goes on, so that all its bytes are ordered at once.
            List<Revisit> entries = again != null || leaving.contains(walk.key().key()) ? List.of() : walk.entries();
            if (walk.position().hasRemaining()) {
                walks.addFirst(new Walk(walk.key(), entries, walk.position()));
            } else {
                done.addAll(entries);
            }
        }
        finish(group, done);
    }

    /** Takes a page of a bucket that has got a recovery window, and queues the keys with bytes in tiers. A split leaves this work on both sides. */
    private void queueKeys(GroupId group, Bucket bucket, Deque<Walk> walks) throws RefusedException, RequestException {
        Walk walk = walks.removeFirst();
        Partition partition = bucket.partitionIn(group).orElse(null);
        if (partition != null) {
            FoundRuns found = metadata.query(
                    group,
                    new FindRuns(
                            MetadataService.ref(bucket, partition),
                            "",
                            walk.position(),
                            Long.MAX_VALUE,
                            false,
                            Query.MAX_PAGE));
            for (List<String> keys : Recall.batches(found.runs().stream()
                    .filter(FoundRun::isInTier)
                    .map(FoundRun::key)
                    .distinct()
                    .toList())) {
                metadata.submit(group, new TierCommand.QueueMoves(bucket.id(), keys, true));
            }
            if (found.next().hasRemaining()) {
                walks.addLast(new Walk(walk.key(), walk.entries(), found.next()));
                return;
            }
        }
        finish(group, walk.entries());
    }

    /**
     * The keys whose versions must leave their tiers. A move may miss its version, so their locks stay queued until a walk finds no such run. The
     * parts of an upload may stay, and its completion queues its lock.
     */
    private static Set<String> keysThatLeave(Map<Optional<StorageClass>, List<FoundRun>> byClass) {
        Set<String> keys = new HashSet<>();
        byClass.forEach((wanted, runs) -> runs.stream()
                .filter(run -> run.version() != 0)
                .filter(run -> wanted.filter(tier -> run.isIn(tier.id()) && !Rewrites.isRefused(run, tier))
                        .isEmpty())
                .forEach(run -> keys.add(run.key())));
        return keys;
    }

    private static boolean isIn(Bucket bucket, Partition partition, Revisit move) {
        return move.bucket().equals(bucket.id())
                && !move.key().isEmpty()
                && MetadataService.partitionOf(bucket, move.key()).equals(partition);
    }

    /**
     * Returns the keys that have failed.
     *
     * @param waiting receives {@link ArchiveMoves.Moved#waiting}
     */
    private Set<String> place(
            Bucket bucket,
            Partition partition,
            Map<Optional<StorageClass>, List<FoundRun>> byClass,
            Map<String, Long> waiting)
            throws RefusedException, RequestException {
        Set<String> failed = new HashSet<>();
        for (Map.Entry<Optional<StorageClass>, List<FoundRun>> runs : byClass.entrySet()) {
            String problem;
            try {
                ArchiveMoves.Moved moved = archiveMoves.place(bucket, partition, runs.getKey(), runs.getValue());
                moved.waiting().forEach((key, millis) -> waiting.merge(key, millis, Math::min));
                RunRewriter.Result result = moved.result();
                rewrites.movedBytes.add(result.bytes());
                hasWrittenDisks |= result.bytes() > 0
                        && runs.getKey().filter(wanted -> wanted.id().isTier()).isEmpty();
                failed.addAll(result.failed());
                problem = result.problem();
            } catch (JobException e) {
                runs.getValue().forEach(run -> failed.add(run.key()));
                problem = String.valueOf(e.getMessage());
            }
            if (!problem.isEmpty()) {
                rounds.fail("bucket %s, class %s: %s"
                        .formatted(
                                bucket.qualifiedName(),
                                runs.getKey().map(StorageClass::name).orElse(StorageClasses.STANDARD),
                                problem));
                rewrites.tiers.noteFailedMove(
                        classesOf(runs.getKey(), runs.getValue(), failed),
                        "bucket " + bucket.qualifiedName() + ": " + problem);
            }
        }
        return failed;
    }

    /** The class to which the runs of the failed keys should move, and the remote tiers that they should leave. */
    private static Set<VolumeId> classesOf(Optional<StorageClass> wanted, List<FoundRun> runs, Set<String> failed) {
        Set<VolumeId> ids = new HashSet<>();
        wanted.ifPresent(defined -> ids.add(defined.id()));
        for (FoundRun run : runs) {
            if (failed.contains(run.key())
                    && run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                    && slice.volume().isTier()) {
                ids.add(slice.volume());
            }
        }
        return ids;
    }

    private void finish(GroupId group, List<Revisit> moves) throws RefusedException, RequestException {
        if (!moves.isEmpty()) {
            metadata.submit(group, new TierCommand.FinishMoves(moves, isForLocks));
            rounds.expectMore();
        }
    }
}
