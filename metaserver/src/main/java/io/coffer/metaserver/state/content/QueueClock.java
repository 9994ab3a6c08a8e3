package io.coffer.metaserver.state.content;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.util.OptionalLong;

/**
 * The clock of a group's reclaim queue: the group's time plus a lead. The group's time never goes back, so it stands still after a host's clock that
 * was ahead has been corrected. The lead grows by the time that passes meanwhile, so that grace periods still end. Locks do not use this clock.
 *
 * <p>Within a term, passing time is measured by the leader's monotonic clock. Between terms, which includes restarts, only the time of day is known.
 */
public final class QueueClock {
    private static final long MICROS_PER_MILLI = 1000;

    /** The group's time counts as standing still when it is this far ahead of the leader's clock. Hosts of a cluster differ by less. */
    private static final long STALLED_MICROS = 60_000_000;

    /** The group's time advances by less from one batch to the next while it stands still: a microsecond for each tick. */
    private static final long TICKS_MICROS = 1_000_000;

    private QueueClock() {}

    /** The queue's time at a time of the group. Both are in milliseconds since 1970. */
    public static long at(Reader reader, long groupMillis) {
        return groupMillis + number(reader, ReclaimRows.QUEUE_LEAD) / MICROS_PER_MILLI;
    }

    /** The queue's time at the group's last command. */
    public static long now(Reader reader) {
        return at(reader, number(reader, Tables.CLOCK) / MICROS_PER_MILLI);
    }

    /**
     * Counts the time since the last batch, before the commands of the next one. It reads no row while the group's time follows the clock.
     *
     * @param groupMicros the group's time before the batch
     * @param stampMicros the batch's time of day
     * @param watchedMicros the time that the leader measured since the last batch; empty if that was in another term
     */
    public static void advance(Transaction tx, long groupMicros, long stampMicros, OptionalLong watchedMicros) {
        if (groupMicros - stampMicros < STALLED_MICROS
                || !ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_3)) {
            return;
        }
        long ticked = groupMicros - number(tx, ReclaimRows.STALLED_CLOCK);
        long passed = watchedMicros.orElse(stampMicros - number(tx, ReclaimRows.STALLED_STAMP));
        if (ticked < TICKS_MICROS && passed > ticked) {
            tx.put(Tables.NUMBERS, ReclaimRows.QUEUE_LEAD, number(tx, ReclaimRows.QUEUE_LEAD) + passed - ticked);
        }
        tx.put(Tables.NUMBERS, ReclaimRows.STALLED_CLOCK, groupMicros);
        tx.put(Tables.NUMBERS, ReclaimRows.STALLED_STAMP, stampMicros);
    }

    /** The leader's time of day at a command, which is earlier than the group's time while that stands still. Both are in microseconds. */
    public static long timeOfDay(Reader reader, long groupMicros) {
        return groupMicros - number(reader, ReclaimRows.STALLED_CLOCK) < TICKS_MICROS
                ? number(reader, ReclaimRows.STALLED_STAMP)
                : groupMicros;
    }

    private static long number(Reader reader, byte[] row) {
        Long number = reader.get(Tables.NUMBERS, row);
        return number == null ? 0 : number;
    }
}
