package io.coffer.gateway.feature.delivery.cache;

import io.coffer.common.io.CountedBytes;
import io.coffer.common.unit.HeapShare;
import java.util.ArrayDeque;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Blocks in memory outside the heap. A block that was evicted counts until the last client has taken it, so slow clients cannot make the
 * memory grow. Eviction goes round the blocks in the order of their arrival and spares those that were used since it last came by.
 * Thread-safe; a hit takes no lock.
 */
final class MemoryBlocks {
    /** A block counts as at least this, which bounds the number of entries on the heap. */
    private static final int MIN_COUNTED_BYTES = 4096;

    /** Each entry takes some 300 bytes of the heap, and its key. */
    private static final int MAX_BLOCKS = HeapShare.INDEX_OF_MEMORY_CACHE.entries(300);

    /** The most blocks that are evicted in one go without freeing enough, because clients still hold them. */
    private static final int MAX_EVICTIONS = 2 * BlockId.BYTES / MIN_COUNTED_BYTES;

    private final long capacity;
    private final AtomicLong taken = new AtomicLong();
    private final ConcurrentHashMap<BlockId, Kept> kept = new ConcurrentHashMap<>();

    /** The same entries, oldest first. Guarded by this, like all changes of {@link #kept}. */
    private final ArrayDeque<Kept> round = new ArrayDeque<>();

    private static final class Kept {
        final BlockId id;
        final CountedBytes bytes;
        volatile boolean used;

        Kept(BlockId id, CountedBytes bytes) {
            this.id = id;
            this.bytes = bytes;
        }
    }

    MemoryBlocks(long capacity) {
        this.capacity = capacity;
    }

    long bytes() {
        return taken.get();
    }

    /** The block with a hold for the caller; null if it is not here. */
    @Nullable
    CountedBytes get(BlockId id) {
        Kept found = kept.get(id);
        if (found == null || !found.bytes.retain()) {
            return null;
        }
        if (!found.used) {
            found.used = true;
        }
        return found.bytes;
    }

    /** Memory for a block; null if no room can be made. */
    synchronized @Nullable CountedBytes allocate(int length) {
        int counted = Math.max(MIN_COUNTED_BYTES, length);
        for (int i = 0; taken.get() + counted > capacity; i++) {
            if (i == MAX_EVICTIONS || !evict()) {
                return null;
            }
        }
        CountedBytes bytes = CountedBytes.allocate(length, () -> taken.addAndGet(-counted));
        if (bytes != null) {
            taken.addAndGet(counted);
        }
        return bytes;
    }

    /** Keeps a block that has been filled. The caller keeps its own hold. */
    synchronized void keep(BlockId id, CountedBytes bytes) {
        if (!kept.containsKey(id) && bytes.retain()) {
            if (round.size() >= MAX_BLOCKS) {
                evict();
            }
            Kept added = new Kept(id, bytes);
            kept.put(id, added);
            round.addLast(added);
        }
    }

    private boolean evict() {
        for (int spared = round.size(); spared > 0 && round.getFirst().used; spared--) {
            Kept again = round.removeFirst();
            again.used = false;
            round.addLast(again);
        }
        Kept oldest = round.pollFirst();
        if (oldest != null) {
            drop(oldest);
        }
        return oldest != null;
    }

    synchronized void remove(Predicate<ContentId> which) {
        for (int left = round.size(); left > 0; left--) {
            Kept next = round.removeFirst();
            if (which.test(next.id.content())) {
                drop(next);
            } else {
                round.addLast(next);
            }
        }
    }

    private void drop(Kept block) {
        kept.remove(block.id);
        block.bytes.release();
    }
}
