package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.time.Ticker;
import io.coffer.dataserver.chunk.CorruptionListener;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The local chunks that have to be repaired from other members of their volumes, without duplicates. A failed repair is retried with
 * exponential backoff. Thread-safe.
 *
 * <p>The queue is bounded: a disk reports its damaged chunks again when there is room, and a read or the cross-check finds missing chunks
 * again.
 */
public final class RepairQueue implements CorruptionListener {
    private static final Logger LOG = LoggerFactory.getLogger(RepairQueue.class);

    /** An entry takes a few hundred bytes. */
    static final int CAPACITY = 10_000;

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
    private static final int MAX_DOUBLINGS = 7;

    private final Ticker ticker;
    private final Signal filled = new Signal();

    /** Guarded by this, as are the next two. */
    private final Map<Key, Entry> entries = new HashMap<>();

    /** The entries that are not being repaired now. */
    private final TreeSet<Entry> waiting =
            new TreeSet<>(Comparator.comparingLong(Entry::dueNanos).thenComparingLong(Entry::number));

    private long lastNumber;

    /** Identifies a chunk regardless of its volume's epoch. */
    private record Key(DiskId disk, VolumeId volume, ExtentId extent, int index) {
        static Key of(ChunkAddress chunk) {
            return new Key(chunk.disk(), chunk.volume(), chunk.extent(), chunk.index());
        }
    }

    /**
     * A chunk to be repaired.
     *
     * @param damaged true if the local chunk is damaged, false if it is missing
     * @param attempts the number of failed attempts
     * @param dueNanos the time of the next attempt, measured from the creation of the queue
     */
    record Entry(ChunkAddress chunk, boolean damaged, int attempts, long dueNanos, long number) {}

    private final long startNanos;

    public RepairQueue(Ticker ticker) {
        this.ticker = ticker;
        this.startNanos = ticker.nanos();
    }

    private long now() {
        return ticker.nanos() - startNanos;
    }

    @Override
    public void damaged(ChunkAddress chunk, String what) {
        LOG.warn("chunk {} of extent {} on disk {}: {}", chunk.index(), chunk.extent(), chunk.disk(), what);
        add(chunk, true);
    }

    @Override
    public void missing(ChunkAddress chunk) {
        add(chunk, false);
    }

    @Override
    public synchronized boolean isFull() {
        return entries.size() >= CAPACITY;
    }

    /** Queues a chunk, and returns false if there is no room for it. */
    synchronized boolean add(ChunkAddress chunk, boolean damaged) {
        Key key = Key.of(chunk);
        Entry known = entries.get(key);
        if (known != null && (known.damaged() || !damaged)) {
            return true;
        }
        if (known == null && isFull()) {
            return false;
        }
        Entry entry = new Entry(chunk, damaged, 0, now(), ++lastNumber);
        // An entry that is being repaired is queued again when that attempt ends.
        boolean underWay = known != null && !waiting.remove(known);
        entries.put(key, entry);
        if (!underWay) {
            waiting.add(entry);
        }
        if (entries.size() == 1) {
            filled.raise();
        }
        return true;
    }

    /** Is raised when the empty queue gets an entry. */
    public Signal filled() {
        return filled;
    }

    /** Returns the next chunk that is due, without removing it. */
    synchronized Optional<ChunkAddress> peek() {
        return waiting.isEmpty() || waiting.first().dueNanos() > now()
                ? Optional.empty()
                : Optional.of(waiting.first().chunk());
    }

    /** Takes the next entry that is due. The caller must pass it to {@link #done} or {@link #retry}. */
    synchronized Optional<Entry> take() {
        return peek().isEmpty() ? Optional.empty() : Optional.ofNullable(waiting.pollFirst());
    }

    synchronized void done(Entry entry) {
        if (!entries.remove(Key.of(entry.chunk()), entry)) {
            again(entry);
        }
    }

    /** Schedules another attempt after a failure. */
    synchronized void retry(Entry entry) {
        long pause = FIRST_PAUSE.toNanos() << Math.min(entry.attempts(), MAX_DOUBLINGS);
        Entry later = new Entry(entry.chunk(), entry.damaged(), entry.attempts() + 1, now() + pause, entry.number());
        if (entries.replace(Key.of(entry.chunk()), entry, later)) {
            waiting.add(later);
        } else {
            again(entry);
        }
    }

    /** Queues a report that arrived while the chunk was being repaired. */
    private void again(Entry entry) {
        Entry reported = entries.get(Key.of(entry.chunk()));
        if (reported != null) {
            waiting.add(reported);
        }
    }

    @Override
    public synchronized Optional<List<ChunkAddress>> missingOn(DiskId disk) {
        return Optional.of(entries.values().stream()
                .filter(entry -> !entry.damaged() && entry.chunk().disk().equals(disk))
                .map(Entry::chunk)
                .toList());
    }

    @Override
    public synchronized int backlog() {
        return entries.size();
    }
}
