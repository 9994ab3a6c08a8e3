package io.coffer.metaserver.state.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.usage.WindowSample;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.content.LockQueue;
import io.coffer.metaserver.state.content.MoveQueue;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.state.content.ReleaseTask;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RecoveryMessages;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the row that describes a bucket's history in a group. See {@code docs/internals/formats/recovery-window.md}.
 *
 * <p>Invariant: the row exists while the window is on or any history is left, and one release task has its generation.
 */
public final class Histories {
    public static final Table<RecoveryMessages.HistoryRow> ROWS =
            Table.ofMessages(Family.RECLAIM, RecoveryMessages.HistoryRow.parser(), row -> row, row -> row);

    private static final byte PART = 0x40;

    private Histories() {}

    public static byte[] row(BucketId bucket) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(PART)
                .putLong(bucket.value())
                .array();
    }

    public static RecoveryMessages.@Nullable HistoryRow find(Reader reader, BucketId bucket) {
        return reader.get(ROWS, row(bucket));
    }

    /** Follows a change of a partition's window. */
    public static void follow(Transaction tx, Stamp stamp, RecoveryWindow before, StoredPartition partition) {
        RecoveryWindow now = partition.settings().window();
        if (now.equals(before)) {
            return;
        }
        RecoveryMessages.HistoryRow found = find(tx, partition.bucket());
        RecoveryMessages.HistoryRow.Builder history =
                found == null ? RecoveryMessages.HistoryRow.newBuilder() : found.toBuilder();
        if (!before.isOn() || !now.isOn()) {
            history.setEarliestMicros(stamp.nowMicros());
        }
        if (now.purgedMicros() > before.purgedMicros()) {
            // This group's clock may be behind, and its later removals must stay.
            history.setEarliestMicros(
                    Math.max(history.getEarliestMicros(), Math.min(now.purgedMicros(), stamp.nowMicros())));
        }
        if (!before.isOn() && now.isOn() && MoveQueue.hasClasses(tx, partition.bucket())) {
            LockQueue.add(tx, stamp, partition.bucket(), "");
        }
        if (now.rollback() != before.rollback() && now.rollback() != 0) {
            history.setRollbackMicros(stamp.nowMicros());
        }
        schedule(
                tx,
                stamp,
                partition.bucket(),
                history.setPartition(partition.partition().id().value()),
                0);
    }

    /** Stores the row, and replaces its release task by one that is due after a delay. */
    public static void schedule(
            Transaction tx,
            Stamp stamp,
            BucketId bucket,
            RecoveryMessages.HistoryRow.Builder history,
            long delayMillis) {
        long generation = stamp.tick();
        tx.put(ROWS, row(bucket), history.setGeneration(generation).build());
        ReclaimQueue.add(tx, new ReleaseTask.History(bucket, generation), stamp.nowMillis() + delayMillis);
    }

    /** The earliest moment that a partition can show; {@link Long#MAX_VALUE} without a window. */
    public static long earliestMicros(Reader reader, StoredPartition partition) {
        RecoveryMessages.HistoryRow history =
                partition.settings().window().isOn() ? find(reader, partition.bucket()) : null;
        return history == null ? Long.MAX_VALUE : history.getEarliestMicros();
    }

    /** OUTSIDE_WINDOW unless the history is complete from a moment on. */
    public static void requireMoment(Reader reader, StoredPartition partition, long momentMicros)
            throws RefusedException {
        if (momentMicros < earliestMicros(reader, partition) || momentMicros == Long.MAX_VALUE) {
            throw new RefusedException(Refusal.OUTSIDE_WINDOW);
        }
    }

    /** Records the minute of a loss, by which the alarm finds the buckets to examine. */
    public static void noteLoss(Transaction tx, BucketId bucket, long minute) {
        RecoveryMessages.HistoryRow history = find(tx, bucket);
        if (history != null) {
            tx.put(ROWS, row(bucket), history.toBuilder().setLossMinute(minute).build());
        }
    }

    /** A lost version moves from the current to the noncurrent ones, or from either to the kept ones. Those therefore weigh twice. */
    public static WindowSample sample(Reader reader, BucketId bucket, Usage usage) {
        RecoveryMessages.HistoryRow history = find(reader, bucket);
        return new WindowSample(
                bucket,
                usage.objects(),
                usage.versionBytes(),
                history == null ? 0 : history.getLossMinute(),
                2 * usage.keptVersions() + usage.noncurrent());
    }
}
