package io.coffer.metaserver.state.content;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.reclaim.KeptReply;
import io.coffer.common.metadata.reclaim.QueueReply;
import io.coffer.common.metadata.reclaim.ReclaimBacklog;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Adds to the reclaim queue, and reads it from its heads. Rows leave it in the order in which they come due, and RocksDB steps over every row that
 * is gone until it compacts them away: a search from the very beginning would take longer with each.
 *
 * <p>Rules pass times of the group, which are converted to the {@link QueueClock} here. Queries pass times of that clock.
 *
 * <p>Invariants: nothing is due before its part's head. A row is due at the moment of its command or later, the queue's clock never
 * goes back, and a head never passes the moment of the command that moves it; so a head only rises.
 */
public final class ReclaimQueue {
    /** No map has this volume, so an extent that is queued in it is forgotten without a chunk being deleted. */
    private static final VolumeId NO_VOLUME = new VolumeId(Long.MAX_VALUE);

    private ReclaimQueue() {}

    /** Queues something whose bytes are to be given back. */
    public static void add(Transaction tx, ReleaseTask task, long dueMillis) {
        tx.put(ReclaimRows.DUE_RELEASES, ReclaimRows.dueRelease(QueueClock.at(tx, dueMillis), task), true);
    }

    /** Takes all references from an extent, and queues it to have its chunks deleted. */
    public static void add(Transaction tx, GroupId owner, ExtentId id, StoredExtent extent, long dueMillis) {
        long due = QueueClock.at(tx, dueMillis);
        VolumeId volume = StoredExtent.RESTORED_IN_PART.equals(extent.packedBy()) ? NO_VOLUME : extent.volume();
        tx.put(ContentRows.EXTENTS, ContentRows.extent(id), extent.withReferences(0, due));
        tx.put(
                ReclaimRows.DUE_EXTENTS,
                ReclaimRows.dueExtent(due, id),
                new ExtentSlice(id, volume, owner, extent.length(), 0, extent.length()));
    }

    /** Moves a queued extent to the postponed deletions of its volume. */
    public static void postpone(Transaction tx, ExtentId id, StoredExtent extent) {
        byte[] row = ReclaimRows.dueExtent(extent.dueMillis(), id);
        ExtentSlice slice = tx.get(ReclaimRows.DUE_EXTENTS, row);
        if (slice != null) {
            tx.delete(ReclaimRows.DUE_EXTENTS, row);
            tx.put(ReclaimRows.DUE_EXTENTS, ReclaimRows.postponed(extent.volume(), id), slice);
            countPostponed(tx, extent.volume(), 1);
        }
    }

    /** Removes a queued or postponed extent. */
    public static void remove(Transaction tx, ExtentId id, StoredExtent extent) {
        byte[] postponed = ReclaimRows.postponed(extent.volume(), id);
        if (tx.get(ReclaimRows.DUE_EXTENTS, postponed) == null) {
            tx.delete(ReclaimRows.DUE_EXTENTS, ReclaimRows.dueExtent(extent.dueMillis(), id));
        } else {
            tx.delete(ReclaimRows.DUE_EXTENTS, postponed);
            countPostponed(tx, extent.volume(), -1);
        }
    }

    private static void countPostponed(Transaction tx, VolumeId volume, int change) {
        count(tx, ReclaimRows.POSTPONED_COUNTS, ReclaimRows.postponedCount(volume), change);
    }

    /** Counts replaced copies when they are retired (1), and when they are released (-1). */
    public static void countReplaced(Transaction tx, Retired retired, int sign) {
        retired.replacedBytes()
                .forEach((volume, bytes) ->
                        count(tx, ReclaimRows.REPLACED_BYTES, ReclaimRows.replacedBytes(volume), sign * bytes));
    }

    private static void count(Transaction tx, Table<Long> counts, byte[] row, long change) {
        long count = Objects.requireNonNullElse(tx.get(counts, row), 0L) + change;
        if (count == 0) {
            tx.delete(counts, row);
        } else {
            tx.put(counts, row, count);
        }
    }

