package io.coffer.common.seal;

import static com.google.common.base.Preconditions.checkArgument;

import java.security.SecureRandom;
import java.util.function.Supplier;

/**
 * The cluster key of a running process, to which a renewal adds versions. Thread-safe.
 *
 * <p>Invariant: no version is ever dropped, because stored secrets may be sealed with it.
 */
public final class LiveClusterKey implements Supplier<ClusterKey> {
    private volatile ClusterKey key;

    public LiveClusterKey(ClusterKey key) {
        this.key = key;
    }

    @Override
    public ClusterKey get() {
        return key;
    }

    /** The next key must be durable already, because secrets are sealed with it at once. */
    public synchronized void set(ClusterKey next) {
        checkArgument(
                next.versions().containsAll(key.versions()), "a version of the cluster key must never be dropped");
        key = next;
    }

    /** A sealer that follows the changes. */
    public Sealer sealer(SecureRandom random) {
        return new Sealer(this, random);
    }
}
