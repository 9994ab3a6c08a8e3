package io.coffer.gateway.store.metadata;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/** Lets concurrent callers share one fetch for each key. Thread-safe. */
public final class Flights<K, V> {
    private final ConcurrentHashMap<K, CompletableFuture<V>> underWay = new ConcurrentHashMap<>();

    @FunctionalInterface
    public interface Fetch<V> {
        V run() throws RequestException;
    }

    /** Runs the fetch, unless another thread is running one for the key; then it returns or throws what that one does. */
    public V share(K key, Fetch<V> fetch) throws RequestException {
        CompletableFuture<V> own = new CompletableFuture<>();
        CompletableFuture<V> other = underWay.putIfAbsent(key, own);
        if (other != null) {
            return await(other);
        }
        try {
            V value = fetch.run();
            underWay.remove(key, own);
            own.complete(value);
            return value;
        } catch (RequestException | RuntimeException | Error e) {
            underWay.remove(key, own);
            own.completeExceptionally(e);
            throw e;
        }
    }

    private V await(CompletableFuture<V> other) throws RequestException {
        try {
            return other.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RequestException refused
                    ? refused
                    : new RequestException(RequestError.INTERNAL_ERROR);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
    }
}
