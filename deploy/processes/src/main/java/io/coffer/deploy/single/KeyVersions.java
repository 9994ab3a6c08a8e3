package io.coffer.deploy.single;

import io.coffer.common.seal.ClusterKey;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares and combines the states that a store's cluster key has had. The versions up to the sealing one are <em>in use</em>. Later ones belong to
 * prepared renewals, and have sealed nothing yet.
 */
final class KeyVersions {
    private KeyVersions() {}

    /** The key without the versions of prepared renewals. */
    static ClusterKey inUse(ClusterKey key) {
        List<ClusterKey> versions = key.versions();
        return of(versions.subList(0, versions.indexOf(key.sealing()) + 1));
    }

    private static ClusterKey of(List<ClusterKey> versions) {
        return versions.stream().reduce(ClusterKey::with).orElseThrow().sealingWithNewest();
    }

    /** Whether the key has every version of the other one. */
    static boolean covers(ClusterKey key, ClusterKey other) {
        return key.versions().containsAll(other.versions());
    }

    /** Makes a prepared version the sealing one. The other prepared versions stay prepared. */
    static ClusterKey sealingWith(ClusterKey key, ClusterKey version) {
        return inUse(key).with(version).sealingWithNewest().with(key);
    }

    /** Adds the versions of those found keys that are of the same store. A later state decides which version seals. */
    static ClusterKey complete(ClusterKey chosen, List<byte[]> found) {
        return found.stream()
                .flatMap(content -> ClusterKey.parse(content).stream())
                .filter(other -> other.first().equals(chosen.first()))
                .reduce(chosen, KeyVersions::merge);
    }

    /** Neither key is the later one if a restored copy of the store has had a renewal of its own. The first key then keeps its sealing version. */
    private static ClusterKey merge(ClusterKey key, ClusterKey other) {
        ClusterKey own = inUse(key);
        ClusterKey others = inUse(other);
        ClusterKey ahead = covers(others, own) && !covers(own, others) ? others : own;
        List<ClusterKey> used = new ArrayList<>(ahead.with(others).versions());
        used.remove(ahead.sealing());
        used.add(ahead.sealing());
        return of(used).with(key).with(other);
    }

    /** The fingerprint of the version that seals. */
    static String fingerprint(ClusterKey key) {
        return key.sealing().sealer(new SecureRandom()).fingerprint();
    }

    /** Whether one of the key's versions has this fingerprint. */
    static boolean has(ClusterKey key, String fingerprint) {
        return key.versions().stream().anyMatch(version -> fingerprint(version).equals(fingerprint));
    }
}
