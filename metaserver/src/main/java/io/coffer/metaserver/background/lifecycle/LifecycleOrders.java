package io.coffer.metaserver.background.lifecycle;

import io.coffer.common.id.GroupId;
import io.coffer.common.lifecycle.LifecycleCodec;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand.SetBucketDocument;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketQuery.GetBucketDocument;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.recovery.AbandonedPeriods;
import io.coffer.metaserver.background.step.Calls;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The two documents that decide what a scan removes from a bucket. Each is null if the bucket lacks it. */
record LifecycleOrders(
        @Nullable BucketDocumentReply lifecycle, @Nullable BucketDocumentReply abandoned) {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleOrders.class);

    /** The {@link #revision} of a bucket's orders. */
    static long revisionOf(Bucket bucket) {
        return bucket.settings().revisionOf(DocumentKind.LIFECYCLE) + revisionOfAbandoned(bucket);
    }

    private static long revisionOfAbandoned(Bucket bucket) {
        return bucket.settings().revisionOf(DocumentKind.BACKUP_TARGET) == 0
                ? 0
                : bucket.settings().revisionOf(DocumentKind.ABANDONED_PERIODS);
    }

    static LifecycleOrders read(Calls calls, Bucket bucket) throws MetadataUnavailableException, InterruptedException {
        return new LifecycleOrders(
                find(calls, bucket, DocumentKind.LIFECYCLE),
                revisionOfAbandoned(bucket) == 0 ? null : find(calls, bucket, DocumentKind.ABANDONED_PERIODS));
    }

    private static @Nullable BucketDocumentReply find(Calls calls, Bucket bucket, DocumentKind kind)
            throws MetadataUnavailableException, InterruptedException {
        try {
            return calls.ask(GroupId.SYSTEM, new GetBucketDocument(bucket.id(), kind));
        } catch (RefusedException e) {
            return null;
        }
    }

    /** The sum of the documents' revisions; 0 without either. */
    long revision() {
        return revisionOf(lifecycle) + revisionOf(abandoned);
    }

    private static long revisionOf(@Nullable BucketDocumentReply document) {
        return document == null ? 0 : document.revision();
    }

    boolean isSameAs(LifecycleOrders other) {
        return revisionOf(lifecycle) == revisionOf(other.lifecycle)
                && revisionOf(abandoned) == revisionOf(other.abandoned);
    }

    LifecycleRules rules() {
        return lifecycle == null ? new LifecycleRules(List.of(), false) : LifecycleCodec.decode(lifecycle.content());
    }

    List<AbandonedPeriods.Period> periodsIn(Partition partition) {
        return abandoned == null
                ? List.of()
                : AbandonedPeriods.decode(abandoned.content()).openIn(partition.id());
    }

    /** Notes that nothing of the periods is left in a partition. If they have changed meanwhile, the next scan decides. */
    void clear(Calls calls, Bucket bucket, Partition partition)
            throws MetadataUnavailableException, InterruptedException {
        if (abandoned == null || periodsIn(partition).isEmpty()) {
            return;
        }
        try {
            calls.submit(
                    GroupId.SYSTEM,
                    new SetBucketDocument(
                            bucket.id(),
                            DocumentKind.ABANDONED_PERIODS,
                            AbandonedPeriods.decode(abandoned.content())
                                    .withCleared(partition.id())
                                    .encode(),
                            abandoned.revision()));
        } catch (RefusedException e) {
            LOG.debug("bucket {} will be searched again: {}", bucket.qualifiedName(), e.getMessage());
        }
    }
}
