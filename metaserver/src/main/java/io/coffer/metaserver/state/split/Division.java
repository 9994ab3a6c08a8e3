package io.coffer.metaserver.state.split;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.ForkHistory;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.StoredCut;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.change.BucketLog;
import io.coffer.metaserver.state.content.QueueClock;
import io.coffer.metaserver.state.content.Relatives;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.quota.AllowanceRules;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RecoveryMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Leaves one side of a fork with its partitions, counters, allowances and change logs. The rows of the other side's keys become {@link Leftovers}. */
final class Division {
    private final Transaction tx;
    private final Stamp stamp;
    private final Fork fork;
    private final GroupId self;
    private final boolean isChild;
    private long rowsKept;

    Division(Transaction tx, Stamp stamp, Fork fork, GroupId self) {
        this.tx = tx;
        this.stamp = stamp;
        this.fork = fork;
        this.self = self;
        this.isChild = self.equals(fork.child());
    }

    void run() {
        if (isChild) {
            // The room stays with the parent, to which the ledgers have granted it.
            AllowanceRules.clear(tx);
        }
        Set<BucketId> divided = Set.copyOf(fork.buckets());
        for (StoredPartition stored : tx.all(BucketRows.PARTITIONS, new byte[0])) {
            Usage usage = Usage.of(tx, stored.partition().id());
            if (!stored.gone() && (isChild || divided.contains(stored.bucket()))) {
                divide(
                        stored,
                        usage,
                        divided.contains(stored.bucket())
                                ? fork.divide(stored.partition())
                                : List.of(stored.partition()));
            } else {
                rowsKept += usage.rows();
            }
        }
        StoredCut.delete(tx);
        List<ForkHistory.Relative> relatives =
                new ArrayList<>(isChild ? List.of() : Relatives.read(tx).relatives());
        relatives.add(new ForkHistory.Relative(isChild ? fork.parent() : fork.child(), Relatives.newestMillis(tx)));
        Relatives.store(tx, new ForkHistory(relatives, rowsKept));
    }

    private void divide(StoredPartition stored, Usage usage, List<Partition> successors) {
        byte[] row = Keys.partition(stored.partition().id());
        tx.put(BucketRows.PARTITIONS, row, stored.asGone());
        tx.delete(BucketRows.COUNTERS, row);
        if (!isChild) {
            AllowanceRules.count(tx, stored.settings().quotas(), Quantity.ZERO.minus(usage.charge(tx)));
        }
        boolean whole = successors.size() == 1;
        for (Partition successor : successors) {
            if (successor.group().equals(self)) {
                keep(stored.continuedAs(successor), whole ? usage : half(usage));
                keepHistory(stored.bucket(), successor, isChild && !whole);
            } else {
                Leftovers.add(tx, stored.bucket(), successor, whole);
                if (whole && stored.logged()) {
                    BucketLog.end(tx, stamp, stored.bucket());
                }
            }
        }
    }

    /** @param leavesActivity whether the other side goes on to report the activity from before the fork */
    private void keepHistory(BucketId bucket, Partition successor, boolean leavesActivity) {
        RecoveryMessages.HistoryRow history = Histories.find(tx, bucket);
        if (history == null) {
            return;
        }
        RecoveryMessages.HistoryRow.Builder kept =
                history.toBuilder().setPartition(successor.id().value());
        if (leavesActivity) {
            kept.setFirstMinute(BucketActivity.minuteOf(QueueClock.timeOfDay(tx, stamp.nowMicros())));
            tx.keys(HistoryRows.ACTIVITY, HistoryRows.activity(bucket, kept.getFirstMinute(), ""))
                    .forEach(row -> tx.delete(HistoryRows.ACTIVITY, row));
        }
        tx.put(Histories.ROWS, Histories.row(bucket), kept.build());
    }

    private Usage half(Usage whole) {
        Usage lower = Objects.requireNonNull(StoredCut.read(tx)).counted();
        return isChild ? whole.plus(lower, -1) : lower;
    }

    private void keep(StoredPartition kept, Usage usage) {
        byte[] row = Keys.partition(kept.partition().id());
        tx.put(BucketRows.PARTITIONS, row, kept);
        tx.put(BucketRows.COUNTERS, row, usage);
        rowsKept += usage.rows();
        AllowanceRules.count(tx, kept.settings().quotas(), usage.charge(tx));
        if (kept.logged()) {
            BucketLog.narrow(tx, stamp, kept.bucket(), kept.partition());
            if (isChild) {
                BucketLog.inherit(tx, stamp, kept.bucket());
            }
        }
    }
}
