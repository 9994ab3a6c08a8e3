package io.coffer.gateway.feature.verify;

import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.verify.Cursor.InBucket;
import io.coffer.gateway.feature.verify.Cursor.OnDisk;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.tier.TierProbe;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Proves metadata and data against each other, one page for each call: first the buckets against the disks and tiers, then, if everything is verified,
 * the disks against the buckets. It deletes and changes nothing, so a page can be repeated. Thread-safe; a page runs on its caller's thread.
 */
public final class Verifier {
    /** Pages at a time. Each holds a cell of every member of one volume, which is at most 8 MiB. */
    private static final int MAX_PAGES = 4;

    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final ChunkStores stores;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final Budget budget;
    private final Lookups lookups;
    private final ProvenExtents proven = new ProvenExtents();
    private final RemoteExtentCheck remotes;
    private final Semaphore pages = new Semaphore(MAX_PAGES);

    /**
     * When a page ends. The extent that is being read is finished first.
     *
     * @param steps runs, verdicts and lists of chunks together; it bounds the size of a page's report
     */
    public record Budget(Duration time, int steps) {
        public static final Budget DEFAULT = new Budget(Duration.ofSeconds(2), 2000);
    }

    /** The report of a page, and the start of the next page, which is null after the last. */
    public record Page(Report report, @Nullable Cursor next) {}

    public Verifier(
            MetadataService metadata,
            ClusterMapCache maps,
            ChunkStores stores,
            TierProbe tiers,
            Ticker ticker,
            RandomGenerator random,
            Budget budget) {
        this.metadata = metadata;
        this.maps = maps;
        this.stores = stores;
        this.ticker = ticker;
        this.random = random;
        this.budget = budget;
        this.lookups = new Lookups(metadata);
        this.remotes = new RemoteExtentCheck(metadata, tiers, proven, ticker);
    }

    /** The walk that lists the objects of volumes beyond repair. */
    public LostVolumes lostVolumes() {
        return new LostVolumes(metadata, maps, stores, () -> new Allowance(ticker, budget));
    }

    /** The verification that the gateways run in the background. */
    public Verifications background() {
        return new Verifications(metadata, maps, this);
    }

    /**
     * @param run the probes with the same number share their verdicts on extents
     * @param quick see {@link VerifyScope#quick}. Otherwise the objects in remote tiers are read too
     */
    public VersionProbe probe(long run, boolean quick) {
        Cursor cursor = new Cursor(run, new VerifyScope("", "", quick, !quick), InBucket.start(""), null);
        return new VersionProbe(() -> {
            Report report = new Report();
            Allowance allowance = new Allowance(ticker, budget);
            return new VersionProbe.Page(
                    subjects(cursor, new Disks(stores, maps.get()), allowance, report), allowance, report);
        });
    }

    private SubjectCheck subjects(Cursor cursor, Disks disks, Allowance allowance, Report report) {
        ExtentCheck extents = new ExtentCheck(lookups, disks, proven, cursor, report);
        return new SubjectCheck(lookups, extents, remotes.page(cursor, extents, report), allowance, report);
    }

    /** Takes a share of a background verification one page further. */
    VerificationProgress advance(Verification run, int share, VerificationProgress from) throws RequestException {
        Allowance allowance = new Allowance(ticker, new Budget(budget.time(), budget.steps() * run.parallel()));
        ClusterMap map = maps.refresh();
        return new VerificationPage(
                        metadata, () -> new Disks(stores, map), proven, remotes, allowance, run, share, from)
                .run();
    }

    /** Where a verification begins. NoSuchBucket if the scope names none. */
    public Cursor begin(VerifyScope scope) throws RequestException {
        if (!scope.everything()
                && Bucket.idInDeletedName(scope.bucket()).isEmpty()
                && metadata.bucketOrView(scope.bucket(), "").isView()) {
            throw new RequestException(
                    RequestError.INVALID_ARGUMENT,
                    "This is a view. Verify its bucket, which covers all that the view shows.");
        }
        // The empty name stands for the place before the first bucket.
        String bucket = scope.everything() ? "" : lookups.bucket(scope.bucket()).qualifiedName();
        return new Cursor(random.nextLong(), scope, InBucket.start(bucket), null);
    }

    /** Whether the bucket at which a verification begins has nothing to check in its scope. False if one page cannot tell. */
    public boolean findsNothing(Cursor start) throws RequestException {
        InBucket inBucket = start.inBucket();
        if (inBucket == null || start.scope().everything()) {
            return false;
        }
        Allowance allowance = new Allowance(ticker, Budget.DEFAULT);
        AtomicBoolean found = new AtomicBoolean();
        BucketWalk.Visitor noting = (_, _, _) -> {
            found.set(true);
            allowance.step();
            return null;
        };
        return new BucketWalk(metadata, start.scope().prefix(), noting, allowance).walk(inBucket) == null
                && !found.get();
    }

    /** SlowDown if too many pages are under way, and ServiceUnavailable if the metadata do not answer. */
    public Page page(Cursor cursor) throws RequestException {
        if (!pages.tryAcquire()) {
            throw new RequestException(RequestError.SLOW_DOWN);
        }
        try {
            Page page = walk(cursor);
            if (page.next() == null) {
                proven.forget(cursor.run());
            }
            return page;
        } finally {
            pages.release();
        }
    }

    private Page walk(Cursor cursor) throws RequestException {
        VerifyScope scope = cursor.scope();
        Report report = new Report();
        Disks disks = new Disks(stores, maps.refresh());
        Allowance allowance = new Allowance(ticker, budget);
        SubjectCheck subjects = subjects(cursor, disks, allowance, report);
        BucketWalk bucketWalk = new BucketWalk(metadata, scope.prefix(), subjects, allowance);
        DiskWalk diskWalk = new DiskWalk(lookups, disks, metadata.idClock().millis(), report);

        InBucket inBucket = cursor.inBucket();
        OnDisk onDisk = cursor.onDisk();
        if (inBucket != null) {
            inBucket = scope.everything() ? bucketWalk.walkAll(inBucket) : bucketWalk.walk(inBucket);
            onDisk = inBucket == null && scope.everything() ? diskWalk.diskAfter(null) : null;
        }
        while (onDisk != null && !allowance.isSpent()) {
            onDisk = diskWalk.step(onDisk);
            allowance.step();
        }
        boolean done = inBucket == null && onDisk == null;
        return new Page(report, done ? null : new Cursor(cursor.run(), scope, inBucket, onDisk));
    }
}
