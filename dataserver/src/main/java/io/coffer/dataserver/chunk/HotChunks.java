package io.coffer.dataserver.chunk;

import io.coffer.dataserver.format.ChunkEntry;
import io.coffer.dataserver.format.ChunkKey;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches the entries and block checksums of recently read chunks. Thread-safe and bounded.
 *
 * <p>An entry that was looked up before a change and inserted after it would stay stale forever. So every removal advances its
 * stripe's stamp, and an entry is accepted only if the stamp is unchanged since before its lookup.
 */
final class HotChunks {
    private static final int STRIPES = 16;

    /** About what an entry takes without its table, key and map node included. */
    private static final int ENTRY_BYTES = 256;

    private final Stripe[] stripes = new Stripe[STRIPES];

    /** @param maxBytes about how much memory all entries may take, with their tables */
    HotChunks(long maxBytes) {
        for (int i = 0; i < STRIPES; i++) {
            stripes[i] = new Stripe(maxBytes / STRIPES);
        }
    }

    /** @param table the checksums of all blocks, if they were read already */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Hot(ChunkEntry entry, int @Nullable [] table) {
        private int bytes() {
            return ENTRY_BYTES + (table == null ? 0 : table.length * Integer.BYTES);
        }
    }

    /** Guarded by itself. */
    private static final class Stripe {
        /** The one that was used longest ago comes first. */
        private final LinkedHashMap<ChunkKey, Hot> entries = new LinkedHashMap<>(16, 0.75f, true);

        private final long maxBytes;
        private long bytes;
        private long stamp;

        Stripe(long maxBytes) {
            this.maxBytes = maxBytes;
        }

        void put(ChunkKey key, Hot hot) {
            remove(key);
            entries.put(key, hot);
            bytes += hot.bytes();
            while (bytes > maxBytes) {
                remove(entries.firstEntry().getKey());
            }
        }

        void remove(ChunkKey key) {
            Hot removed = entries.remove(key);
            bytes -= removed == null ? 0 : removed.bytes();
        }
    }

    private Stripe stripe(ChunkKey key) {
        int hash = key.hashCode();
        return stripes[(hash ^ hash >>> 16) & STRIPES - 1];
    }

    @Nullable
    Hot get(ChunkKey key) {
        Stripe stripe = stripe(key);
        synchronized (stripe) {
            return stripe.entries.get(key);
        }
    }

    /** To be asked before the lookup of what is put. */
    long stamp(ChunkKey key) {
        Stripe stripe = stripe(key);
        synchronized (stripe) {
            return stripe.stamp;
        }
    }

    void put(ChunkKey key, Hot hot, long stampBeforeLookup) {
        Stripe stripe = stripe(key);
        synchronized (stripe) {
            if (stripe.stamp == stampBeforeLookup) {
                stripe.put(key, hot);
            }
        }
    }

    void remove(ChunkKey key) {
        Stripe stripe = stripe(key);
        synchronized (stripe) {
            stripe.stamp++;
            stripe.remove(key);
        }
    }
}
