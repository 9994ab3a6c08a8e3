package io.coffer.gateway.feature.replication.adopt;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.transfer.Attempts;
import io.coffer.gateway.feature.replication.transfer.Pace;
import io.coffer.gateway.feature.replication.transfer.TransferSlots;
import io.coffer.gateway.feature.replication.transfer.Transfers;
import io.coffer.gateway.store.object.BucketLister;
import io.coffer.gateway.store.object.OldStores;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** Serves the requests of clients from the stores that their buckets adopt. Thread-safe; blocks. */
public final class FallThrough implements OldStores {
    /** An old store that has failed is left alone for so long, if the bucket can do without it. */
    private static final Duration REST = Duration.ofSeconds(10);

    private static final int PREFIX_PAGE = 10;

    private final OwnSite site;
    private final Adoptions adoptions;

    /** Clients wait for these transfers, so they have their own slots and no limit. */
    private final TransferSlots slots = new TransferSlots(() -> null, new LongAdder());

    private final Map<BucketId, Long> restingUntilNanos = new ConcurrentHashMap<>();

    public FallThrough(OwnSite site, Adoptions adoptions) {
        this.site = site;
        this.adoptions = adoptions;
    }

    @Override
    public boolean isAdopting(Bucket bucket) throws RequestException {
        if (bucket.settings().hasChangeLog()) {
            for (Subscription subscription : site.subscriptions().of(bucket).all()) {
                if (Adoption.isConsumer(subscription.consumer())) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public boolean knowsAll(Bucket bucket) throws RequestException {
        Adoption adoption = adoptions.of(bucket).orElse(null);
        return adoption == null
                || adoption.stage() != Adoption.Stage.ADOPTING
                || adoptions.progress(bucket, adoption).hasLearnedAll();
    }

    /** Work with the old bucket. */
    @FunctionalInterface
    private interface Use<T> {
        T of(OldBucket old) throws IOException, RequestException;
    }

    /** Once the whole old bucket was listed, requests go on without an old store that is down. They then get {@code otherwise}. */
    private <T> T learning(Bucket bucket, T otherwise, Use<T> use) throws RequestException {
        Adoption adoption = adoptions.of(bucket).orElse(null);
        Long resting = restingUntilNanos.get(bucket.id());
        if (adoption == null
                || adoption.stage() != Adoption.Stage.ADOPTING
                || (resting != null && System.nanoTime() - resting < 0)) {
            return otherwise;
        }
        restingUntilNanos.remove(bucket.id());
        try {
            return use.of(OldBucket.of(site, bucket, adoption));
        } catch (IOException e) {
            if (!adoptions.progress(bucket, adoption).listed()) {
                throw unavailable(e);
            }
            restingUntilNanos.put(bucket.id(), System.nanoTime() + REST.toNanos());
            return otherwise;
        }
    }

    private static RequestException unavailable(IOException cause) {
        return new RequestException(
                        RequestError.SERVICE_UNAVAILABLE, "The store from which this bucket is moving in has failed.")
                .because(Attempts.describe(cause));
    }

    @Override
    public void learn(Bucket bucket, Collection<String> keys) throws RequestException {
        learning(bucket, true, old -> sideBySide(keys, key -> key, key -> learnKey(old, key)));
    }

    private void learnKey(OldBucket old, String key) throws IOException, RequestException {
        OldListing listing = old.versionsOf(key);
        for (List<OldListing.Listed> some = listing.nextVersions(); !some.isEmpty(); some = listing.nextVersions()) {
            learn(old, List.of(some), true);
        }
    }

    /** Learns the parts of a key with very many versions, and returns the page that ends it, which is still to learn. */
    private OldListing.Page nextWholePage(OldBucket old, OldListing listing) throws IOException, RequestException {
        OldListing.Page page = listing.next();
        for (; page.partial(); page = listing.next()) {
            learn(old, page.keys(), false);
        }
        return page;
    }

    /**
     * Learns the versions that are new, those of different keys side by side.
     *
     * @param strict whether a version that cannot be adopted fails the request; a listing leaves it out
     */
    private boolean learn(OldBucket old, List<List<OldListing.Listed>> keys, boolean strict)
            throws IOException, RequestException {
        Map<SourceEntry, Long> seen = old.seen(keys);
        List<OldListing.Listed> unseen = keys.stream()
                .flatMap(List::stream)
                .filter(one -> !seen.containsKey(one.entry()))
                .toList();
        Step<OldListing.Listed> learn = listed -> {
            String cause = Attempts.causeOfFailure(
                    () -> {
                        old.learn(listed);
                        return listed;
                    },
                    old::check);
            if (strict && !cause.isEmpty()) {
                throw new RequestException(
                                RequestError.INVALID_REQUEST,
                                "The object cannot be taken from the store from which this bucket is moving in.")
                        .because(cause);
            }
        };
        if (keys.size() > 1) {
            return sideBySide(unseen, one -> one.entry().key(), learn);
        }
        for (OldListing.Listed listed : unseen) {
            learn.take(listed);
        }
        return true;
    }

    @FunctionalInterface
    private interface Step<T> {
        void take(T item) throws IOException, RequestException;
    }

    private <T> boolean sideBySide(Collection<T> items, Function<T, String> key, Step<T> step)
            throws IOException, RequestException {
        if (items.size() == 1) {
            step.take(items.iterator().next());
            return true;
        }
        try (Transfers transfers = new Transfers(slots)) {
            for (T item : items) {
                transfers.start(key.apply(item), 0, _ -> {
                    step.take(item);
                    return () -> {};
                });
            }
            while (!transfers.isEmpty()) {
                transfers.await(REST);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
    }

    @Override
    public Listing list(Bucket bucket, String prefix, String delimiter, String after, int limit, boolean versions)
            throws RequestException {
        return learning(bucket, () -> null, first -> {
            OldListing listing = first.list(prefix, delimiter, after, limit);
            return () -> learning(bucket, Optional.<String>empty(), old -> {
                        OldListing.Page page = nextWholePage(old, listing);
                        learn(old, page.keys(), false);
                        sideBySide(page.prefixes(), common -> common, common -> learnOneBelow(old, common, versions));
                        return Optional.ofNullable(page.last());
                    })
                    .orElse(null);
        });
    }

    /** A common prefix is listed once the bucket has one line below it. */
    private void learnOneBelow(OldBucket old, String prefix, boolean versions) throws IOException, RequestException {
        BucketLister own = new BucketLister(site.metadata());
        OldListing listing = old.list(prefix, "", "", PREFIX_PAGE);
        boolean more = true;
        while (more
                && (versions
                                ? own.versions(old.bucket(), prefix, "", "", null, 1)
                                : own.objects(old.bucket(), prefix, "", "", 1))
                        .entries()
                        .isEmpty()) {
            OldListing.Page page = nextWholePage(old, listing);
            for (List<OldListing.Listed> key : page.keys()) {
                learn(old, List.of(key), false);
            }
            more = page.last() != null;
        }
    }

    /** The old store serves only the versions that the bucket still has. */
    private Bucket bucketOfView(Bucket view, ObjectVersion version) throws RequestException {
        Bucket bucket = site.subscriptions().buckets().find(view.id()).orElse(null);
        // The bytes may have arrived since the view was read.
        if (bucket != null && (isAbsentIn(bucket, version) || !isAbsentIn(view, version))) {
            return bucket;
        }
        throw new RequestException(
                RequestError.INVALID_OBJECT_STATE,
                "This version was removed before its bytes were copied from the old store, so the recovery window does not have them. Look for it in the old store.");
    }

    private boolean isAbsentIn(Bucket bucket, ObjectVersion version) throws RequestException {
        ObjectVersion found =
                site.objects().versions().find(bucket, version.key(), new VersionSelector.Exact(version.version()));
        return found != null && found.provenance().absent();
    }

    /** The bucket is read again if this gateway has not heard of its adoption yet. */
    private <T> T withBytes(Bucket bucket, ObjectVersion version, Use<T> use) throws RequestException {
        if (bucket.isView()) {
            return withBytes(bucketOfView(bucket, version), version, use);
        }
        Bucket known = isAdopting(bucket) ? bucket : site.metadata().again(bucket);
        try {
            OldBucket old = OldBucket.of(
                    site,
                    known,
                    adoptions.of(known).orElseThrow(() -> new RequestException(RequestError.SERVICE_UNAVAILABLE)));
            try {
                return use.of(old);
            } catch (RemoteException e) {
                old.dropIfGone(version, e);
                throw e;
            }
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    @Override
    public void fill(Bucket bucket, ObjectVersion version) throws RequestException {
        withBytes(bucket, version, old -> {
            new Filling(old, version, new Pace(null), true).run();
            return version;
        });
    }

    @Override
    public InputStream open(Bucket bucket, ObjectVersion version, long offset, long length) throws RequestException {
        return withBytes(bucket, version, old -> old.open(version, offset, length));
    }

    @Override
    public ByteSelection.Range part(Bucket bucket, ObjectVersion version, int number) throws RequestException {
        return withBytes(bucket, version, old -> old.part(version, number));
    }
}
