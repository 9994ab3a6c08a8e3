package io.coffer.dataserver.chunk;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.LocatedChunk;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.io.BuffersExhaustedException;
import io.coffer.common.io.PendingCalls;
import io.coffer.dataserver.disk.DiskHealth;
import io.coffer.dataserver.format.ChunkEntry;
import io.coffer.dataserver.format.ChunkKey;
import io.coffer.dataserver.index.ChunkIndex;
import io.coffer.dataserver.index.IndexException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds and reads the chunks of one disk. Thread-safe.
 *
 * <p>A lookup tries {@code recent}, then the cache of hot chunks, then the index. Readers take no lock: they pin the segment and
 * verify the bytes. After a mismatch they look the chunk up again, because it may have been moved or deleted concurrently.
 */
final class ChunkReads {
    private static final int ATTEMPTS = 4;

    private final String path;
    private final DiskHealth health;
    private final ChunkIndex index;
    private final RecentEntries recent;
    private final HotChunks hot;
    private final ChunkReader reader;
    private final DamagedChunks damaged;
    private final ChunkCounters counters;

    ChunkReads(
            String path,
            DiskHealth health,
            ChunkIndex index,
            RecentEntries recent,
            HotChunks hot,
            ChunkReader reader,
            DamagedChunks damaged,
            ChunkCounters counters) {
        this.path = path;
        this.health = health;
        this.index = index;
        this.recent = recent;
        this.hot = hot;
        this.reader = reader;
        this.damaged = damaged;
        this.counters = counters;
    }

    /** Returns a chunk's index entry, or null if the chunk does not exist. */
    @Nullable
    ChunkEntry lookup(ChunkKey key) throws ChunkException {
        RecentEntries.Recent fresh = recent.get(key);
        try {
            return fresh != null ? fresh.entry() : fromIndex(key);
        } catch (IndexException e) {
            throw indexFailed(e);
        }
    }

    private @Nullable ChunkEntry fromIndex(ChunkKey key) throws IndexException {
        return health.hangWatch()
                .calls()
                .call(PendingCalls.Kind.READ, () -> Optional.ofNullable(index.get(key)))
                .orElse(null);
    }

    /** Whether memory alone tells that there is no such chunk. */
    boolean isKnownAbsent(ChunkKey key) {
        return recent.get(key) == null && index.isKnownAbsent(key);
    }

    /** Reads from memory alone. If that fails for any reason it returns false, and {@link #read} finds out why. */
    boolean tryRead(ChunkKey key, long offset, ByteBuffer target) {
        long stamp = hot.stamp(key);
        HotChunks.Hot located = health.isReadable() ? locateInMemory(key, stamp) : null;
        if (located == null) {
            return false;
        }
        requireInside(key, located.entry(), offset, target.remaining());
        ChunkReader.Outcome outcome = reader.tryRead(key, located, offset, target.duplicate());
        if (outcome.result() != ChunkReader.Result.DONE) {
            return false;
        }
        keepTable(key, located, outcome.table(), stamp);
        counters.reads.increment();
        counters.readBytes.add(target.remaining());
        target.position(target.limit());
        return true;
    }

    private HotChunks.@Nullable Hot locateInMemory(ChunkKey key, long stamp) {
        RecentEntries.Recent fresh = recent.get(key);
        if (fresh != null) {
            return fresh.entry() == null ? null : new HotChunks.Hot(fresh.entry(), null);
        }
        HotChunks.Hot known = hot.get(key);
        ChunkEntry entry = known == null ? index.getCached(key) : null;
        if (entry != null) {
            known = new HotChunks.Hot(entry, null);
            hot.put(key, known, stamp);
        }
        return known;
    }

    private HotChunks.@Nullable Hot locate(ChunkKey key) throws ChunkException {
        long stamp = hot.stamp(key);
        HotChunks.Hot known = locateInMemory(key, stamp);
        if (known == null) {
            ChunkEntry entry = lookup(key);
            if (entry == null) {
                return null;
            }
            known = new HotChunks.Hot(entry, null);
            hot.put(key, known, stamp);
        }
        return known;
    }

    /**
     * Converts a failed index lookup into the caller's error. An I/O error affects only some entries, whereas a damaged index fails
     * the disk.
     */
    ChunkException indexFailed(IndexException e) {
        if (e.reason() == IndexException.Reason.DAMAGED) {
            health.failed("index: " + e.getMessage());
        } else {
            health.readFailed(DiskHealth.NO_SEGMENT, e);
        }
        return new ChunkException(ChunkError.DISK_FAILED, "the index of disk " + path + " can't be read", e);
    }