    private static Map<VolumeId, Long> replacedBytes(Reader reader) {
        Map<VolumeId, Long> bytes = new HashMap<>();
        try (Rows<Long> rows = reader.scanPrefix(ReclaimRows.REPLACED_BYTES, ReclaimRows.replacedBytes())) {
            for (; rows.valid(); rows.next()) {
                bytes.put(ReclaimRows.volume(rows.key()), rows.value());
            }
        }
        return bytes;
    }

    public static List<ExtentSlice> postponed(Reader reader, VolumeId volume, @Nullable ExtentId after, int limit) {
        byte[] prefix = ReclaimRows.postponed(volume);
        byte[] from = after == null ? prefix : Keys.after(ReclaimRows.postponed(volume, after));
        List<ExtentSlice> page = new ArrayList<>();
        try (Rows<ExtentSlice> rows = reader.scan(ReclaimRows.DUE_EXTENTS, from, Keys.successor(prefix))) {
            for (; rows.valid() && page.size() < limit; rows.next()) {
                page.add(rows.value());
            }
        }
        return page;
    }

    public static ReclaimBacklog backlog(Reader reader) {
        List<VolumeId> volumes = new ArrayList<>();
        long postponed = 0;
        try (Rows<Long> counts = reader.scanPrefix(ReclaimRows.POSTPONED_COUNTS, ReclaimRows.postponedCounts());
                Rows<ExtentSlice> extents = extents(reader, Long.MAX_VALUE);
                Rows<Boolean> releases = releases(reader, Long.MAX_VALUE)) {
            for (; counts.valid(); counts.next()) {
                VolumeId volume = ReclaimRows.volume(counts.key());
                // The deletions of a remote tier wait for a gateway, and not for a disk.
                if (!volume.isTier()) {
                    volumes.add(volume);
                    postponed += counts.value();
                }
            }
            return new ReclaimBacklog(firstDue(extents), firstDue(releases), volumes, postponed);
        }
    }

    private static long firstDue(Rows<?> rows) {
        return rows.valid() ? ReclaimRows.dueMillis(rows.key()) : Long.MAX_VALUE;
    }

    /** The rows of {@link ReclaimRows#DUE_RELEASES} that are due, oldest first. */
    public static List<byte[]> releases(Reader reader, long nowMillis, int limit) {
        List<byte[]> due = new ArrayList<>();
        try (Rows<Boolean> rows = releases(reader, QueueClock.at(reader, nowMillis))) {
            for (; rows.valid() && due.size() < limit; rows.next()) {
                due.add(rows.key());
            }
        }
        return due;
    }

    /** The extents that are due at a time of the queue's clock, oldest first. */
    public static List<ExtentSlice> extents(Reader reader, long fromMillis, long nowMillis, int limit) {
        List<ExtentSlice> due = new ArrayList<>();
        try (Rows<ExtentSlice> rows = extents(reader, nowMillis)) {
            if (fromMillis > head(reader, ReclaimRows.EXTENTS_HEAD)) {
                rows.seek(ReclaimRows.extentsDueFrom(fromMillis));
            }
            for (; rows.valid() && due.size() < limit; rows.next()) {
                due.add(rows.value());
            }
        }
        return due;
    }

    /** After {@code rowLimit} rows the search stops at the end of a millisecond. */
    public static KeptReply findKept(Reader reader, ReclaimQuery.FindKept q, int rowLimit) {
        long now = QueueClock.now(reader);
        long from = Math.max(Math.max(q.markMillis(), q.fromMillis()), head(reader, ReclaimRows.EXTENTS_HEAD));
        Map<VolumeId, Long> retired = q.onlyReplaced() ? replacedBytes(reader) : Map.of();
        if (from > now) {
            return new KeptReply(List.of(), from, true, retired);
        }
        Set<VolumeId> volumes = Set.copyOf(q.volumes());
        List<ExtentSlice> found = new ArrayList<>();
        long firstFound = Long.MAX_VALUE;
        long last = from;
        try (Rows<ExtentSlice> rows = reader.scan(
                ReclaimRows.DUE_EXTENTS, ReclaimRows.extentsDueFrom(from), ReclaimRows.extentsDueFrom(after(now)))) {
            for (int count = 0; rows.valid(); rows.next(), count++) {
                long due = ReclaimRows.dueMillis(rows.key());
                if (found.size() >= q.limit() || (count >= rowLimit && due > last)) {
                    return new KeptReply(found, Math.min(firstFound, due), false, retired);
                }
                ExtentSlice slice = rows.value();
                if (volumes.contains(slice.volume())
                        && (!q.onlyReplaced() || isReplaced(reader, slice, q.markMillis()))) {
                    found.add(slice);
                    firstFound = Math.min(firstFound, due);
                }
                last = due;
            }
        }
        return new KeptReply(found, Math.min(firstFound, now), true, retired);
    }

