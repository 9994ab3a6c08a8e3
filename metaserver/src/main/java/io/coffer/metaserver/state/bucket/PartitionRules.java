package io.coffer.metaserver.state.bucket;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionCommand.ApplySettings;
import io.coffer.common.metadata.bucket.PartitionCommand.ClosePartition;
import io.coffer.common.metadata.bucket.PartitionCommand.OpenPartition;
import io.coffer.common.metadata.bucket.PartitionCommand.ReopenPartition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.split.RenameUse;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.change.BucketLog;
import io.coffer.metaserver.state.change.ChangeRules;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.PlaintextRows;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.state.content.ReleaseTask;
import io.coffer.metaserver.state.quota.AllowanceRules;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;

/** Starting and ending to serve partitions. A closed partition keeps its row: a late command must not find it new. */
public final class PartitionRules {
    private final GroupId self;

    public PartitionRules(GroupId self) {
        this.self = self;
    }

    public Reply apply(Transaction tx, Stamp stamp, PartitionCommand<?> command) throws RefusedException {
        return switch (command) {
            case PartitionCommand.OpenPartition c -> open(tx, stamp, c);
            case PartitionCommand.ApplySettings c -> applySettings(tx, stamp, c);
            case PartitionCommand.ClosePartition c -> close(tx, stamp, c);
            case PartitionCommand.ReopenPartition c -> reopen(tx, stamp, c);
        };
    }

    /** Whether the group has ever had a partition. */
    public static boolean hasAny(Reader reader) {
        try (Rows<StoredPartition> rows = reader.scan(BucketRows.PARTITIONS, new byte[0], null)) {
            return rows.valid();
        }
    }

