package io.coffer.metaserver.state.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand.BeginPurge;
import io.coffer.common.metadata.bucket.BucketCommand.NotePurge;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Transaction;

/**
 * Deleting a bucket with all that is in it. The system group keeps the intent and how far it is; the partitions are emptied
 * by commands to their own groups.
 */
final class PurgeRules {

    private PurgeRules() {}

    static Reply begin(Transaction tx, Stamp stamp, BeginPurge c) throws RefusedException {
        StoredBucket stored = BucketRules.require(tx, c.bucket());
        if (stored.bucket().state() == Bucket.State.CREATING) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        if (stored.bucket().settings().partition().mfaDelete()) {
            throw new RefusedException(
                    Refusal.INVALID_BUCKET_STATE,
                    "The bucket has MFA delete. The root of its account must switch that off first.");
        }
        if (!isUnderWay(tx, c.bucket())) {
            BucketRules.markDeleting(tx, stored);
            WindowRules.failRollback(tx, stamp, c.bucket());
            tx.put(BucketRows.PURGES, BucketRows.purge(c.bucket()), new StoredPurge(stamp.nowMillis(), 0, 0, 0, false));
        }
        return Reply.DONE;
    }

    static boolean isUnderWay(Transaction tx, BucketId bucket) {
        StoredPurge purge = tx.get(BucketRows.PURGES, BucketRows.purge(bucket));
        return purge != null && !purge.ended();
    }

    static Reply note(Transaction tx, NotePurge c) throws RefusedException {
        byte[] row = BucketRows.purge(c.bucket());
        StoredPurge purge = tx.get(BucketRows.PURGES, row);
        if (purge == null || purge.ended()) {
            return Reply.DONE;
        }
        tx.put(
                BucketRows.PURGES,
                row,
                new StoredPurge(purge.begunMillis(), c.versions(), c.bytes(), c.kept(), c.ended()));
        if (c.ended()) {
            BucketRules.put(tx, BucketRules.require(tx, c.bucket()).withState(Bucket.State.ACTIVE));
        }
        return Reply.DONE;
    }
}
