package io.coffer.gateway.store.metadata;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.Sites;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.gateway.core.error.RequestException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Holds this gateway's copy of the cluster map. In a cluster, updates are pushed. In a single-node deployment the copy is at most
 * {@link #FRESH_MILLIS} old when used. Thread-safe: one caller fetches while the others use the current copy.
 */
public final class ClusterMapCache {
    /** How old a map may be; a stale one costs a retry, never a wrong answer. */
    static final long FRESH_MILLIS = 1000;

    private final MetadataService metadata;
    private final InstantSource clock;
    private final Supplier<ClusterMap> pushed;
    private final ReentrantLock fetching = new ReentrantLock();
    private volatile ClusterMap map = ClusterMap.EMPTY;
    private volatile long fetchedMillis = Long.MIN_VALUE / 2;

    /** The number of the newest fetch that was begun; written under the lock. */
    private volatile long begun;

    /** The number of the newest fetch that succeeded; under the lock. */
    private long done;

    /** @param pushed the newest map that was pushed here; {@link ClusterMap#EMPTY} while there is none */
    public ClusterMapCache(MetadataService metadata, InstantSource clock, Supplier<ClusterMap> pushed) {
        this.metadata = metadata;
        this.clock = clock;
        this.pushed = pushed;
    }

    /** The newest map that this gateway has, of any age. It never waits, so it serves to name disks while the metadata are slow. */
    public ClusterMap latest() {
        ClusterMap newest = pushed.get();
        return newest.revision() >= map.revision() ? newest : map;
    }

    public ClusterMap get() throws RequestException {
        ClusterMap known = map;
        ClusterMap newest = pushed.get();
        if (newest.revision() != ClusterMap.EMPTY.revision()) {
            return newest.revision() >= known.revision() ? newest : known;
        }
        if (clock.millis() - fetchedMillis < FRESH_MILLIS) {
            return known;
        }
        if (known.revision() == ClusterMap.EMPTY.revision()) {
            return refresh();
        }
        if (fetching.tryLock()) {
            try {
                return refresh();
            } finally {
                fetching.unlock();
            }
        }
        return known;
    }

    /**
     * Fetches now, for a caller that found the map wrong: what is pushed may be what is late. The whole map is dear where there are many
     * volumes, and many find it wrong at the same time: all that came before a fetch began share it.
     */
    public ClusterMap refresh() throws RequestException {
        long begunBefore = begun;
        fetching.lock();
        try {
            return done > begunBefore ? map : fetch();
        } finally {
            fetching.unlock();
        }
    }

    /** The sites in which a protection policy keeps its data. The empty name stands for the configured scheme, which names none. */
    public Sites sitesOf(String policy) throws RequestException {
        return policy(policy).map(ProtectionPolicy::sites).orElse(Sites.ANY);
    }

    /** Finds a policy, even one that another gateway has just created. Empty for the empty name. */
    public Optional<ProtectionPolicy> policy(String policy) throws RequestException {
        if (policy.isEmpty()) {
            return Optional.empty();
        }
        Optional<ProtectionPolicy> known = get().policy(policy);
        return known.isPresent() ? known : refresh().policy(policy);
    }

    /** Returns the number of callers that wait for another caller's fetch. */
    int waiting() {
        return fetching.getQueueLength();
    }

    private ClusterMap fetch() throws RequestException {
        long number = begun + 1;
        begun = number;
        long now = clock.millis();
        map = metadata.read(new ClusterQuery.GetClusterMap()).map();
        fetchedMillis = now;
        done = number;
        return map;
    }
}
