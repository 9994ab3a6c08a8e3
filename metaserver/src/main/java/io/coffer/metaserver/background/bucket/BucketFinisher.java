package io.coffer.metaserver.background.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand.ActivateBucket;
import io.coffer.common.metadata.bucket.BucketCommand.CancelBucketDeletion;
import io.coffer.common.metadata.bucket.BucketCommand.FenceDeletions;
import io.coffer.common.metadata.bucket.BucketCommand.FinishBucketDeletion;
import io.coffer.common.metadata.bucket.BucketCommand.NoteSettingsApplied;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketQuery.ListBuckets;
import io.coffer.common.metadata.bucket.BucketQuery.ListPurges;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand.ApplySettings;
import io.coffer.common.metadata.bucket.PartitionCommand.ClosePartition;
import io.coffer.common.metadata.bucket.PartitionCommand.OpenPartition;
import io.coffer.common.metadata.bucket.PartitionCommand.ReopenPartition;
import io.coffer.common.metadata.bucket.Purge;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes what gateways began and left: a bucket that is being created is opened and activated, one that is being deleted is
 * closed and removed, or reopened if something is in it, and settings that some partition may not have yet are told to all.
 * Every command is idempotent, so a gateway that is only slow does no harm, and neither does a crash of this. Used by one thread.
 */
public final class BucketFinisher implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(BucketFinisher.class);

    private final Calls calls;
    private final Groups groups;
    private final WallClock clock;

    /** Since when this process has seen a bucket on its way. */
    private final Map<BucketId, Sighting> onTheirWay = new HashMap<>();

    /** Buckets on their way that this pass has met. */
    private final Set<BucketId> met = new HashSet<>();

    private String after = "";

    private record Sighting(Bucket.State state, long sinceMillis) {}

    public BucketFinisher(Calls calls, Groups groups, WallClock clock) {
        this.calls = calls;
        this.groups = groups;
        this.clock = clock;
    }

    /** Looks at one page of buckets. {@code DONE} after the last page. */
    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            endPass();
            onTheirWay.clear();
            return Progress.DONE;
        }
        BucketsReply page =
                calls.ask(GroupId.SYSTEM, new ListBuckets(null, "", after, "", BucketJobLimits.BUCKETS_PER_STEP));
        for (Bucket bucket : page.buckets()) {
            boolean onItsWay =
                    bucket.state() != Bucket.State.ACTIVE || bucket.settings().isPending();
            if (onItsWay && isLeftBehind(bucket)) {
                finish(bucket);
            }
        }
        if (page.truncated() && !page.buckets().isEmpty()) {
            after = page.buckets().getLast().qualifiedName();
            return Progress.MORE;
        }
        onTheirWay.keySet().retainAll(met);
        endPass();
        return Progress.DONE;
    }

    private void endPass() {
        met.clear();
        after = "";
    }

    private boolean isLeftBehind(Bucket bucket) {
        if (onTheirWay.size() >= BucketJobLimits.BUCKETS_ON_THEIR_WAY && !onTheirWay.containsKey(bucket.id())) {
            return false;
        }
        met.add(bucket.id());
        long now = clock.millis();
        Sighting seen = onTheirWay.get(bucket.id());
        if (seen == null || seen.state() != bucket.state()) {
            seen = new Sighting(bucket.state(), now);
            onTheirWay.put(bucket.id(), seen);
        }
        return now - seen.sinceMillis() >= BucketJobLimits.BUCKET_LEFT_BEHIND.toMillis();
    }

    private void finish(Bucket bucket) throws MetadataUnavailableException, InterruptedException {
        try {
            switch (bucket.state()) {
                case CREATING -> create(bucket);
                case ACTIVE, DELETED -> applySettings(calls, bucket);
                case DELETING -> {
                    if (!isPurged(bucket)) {
                        delete(bucket);
                    }
                }
            }
        } catch (RefusedException e) {
            // Somebody else went on with it meanwhile; if not, the next pass tries again.
            LOG.info("bucket {} is still {}: {}", bucket.qualifiedName(), bucket.state(), e.getMessage());
        }
    }

    private boolean isPurged(Bucket bucket)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<Purge> underWay = calls.ask(GroupId.SYSTEM, new ListPurges()).purges().stream()
                .filter(purge -> !purge.ended())
                .toList();
        // If there may be more than the answer has, the bucket may be one of them: a later pass knows.
        return underWay.size() >= BucketJobLimits.MAX_PURGES
                || underWay.stream().anyMatch(purge -> purge.bucket().id().equals(bucket.id()));
    }

    private void create(Bucket bucket) throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (Partition partition : bucket.partitions()) {
            calls.submit(
                    partition.group(),
                    new OpenPartition(bucket.id(), partition, bucket.settings().partition()));
        }
        noteApplied(calls, bucket);
        calls.submit(GroupId.SYSTEM, new ActivateBucket(bucket.id()));
        LOG.info("finished the creation of bucket {}", bucket.qualifiedName());
    }

    static void applySettings(Calls calls, Bucket bucket)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (Partition partition : bucket.partitions()) {
            if (bucket.settings().hasChangeLog()) {
                BucketDocumentReply document = calls.ask(
                        GroupId.SYSTEM, new BucketQuery.GetBucketDocument(bucket.id(), DocumentKind.SUBSCRIPTIONS));
                calls.submit(partition.group(), ChangeCommand.SetSubscriptions.of(bucket, partition, document));
            }
            calls.submit(
                    partition.group(),
                    new ApplySettings(
                            bucket.id(), partition.id(), bucket.settings().partition()));
        }
        noteApplied(calls, bucket);
        LOG.info("sent the settings of bucket {} to its partitions", bucket.qualifiedName());
    }

    private static void noteApplied(Calls calls, Bucket bucket)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (bucket.settings().isPending()) {
            calls.submit(
                    GroupId.SYSTEM,
                    new NoteSettingsApplied(
                            bucket.id(), bucket.settings().partition().revision()));
        }
    }

    private void delete(Bucket bucket) throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (Partition partition : bucket.partitions()) {
            try {
                calls.submit(
                        partition.group(), new ClosePartition(bucket.id(), partition.id(), bucket.deletionFence()));
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.BUCKET_NOT_EMPTY) {
                    throw e;
                }
                takeBack(bucket);
                return;
            }
        }
        calls.submit(GroupId.SYSTEM, new FinishBucketDeletion(bucket.id(), bucket.deletionFence()));
        LOG.info("finished the deletion of bucket {}", bucket.qualifiedName());
    }

    /** Reopens every partition: the gateway that is gone may have closed others than this pass. */
    private void takeBack(Bucket seen) throws MetadataUnavailableException, RefusedException, InterruptedException {
        Bucket bucket = seen.deletionFence() == 0
                ? seen
                : calls.submit(GroupId.SYSTEM, new FenceDeletions(seen.id())).bucket();
        for (Partition partition : bucket.partitions()) {
            calls.submit(
                    partition.group(), new ReopenPartition(bucket.id(), partition.id(), 0, bucket.deletionFence()));
        }
        calls.submit(GroupId.SYSTEM, new CancelBucketDeletion(bucket.id()));
        LOG.info("cancelled the deletion of bucket {}, which is not empty", bucket.qualifiedName());
    }
}
