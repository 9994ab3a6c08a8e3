package io.coffer.gateway.store.rewrite;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.rewrite.Conversion;
import io.coffer.common.metadata.rewrite.ConversionCommand;
import io.coffer.common.metadata.rewrite.ConversionProgress;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.FoundRuns;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.GroupRotation;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.placement.BackgroundRoom;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts this gateway's share of the buckets whose policy was changed. A round takes one page of each walk, and then the keys that are queued
 * as a {@link Revisit}. All progress is stored, so any gateway can continue. Used by one thread.
 */
public final class Converter implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(Converter.class);
    private static final int REVISITS_PER_STEP = 64;

    /** Sorts behind every key of a bucket, because it is longer than a key may be. */
    private static final String LAST_KEY =
            Character.toString(Character.MAX_CODE_POINT).repeat(257);

    private final Rewrites rewrites;
    private final MetadataService metadata;
    private final WorkAssignment.Source share;

    /** The pieces of work that this round has left. Each is one step, so that a failure holds up no other. */
    private final Deque<Job.Pass> round = new ArrayDeque<>();

    /** The reasons why queued keys of buckets could not be converted in the last round. */
    private final Map<BucketId, String> problems = new HashMap<>();

    /** The locked bytes that queued keys have kept, and that the progress of their conversion does not count yet. */
    private final Map<BucketId, Long> locked = new HashMap<>();

    private final ArchiveMoves moves;
    private final GroupRotation rotation = new GroupRotation();
    private boolean hasAdvanced;

    /** A bucket that has had to wait for free space in this round. The job then fails, so that the health shows it. */
    private @Nullable Bucket lacksRoom;

    private boolean isWaitingForRoom;

    /** A page of a walk, after its runs were moved. */
    private record Page(FoundRuns found, RunRewriter.Result result) {}

    Converter(Rewrites rewrites, WorkAssignment.Source share) {
        this.rewrites = rewrites;
        this.metadata = rewrites.metadata;
        this.share = share;
        this.moves = new ArchiveMoves(rewrites, new ArchiveWaits(rewrites));
    }

    @Override
    public Progress run() throws Exception {
        if (round.isEmpty()) {
            begin();
        }
        try {
            if (!round.isEmpty()) {
                round.removeFirst().run();
            }
        } catch (RefusedException e) {
            if (!Refusals.isAfterSplit(e)) {
                throw e;
            }
        }
        if (!round.isEmpty()) {
            return Progress.MORE;
        }
        isWaitingForRoom = lacksRoom != null;
        if (hasAdvanced) {
            return Progress.MORE;
        }
        if (lacksRoom != null) {
            throw new JobException("bucket " + lacksRoom.qualifiedName() + ": " + BackgroundRoom.WAITS);
        }
        return Progress.DONE;
    }

    private String noteProblem(Bucket bucket, JobException e) {
        if (e instanceof RunRewriter.NoRoomException) {
            lacksRoom = bucket;
        }
        return String.valueOf(e.getMessage());
    }

    /** Whether the last whole round has lacked free space. */
    boolean isWaitingForRoom() {
        return isWaitingForRoom;
    }

    boolean mayHaveRevisits() {
        return rotation.mayHaveWork();
    }

    private void begin() throws RefusedException, RequestException {
        hasAdvanced = false;
        lacksRoom = null;
        List<Conversion> conversions = rewrites.buckets.conversions(true);
        rewrites.unfinished.set(conversions.size());
        locked.keySet()
                .retainAll(conversions.stream().map(one -> one.bucket().id()).collect(Collectors.toSet()));
        LongPredicate isMine = share.get();
        for (Conversion conversion : conversions) {
            if (conversion.bucket().hasUpkeep()
                    && isMine.test(conversion.bucket().id().value())) {
                round.add(() -> advance(conversion));
            }
        }
        round.add(problems::clear);
        for (GroupId group : rotation.round(rewrites.bucketGroups())) {
            round.add(() -> revisit(group, null, isMine));
        }
    }

    private void advance(Conversion conversion) throws JobException, RefusedException, RequestException {
        Bucket bucket = conversion.bucket();
        ConversionProgress before = conversion.progress();
        // The partitions must queue the content that moves before the walk begins.
        rewrites.buckets.settle(bucket);
        ConversionProgress after;
        try {
            after = before.stage() == ConversionProgress.Stage.WALKING
                    ? walk(bucket, before)
                    : before.with(
                            hasRevisits(bucket) ? before.stage() : ConversionProgress.Stage.CONVERTED,
                            problems.getOrDefault(bucket.id(), ""));
        } catch (JobException e) {
            after = before.with(before.stage(), noteProblem(bucket, e));
        }
        after = after.plusLocked(locked.getOrDefault(bucket.id(), 0L));
        if (after.stage() == ConversionProgress.Stage.CONVERTED) {
            after = after.with(after.stage(), "");
            LOG.info(
                    "bucket {} is converted to protection policy {}{}",
                    bucket.qualifiedName(),
                    bucket.policy(),
                    after.lockedBytes() == 0 ? "" : ", except for versions under locks or a recovery window");
        }
        if (!after.equals(before)) {
            metadata.submit(new ConversionCommand.NoteConversion(
                    bucket.id(), bucket.policyChange().millis(), after));
            locked.remove(bucket.id());
            hasAdvanced |= after.problem().isEmpty();
        }
    }

    private ConversionProgress walk(Bucket bucket, ConversionProgress before)
            throws JobException, RefusedException, RequestException {
        // After a split, the index means the lower half of its partition or an earlier one, so no key is skipped.
        Partition partition = bucket.partitions().get(before.partition());
        Page page = convert(bucket, partition, "", before.position());
        for (String key : page.result().failed()) {
            metadata.submit(partition.group(), new RewriteCommand.QueueRevisit(bucket.id(), key));
        }
        if (!page.result().failed().isEmpty()) {
            requireUnsplit(bucket, partition);
        }
        int next = before.partition() + (page.found().next().hasRemaining() ? 0 : 1);
        return new ConversionProgress(
                next < bucket.partitions().size()
                        ? ConversionProgress.Stage.WALKING
                        : ConversionProgress.Stage.REVISITING,
                next,
                page.found().next(),
                before.scannedBytes() + page.found().scannedBytes(),
                before.rewrittenBytes() + page.result().bytes(),
                "",
                before.lockedBytes() + page.result().keptBytes());
    }

    /** @param key empty for all keys */
    private Page convert(Bucket bucket, Partition partition, String key, ByteBuffer position)
            throws JobException, RefusedException, RequestException {
        RunRewriter.Target first = rewrites.target(bucket, partition, List.of());
        boolean withInline = !first.layout().policy().sites().isAny();
        FoundRuns found = metadata.query(
                partition.group(),
                new FindRuns(first.ref(), key, position, Long.MAX_VALUE, withInline, Query.MAX_PAGE));
        RunRewriter.Result result = RunRewriter.Result.NOTHING;
        for (Map.Entry<Optional<StorageClass>, List<FoundRun>> runs :
                rewrites.byClass(bucket, found.runs()).entrySet()) {
            // A conversion does not wait for a remote. The keys that belong there are queued for it.
            if (runs.getKey().map(StorageClass::tier).isEmpty()) {
                ArchiveMoves.Moved moved = moves.place(bucket, partition, runs.getKey(), runs.getValue());
                String wait = moved.waiting().isEmpty() ? "" : "objects wait for their restore at a remote archive";
                result = result.and(new RunRewriter.Result(0, moved.waiting().keySet(), wait, List.of()))
                        .and(moved.result());
            }
        }
        rewrites.convertedBytes.add(result.bytes());
        return new Page(found, result);
    }

    private boolean hasRevisits(Bucket bucket) throws RefusedException, RequestException {
        for (Partition partition : bucket.partitions()) {
            if (metadata
                    .query(partition.group(), new ListRevisits(new Revisit(bucket.id(), "", 0), 1))
                    .revisits()
                    .stream()
                    .anyMatch(revisit -> revisit.bucket().equals(bucket.id()))) {
                return true;
            }
            requireUnsplit(bucket, partition);
        }
        return false;
    }

    /** The calls about a queue name no partition. This one shows that they have reached the group that had the keys. */
    private void requireUnsplit(Bucket bucket, Partition partition) throws RefusedException, RequestException {
        metadata.query(
                partition.group(),
                new FindRuns(MetadataService.ref(bucket, partition), "", ByteBuffer.allocate(0), 0, false, 0));
    }

    private void revisit(GroupId group, @Nullable Revisit after, LongPredicate isMine)
            throws RefusedException, RequestException {
        List<Revisit> page = rotation.found(
                group,
                metadata.query(group, new ListRevisits(after, REVISITS_PER_STEP))
                        .revisits());
        Revisit last = null;
        for (Revisit revisit : page) {
            Bucket bucket = isMine.test(revisit.bucket().value()) ? find(group, revisit) : null;
            // A walk may yet convert the key, and must not wait for a queue that clients keep filling.
            if (bucket != null && bucket.hasUpkeep() && !bucket.policyChange().converting()) {
                round.add(() -> revisit(group, bucket, revisit, ByteBuffer.allocate(0)));
                last = revisit;
            } else {
                last = new Revisit(revisit.bucket(), LAST_KEY, 0);
                break;
            }
        }
        Revisit next = last;
        if (next != null) {
            round.add(() -> revisit(group, next, isMine));
        }
    }

    /** The bucket of a queued key; null if it is gone. */
    private @Nullable Bucket find(GroupId group, Revisit revisit) throws RefusedException, RequestException {
        try {
            return metadata.query(new BucketQuery.GetBucketById(revisit.bucket(), true))
                    .bucket();
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_BUCKET) {
                throw e;
            }
            metadata.submit(group, new RewriteCommand.FinishRevisit(revisit));
            hasAdvanced = true;
            return null;
        }
    }

    private void revisit(GroupId group, Bucket bucket, Revisit revisit, ByteBuffer position)
            throws RefusedException, RequestException {
        try {
            rewrites.buckets.settle(bucket);
            Page page = convert(bucket, MetadataService.partitionOf(bucket, revisit.key()), revisit.key(), position);
            locked.merge(bucket.id(), page.result().keptBytes(), Long::sum);
            if (!page.result().failed().isEmpty()) {
                problems.put(bucket.id(), page.result().problem());
            } else if (page.found().next().hasRemaining()) {
                round.addFirst(
                        () -> revisit(group, bucket, revisit, page.found().next()));
            } else {
                metadata.submit(group, new RewriteCommand.FinishRevisit(revisit));
                hasAdvanced = true;
            }
        } catch (JobException e) {
            problems.put(bucket.id(), noteProblem(bucket, e));
        }
    }
}