    Reply open(Transaction tx, Stamp stamp, OpenPartition c) throws RefusedException {
        byte[] row = Keys.partition(c.partition().id());
        StoredPartition stored = tx.get(BucketRows.PARTITIONS, row);
        if (stored == null) {
            if (!c.partition().group().equals(self)) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "the partition is planned for another group");
            }
            RenameUse renames =
                    ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4) ? RenameUse.NONE : RenameUse.UNKNOWN;
            StoredPartition opened =
                    new StoredPartition(c.bucket(), c.partition(), false, 0, c.settings()).withRenames(renames);
            tx.put(BucketRows.PARTITIONS, row, opened);
            Histories.follow(tx, stamp, RecoveryWindow.NONE, opened);
        } else if (stored.gone()) {
            throw new RefusedException(Refusal.WRONG_PARTITION);
        } else if (stored.closed()) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        } else if (!stored.bucket().equals(c.bucket()) || !stored.partition().equals(c.partition())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the partition was opened otherwise");
        } else {
            takeSettings(tx, stamp, row, stored, c.settings());
        }
        return Reply.DONE;
    }

    /** A closed partition takes them as well: it may be reopened. */
    static Reply applySettings(Transaction tx, Stamp stamp, ApplySettings c) throws RefusedException {
        byte[] row = Keys.partition(c.partition());
        StoredPartition stored = Partitions.find(tx, new PartitionRef(c.bucket(), c.partition(), 0));
        takeSettings(tx, stamp, row, stored, c.settings());
        return Reply.DONE;
    }

    /** From now on the writes of the partition look for a change log. */
    public static Reply subscribe(Transaction tx, Stamp stamp, ChangeCommand.SetSubscriptions c)
            throws RefusedException {
        StoredPartition stored = Partitions.find(tx, new PartitionRef(c.bucket(), c.partition(), 0));
        if (!stored.logged()) {
            tx.put(BucketRows.PARTITIONS, Keys.partition(c.partition()), stored.withLogged(true));
        }
        BucketLog.setClosed(tx, stamp, c.bucket(), stored.closed());
        BucketLog.narrow(tx, stamp, c.bucket(), stored.partition());
        return ChangeRules.apply(tx, stamp, c);
    }

    /** Raises the version of a bucket group. From version 7 on, its allowances also count the entries that it has already. */
    public static Reply raiseVersion(Transaction tx, Stamp stamp, int version) {
        boolean mayHavePlaintext = ClusterVersionRules.isOfEarlierRelease(tx);
        boolean counted = ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4);
        Reply reply = ClusterVersionRules.raise(tx, version);
        if (!counted && version >= KnownVersions.RELEASE_0_4) {
            for (StoredPartition stored : tx.all(BucketRows.PARTITIONS, new byte[0])) {
                if (!stored.gone() && !stored.settings().quotas().isEmpty()) {
                    long entries =
                            Usage.of(tx, stored.partition().id()).charge(tx).entries();
                    AllowanceRules.count(tx, stored.settings().quotas(), Quantity.ZERO.withEntries(entries));
                }
            }
        }
        if (mayHavePlaintext && version >= KnownVersions.RELEASE_0_6) {
            queuePlaintext(tx, stamp);
        }
        return reply;
    }

    private static void queuePlaintext(Transaction tx, Stamp stamp) {
        PlaintextRows.begin(tx, stamp);
        for (StoredPartition stored : tx.all(BucketRows.PARTITIONS, new byte[0])) {
            if (!stored.gone() && Usage.of(tx, stored.partition().id()).rows() > 0) {
                PlaintextRows.reopen(tx);
                PlaintextRows.queue(tx, stamp, stored.bucket(), "");
            }
        }
    }

    private static void takeSettings(
            Transaction tx, Stamp stamp, byte[] row, StoredPartition stored, PartitionSettings settings) {
        if (settings.revision() > stored.settings().revision()) {
            Quantity used = Usage.of(tx, stored.partition().id()).charge(tx);
            AllowanceRules.count(tx, stored.settings().quotas(), Quantity.ZERO.minus(used));
            AllowanceRules.count(tx, settings.quotas(), used);
            StoredPartition changed = stored.withSettings(settings);
            tx.put(BucketRows.PARTITIONS, row, changed);
            Histories.follow(tx, stamp, stored.settings().window(), changed);
            long undeleted = settings.window().undeletedMillis();
            if (undeleted > stored.settings().window().undeletedMillis()) {
                reopen(tx, stamp, changed, undeleted, settings.revision() + 1);
            }
        }
    }

    public static Reply close(Transaction tx, Stamp stamp, ClosePartition c) throws RefusedException {
        byte[] row = Keys.partition(c.partition());
        StoredPartition stored = tx.get(BucketRows.PARTITIONS, row);
        if (stored == null) {
            return Reply.DONE;
        }
        if (!stored.bucket().equals(c.bucket())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the partition is another bucket's");
        }
        if (stored.gone()) {
            throw new RefusedException(Refusal.WRONG_PARTITION);
        }
        // A late command of a deletion that was undone may have no fence.
        boolean needsFence = !stored.closed() && stored.settings().window().undeletedMillis() != 0;
        if ((c.fence() != 0 || needsFence) && c.fence() < stored.deletionFence()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the deletion was given up");
        }
        Usage usage = tx.get(BucketRows.COUNTERS, row);
        if (usage != null && usage.versions() + usage.deleteMarkers() > 0) {
            throw new RefusedException(Refusal.BUCKET_NOT_EMPTY);
        }
        if (!stored.closed()) {
            close(tx, stamp, stored.fenced(c.fence()));
        } else if (c.fence() > stored.deletionFence()) {
            tx.put(BucketRows.PARTITIONS, row, stored.fenced(c.fence()));
        }
        return Reply.DONE;
    }

    /** Whatever is in it. Its uploads are aborted. */
    public static void close(Transaction tx, Stamp stamp, StoredPartition stored) {
        byte[] row = Keys.partition(stored.partition().id());
        Usage usage = tx.get(BucketRows.COUNTERS, row);
        if (usage != null && usage.uploads() > 0) {
            PartitionScope.ofClosed(tx, stamp, stored).count(Usage::withoutUploads);
            ReclaimQueue.add(
                    tx, new ReleaseTask.PartitionUploads(stored.partition().id()), stamp.nowMillis());
        }
        if (StoredCut.of(tx, stored.partition().id()) != null) {
            StoredCut.delete(tx);
        }
        tx.put(BucketRows.PARTITIONS, row, stored.closedAt(stamp.tick()));
        if (stored.logged()) {
            BucketLog.setClosed(tx, stamp, stored.bucket(), true);
        }
    }

    static Reply reopen(Transaction tx, Stamp stamp, ReopenPartition c) throws RefusedException {
        StoredPartition stored = Partitions.find(tx, new PartitionRef(c.bucket(), c.partition(), 0));
        if (c.fence() != 0 && c.fence() <= stored.deletionFence()) {
            return Reply.DONE;
        }
        reopen(tx, stamp, stored, c.endedPurge(), c.fence());
        return Reply.DONE;
    }

    private static void reopen(Transaction tx, Stamp stamp, StoredPartition stored, long endedPurge, long fence) {
        tx.put(
                BucketRows.PARTITIONS,
                Keys.partition(stored.partition().id()),
                stored.reopened(endedPurge).fenced(fence));
        if (stored.logged()) {
            BucketLog.setClosed(tx, stamp, stored.bucket(), false);
        }
    }
}
