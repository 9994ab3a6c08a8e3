package io.coffer.metaserver.state.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.content.ExposedRows;
import io.coffer.metaserver.state.content.MoveQueue;
import io.coffer.metaserver.state.content.RewriteRows;
import io.coffer.metaserver.store.Transaction;

/**
 * Queues the keys whose content a conversion could miss: content that was written under an earlier policy, and unconverted content that moves to
 * a row which the walk may have passed.
 *
 * <p>It also fills the {@link MoveQueue} with the keys whose content may not be in the place of its storage class.
 *
 * <p>Invariant: once a walk is complete, all content of the bucket has the layout of its policy, except under queued keys.
 */
public final class Revisits {
    private Revisits() {}

    /** Notes a payload that is committed under a key. */
    public static void noteWrite(PartitionScope scope, PartitionRef writer, String key, Payload payload)
            throws RefusedException {
        ExposedRows.noteWrite(scope.tx(), scope.stamp(), scope.bucket(), key, payload);
        if (isOutdated(writer, scope.partition())
                || (payload instanceof Payload.Shared shared && mayHaveOtherLayout(scope.tx(), shared))) {
            queue(scope.tx(), scope.stamp(), scope.bucket(), key);
        }
        if (payload instanceof Payload.Shared shared
                && MoveQueue.hasClasses(scope.tx(), shared.partition().bucket())) {
            MoveQueue.add(scope.tx(), scope.stamp(), scope.bucket(), key);
        }
    }

    /** Notes a version that is new, or has just got its bytes. */
    public static void noteVersion(PartitionScope scope, String key, ObjectAttributes attributes) {
        if (ClassMark.of(attributes).id() != 0) {
            MoveQueue.add(scope.tx(), scope.stamp(), scope.bucket(), key);
        }
    }

    /** Notes that content moves from one key of a partition to another, or to another row of the same key. */
    public static void noteMove(PartitionScope scope, String from, String to) {
        if (isUnconverted(scope.tx(), scope.partition(), from)) {
            queue(scope.tx(), scope.stamp(), scope.bucket(), to);
        }
        if (MoveQueue.hasClasses(scope.tx(), scope.bucket())) {
            MoveQueue.add(scope.tx(), scope.stamp(), scope.bucket(), to);
        }
    }

    public static void queue(Transaction tx, Stamp stamp, BucketId bucket, String key) {
        tx.put(RewriteRows.REVISITS, RewriteRows.revisit(bucket, key), stamp.tick());
    }

    private static boolean mayHaveOtherLayout(Transaction tx, Payload.Shared shared) throws RefusedException {
        StoredPartition source = Partitions.find(tx, shared.partition());
        return isOutdated(shared.partition(), source) || isUnconverted(tx, source, shared.key());
    }

    private static boolean isOutdated(PartitionRef caller, StoredPartition partition) {
        return caller.convertedMillis() < partition.settings().policyChange().millis();
    }

    private static boolean isUnconverted(Transaction tx, StoredPartition partition, String key) {
        return partition.settings().policyChange().converting()
                || tx.get(RewriteRows.REVISITS, RewriteRows.revisit(partition.bucket(), key)) != null;
    }
}
