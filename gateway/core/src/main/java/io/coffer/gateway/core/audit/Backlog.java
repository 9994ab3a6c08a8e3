package io.coffer.gateway.core.audit;

import io.coffer.common.unit.HeapPool;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The records of one series that wait for one destination, and the number of those that it will never get. Not thread-safe. */
final class Backlog {
    /** The most bytes in one call to a destination. Web servers commonly accept 1 MiB. */
    private static final int MAX_BATCH_BYTES = 256 << 10;

    /** While records are being dropped, a notice of that is written at most this often. */
    private static final long NOTICE_NANOS = Duration.ofSeconds(10).toNanos();

    private final Series series;
    private final long maxBytes;
    private final HeapPool pool;
    private final Deque<byte[]> lines = new ArrayDeque<>();

    /** The owner of each line, in the same order. */
    private final Deque<String> owners = new ArrayDeque<>();

    private final Map<String, Long> bytesByOwner = new HashMap<>();
    private final Map<DropReason, Long> dropped = new EnumMap<>(DropReason.class);
    private final Map<DropReason, Long> untold = new EnumMap<>(DropReason.class);
    private long bytes;
    private long nextNoticeNanos;
    private boolean isInPool = true;

    Backlog(Series series, long maxBytes, HeapPool pool, long nowNanos) {
        this.pool = pool;
        this.series = series;
        this.maxBytes = maxBytes;
        this.nextNoticeNanos = nowNanos;
    }

    /** The oldest records, which stay in the backlog until they are settled, and the drops that are to be told with them. */
    record Batch(Series series, List<byte[]> lines, Map<DropReason, Long> drops) {}

    /** An owner may take half of the room that the others leave, so that none can fill the backlog. */
    boolean hasRoom(String owner, List<byte[]> texts) {
        long own = bytesByOwner.getOrDefault(owner, 0L);
        long more = texts.stream().mapToLong(text -> text.length).sum();
        return own + more <= (maxBytes - (bytes - own)) / 2 && more <= pool.left(HeapPool.Use.AUDIT);
    }

    /** Adds the records of one request, or drops all of them and returns false. */
    boolean add(String owner, List<byte[]> texts) {
        if (!hasRoom(owner, texts)) {
            drop(DropReason.QUEUE, texts.size());
            return false;
        }
        for (byte[] text : texts) {
            lines.add(text);
            owners.add(owner);
            count(owner, text.length);
        }
        return true;
    }

    private void count(String owner, long change) {
        bytes += change;
        pool.add(isInPool ? change : 0);
        bytesByOwner.merge(owner, change, Long::sum);
        bytesByOwner.remove(owner, 0L);
    }

    /** Gives the memory back when the destination has ended. */
    void leavePool() {
        pool.add(isInPool ? -bytes : 0);
        isInPool = false;
    }

    void drop(DropReason reason, long count) {
        dropped.merge(reason, count, Long::sum);
        untold.merge(reason, count, Long::sum);
    }

    /**
     * The next batch to deliver; empty if there is none. With {@code last}, drops are reported without waiting for
     * their interval.
     */
    Optional<Batch> next(long nowNanos, boolean last, int maxLines) {
        List<byte[]> first = new ArrayList<>();
        int size = 0;
        for (byte[] line : lines) {
            size += line.length;
            if (size > MAX_BATCH_BYTES || first.size() == maxLines) {
                break;
            }
            first.add(line);
        }
        Map<DropReason, Long> drops = last || nowNanos - nextNoticeNanos >= 0 ? Map.copyOf(untold) : Map.of();
        return first.isEmpty() && drops.isEmpty() ? Optional.empty() : Optional.of(new Batch(series, first, drops));
    }

    /** Removes a batch that the destination has accepted or rejected. A notice that it rejected is not repeated. */
    void settle(Batch batch, boolean accepted, long nowNanos) {
        batch.lines().forEach(_ -> count(owners.remove(), -lines.remove().length));
        if (!batch.drops().isEmpty()) {
            nextNoticeNanos = nowNanos + NOTICE_NANOS;
            batch.drops().forEach((reason, told) -> untold.merge(reason, -told, Long::sum));
            untold.values().removeIf(count -> count == 0);
        }
        if (!accepted && !batch.lines().isEmpty()) {
            drop(DropReason.REJECTED, batch.lines().size());
        }
    }

    /** Gives each waiting record with its owner, the oldest first. */
    void forEach(BiConsumer<String, byte[]> action) {
        Iterator<String> owner = owners.iterator();
        lines.forEach(line -> action.accept(owner.next(), line));
    }

    List<byte[]> waiting() {
        return List.copyOf(lines);
    }

    int size() {
        return lines.size();
    }

    /** Whether a notice of dropped records is still to be written. */
    boolean owesNotice() {
        return !untold.isEmpty();
    }

    long dropped(DropReason reason) {
        return dropped.getOrDefault(reason, 0L);
    }
}
