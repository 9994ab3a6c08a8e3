package io.coffer.gateway.store.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Changes what is set of buckets. The system group has it first; what decides about keeping data is then told to every partition, and
 * only when all have it is the change in force, whatever other gateways believe. A change that is interrupted in between is finished
 * in the background, or by whoever looks at it first. Thread-safe.
 */
public final class BucketChanges {
    /** How often a change is tried while others change the same document. */
    private static final int MAX_ATTEMPTS = 32;

    private final MetadataService metadata;
    private final BucketCache buckets;

    public BucketChanges(MetadataService metadata, BucketCache buckets) {
        this.metadata = metadata;
        this.buckets = buckets;
    }

    /** Changes a setting; when this returns, it is in force. InvalidBucketState. */
    public void set(Bucket bucket, BucketSetting setting) throws RequestException {
        try {
            Bucket changed = metadata.submit(new BucketCommand.SetBucketSetting(bucket.id(), setting))
                    .bucket();
            buckets.put(changed);
            settle(changed);
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /**
     * Makes what a bucket says of itself true in all partitions: whoever is told of a setting may rely on it.
     *
     * @param bucket as it was found
     */
    public void settle(Bucket bucket) throws RequestException {
        if (!bucket.settings().isPending()) {
            return;
        }
        PartitionSettings told = bucket.settings().partition();
        try {
            for (Partition partition : bucket.partitions()) {
                metadata.submit(
                        partition.group(), new PartitionCommand.ApplySettings(bucket.id(), partition.id(), told));
            }
            buckets.put(metadata.submit(new BucketCommand.NoteSettingsApplied(bucket.id(), told.revision()))
                    .bucket());
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** UpgradeUnfinished unless the cluster has this version, for a document that earlier releases would misread. */
    public void requireVersion(int version) throws RequestException {
        if (!metadata.hasReached(version)) {
            throw new RequestException(RequestError.UPGRADE_UNFINISHED);
        }
    }

    /** Stores a document in the place of the one before. */
    public void put(Bucket bucket, DocumentKind kind, ByteBuffer content) throws RequestException {
        setDocument(bucket, kind, content);
    }

    /** Removes a document; it needn't be there. */
    public void remove(Bucket bucket, DocumentKind kind) throws RequestException {
        setDocument(bucket, kind, null);
    }

    /** Makes a document of the one before; null stands for none in both. */
    @FunctionalInterface
    public interface DocumentChange {
        @Nullable
        ByteBuffer of(@Nullable ByteBuffer before) throws RequestException;
    }

    /**
     * Changes a document as it is stored by then, so that no change of another caller is lost. This needs version 5 of the cluster.
     *
     * @return the bucket with the change
     */
    public Bucket change(Bucket bucket, DocumentKind kind, DocumentChange change) throws RequestException {
        for (int attempt = 1; ; attempt++) {
            try {
                BucketDocumentReply before = stored(bucket, kind);
                ByteBuffer after = change.of(before == null ? null : before.content());
                Bucket changed = metadata.submit(new BucketCommand.SetBucketDocument(
                                bucket.id(), kind, after, before == null ? 0 : before.revision()))
                        .bucket();
                buckets.put(changed);
                return changed;
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.STALE_EPOCH || attempt == MAX_ATTEMPTS) {
                    throw Refusals.toS3(e);
                }
            }
        }
    }

    private @Nullable BucketDocumentReply stored(Bucket bucket, DocumentKind kind)
            throws RefusedException, RequestException {
        try {
            return metadata.query(new BucketQuery.GetBucketDocument(bucket.id(), kind));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_DOCUMENT) {
                return null;
            }
            throw e;
        }
    }

    private void setDocument(Bucket bucket, DocumentKind kind, @Nullable ByteBuffer content) throws RequestException {
        try {
            buckets.put(metadata.submit(new BucketCommand.SetBucketDocument(bucket.id(), kind, content))
                    .bucket());
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }
}
