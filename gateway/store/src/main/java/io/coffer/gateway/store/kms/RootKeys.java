package io.coffer.gateway.store.kms;

import java.util.List;
import java.util.Optional;

/**
 * The encryption keys of a store.
 *
 * @param keys the first one wraps; the others unwrap what they wrapped before it took their place. The last one is the cluster key. Empty in a process that serves no objects.
 * @param origin where the first one comes from
 */
public record RootKeys(List<RootKey> keys, Origin origin) {
    public static final RootKeys NONE = new RootKeys(List.of(), Origin.CLUSTER);

    public RootKeys {
        keys = List.copyOf(keys);
    }

    Optional<RootKey> named(String name) {
        return keys.stream().filter(key -> key.name().equals(name)).findFirst();
    }

    /** The source of the key that wraps. Below cluster version 9, it decides which objects are encrypted. */
    public enum Origin {
        /** The operator's file, variable or Vault, which encrypts every object at any version. */
        OPERATOR,
        /** The built-in key of a single node, which release 0.5.0 uses on request. */
        SINGLE_NODE,
        /** The built-in key of a cluster, which the gateways of release 0.5.0 cannot use. */
        CLUSTER
    }
}
