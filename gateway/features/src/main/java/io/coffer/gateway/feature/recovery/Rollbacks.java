package io.coffer.gateway.feature.recovery;

import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.BucketId;
import io.coffer.common.job.Job;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.recovery.DifferencesPage;
import io.coffer.common.metadata.recovery.KeyDifference;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.Rollback.State;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.RollbackProgress;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.gateway.access.work.Author;
import io.coffer.gateway.access.work.Need;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.SealRenewals;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the changes of rollbacks, and makes them a page at a time. Any step may be repeated, also by two gateways at once. Thread-safe; blocks. */
public final class Rollbacks {
    private static final int COPIES_PER_STEP = 250;
    private static final long COPIED_BYTES_PER_STEP = 256L << 20;

    /** The objects that a step checks or copies side by side. */
    private static final int THREADS = 16;

    private final RecoveryWindows windows;
    private final BucketService buckets;
    private final ObjectService objects;
    private final WorkRights rights;
    private final SealRenewals seals;
    private final LostBytes losses;

    /** @param problem the reason why the rollback waits or has failed, which names no key; empty for none */
    record Outcome(State state, RollbackProgress progress, String problem) {
        static Outcome of(RollbackProgress progress, boolean isDone) {
            return new Outcome(isDone ? State.DONE : State.RUNNING, progress, "");
        }
    }

    public Rollbacks(
            RecoveryWindows windows,
            BucketService buckets,
            ObjectService objects,
            WorkRights rights,
            SealRenewals seals,
            LostBytes losses) {
        this.windows = windows;
        this.buckets = buckets;
        this.objects = objects;
        this.rights = rights;
        this.seals = seals;
        this.losses = losses;
    }

    public Job job(WorkAssignment.Source share) {
        return new RollbackJob(this, windows, share).job();
    }

    /** A page of the changes that an order would make. A new bucket misses every object of the moment. The next key is empty after the last page. */
    public DifferencesPage changes(Bucket bucket, RollbackOrder order, String key, long below)
            throws RefusedException, RequestException {
        return order.isInPlace()
                ? windows.differences(bucket, order, key, below)
                : pastObjects(bucket, order, key, Query.MAX_PAGE);
    }

    /** Whether a key has the order's name or prefix, at its moment or, for a rollback in place, now. */
    public boolean matchesAnyKey(Bucket bucket, RollbackOrder order) throws RefusedException, RequestException {
        return (order.isInPlace()
                        && bucket.state() == Bucket.State.ACTIVE
                        && hasKey(bucket, order.prefix(), order.oneKey()))
                || hasKey(windows.pastOf(bucket, order, order.prefix()), order.prefix(), order.oneKey());
    }

    private boolean hasKey(Bucket bucket, String prefix, boolean oneKey) throws RequestException {
        return objects.versions().list(bucket, prefix, "", 0, 1).stream()
                .anyMatch(version -> !oneKey || version.key().equals(prefix));
    }

    /** The ids of the lifecycle rules that an order would disable if it disabled any. */
    public List<String> threats(Bucket bucket, RollbackOrder order) throws RefusedException, RequestException {
        return new LifecycleThreats(buckets, objects).find(bucket, order);
    }

    private DifferencesPage pastObjects(Bucket bucket, RollbackOrder order, String after, int limit)
            throws RequestException {
        var page = objects.list()
                .objects(bucket.at(order.momentMicros()), order.prefix(), "", after, order.oneKey() ? 1 : limit);
        List<KeyDifference> found = new ArrayList<>();
        for (Entry<ObjectVersion> entry : page.entries()) {
            if (entry instanceof Entry.Item<ObjectVersion>(ObjectVersion object)
                    && (!order.oneKey() || object.key().equals(order.prefix()))) {
                found.add(new KeyDifference(
                        object.key(),
                        KeyDifference.Kind.MISSING,
                        object.version().sequence(),
                        object.size()));
            }
        }
        return new DifferencesPage(
                found, page.truncated() && !order.oneKey() ? found.getLast().key() : "", 0);
    }

