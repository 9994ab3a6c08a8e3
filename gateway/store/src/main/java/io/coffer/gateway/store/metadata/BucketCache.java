package io.coffer.gateway.store.metadata;

import io.coffer.common.cache.BoundedCache;
import io.coffer.common.id.AccountId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.gateway.core.cache.Caches;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Caches buckets, with one entry for all spellings of a name. A missing bucket is never cached, so a new one is seen at once. A
 * stale entry of a deleted bucket cannot harm objects, because its partitions are closed and refuse all requests. An entry is used for a second, and for longer while the {@link BucketWatch} confirms it. Thread-safe.
 */
public final class BucketCache {
    /** This cache is no {@link Recent}, because it merges entries by revision and finds them under several names. */
    static final long MAX_AGE_MILLIS = Recent.MAX_AGE_MILLIS;

    private static final Duration WATCH_EVERY = Duration.ofMillis(400);

    final BucketWatch watch;
    private final BucketLookups questions;
    private final MetadataService metadata;
    private final Recent<AccountId, String> tenants;
    private final InstantSource clock;

    /** By {@link BucketName#folded}. */
    private final BoundedCache<String, Seen> seen = Caches.ofBuckets();

    /** @param mark the watch's mark before the lookup */
    private record Seen(Bucket bucket, long askedMillis, long mark) {}

    public BucketCache(MetadataService metadata, InstantSource clock) {
        this.questions = new BucketLookups(metadata);
        this.watch = new BucketWatch(metadata);
        this.metadata = metadata;
        this.tenants = new Recent<>(clock);
        this.clock = clock;
    }

    /** The bucket with this {@link Bucket#qualifiedName}, as it is now. NoSuchBucket. */
    public Bucket fetch(String qualifiedName) throws RequestException {
        return fetch(qualifiedName, "");
    }

    /**
     * The bucket that a client means, as it is now: see {@link MetadataService#bucketOrView}. NoSuchBucket.
     *
     * @param tenant that of the host name, or else of the sender's account; null or empty for none
     */
    public Bucket fetch(String name, @Nullable String tenant) throws RequestException {
        long now = clock.millis();
        long mark = watch.mark();
        String within = tenant == null ? "" : tenant;
        try {
            Bucket bucket = questions.ask(name, within);
            drop(name, within, bucket);
            remember(new Seen(bucket, now, mark));
            return bucket;
        } catch (RequestException e) {
            drop(name, within, null);
            throw e;
        }
    }

    /** The bucket with this {@link Bucket#qualifiedName}, as it was at most a second ago. NoSuchBucket. */
    public Bucket getCached(String qualifiedName) throws RequestException {
        return getCached(qualifiedName, "");
    }

    /** Like {@link #fetch(String, String)}, but as the bucket was at most a second ago, for requests that go on to one of its partitions. */
    public Bucket getCached(String name, @Nullable String tenant) throws RequestException {
        BucketName asked = BucketName.parse(name);
        Bucket known = recent(asked);
        if (known == null
                && tenant != null
                && !tenant.isEmpty()
                && asked.tenant().isEmpty()) {
            known = recent(new BucketName(tenant, name));
        }
        return known == null ? fetch(name, tenant) : known;
    }

    /**
     * Like {@link #getCached(String, String)}, for a host that serves a bucket to visitors. Under a tenant's host name only the
     * buckets of its own accounts are found, so that other tenants cannot publish there. A view is never published.
     */
    public Bucket getPublished(String name, @Nullable String tenant) throws RequestException {
        Bucket bucket = getCached(name, tenant);
        if (!bucket.isView()
                && (tenant == null
                        || tenant.isEmpty()
                        || tenant.equals(bucket.tenant())
                        || tenant.equals(tenantOf(bucket.owner())))) {
            return bucket;
        }
        throw new RequestException(RequestError.NO_SUCH_BUCKET).with("BucketName", name);
    }

    /** The tenant of a bucket's owner as it was at most a second ago; empty if it has none, or is gone. */
    public String tenantOf(AccountId owner) throws RequestException {
        return tenants.get(
                owner,
                () -> metadata.readIfPresent(new AccountQuery.GetAccount(owner), Refusal.NO_SUCH_ACCOUNT)
                        .map(found -> found.account().tenant())
                        .orElse(""));
    }

    private @Nullable Bucket recent(BucketName name) {
        String folded = name.folded();
        Seen last = seen.get(folded);
        if (last == null || !last.bucket.isNamed(name)) {
            return null;
        }
        long now = clock.millis();
        long age = now - last.askedMillis;
        // A negative age is a clock that was set back; then nothing is known of the age.
        return (age >= 0 && age < MAX_AGE_MILLIS) || watch.confirms(folded, last.mark, now)
                ? metadata.newest(last.bucket)
                : null;
    }

    /** The job that confirms the cached buckets. */
    public Job watchJob() {
        return Job.every(JobKind.BUCKET_WATCH, WATCH_EVERY, watch::follow)
                .watching(watch.needs)
                .abandonedAfter(Duration.ZERO);
    }

    /** Stores a bucket after a change, so that later lookups see at least that change. */
    public void put(Bucket changed) {
        remember(new Seen(changed, clock.millis(), BucketWatch.UNWATCHED));
    }

    /** Forgets every bucket that the name meant before, except the one that it was found to mean now. */
    private void drop(String name, String tenant, @Nullable Bucket found) {
        for (BucketName meant : List.of(BucketName.parse(name), new BucketName(tenant, name))) {
            if (found == null || !found.isNamed(meant)) {
                seen.removeIf(meant.folded(), last -> last.bucket.isNamed(meant));
            }
        }
    }

    /** The watch reports the changes of a bucket only under its own name, so views are never cached. */
    private void remember(Seen found) {
        if (!found.bucket.isLive()) {
            return;
        }
        seen.merge(new BucketName(found.bucket.tenant(), found.bucket.name()).folded(), found, BucketCache::newer);
    }

    /** Keeps the known entry if a change or a split has overtaken the lookup. */
    private static Seen newer(Seen known, Seen found) {
        boolean overtaken = known.bucket.id().equals(found.bucket.id())
                && (known.bucket.settings().revision() > found.bucket.settings().revision()
                        || Layouts.isNewer(known.bucket.partitions(), found.bucket.partitions()));
        return overtaken ? known : found;
    }
}
