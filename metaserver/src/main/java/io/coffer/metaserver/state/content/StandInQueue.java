package io.coffer.metaserver.state.content;

import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.state.InvariantViolation;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stand-ins that wait to be coded: those that are referenced and not yet replaced.
 *
 * <p>RocksDB steps over every deleted row until it compacts them away. So the totals say where the first row is and how many there are, and an
 * empty queue is not scanned at all.
 */
public final class StandInQueue {
    private StandInQueue() {}

    /**
     * Queues the extent of a slice that is being committed, if it is a stand-in.
     *
     * @param self the group that takes its replacement; a write that began before a fork names an ancestor instead
     */
    public static void add(Transaction tx, ExtentSlice slice, GroupId self) {
        VolumeKind kind = slice.standsInFor();
        if (kind == null) {
            return;
        }
        ExtentId id = slice.extent();
        long length = slice.extentLength();
        tx.put(
                StandInRows.WAITING,
                StandInRows.waiting(id),
                new ExtentSlice(id, slice.volume(), self, length, 0, length).asStandInFor(kind));
        StandInTotals before = totals(tx);
        tx.put(
                StandInRows.TOTALS,
                StandInRows.TOTALS_ROW,
                before == null
                        ? new StandInTotals(1, length, id)
                        : new StandInTotals(
                                before.waiting() + 1,
                                before.bytes() + length,
                                id.compareTo(before.first()) < 0 ? id : before.first()));
    }

    /** Takes a stand-in that waits off the queue. */
    public static void remove(Transaction tx, ExtentId id) {
        ExtentSlice standIn = find(tx, id);
        StandInTotals before = totals(tx);
        if (standIn == null || before == null) {
            throw new InvariantViolation("stand-in " + id + " neither waits nor was replaced");
        }
        tx.delete(StandInRows.WAITING, StandInRows.waiting(id));
        if (before.waiting() == 1) {
            tx.delete(StandInRows.TOTALS, StandInRows.TOTALS_ROW);
            return;
        }
        ExtentId first = id.equals(before.first()) ? next(tx, id) : before.first();
        tx.put(
                StandInRows.TOTALS,
                StandInRows.TOTALS_ROW,
                new StandInTotals(before.waiting() - 1, before.bytes() - standIn.extentLength(), first));
    }

    private static ExtentId next(Reader reader, ExtentId id) {
        ExtentSlice next =
                reader.first(StandInRows.WAITING, Keys.after(StandInRows.waiting(id)), StandInRows.waitingEnd());
        if (next == null) {
            throw new InvariantViolation("stand-ins are counted and none waits behind " + id);
        }
        return next.extent();
    }

    /** The whole extent, or null if no such stand-in waits. */
    public static @Nullable ExtentSlice find(Reader reader, ExtentId id) {
        return reader.get(StandInRows.WAITING, StandInRows.waiting(id));
    }

    /** Null if none waits. */
    public static @Nullable StandInTotals totals(Reader reader) {
        return reader.get(StandInRows.TOTALS, StandInRows.TOTALS_ROW);
    }

    /** At most {@code limit} whole extents in the order of their ids, behind {@code after} unless that is null. */
    public static List<ExtentSlice> list(Reader reader, @Nullable ExtentId after, int limit) {
        StandInTotals totals = totals(reader);
        if (totals == null || limit == 0) {
            return List.of();
        }
        byte[] from = after == null || after.compareTo(totals.first()) < 0
                ? StandInRows.waiting(totals.first())
                : Keys.after(StandInRows.waiting(after));
        long wanted = Math.min(limit, totals.waiting());
        List<ExtentSlice> found = new ArrayList<>();
        try (Rows<ExtentSlice> rows = reader.scan(StandInRows.WAITING, from, StandInRows.waitingEnd())) {
            for (; rows.valid(); rows.next()) {
                found.add(rows.value());
                if (found.size() == wanted) {
                    break;
                }
            }
        }
        return List.copyOf(found);
    }
}
