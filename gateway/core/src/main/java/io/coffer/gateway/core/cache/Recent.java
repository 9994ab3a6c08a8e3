package io.coffer.gateway.core.cache;

import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches answers for one second, counted from the start of the lookup. Concurrent misses share one lookup, which runs on the first caller's
 * thread and holds no lock. Failures are not cached. All instances share one bound. Thread-safe.
 */
public final class Recent<K, V extends @Nullable Object> {
    public static final long MAX_AGE_MILLIS = 1000;

    private static final int SMALL_ENTRY_BYTES = 200;

    private static final ConcurrentMap<Slot<?>, Entry<?>> ALL =
            Caches.ofBytes(HeapShare.RECENT_ANSWERS.bytes(), (_, entry) -> entry.bytes);

    private final InstantSource clock;
    private final ToIntFunction<K> keyBytes;
    private final ToIntFunction<V> valueBytes;

    /** Marks the slots of this instance, without keeping it alive. */
    private final Object owner = new Object();

    private record Slot<K>(Object owner, K key) {}

    /** An entry exists from the start of its lookup, so that {@link #forget} covers a lookup that is under way. */
    private record Entry<V extends @Nullable Object>(long askedMillis, CompletableFuture<V> answer, int bytes) {}

    @FunctionalInterface
    public interface Lookup<V extends @Nullable Object> {
        V run() throws RequestException;
    }

    /** The two functions estimate how much of the heap an entry takes. */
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
        Slot<K> slot = new Slot<>(owner, key);
        while (true) {
            @SuppressWarnings("unchecked") // Only this instance fills its slots.
            Entry<V> known = (Entry<V>) ALL.get(slot);
            long now = clock.millis();
            if (known != null) {
                // A negative age means that the clock was set back, and then the true age is unknown.
                long age = now - known.askedMillis();
                if (age >= 0 && age < MAX_AGE_MILLIS) {
                    return await(known);
                }
                if (!known.answer().isDone()) {
                    // Its answer is too old for this call, but a slow source should not get a second lookup at the same
                    // time.
                    await(known);
                }
            }
            Entry<V> own = new Entry<>(
                    known == null ? now : clock.millis(), new CompletableFuture<>(), keyBytes.applyAsInt(key));
            if (known == null ? ALL.putIfAbsent(slot, own) == null : ALL.replace(slot, known, own)) {
                return load(slot, own, lookup);
            }
        }
    }

    /** Shares a lookup with concurrent callers as {@link #get} does, but does not cache its answer. */
    public V share(K key, Lookup<V> lookup) throws RequestException {
        return get(key, () -> {
            try {
                return lookup.run();
            } finally {
                forget(key);
            }
        });
    }

    private V load(Slot<K> slot, Entry<V> own, Lookup<V> lookup) throws RequestException {
        V value;
        try {
            value = lookup.run();
        } catch (RequestException | RuntimeException | Error e) {
            ALL.remove(slot, own);
            own.answer().completeExceptionally(e);
            throw e;
        }
        own.answer().complete(value);
        ALL.replace(
                slot, own, new Entry<>(own.askedMillis(), own.answer(), own.bytes() + valueBytes.applyAsInt(value)));
        return value;
    }

    private V await(Entry<V> entry) throws RequestException {
        try {
            return entry.answer().get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RequestException refused
                    ? refused
                    : new RequestException(RequestError.INTERNAL_ERROR);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
    }

    /** Later calls get no answer from a lookup that began before this call. */
    public void forget(K key) {
        ALL.remove(new Slot<>(owner, key));
    }

    @SuppressWarnings("unchecked") // Only this instance fills its slots.
    public void forgetAll(Predicate<K> which) {
        ALL.keySet().removeIf(slot -> slot.owner().equals(owner) && which.test((K) slot.key()));
    }
}