    long length(ChunkKey key) throws ChunkException {
        health.requireReadable();
        HotChunks.Hot located = locate(key);
        if (located == null) {
            throw notHere(key);
        }
        return located.entry().length();
    }

    /** See {@link LocalChunkStore#read(ChunkAddress, long, ByteBuffer, ReadHint, int[])}. */
    int @Nullable [] read(ChunkAddress address, long offset, ByteBuffer target, ReadHint hint, int @Nullable [] pieces)
            throws ChunkException {
        health.requireReadable();
        ChunkKey key = ChunkKey.of(address);
        int start = target.position();
        ChunkEntry last = null;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long stamp = hot.stamp(key);
            HotChunks.Hot located = locate(key);
            if (located == null) {
                throw notHere(key);
            }
            ChunkEntry entry = located.entry();
            requireInside(key, entry, offset, target.remaining());
            if (last != null && last.place().equals(entry.place())) {
                break; // nobody moved it: the bytes are bad
            }
            ChunkReader.Outcome outcome = read(key, located, offset, target, hint, pieces);
            if (outcome.result() == ChunkReader.Result.DONE) {
                keepTable(key, located, outcome.table(), stamp);
                counters.reads.increment();
                counters.readBytes.add(target.position() - start);
                return outcome.table();
            }
            target.position(start);
            hot.remove(key);
            last = entry;
        }
        if (last != null) {
            damaged.report(key, last, DamagedChunks.DOES_NOT_VERIFY);
        }
        throw new ChunkException(ChunkError.CORRUPT, key + " is damaged on disk " + path);
    }

    private ChunkException notHere(ChunkKey key) {
        return new ChunkException(ChunkError.NOT_FOUND, key + " isn't on disk " + path);
    }

    LocatedChunk place(ChunkAddress address, ReadHint hint) throws ChunkException {
        health.requireReadable();
        ChunkKey key = ChunkKey.of(address);
        boolean cold = hot.get(key) == null && recent.get(key) == null;
        HotChunks.Hot located = locate(key);
        LocatedChunk place = located == null ? null : reader.place(key, located, cold, hint);
        if (place == null) {
            throw notHere(key);
        }
        return place;
    }

    private static void requireInside(ChunkKey key, ChunkEntry entry, long offset, int wanted) {
        if (offset < 0 || offset + wanted > entry.length()) {
            throw new IllegalArgumentException(
                    "%d bytes at %d of %s, which has %d".formatted(wanted, offset, key, entry.length()));
        }
    }

    /** See {@link ChunkReader#read}. A chunk that can't be read was reported when this throws DISK_FAILED. */
    ChunkReader.Outcome read(
            ChunkKey key,
            HotChunks.Hot located,
            long offset,
            ByteBuffer target,
            @Nullable ReadHint hint,
            int @Nullable [] pieces)
            throws ChunkException {
        try {
            ChunkReader.Outcome outcome = reader.read(key, located, offset, target, hint, pieces);
            health.readSucceeded();
            return outcome;
        } catch (BuffersExhaustedException e) {
            throw new ChunkException(ChunkError.OVERLOADED, "too many reads on disk " + path, e);
        } catch (InterruptedIOException e) {
            throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
        } catch (IOException e) {
            throw damaged.unreadable(key, located.entry(), e);
        }
    }

    /** The same for upkeep, which goes on after a chunk that can't be read or doesn't verify: null says that it was reported. */
    ChunkReader.@Nullable Outcome readOrReport(ChunkKey key, HotChunks.Hot located, long offset, ByteBuffer target)
            throws ChunkException {
        try {
            ChunkReader.Outcome outcome = read(key, located, offset, target, null, null);
            if (outcome.result() == ChunkReader.Result.DONE) {
                return outcome;
            }
            damaged.report(key, located.entry(), DamagedChunks.DOES_NOT_VERIFY);
        } catch (ChunkException e) {
            if (e.error() != ChunkError.DISK_FAILED) {
                throw e;
            }
            health.requireReadable();
        }
        return null;
    }

    private void keepTable(ChunkKey key, HotChunks.Hot located, int @Nullable [] table, long stamp) {
        ChunkEntry entry = located.entry();
        if (entry.needsTable() && located.table() == null) {
            hot.put(key, new HotChunks.Hot(entry, table), stamp);
        }
    }
}
