package io.coffer.metaserver.background.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand.FinishBucketDeletion;
import io.coffer.common.metadata.bucket.BucketCommand.NotePurge;
import io.coffer.common.metadata.bucket.BucketQuery.ListPurges;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand.ClosePartition;
import io.coffer.common.metadata.bucket.PartitionCommand.ReopenPartition;
import io.coffer.common.metadata.bucket.Purge;
import io.coffer.common.metadata.object.ObjectCommand.PurgePartition;
import io.coffer.common.metadata.object.PurgedReply;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Empties buckets that are to be deleted with all that is in them, one after the other, a bounded number of versions per step, and then deletes them;
 * one in which something is locked is opened again. Where a partition's rest begins is known to this process alone: another one begins at its start,
 * where nothing but locked versions is left. Used by one thread.
 */
public final class BucketPurger implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(BucketPurger.class);
    private static final ByteBuffer START = ByteBuffer.allocate(0);

    private final Calls calls;
    private final Groups groups;
    private final WallClock clock;

    private @Nullable Work work;

    public BucketPurger(Calls calls, Groups groups, WallClock clock) {
        this.calls = calls;
        this.groups = groups;
        this.clock = clock;
    }

    /** A purge under way. */
    private static final class Work {
        final Bucket bucket;

        /** Also identifies the purge to the partitions. */
        final long begunMillis;

        int partition;
        ByteBuffer after = START;
        long versions;
        long bytes;
        long kept;
        long notedMillis;

        Work(Purge purge, long nowMillis) {
            bucket = purge.bucket();
            begunMillis = purge.begunMillis();
            versions = purge.versions();
            bytes = purge.bytes();
            notedMillis = nowMillis;
        }

        boolean isOf(Purge purge) {
            return purge.bucket().id().equals(bucket.id()) && purge.begunMillis() == begunMillis;
        }

        NotePurge note(boolean ended) {
            return new NotePurge(bucket.id(), versions, bytes, kept, ended);
        }
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            work = null;
            return Progress.DONE;
        }
        // Read before every step, because another leader may have ended the purge while this process was frozen.
        List<Purge> ordered = calls.ask(GroupId.SYSTEM, new ListPurges()).purges().stream()
                .filter(purge -> !purge.ended())
                .toList();
        Work current = work;
        if (current == null || ordered.stream().noneMatch(current::isOf)) {
            work = null;
            if (ordered.isEmpty()) {
                return Progress.DONE;
            }
            current = new Work(ordered.getFirst(), clock.millis());
            work = current;
            LOG.info("deleting all contents of bucket {}", current.bucket.qualifiedName());
        }
        try {
            step(current);
        } catch (RefusedException e) {
            // Its bucket went, or changed its partitions: the next step looks again.
            work = null;
            throw e;
        }
        return Progress.MORE;
    }

    /** The versions deleted from the current bucket. */
    public Job.Amount progress() {
        return work == null ? Job.Amount.UNKNOWN : new Job.Amount(work.versions, 0);
    }

    private void step(Work current) throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (current.partition == current.bucket.partitions().size()) {
            end(current);
            work = null;
            return;
        }
        Partition partition = current.bucket.partitions().get(current.partition);
        PurgedReply purged = purge(current, partition);
        current.versions += purged.versions();
        current.bytes += purged.bytes();
        current.kept += purged.kept();
        current.after = purged.last();
        if (!purged.last().hasRemaining()) {
            current.partition++;
            current.after = START;
        }
        if (clock.millis() - current.notedMillis >= BucketJobLimits.PURGE_NOTED_EVERY.toMillis()) {
            current.notedMillis = clock.millis();
            calls.submit(GroupId.SYSTEM, current.note(false));
            LOG.info("emptying bucket {}: {}", current.bucket.qualifiedName(), told(current));
        }
    }

    private PurgedReply purge(Work current, Partition partition)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        try {
            return calls.submit(
                    partition.group(),
                    new PurgePartition(
                            current.bucket.id(),
                            partition.id(),
                            current.after,
                            BucketJobLimits.PURGED_PER_STEP,
                            current.begunMillis));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.PRECONDITION_FAILED) {
                throw e;
            }
            // An earlier attempt has found a locked version, and has reopened this partition.
            return new PurgedReply(0, 0, current.kept == 0 ? 1 : 0, START);
        }
    }

    private void end(Work current) throws MetadataUnavailableException, RefusedException, InterruptedException {
        BucketId bucket = current.bucket.id();
        if (current.kept == 0) {
            // They are closed; this says that nothing is in them.
            for (Partition partition : current.bucket.partitions()) {
                calls.submit(partition.group(), new ClosePartition(bucket, partition.id()));
            }
            calls.submit(GroupId.SYSTEM, new FinishBucketDeletion(bucket));
            LOG.info("deleted bucket {} and all its contents: {}", current.bucket.qualifiedName(), told(current));
            return;
        }
        for (Partition partition : current.bucket.partitions()) {
            calls.submit(partition.group(), new ReopenPartition(bucket, partition.id(), current.begunMillis));
        }
        calls.submit(GroupId.SYSTEM, current.note(true));
        LOG.warn(
                "bucket {} was not deleted, because it has locked versions: {}",
                current.bucket.qualifiedName(),
                told(current));
    }

    private static String told(Work current) {
        return current.versions + " versions of " + current.bytes + " bytes were deleted, " + current.kept
                + " are locked";
    }
}
