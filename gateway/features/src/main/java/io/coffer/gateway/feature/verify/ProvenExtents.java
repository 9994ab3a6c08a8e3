package io.coffer.gateway.feature.verify;

import io.coffer.common.id.ExtentId;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.cache.Caches;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest verdicts of the verifications that this gateway serves, so that an extent that many objects share is read once. It is only a
 * cache: what it has forgotten is read again. Thread-safe.
 */
final class ProvenExtents {

    private record Key(long run, ExtentId extent) {}

    private final Map<Key, ExtentHealth> verdicts = Caches.of(HeapShare.PROVEN_EXTENTS.bytes(), 400);

    private final Object[] locks = Stream.generate(Object::new).limit(1024).toArray();

    /** Held while an extent is read, so that the threads that check the objects of one pack read it once. */
    Object lockOf(long run, ExtentId extent) {
        return locks[Math.floorMod(new Key(run, extent).hashCode(), locks.length)];
    }

    @Nullable
    ExtentHealth find(long run, ExtentId extent) {
        return verdicts.get(new Key(run, extent));
    }

    void keep(long run, ExtentId extent, ExtentHealth health) {
        verdicts.put(new Key(run, extent), health);
    }

    void forget(long run) {
        verdicts.keySet().removeIf(key -> key.run() == run);
    }
}
