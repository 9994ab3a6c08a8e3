package io.coffer.dataserver.chunk;

import io.coffer.dataserver.format.ChunkEntry;
import io.coffer.dataserver.format.ChunkKey;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the entries that are durable in the segments but not yet in the index. It is read before the index, and an entry leaves only
 * after the index has it. Thread-safe; the index writer's backpressure bounds it.
 */
final class RecentEntries {
    private final Map<ChunkKey, Recent> entries = new ConcurrentHashMap<>();

    /** @param entry null for a deleted chunk */
    record Recent(@Nullable ChunkEntry entry) {
        static final Recent DELETED = new Recent(null);
    }

    @Nullable
    Recent get(ChunkKey key) {
        return entries.get(key);
    }

    void put(ChunkKey key, Recent recent) {
        entries.put(key, recent);
    }

    /** The index has it, unless a newer one came. */
    void forget(ChunkKey key, Recent recent) {
        entries.remove(key, recent);
    }
}
