package io.coffer.gateway.store.metadata;

import io.coffer.gateway.core.error.RequestException;
import java.time.InstantSource;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Caches answers of the metadata for one second, counted from the start of the lookup. Concurrent misses share one lookup. Thread-safe. */
public final class Recent<K, V extends @Nullable Object> {
    public static final long MAX_AGE_MILLIS = 1000;

    /** When the answers take more than this, all are forgotten. None of them would have lived for another second. */
    private static final long MAX_BYTES = 16L << 20;

    private static final int SMALL_ENTRY_BYTES = 200;

    private final InstantSource clock;
    private final ToIntFunction<K> keyBytes;
    private final ToIntFunction<V> valueBytes;
    private final ConcurrentHashMap<K, Seen<V>> seen = new ConcurrentHashMap<>();
    private final Flights<K, Seen<V>> flights = new Flights<>();

    /** Counts every answer that was added since all were last forgotten, so it is never too low. */
    private final AtomicLong bytes = new AtomicLong();

    private record Seen<V extends @Nullable Object>(V value, long askedMillis) {}

    /** Asks the metadata. */
    @FunctionalInterface
    public interface Lookup<V extends @Nullable Object> {
        V run() throws RequestException;
    }

    /** The two functions say about how much of the heap an entry takes. */
    public Recent(InstantSource clock, ToIntFunction<K> keyBytes, ToIntFunction<V> valueBytes) {
        this.clock = clock;
        this.keyBytes = keyBytes;
        this.valueBytes = valueBytes;
    }

    /** A cache whose keys and values are small, such as a flag for each account. */
    public Recent(InstantSource clock) {
        this(clock, _ -> SMALL_ENTRY_BYTES, _ -> 0);
    }

    public V get(K key, Lookup<V> lookup) throws RequestException {
        Seen<V> answer = fresh(key);
        if (answer != null) {
            return answer.value();
        }
        long start = clock.millis();
        answer = flights.share(key, () -> renew(key, lookup));
        if (start - answer.askedMillis() >= MAX_AGE_MILLIS) {
            // This call joined a slow lookup, whose answer may be too old for it.
            answer = flights.share(key, () -> renew(key, lookup));
        }
        return answer.value();
    }

    private @Nullable Seen<V> fresh(K key) {
        Seen<V> last = seen.get(key);
        // A negative age means that the clock was set back, and then the true age is unknown.
        long age = last == null ? -1 : clock.millis() - last.askedMillis();
        return age >= 0 && age < MAX_AGE_MILLIS ? last : null;
    }

    private Seen<V> renew(K key, Lookup<V> lookup) throws RequestException {
        Seen<V> meanwhile = fresh(key);
        if (meanwhile != null) {
            return meanwhile;
        }
        long now = clock.millis();
        Seen<V> found = new Seen<>(lookup.run(), now);
        if (bytes.addAndGet((long) keyBytes.applyAsInt(key) + valueBytes.applyAsInt(found.value())) > MAX_BYTES) {
            bytes.set(0);
            seen.clear();
        }
        seen.put(key, found);
        return found;
    }

    public void forget(K key) {
        seen.remove(key);
    }

    public void forgetAll(Predicate<K> which) {
        seen.keySet().removeIf(which);
    }
}
