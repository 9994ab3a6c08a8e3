package io.coffer.metaserver.state.recovery;

import io.coffer.common.metadata.LockTime;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.metaserver.state.InvariantViolation;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.content.ReleaseTask;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.object.SharingVersions;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RecoveryMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Releases the history that has left a recovery window, oldest first. Only the lock clock or a purge decides, and a shortage of space has no say. */
public final class HistoryExpiry {
    private static final long SHORTEST_WAIT_MILLIS = Duration.ofSeconds(1).toMillis();
    private static final long LONGEST_WAIT_MILLIS = Duration.ofDays(1).toMillis();

    private final PartitionScope scope;
    private final Transaction tx;
    private final RecoveryWindow window;
    private final RecoveryMessages.HistoryRow.Builder history;
    private int left;

    private HistoryExpiry(PartitionScope scope, RecoveryMessages.HistoryRow history, int budget) {
        this.scope = scope;
        this.tx = scope.tx();
        this.window = scope.partition().settings().window();
        this.history = history.toBuilder();
        this.left = budget;
    }

    /** Does a part of the task, queues the next one, and returns the cost. */
    public static int run(Transaction tx, Stamp stamp, ReleaseTask.History task, int budget) {
        RecoveryMessages.HistoryRow history = Histories.find(tx, task.bucket());
        if (history == null || history.getGeneration() != task.generation()) {
            return 1;
        }
        StoredPartition partition = tx.get(BucketRows.PARTITIONS, Keys.number(history.getPartition()));
        if (partition == null) {
            throw new InvariantViolation("partition " + history.getPartition() + " is missing");
        }
        HistoryExpiry expiry = new HistoryExpiry(PartitionScope.ofClosed(tx, stamp, partition), history, budget);
        long waitMillis = Math.clamp(expiry.expireJournal(), SHORTEST_WAIT_MILLIS, LONGEST_WAIT_MILLIS);
        expiry.expireActivity();
        if (expiry.left > 0 && !expiry.window.isOn()) {
            tx.delete(Histories.ROWS, Histories.row(task.bucket()));
        } else {
            Histories.schedule(tx, stamp, task.bucket(), expiry.history, expiry.left > 0 ? waitMillis : 0);
        }
        return Math.max(1, budget - expiry.left);
    }

    /** Returns the time until the next entry is due. */
    private long expireJournal() {
        Map<Long, RecoveryMessages.JournalRow> due = new LinkedHashMap<>();
        long waitMillis = window.lengthMillis();
        try (Rows<RecoveryMessages.JournalRow> rows = tx.scan(
                HistoryRows.JOURNAL,
                HistoryRows.journal(scope.bucket(), history.getExpiredTick() + 1),
                HistoryRows.journal(scope.bucket(), Long.MAX_VALUE))) {
            for (; rows.valid() && left > 0; rows.next(), left--) {
                RecoveryMessages.JournalRow entry = rows.value();
                if (remainingMillis(entry) > 0) {
                    waitMillis = remainingMillis(entry);
                    break;
                }
                due.put(HistoryRows.microsOf(rows.key()), entry);
            }
        }
        due.forEach(this::expire);
        return waitMillis;
    }

    private long remainingMillis(RecoveryMessages.JournalRow entry) {
        if (!window.isOn() || entry.getMicros() <= history.getEarliestMicros()) {
            return 0;
        }
        if (window.pinnedMicros() != 0 && entry.getMicros() > window.pinnedMicros()) {
            return Long.MAX_VALUE;
        }
        return entry.getLockMillis()
                + LockTime.atMostIn(window.lengthMillis())
                - scope.stamp().lockMillis();
    }

    private void expire(long tick, RecoveryMessages.JournalRow entry) {
        tx.delete(HistoryRows.JOURNAL, HistoryRows.journal(scope.bucket(), tick));
        history.setExpiredTick(tick).setEarliestMicros(Math.max(history.getEarliestMicros(), entry.getMicros()));
        // After a split, the other rows of such a key are leftovers.
        if (scope.partition().gone() || !scope.partition().contains(entry.getKey())) {
            return;
        }
        byte[] key = Keys.utf8(entry.getKey());
        tx.delete(HistoryRows.TENURES, HistoryRows.tenure(scope.bucket(), key, entry.getMicros()));
        if (entry.getKept() != 0) {
            byte[] row = HistoryRows.kept(scope.bucket(), key, entry.getKept(), entry.getMicros());
            StoredVersion kept = tx.get(HistoryRows.KEPT, row);
            if (kept == null) {
                throw new InvariantViolation("kept version " + entry.getKept() + " is missing");
            }
            tx.delete(HistoryRows.KEPT, row);
            scope.count(entry.getKey(), usage -> usage.plusKept(-1, -kept.countedBytes()));
            new SharingVersions(scope).leave(kept);
            ContentRules.retire(scope, entry.getKey(), kept);
        }
    }

    private void expireActivity() {
        long endMillis =
                scope.stamp().lockMillis() - Math.max(window.lengthMillis(), BucketActivity.LEAST_KEPT.toMillis());
        long endMinute =
                window.isOn() ? Math.max(0, Duration.ofMillis(endMillis).toMinutes()) : Long.MAX_VALUE;
        List<byte[]> due = new ArrayList<>();
        try (Rows<BucketActivity> rows = tx.scan(
                HistoryRows.ACTIVITY,
                HistoryRows.activity(scope.bucket(), 0, ""),
                HistoryRows.activity(scope.bucket(), endMinute, ""))) {
            for (; rows.valid() && left > 0; rows.next(), left--) {
                due.add(rows.key());
            }
        }
        due.forEach(row -> tx.delete(HistoryRows.ACTIVITY, row));
    }
}
