package io.coffer.gateway.store.object;

import io.coffer.common.cache.BoundedCache;
import io.coffer.common.id.ExtentId;
import io.coffer.common.time.Ticker;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.store.extent.ExtentRange;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the authentication tags that downloads have read, so that further ranges of an encrypted extent take no more reads than those of plaintext.
 * Extents never change, so no entry becomes outdated. Tags are not secret, and a wrong one only fails its block. Thread-safe.
 */
final class TagCache {
    /** The heap that an entry takes besides its tags. */
    private static final int ENTRY_BYTES = 256;

    private final BoundedCache<Place, ByteBuffer> entries = new BoundedCache<>(
            HeapShare.ENCRYPTION_TAGS.bytes(), tags -> ENTRY_BYTES + tags.capacity(), _ -> "", Ticker.SYSTEM);

    private record Place(ExtentId extent, long position, int length) {
        static Place of(ExtentRange range) {
            return new Place(range.of().extent(), range.of().packStart() + range.position(), range.length());
        }
    }

    /** The buffer is shared, so it must not be moved. */
    @Nullable
    ByteBuffer get(ExtentRange range) {
        return entries.get(Place.of(range));
    }

    void put(ExtentRange range, ByteBuffer tags) {
        entries.put(Place.of(range), tags);
    }

    void remove(ExtentRange range) {
        entries.removeIf(Place.of(range), _ -> true);
    }
}