    private static boolean isReplaced(Reader reader, ExtentSlice queued, long markMillis) {
        StoredExtent extent = reader.get(ContentRows.EXTENTS, ContentRows.extent(queued.extent()));
        return extent != null && extent.isReplacedFor(markMillis);
    }

    /** Adds up the extents that came due since {@code fromMillis}. After {@code limit} rows it stops at the end of a millisecond. */
    public static QueueReply measure(Reader reader, long fromMillis, int limit) {
        long now = QueueClock.now(reader);
        long from = Math.max(fromMillis, head(reader, ReclaimRows.EXTENTS_HEAD));
        if (from >= now) {
            return new QueueReply(now, now, 0);
        }
        long bytes = 0;
        long last = from;
        try (Rows<ExtentSlice> rows = reader.scan(
                ReclaimRows.DUE_EXTENTS, ReclaimRows.extentsDueFrom(from), ReclaimRows.extentsDueFrom(now))) {
            for (int count = 0; rows.valid(); rows.next(), count++) {
                long due = ReclaimRows.dueMillis(rows.key());
                if (count >= limit && due > last) {
                    return new QueueReply(now, due, bytes);
                }
                bytes += rows.value().extentLength();
                last = due;
            }
        }
        return new QueueReply(now, now, bytes);
    }

    /** Moves the head to the first release, whose row is returned if it is due. */
    public static byte @Nullable [] moveReleases(Transaction tx, long nowMillis) {
        long now = QueueClock.at(tx, nowMillis);
        byte[] first;
        try (Rows<Boolean> rows = releases(tx, now)) {
            first = rows.valid() ? rows.key() : null;
        }
        move(tx, ReclaimRows.RELEASES_HEAD, first, now);
        return first;
    }

    /** Moves the head to the first extent. */
    public static void moveExtents(Transaction tx, long nowMillis) {
        long now = QueueClock.at(tx, nowMillis);
        byte[] first;
        try (Rows<ExtentSlice> rows = extents(tx, now)) {
            first = rows.valid() ? rows.key() : null;
        }
        move(tx, ReclaimRows.EXTENTS_HEAD, first, now);
    }

    private static void move(Transaction tx, byte[] headRow, byte @Nullable [] first, long nowMillis) {
        long head = first == null ? nowMillis : ReclaimRows.dueMillis(first);
        if (head > head(tx, headRow)) {
            tx.put(Tables.NUMBERS, headRow, head);
        }
    }

    private static Rows<Boolean> releases(Reader reader, long nowMillis) {
        return reader.scan(
                ReclaimRows.DUE_RELEASES,
                ReclaimRows.releasesDueFrom(head(reader, ReclaimRows.RELEASES_HEAD)),
                ReclaimRows.releasesDueFrom(after(nowMillis)));
    }

    private static Rows<ExtentSlice> extents(Reader reader, long nowMillis) {
        return reader.scan(
                ReclaimRows.DUE_EXTENTS,
                ReclaimRows.extentsDueFrom(head(reader, ReclaimRows.EXTENTS_HEAD)),
                ReclaimRows.extentsDueFrom(after(nowMillis)));
    }

    private static long head(Reader reader, byte[] headRow) {
        Long head = reader.get(Tables.NUMBERS, headRow);
        return head == null ? 0 : head;
    }

    private static long after(long nowMillis) {
        return Math.clamp(nowMillis, 0, Long.MAX_VALUE - 1) + 1;
    }
}
