package io.coffer.gateway.store.metadata;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.PolicyNames;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.DefaultPoliciesReply;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a gateway access to the protection policies when it creates buckets and policies. Thread-safe. */
public final class Protections {
    private static final Logger LOG = LoggerFactory.getLogger(Protections.class);

    /** Metaservers look for missing volumes every two seconds. */
    public static final Duration VOLUME_PATIENCE = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(200);

    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final String configured;
    private final Duration patience;

    /**
     * @param configured the policy of buckets that have none of their own
     * @param patience how long {@link #awaitVolumes} waits at most
     */
    public Protections(MetadataService metadata, ClusterMapCache maps, String configured, Duration patience) {
        this.metadata = metadata;
        this.maps = maps;
        this.configured = configured;
        this.patience = patience;
    }

    /** The name of the policy that the store is configured with. */
    public String configured() {
        return configured;
    }

    /** The name of the policy under which a bucket's objects are stored. */
    public String nameOf(Bucket bucket) {
        return bucket.policy().isEmpty() ? configured : bucket.policy();
    }

    /** The default policies that operators have set for the cluster and for accounts. */
    public DefaultPoliciesReply defaults() throws RefusedException, RequestException {
        return metadata.query(new BucketQuery.GetDefaultPolicies());
    }

    /** The cluster map as it is now, with a policy that another gateway has just made. */
    public ClusterMap currentMap() throws RequestException {
        return maps.refresh();
    }

    /** Says what the cluster is too small for; empty if it can keep the policy. */
    public static Optional<String> lacks(ClusterMap map, ProtectionPolicy policy) {
        FailureDomains domains = new FailureDomains(map);
        return policy.kinds().stream()
                .flatMap(kind -> domains.lacks(kind).stream())
                .findFirst();
    }

    /**
     * Says why a policy can't be chosen; empty if it can. A policy that is in use already can be chosen while disks are missing, as its
     * buckets are written to meanwhile, too.
     */
    public Optional<String> obstacle(ClusterMap map, ProtectionPolicy policy) {
        boolean isInUse =
                map.policies().containsKey(policy.name()) || policy.name().equals(configured);
        return isInUse ? Optional.empty() : lacks(map, policy);
    }

    /** Says why only the root account may choose a policy: it is a scheme that is weaker than the configured one and not in use. Empty if any account may. */
    public Optional<String> reservedForRoot(String policy) throws RequestException {
        boolean isReserved = PolicyNames.isLikeScheme(policy)
                && ProtectionScheme.parse(policy).losses()
                        < ProtectionScheme.parse(configured).losses()
                && !currentMap().policies().containsKey(policy);
        return isReserved
                ? Optional.of(
                        "%s survives fewer losses than %s, which the store is configured with. Ask the operator to define a policy for it."
                                .formatted(policy, configured))
                : Optional.empty();
    }

    /**
     * Waits until a policy has volumes of each of its kinds, so that the first write after this call finds one. It doesn't wait for what the
     * cluster is too small for, and never fails: the policy exists, and writes are told to come again until it has volumes.
     */
    public void awaitVolumes(String name) {
        long start = System.nanoTime();
        try {
            ClusterMap map = maps.get();
            if (!isSettled(map, name)) {
                map = maps.refresh();
            }
            while (map.policy(name).isPresent() && !isSettled(map, name)) {
                if (System.nanoTime() - start >= patience.toNanos()) {
                    LOG.warn("protection policy {} has no volumes yet", name);
                    return;
                }
                Thread.sleep(POLL);
                map = maps.refresh();
            }
        } catch (RequestException e) {
            LOG.warn("can't tell whether protection policy {} has volumes: {}", name, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isSettled(ClusterMap map, String name) {
        return map.policy(name)
                .filter(policy -> policy.kinds().stream()
                        .allMatch(kind -> openVolumes(map, kind) > 0
                                || new FailureDomains(map).lacks(kind).isPresent()))
                .isPresent();
    }

    /** The number of volumes of a kind that take new extents. */
    public static long openVolumes(ClusterMap map, VolumeKind kind) {
        return map.openVolumes(kind.toString()).size();
    }
}
