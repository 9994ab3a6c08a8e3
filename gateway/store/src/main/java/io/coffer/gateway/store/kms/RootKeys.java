package io.coffer.gateway.store.kms;

import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The encryption keys of a store: those of the operator, and one for each version of the cluster key. Thread-safe. */
public final class RootKeys {
    public static final RootKeys NONE = new RootKeys(List.of(), Origin.CLUSTER);

    private final List<RootKey> given;
    private final Supplier<BuiltIn> builtIn;
    private final Origin origin;

    /** The source of the key that wraps. Below cluster version 9, it decides which objects are encrypted. */
    public enum Origin {
        /** The operator's file, variable or Vault, which encrypts every object at any version. */
        OPERATOR,
        /** The built-in key of a single node, which release 0.5.0 uses on request. */
        SINGLE_NODE,
        /** The built-in key of a cluster, which the gateways of release 0.5.0 cannot use. */
        CLUSTER
    }

    /** The versions of the cluster key, the oldest first, and the position of the one that seals. */
    private record BuiltIn(List<RootKey> versions, int sealing) {}

    /** @param keys keys that never change. The first one wraps, and the last one is the cluster key */
    public RootKeys(List<RootKey> keys, Origin origin) {
        int last = Math.max(0, keys.size() - 1);
        BuiltIn fixed = new BuiltIn(List.copyOf(keys.subList(last, keys.size())), 0);
        this.given = List.copyOf(keys.subList(0, last));
        this.builtIn = () -> fixed;
        this.origin = origin;
    }

    /** @param given the operator's keys, of which the first one wraps; without any, the sealing version of the cluster key does */
    public RootKeys(List<RootKey> given, LiveClusterKey cluster, Origin origin, SecureRandom random) {
        this.given = List.copyOf(given);
        this.builtIn = new Following(cluster, random);
        this.origin = origin;
    }

    /** Names the versions again only when the cluster key has changed. */
    private static final class Following implements Supplier<BuiltIn> {
        private final LiveClusterKey cluster;
        private final SecureRandom random;
        private volatile Named named;

        private record Named(ClusterKey key, BuiltIn builtIn) {}

        Following(LiveClusterKey cluster, SecureRandom random) {
            this.cluster = cluster;
            this.random = random;
            this.named = name(cluster.get(), random);
        }

        private static Named name(ClusterKey key, SecureRandom random) {
            List<ClusterKey> versions = key.versions();
            List<RootKey> roots = versions.stream()
                    .<RootKey>map(version -> new LocalRootKey(version, random))
                    .toList();
            return new Named(key, new BuiltIn(roots, versions.indexOf(key.sealing())));
        }

        @Override
        public BuiltIn get() {
            ClusterKey key = cluster.get();
            Named known = named;
            if (!known.key.equals(key)) {
                known = name(key, random);
                named = known;
            }
            return known.builtIn;
        }
    }

    /** The keys at this moment. The first one wraps, and all unwrap. Empty in a process that serves no objects. */
    public List<RootKey> keys() {
        BuiltIn now = builtIn.get();
        List<RootKey> all = new ArrayList<>(now.versions);
        if (now.sealing > 0) {
            all.addFirst(all.remove(now.sealing));
        }
        all.addAll(0, given);
        return all;
    }

    public Origin origin() {
        return origin;
    }

    boolean isEmpty() {
        return builtIn.get().versions.isEmpty();
    }

    /** The version of the cluster key that seals. */
    RootKey sealing() {
        BuiltIn now = builtIn.get();
        return now.versions.get(now.sealing);
    }

    /** The first version of the cluster key. */
    RootKey founding() {
        return builtIn.get().versions.getFirst();
    }

    /** Whether this is the name of any version of the cluster key. */
    boolean isBuiltIn(String name) {
        return has(builtIn.get().versions, name);
    }

    /** Whether this is the name of a version of the cluster key that a renewal has replaced. */
    boolean isFormer(String name) {
        BuiltIn now = builtIn.get();
        return has(now.versions.subList(0, now.sealing), name);
    }

    private static boolean has(List<RootKey> keys, String name) {
        return keys.stream().anyMatch(key -> key.name().equals(name));
    }

    Optional<RootKey> named(String name) {
        return keys().stream().filter(key -> key.name().equals(name)).findFirst();
    }
}
