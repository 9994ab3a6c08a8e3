package io.coffer.gateway.access.settings;

import io.coffer.common.cache.BoundedCache;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.cache.Caches;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.BuiltInProfiles;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Level;
import io.coffer.gateway.core.switches.Profile;
import io.coffer.gateway.core.switches.ProfileName;
import io.coffer.gateway.core.switches.Switches;
import org.jspecify.annotations.Nullable;

/** The effective switches of the levels at one revision of the catalog, each computed on first use. Thread-safe. */
final class Resolution {

    private final StoredLayers stored;
    private final long revision;
    private final Catalog catalog;
    private final boolean hasRevisedProfile;
    private final Switches cluster;
    private final BoundedCache<String, Profile> profiles = Caches.ofBuckets();
    private final BoundedCache<String, Switches> tenants = Caches.ofBuckets();
    private final BoundedCache<AccountId, Switches> accounts = Caches.ofBuckets();
    private final BoundedCache<BucketId, OfBucket> buckets = Caches.ofBuckets();

    private record OfBucket(Layer layer, Switches above, Switches switches) {}

    /** @param configured the switches in the configuration, which override those stored for the cluster */
    Resolution(StoredLayers stored, NamedValue.Stored<String> catalog, Layer configured) throws RequestException {
        this.stored = stored;
        this.revision = catalog.revision();
        this.catalog = Catalog.ofLines(catalog.value());
        this.hasRevisedProfile = this.catalog.entries().values().stream().anyMatch(entry -> entry.version() > 1)
                || (revision != 0 && BuiltInProfiles.ALL.stream().anyMatch(profile -> profile.version() > 1));
        Layer layer = revision == 0 ? configured : Layer.over(stored.read(StoredLayers.CLUSTER), configured);
        this.cluster = below(Switches.DEFAULT, Level.CLUSTER, layer);
    }

    long revision() {
        return revision;
    }

    Switches ofCluster() {
        return cluster;
    }

    Switches ofTenant(@Nullable Tenant tenant) throws RequestException {
        if (tenant == null) {
            return cluster;
        }
        String name = StoredLayers.nameOf(tenant);
        Switches known = tenants.get(name);
        return known != null ? known : remember(tenants, name, below(cluster, Level.TENANT, stored.read(name)));
    }

    /** Without a catalog nothing was ever set, and nothing is asked. */
    Switches ofAccount(AccountId account) throws RequestException {
        Switches known = revision == 0 ? cluster : accounts.get(account);
        return known != null ? known : remember(accounts, account, ofAccountNow(account));
    }

    Switches ofAccountNow(AccountId account) throws RequestException {
        if (revision == 0) {
            return below(cluster, Level.ACCOUNT, stored.withOwnership(Layer.EMPTY, account));
        }
        return guarded(ofTenant(stored.tenantOf(account)), new Holder.OfAccount(account), stored.ofAccount(account));
    }

    /** @param layer the same instance as long as the bucket's document is */
    @SuppressWarnings("ReferenceEquality") // Both are remembered, so another instance is as rare as a change.
    Switches ofBucket(Bucket bucket, Layer layer) throws RequestException {
        Switches above = ofAccount(bucket.owner());
        if (layer.isEmpty() && !hasRevisedProfile) {
            return above;
        }
        OfBucket known = buckets.get(bucket.id());
        if (known == null || known.layer() != layer || known.above() != above) {
            Switches switches = guarded(above, new Holder.OfBucket(bucket), layer);
            known = remember(buckets, bucket.id(), new OfBucket(layer, above, switches));
        }
        return known.switches();
    }

    /** Resolves a level that customers can change. Until a profile has a second version, the checks of their changes suffice. */
    private Switches guarded(Switches above, Holder holder, Layer layer) throws RequestException {
        Switches chosen = below(above, holder.level(), layer);
        Layer ofOperators = hasRevisedProfile ? stored.read(OperatorGuards.nameOf(holder)) : Layer.EMPTY;
        if (ofOperators.profile().isEmpty()) {
            return chosen;
        }
        Layer demanded = Layer.over(profile(ofOperators.profile()).values(), ofOperators);
        return OperatorGuards.enforce(demanded, holder.level(), chosen);
    }

    private Switches below(Switches above, Level level, Layer layer) throws RequestException {
        return above.below(level, layer, layer.profile().isEmpty() ? null : profile(layer.profile()));
    }

    private Profile profile(String name) throws RequestException {
        Profile found = profiles.get(name);
        if (found != null) {
            return found;
        }
        ProfileName wanted = ProfileName.parse(name);
        found = stored.profile(wanted, catalog);
        if (found == null) {
            // A level may have been given a profile that is newer than this catalog.
            found = stored.profile(wanted, stored.catalog());
        }
        if (found == null) {
            throw new RequestException(
                    RequestError.SERVICE_UNAVAILABLE, "The profile " + name + " is not known to this gateway.");
        }
        return remember(profiles, name, found);
    }

    private static <K, V> V remember(BoundedCache<K, V> remembered, K key, V value) {
        remembered.put(key, value);
        return value;
    }
}
