package io.coffer.metaserver.restore;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackProgress;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.BucketRules;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.StoredBucket;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** Makes the histories of restored bucket groups agree with the system group, which was copied after them. */
final class RestoredWindows {
    private RestoredWindows() {}

    static void follow(Transaction group, RecoveryWindow before, StoredPartition partition) {
        if (!before.equals(partition.settings().window())) {
            Stamp stamp = Stamp.after(group);
            Histories.follow(group, stamp, before, partition);
            group.put(Tables.NUMBERS, Tables.CLOCK, stamp.end());
        }
    }

    /** Ends the windows of the buckets that the system group has erased, because nothing else would release their history. */
    static void endUnknown(GroupStore store, Set<Long> expectedPartitions) {
        for (StoredPartition found : store.begin().all(BucketRows.PARTITIONS, new byte[0])) {
            if (found.settings().window().isOn()
                    && !expectedPartitions.contains(found.partition().id().value())) {
                Transaction tx = store.begin();
                StoredPartition ended = found.withSettings(PartitionSettings.UNTOLD);
                tx.put(BucketRows.PARTITIONS, Keys.partition(found.partition().id()), ended);
                follow(tx, found.settings().window(), ended);
                store.commit(tx, store.applied());
            }
        }
    }

    /** The groups may lack changes that a rollback has counted. A running one therefore begins again, and one that ended during the backup has failed. */
    static void renewRollback(Transaction system, Bucket bucket, Function<GroupId, GroupStore> groups) {
        byte[] row = BucketRows.window(bucket.id());
        WindowState state = Objects.requireNonNullElse(system.get(BucketRows.WINDOWS, row), WindowState.NONE);
        Rollback last = state.rollback();
        if (last == null) {
            return;
        }
        if (last.state() == Rollback.State.RUNNING) {
            RollbackProgress start = RollbackProgress.readyAt(last.progress().undoMicros());
            system.put(
                    BucketRows.WINDOWS,
                    row,
                    state.withRollback(new Rollback(
                            last.id(), last.order(), last.state(), last.step(), last.dueMillis(), start, "")));
        } else if (last.state() == Rollback.State.DONE
                && bucket.partitions().stream()
                        .anyMatch(
                                one -> isOlderThanEnd(groups.apply(one.group()).begin(), one, bucket, last))) {
            system.put(
                    BucketRows.WINDOWS,
                    row,
                    state.withRollback(
                            last.ended(
                                    Rollback.State.FAILED,
                                    "The metadata were restored from a backup that may lack some of its changes. Start it again.")));
        }
    }

    private static boolean isOlderThanEnd(Reader group, Partition partition, Bucket bucket, Rollback rollback) {
        StoredPartition found = group.get(BucketRows.PARTITIONS, Keys.partition(partition.id()));
        return found == null
                || (found.settings().revision() < bucket.settings().partition().revision()
                        && (found.settings().window().rollback() == rollback.id()
                                || Stamp.after(group).nowMicros() < rollback.id()));
    }

    static boolean isDeleted(Reader system, BucketId bucket) {
        StoredBucket stored = BucketRules.find(system, bucket);
        return stored != null && !stored.bucket().isLive();
    }
}
