package io.coffer.gateway.feature.recovery;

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
import io.coffer.gateway.store.metadata.GatewayShare;
import io.coffer.gateway.store.object.BucketService;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.RecoveryWindows;
import io.coffer.gateway.store.object.SealRenewals;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the changes of rollbacks, and makes them a page at a time. Any step may be repeated, also by two gateways at once. Thread-safe; blocks. */
public final class Rollbacks {
    private static final int COPIES_PER_STEP = 100;
    private static final long COPIED_BYTES_PER_STEP = 256L << 20;

    private final RecoveryWindows windows;
    private final BucketService buckets;
    private final ObjectService objects;
    private final WorkRights rights;
    private final SealRenewals seals;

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
            SealRenewals seals) {
        this.windows = windows;
        this.buckets = buckets;
        this.objects = objects;
        this.rights = rights;
        this.seals = seals;
    }

    public Job job(GatewayShare.Source share) {
        return new RollbackJob(this, windows, share).job();
    }

    /** A page of the changes that an order would make. A new bucket misses every object of the moment. The next key is empty after the last page. */
    public DifferencesPage changes(Bucket bucket, RollbackOrder order, String key, long below)
            throws RefusedException, RequestException {
        return order.isInPlace()
                ? windows.differences(bucket, order, key, below)
                : pastObjects(bucket, order, key, Query.MAX_PAGE);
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
            return copy(bucket, order, progress);
        }
        if (bucket.state() == Bucket.State.DELETING) {
            return new Outcome(State.RUNNING, progress, "The deletion of the bucket has not ended yet.");
        }
        if (progress.undoMicros() == 0) {
            return Outcome.of(prepare(bucket, order), false);
        }
        if (!bucket.isLive()) {
            return new Outcome(State.FAILED, progress, Rollback.BUCKET_DELETED);
        }
        DifferencesPage page = changes(bucket, order, progress.key(), progress.below());
        require(
                bucket,
                order,
                page.differences().stream()
                        .<Need>map(one -> new Need.Write(
                                bucket,
                                one.kind() == KeyDifference.Kind.ADDED ? "s3:DeleteObject" : "s3:PutObject",
                                one.key(),
                                null))
                        .toList());
        return Outcome.of(
                windows.rollBack(bucket, rollback, page.differences()).at(page.nextKey(), page.below()),
                page.nextKey().isEmpty());
    }

    private RollbackProgress prepare(Bucket found, RollbackOrder order) throws RefusedException, RequestException {
        require(found, order, List.of());
        Bucket bucket = found.isLive() ? found : windows.change(new WindowCommand.UndeleteBucket(found.id()));
        if (order.disablesLifecycle()) {
            new LifecycleThreats(buckets).disable(bucket, order);
        }
        return RollbackProgress.readyAt(windows.history(bucket).rollbackMicros());
    }

    private Outcome copy(Bucket bucket, RollbackOrder order, RollbackProgress before)
            throws RefusedException, RequestException, IOException {
        Bucket target = buckets.find(new BucketId(order.into())).orElse(null);
        if (target == null) {
            return new Outcome(
                    State.FAILED, before, "The bucket " + order.intoName() + " was deleted during the rollback.");
        }
        Bucket past = bucket.at(order.momentMicros());
        DifferencesPage page = pastObjects(bucket, order, before.key(), COPIES_PER_STEP);
        RollbackProgress progress = before;
        for (KeyDifference one : page.differences()) {
            if (progress.bytes() - before.bytes() >= COPIED_BYTES_PER_STEP) {
                return Outcome.of(progress, false);
            }
            ObjectVersion version = objects.lookup().require(past, one.key(), VersionSelector.LATEST);
            Map<String, String> tags = version.attributes().tags();
            require(
                    bucket,
                    order,
                    List.of(
                            new Need.Download(bucket),
                            new Need.Read(bucket, "s3:GetObject", one.key(), tags),
                            new Need.Write(target, "s3:PutObject", one.key(), tags)));
            progress = copyObject(past, version, target, progress).at(one.key(), 0);
        }
        return Outcome.of(progress, page.nextKey().isEmpty());
    }

    /** Only an object that cannot be read by trying again counts as failed. */
    private RollbackProgress copyObject(Bucket past, ObjectVersion version, Bucket target, RollbackProgress progress)
            throws RefusedException, RequestException, IOException {
        ObjectVersion there = objects.lookup().find(target, version.key(), VersionSelector.LATEST);
        if (there != null) {
            return there.etag().equals(version.etag())
                    ? progress.plusChange(version.size())
                    : progress.plusOvertaken(version.key());
        }
        if (version.provenance().absent()) {
            return progress.plusFailed(version.key());
        }
        try {
            objects.duplicate(past, version, target, seals);
            return progress.plusChange(version.size());
        } catch (RequestException e) {
            if (e.error() == RequestError.INVALID_OBJECT_STATE || e.error() == RequestError.OBJECT_LOST) {
                return progress.plusFailed(version.key());
            }
            throw e;
        }
    }

    /** Neither a thief's policy nor the suspension of the robbed account stops an operator. */
    private void require(Bucket bucket, RollbackOrder order, List<Need> needs) throws RequestException {
        if (!order.isOfOperator()) {
            rights.require(bucket.owner(), Author.decode(order.author()), needs);
        }
    }
}
