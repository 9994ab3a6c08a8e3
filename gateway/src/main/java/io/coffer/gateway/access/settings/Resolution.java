package io.coffer.gateway.access.settings;

import io.coffer.common.cache.BoundedCache;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Level;
import io.coffer.gateway.core.switches.Profile;
import io.coffer.gateway.core.switches.ProfileName;
import io.coffer.gateway.core.switches.Switches;
import org.jspecify.annotations.Nullable;

/** What the levels resolve to at one revision of the catalog; each is worked out when it is first asked for. Thread-safe. */
final class Resolution {
    /** Of each kind. Levels that say nothing share the switches of the level above, so most cost only an entry. */
    private static final int MAX_REMEMBERED = 20_000;

    private final StoredLayers stored;
    private final long revision;
    private final Catalog catalog;
    private final Switches cluster;
    private final BoundedCache<String, Profile> profiles = BoundedCache.ofEntries(MAX_REMEMBERED);
    private final BoundedCache<String, Switches> tenants = BoundedCache.ofEntries(MAX_REMEMBERED);
    private final BoundedCache<AccountId, Switches> accounts = BoundedCache.ofEntries(MAX_REMEMBERED);
    private final BoundedCache<BucketId, OfBucket> buckets = BoundedCache.ofEntries(MAX_REMEMBERED);

    private record OfBucket(Layer layer, Switches above, Switches switches) {}

    /** @param configured what the configuration says, which goes before what is stored for the cluster */
    Resolution(StoredLayers stored, NamedValue.Stored<String> catalog, Layer configured) throws RequestException {
        this.stored = stored;
        this.revision = catalog.revision();
        this.catalog = Catalog.ofLines(catalog.value());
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
        return below(ofTenant(stored.tenantOf(account)), Level.ACCOUNT, stored.ofAccount(account));
    }

    /** @param layer the same instance as long as the bucket's document is */
    @SuppressWarnings("ReferenceEquality") // Both are remembered, so another instance is as rare as a change.
    Switches ofBucket(Bucket bucket, Layer layer) throws RequestException {
        Switches above = ofAccount(bucket.owner());
        OfBucket known = buckets.get(bucket.id());
        if (known == null || known.layer() != layer || known.above() != above) {
            known = remember(buckets, bucket.id(), new OfBucket(layer, above, below(above, Level.BUCKET, layer)));
        }
        return known.switches();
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