    Outcome step(Bucket bucket, Rollback rollback) throws RefusedException, RequestException, IOException {
        buckets.settle(bucket);
        RollbackOrder order = rollback.order();
        RollbackProgress progress = rollback.progress();
        if (!order.isInPlace()) {
            return copy(bucket, rollback);
        }
        if (bucket.state() == Bucket.State.DELETING) {
            return new Outcome(State.RUNNING, progress, "The deletion of the bucket has not ended yet.");
        }
        if (progress.undoMicros() == 0) {
            return Outcome.of(prepare(bucket, rollback), false);
        }
        if (!bucket.isLive()) {
            return new Outcome(State.FAILED, progress, Rollback.BUCKET_DELETED);
        }
        DifferencesPage page = changes(bucket, order, progress.key(), progress.below());
        List<KeyDifference> changes = page.differences().stream()
                .filter(one -> one.kind() != KeyDifference.Kind.ALTERED)
                .toList();
        require(
                bucket,
                order,
                changes.stream()
                        .<Need>map(one -> new Need.Write(
                                bucket,
                                one.kind() == KeyDifference.Kind.ADDED ? "s3:DeleteObject" : "s3:PutObject",
                                one.key(),
                                null))
                        .toList());
        Set<KeyDifference> lost = lost(bucket, rollback, changes);
        RollbackProgress after = windows.rollBack(
                bucket,
                rollback,
                changes.stream().filter(one -> !lost.contains(one)).toList());
        for (KeyDifference one : page.differences()) {
            after = lost.contains(one) ? after.plusFailed(one.key()) : after;
            after = one.kind() == KeyDifference.Kind.ALTERED ? after.plusAltered(one.key()) : after;
        }
        if (page.nextKey().isEmpty()) {
            new Abandonments(windows).end(bucket, rollback);
        }
        return Outcome.of(after.at(page.nextKey(), page.below()), page.nextKey().isEmpty());
    }

    /** @param changes those of one partition */
    private Set<KeyDifference> lost(Bucket bucket, Rollback rollback, List<KeyDifference> changes)
            throws RefusedException, RequestException, IOException {
        Set<KeyDifference> lost = ConcurrentHashMap.newKeySet();
        if (!changes.isEmpty()) {
            LostBytes.Search search = losses.begin(
                    rollback,
                    windows.pastOf(bucket, rollback.order(), changes.getFirst().key()));
            sideBySide(changes, one -> {
                if (search.isKnownLoss(one)) {
                    lost.add(one);
                }
            });
        }
        return lost;
    }

    private RollbackProgress prepare(Bucket found, Rollback rollback) throws RefusedException, RequestException {
        RollbackOrder order = rollback.order();
        require(found, order, List.of());
        Bucket bucket = found.isLive() ? found : windows.change(new WindowCommand.UndeleteBucket(found.id()));
        if (order.disablesLifecycle()) {
            new LifecycleThreats(buckets, objects).disable(bucket, order);
        }
        new Abandonments(windows).begin(bucket, rollback);
        return RollbackProgress.readyAt(windows.history(bucket).rollbackMicros());
    }

    private Outcome copy(Bucket bucket, Rollback rollback) throws RefusedException, RequestException, IOException {
        RollbackOrder order = rollback.order();
        RollbackProgress progress = rollback.progress();
        Bucket target = buckets.find(new BucketId(order.into())).orElse(null);
        if (target == null) {
            return new Outcome(
                    State.FAILED, progress, "The bucket " + order.intoName() + " was deleted during the rollback.");
        }
        Bucket past = bucket.at(order.momentMicros());
        DifferencesPage page = pastObjects(bucket, order, progress.key(), COPIES_PER_STEP);
        List<KeyDifference> taken = firstBytes(page.differences());
        RollbackCopies copies = new RollbackCopies(objects, seals, losses.begin(rollback, past), order, past, target);
        Map<KeyDifference, RollbackCopies.Result> results = new ConcurrentHashMap<>();
        Set<KeyDifference> altered = ConcurrentHashMap.newKeySet();
        sideBySide(taken, one -> {
            ObjectVersion version = objects.lookup().require(past, one.key(), VersionSelector.LATEST);
            require(bucket, order, copies.needs(bucket, version));
            results.put(one, copies.copy(one, version));
            if (version.provenance().alteredMicros() > order.momentMicros()) {
                altered.add(one);
            }
        });
        for (KeyDifference one : taken) {
            progress = Objects.requireNonNull(results.get(one))
                    .addTo(progress, one)
                    .at(one.key(), 0);
            progress = altered.contains(one) ? progress.plusAltered(one.key()) : progress;
        }
        return Outcome.of(
                progress,
                page.nextKey().isEmpty() && taken.size() == page.differences().size());
    }

    /** A step has work for every thread, and beyond that a bounded number of bytes. */
    private static List<KeyDifference> firstBytes(List<KeyDifference> objects) {
        int count = 0;
        for (long bytes = 0; count < objects.size() && (count < THREADS || bytes < COPIED_BYTES_PER_STEP); count++) {
            bytes += objects.get(count).size();
        }
        return objects.subList(0, count);
    }

    private static void sideBySide(List<KeyDifference> changes, Parallel.Action<KeyDifference, Exception> action)
            throws RefusedException, RequestException, IOException {
        try {
            Parallel.forEach("rollback", THREADS, changes, action);
        } catch (CancellationException e) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        } catch (RefusedException | RequestException | IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Neither a thief's policy nor the suspension of the robbed account stops an operator. */
    private void require(Bucket bucket, RollbackOrder order, List<Need> needs) throws RequestException {
        if (!order.isOfOperator()) {
            rights.require(bucket.owner(), Author.decode(order.author()), needs);
        }
    }
}
