package io.coffer.dataserver.chunk;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.dataserver.disk.LocalDisk;
import io.coffer.dataserver.format.ChunkEntry;
import io.coffer.dataserver.format.ChunkKey;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records one disk's unreadable and corrupt chunks in the index, and reports them for repair. Such a chunk stays in place and is
 * still read on request, because the error may be transient. Thread-safe.
 */
final class DamagedChunks {
    private static final Logger LOG = LoggerFactory.getLogger(DamagedChunks.class);

    /** The message for a chunk whose bytes differ from those written. */
    static final String DOES_NOT_VERIFY = "doesn't verify";

    private final LocalDisk disk;
    private final IndexWriter indexWriter;
    private final HotChunks hot;
    private final ChunkCounters counters;
    private final Function<ChunkKey, ChunkAddress> addresses;
    private final CorruptionListener listener;

    /** Reports that the listener had no room for. */
    private final AtomicInteger dropped = new AtomicInteger();

    private volatile boolean searchWanted = true;
    private volatile boolean searching;

    /** @param addresses under which chunks are repaired */
    DamagedChunks(
            LocalDisk disk,
            IndexWriter indexWriter,
            HotChunks hot,
            ChunkCounters counters,
            Function<ChunkKey, ChunkAddress> addresses,
            CorruptionListener listener) {
        this.disk = disk;
        this.indexWriter = indexWriter;
        this.hot = hot;
        this.counters = counters;
        this.addresses = addresses;
        this.listener = listener;
    }

    /** The chunk's bytes aren't those that were written. */
    void report(ChunkKey key, ChunkEntry entry, String what) {
        counters.corruptions.increment();
        if (entry.state() != ChunkEntry.State.CORRUPT) {
            LOG.error("disk {}: {} at {} {}", disk.directory().path(), key, entry.place(), what);
            mark(key, entry, ChunkEntry.State.CORRUPT);
        }
        notifyListener(() -> listener.damaged(addresses.apply(key), what));
    }

    /** Tells the listener again of a damaged chunk. It has dropped the chunk if the disk was not a member of the volume at the time. */
    void remind(ChunkKey key) {
        notifyListener(() -> listener.damaged(addresses.apply(key), "was found damaged earlier"));
    }

    private void notifyListener(Runnable report) {
        boolean full = listener.isFull();
        if (!full) {
            report.run();
        }
        if (full || listener.isFull()) {
            dropped.incrementAndGet();
        }
    }

    /** About how many chunks wait for room in the listener. */
    int dropped() {
        return dropped.get();
    }

    /** The index has chunks of which the listener may not know. */
    void askForSearch() {
        searchWanted = true;
    }

    /** Whether the index may have damaged chunks that are counted nowhere. */
    boolean isUncounted() {
        return searchWanted || searching;
    }

    boolean isSearchDue() {
        return (searchWanted || dropped() > 0) && !listener.isFull();
    }

    /**
     * Reads the whole index and tells the listener of the damaged chunks. In lost segments, it reports only chunks
     * without redundancy: the others are found by comparing their member, which is behind.
     */
    void search(ChunkListing listing, Predicate<ChunkEntry> isLost) throws ChunkException {
        searching = true;
        searchWanted = false;
        int droppedBefore = dropped();
        try {
            listing.all((key, entry) -> {
                if (entry.state() == ChunkEntry.State.CORRUPT) {
                    report(key, entry, "was found damaged earlier");
                } else if (entry.scheme().width() == 1 && isLost.test(entry)) {
                    notifyListener(() -> listener.missing(addresses.apply(key)));
                }
            });
        } catch (ChunkException e) {
            askForSearch();
            throw e;
        } finally {
            searching = false;
        }
        dropped.addAndGet(-droppedBefore);
    }

    /** An I/O error kept the chunk from being read; says what that means for the caller. */
    ChunkException unreadable(ChunkKey key, ChunkEntry entry, IOException e) {
        // Repair reads a single copy again and again. A place that is known to be bad says nothing new about the disk.
        ChunkException failure = entry.state() == ChunkEntry.State.CORRUPT
                ? new ChunkException(ChunkError.DISK_FAILED, key + " can't be read: " + e.getMessage(), e)
                : disk.health().readFailed(entry.place().segment(), e);
        report(key, entry, "can't be read: " + e.getMessage());
        return failure;
    }

    /** The chunk was read and verifies, whatever was found before. */
    void sound(ChunkKey key, ChunkEntry entry) {
        if (entry.state() == ChunkEntry.State.CORRUPT) {
            LOG.info("disk {}: {} at {} can be read again", disk.directory().path(), key, entry.place());
            mark(key, entry, ChunkEntry.State.LIVE);
        }
    }

    private void mark(ChunkKey key, ChunkEntry entry, ChunkEntry.State state) {
        // A crash must not forget damage. On a full disk, a flush would hold up the deletions that make room.
        boolean flush = state == ChunkEntry.State.CORRUPT && !disk.health().isFull();
        indexWriter.submit(new IndexChange.Verified(key, entry.place(), state, flush));
        hot.remove(key);
    }
}
