package io.coffer.common.seal;

import java.security.SecureRandom;
import java.util.function.Supplier;

/** The cluster key of a running process, to which a renewal adds versions. Thread-safe. */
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
    public void set(ClusterKey next) {
        if (!next.versions().containsAll(key.versions())) {
            throw new IllegalArgumentException("a version of the cluster key must never be dropped");
        }
        key = next;
    }

    /** A sealer that follows the changes. */
    public Sealer sealer(SecureRandom random) {
        return new Sealer(this, random);
    }
}
