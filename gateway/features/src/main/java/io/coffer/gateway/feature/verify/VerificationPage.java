package io.coffer.gateway.feature.verify;

import io.coffer.common.concurrent.Parallel;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.verify.Cursor.InBucket;
import io.coffer.gateway.feature.verify.Cursor.OnDisk;
import io.coffer.gateway.feature.verify.Cursor.Unfinished;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One page of one share of a background verification. Several threads take objects, and then disks, from one listing. Each leaves at most one of
 * them unfinished when the budget is spent. Used once.
 */
final class VerificationPage {
    /** The entries that are listed ahead. Time does not count. */
    private static final Verifier.Budget LISTING = new Verifier.Budget(Duration.ofDays(1), BucketWalk.LISTED);

    private final MetadataService metadata;
    private final Lookups lookups;
    private final Supplier<Disks> disks;
    private final ProvenExtents proven;
    private final RemoteExtentCheck remotes;
    private final Allowance allowance;
    private final Verification run;
    private final int share;
    private final VerificationProgress from;
    private final Map<String, Bucket> buckets = new ConcurrentHashMap<>();
    private final Queue<Cursor> begun;
    private final Queue<Cursor> listed = new ArrayDeque<>();
    private @Nullable Cursor next;

    VerificationPage(
            MetadataService metadata,
            Supplier<Disks> disks,
            ProvenExtents proven,
            RemoteExtentCheck remotes,
            Allowance allowance,
            Verification run,
            int share,
            VerificationProgress from) {
        this.metadata = metadata;
        this.lookups = new Lookups(metadata);
        this.disks = disks;
        this.proven = proven;
        this.remotes = remotes;
        this.allowance = allowance;
        this.run = run;
        this.share = share;
        this.from = from;
        this.begun = new ConcurrentLinkedQueue<>(from.begun());
        this.next = from.next();
    }

    VerificationProgress run() throws RequestException {
        List<Report> reports =
                Stream.generate(Report::new).limit(run.parallel()).toList();
        Parallel.forEach("verification", reports.size(), reports, this::work);
        // A listed task is also the place from which it is listed again.
        return from.after(reports, listed.isEmpty() ? next : listed.peek(), List.copyOf(begun));
    }

    private void work(Report report) throws RequestException {
        Disks own = disks.get();
        ExtentCheck extents = new ExtentCheck(lookups, own, proven, run.start(), report);
        SubjectCheck subjects =
                new SubjectCheck(lookups, extents, remotes.page(run.start(), extents, report), allowance, report);
        DiskWalk diskWalk = new DiskWalk(lookups, own, metadata.idClock().millis(), report);
        for (Cursor task = take(diskWalk); task != null; task = take(diskWalk)) {
            InBucket inBucket = task.inBucket();
            if (inBucket != null) {
                check(subjects, inBucket);
            } else {
                check(diskWalk, Objects.requireNonNull(task.onDisk()));
            }
        }
    }

    private void check(SubjectCheck subjects, InBucket at) throws RequestException {
        Subject subject = Objects.requireNonNull(at.last());
        try {
            Bucket bucket = buckets.get(at.name());
            Unfinished rest = subjects.check(
                    bucket == null ? lookups.bucket(at.name()) : bucket,
                    subject,
                    Objects.requireNonNull(at.unfinished()));
            if (rest != null) {
                begun.add(cursor(at.at(subject, rest), null));
            }
        } catch (RequestException e) {
            if (e.error() != RequestError.NO_SUCH_BUCKET) {
                throw e;
            }
        }
    }

    private void check(DiskWalk walk, OnDisk start) throws RequestException {
        OnDisk at = start;
        while (at != null && at.disk().equals(start.disk())) {
            if (allowance.isSpent()) {
                begun.add(cursor(null, at));
                return;
            }
            at = walk.step(at);
            allowance.step();
        }
    }

    /** Returns null when the budget is spent or no work is left. */
    private synchronized @Nullable Cursor take(DiskWalk diskWalk) throws RequestException {
        while (!allowance.isSpent()) {
            Cursor task = begun.isEmpty() ? listed.poll() : begun.poll();
            if (task != null || next == null) {
                return task;
            }
            next = list(next, diskWalk);
            if (listed.isEmpty()) {
                allowance.step();
            }
        }
        return null;
    }

    private @Nullable Cursor list(Cursor at, DiskWalk diskWalk) throws RequestException {
        OnDisk onDisk = at.onDisk();
        if (onDisk == null) {
            InBucket rest = listObjects(Objects.requireNonNull(at.inBucket()));
            if (rest != null) {
                return cursor(rest, null);
            }
        } else if (run.shareOf(onDisk.disk().toString()) == share) {
            listed.add(at);
        }
        OnDisk following = at.scope().everything() ? diskWalk.diskAfter(onDisk == null ? null : onDisk.disk()) : null;
        return following == null ? null : cursor(null, following);
    }

    private @Nullable InBucket listObjects(InBucket at) throws RequestException {
        Allowance entries = new Allowance(() -> 0, LISTING);
        BucketWalk.Visitor collect = (bucket, subject, progress) -> {
            entries.step();
            if (run.shareOf(bucket.qualifiedName() + "/" + subject.key()) == share) {
                buckets.put(bucket.qualifiedName(), bucket);
                listed.add(cursor(
                        new InBucket(bucket.qualifiedName(), subject.upload() != null, subject, progress), null));
            }
            return null;
        };
        VerifyScope scope = run.start().scope();
        BucketWalk walk = new BucketWalk(metadata, scope.prefix(), collect, entries);
        return scope.everything() ? walk.walkAll(at) : walk.walk(at);
    }

    private Cursor cursor(@Nullable InBucket inBucket, @Nullable OnDisk onDisk) {
        return new Cursor(from.run(), run.start().scope(), inBucket, onDisk);
    }
}
