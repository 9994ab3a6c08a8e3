package io.coffer.metaserver.query;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.encryption.FindSeals;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.SnapshotQuery;
import io.coffer.common.metadata.quota.GetAllowances;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.replica.FindSeen;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.search.SearchQuery;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.common.metadata.usage.ListPartitionSizes;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.BucketQueries;
import io.coffer.metaserver.state.change.ChangeQueries;
import io.coffer.metaserver.state.encryption.SealQueries;
import io.coffer.metaserver.state.listing.Listings;
import io.coffer.metaserver.state.object.ObjectQueries;
import io.coffer.metaserver.state.object.ReplicaRules;
import io.coffer.metaserver.state.object.TierRules;
import io.coffer.metaserver.state.quota.AllowanceRules;
import io.coffer.metaserver.state.reclaim.ReclaimQueries;
import io.coffer.metaserver.state.recovery.HistoryQueries;
import io.coffer.metaserver.state.rewrite.PlaintextRules;
import io.coffer.metaserver.state.rewrite.RewriteRules;
import io.coffer.metaserver.state.rewrite.RunWalk;
import io.coffer.metaserver.state.search.SearchQueries;
import io.coffer.metaserver.state.split.SplitQueries;
import io.coffer.metaserver.state.split.SplitRules;
import io.coffer.metaserver.state.standin.StandInQueries;
import io.coffer.metaserver.state.upload.UploadQueries;
import io.coffer.metaserver.state.usage.UsageQueries;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.NotInMemoryException;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Snapshot;
import io.coffer.metaserver.store.Steps;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers the queries of a bucket group. Thread-safe. */
public final class BucketGroupQueries implements GroupQueries {
    private final long steppedOver;
    private final HeldSnapshots snapshots = new HeldSnapshots(Ticker.SYSTEM);

    /** Set before the commit that pauses the group for a fork, and cleared after the one that ends the pause. */
    private volatile boolean paused;

    /** Whether the commit under way leaves the group paused. Used by the applier. */
    private boolean pausing;

    public BucketGroupQueries() {
        this(StateLimits.STEPPED_OVER);
    }

    /** @param steppedOver deleted rows, after which a listing stops if its asker knows how to go on */
    public BucketGroupQueries(long steppedOver) {
        this.steppedOver = steppedOver;
    }

    @Override
    public Reply answer(GroupStore store, Query<?> query) throws RefusedException {
        requireServing(query);
        if (query instanceof SnapshotQuery<?> held) {
            long id = held.snapshot().id();
            return switch (held) {
                case SnapshotQuery.TakeSnapshot _ -> snapshots.take(store, id);
                case SnapshotQuery.ReadSnapshot q ->
                    snapshots.read(id, snapshot -> answer(store, snapshot, q.listing()));
                case SnapshotQuery.ReleaseSnapshot _ -> snapshots.release(id);
            };
        }
        try (Snapshot snapshot = store.snapshot()) {
            return answer(store, snapshot, query);
        }
    }

    /** A snapshot from before the pause may still be read. */
    private void requireServing(Query<?> query) throws RefusedException {
        if (paused
                && !(query instanceof SplitQuery.GetSplitState
                        || query instanceof SnapshotQuery.ReadSnapshot
                        || query instanceof SnapshotQuery.ReleaseSnapshot)) {
            throw new RefusedException(Refusal.SPLITTING);
        }
    }

    @Override
    public void opened(GroupStore store) {
        paused = SplitRules.pending(store.begin()) != null;
    }

    @Override
    public void changing(Transaction changes) {
        pausing = SplitRules.pending(changes) != null;
        if (pausing) {
            paused = true;
        }
    }

    @Override
    public void committed() {
        paused = pausing;
        snapshots.releaseAbandoned();
    }

    @Override
    public void closing() {
        snapshots.releaseAll();
    }

    @Override
    public Optional<Reply> answerFromMemory(GroupStore store, Query<?> query) throws RefusedException {
        if (!isShort(query)) {
            return Optional.empty();
        }
        requireServing(query);
        try (Snapshot memory = store.memory()) {
            return Optional.of(answer(store, memory, query));
        } catch (NotInMemoryException e) {
            return Optional.empty();
        }
    }

    private @Nullable Steps steps(@Nullable ByteBuffer resume) {
        return resume == null ? null : new Steps(steppedOver);
    }

    /** Whether a few rows answer it, which are read one by one. */
    private static boolean isShort(Query<?> query) {
        return query instanceof ObjectQuery.GetObject
                || query instanceof ObjectQuery.ReadRuns
                || query instanceof UploadQuery.GetUpload
                || query instanceof GetUsage;
    }

    private Reply answer(GroupStore store, Reader reader, Query<?> query) throws RefusedException {
        return switch (query) {
            case ObjectQuery<?> aboutObjects ->
                switch (aboutObjects) {
                    case ObjectQuery.GetObject q -> ObjectQueries.get(reader, q);
                    case ObjectQuery.ReadRuns q -> ObjectQueries.readRuns(reader, q);
                    case ObjectQuery.ListObjects q -> Listings.objects(reader, q, steps(q.resume()));
                    case ObjectQuery.ListVersions q -> Listings.versions(reader, q, steps(q.resume()));
                };
            case UploadQuery<?> aboutUploads ->
                switch (aboutUploads) {
                    case UploadQuery.ListUploads q -> Listings.uploads(reader, q, steps(q.resume()));
                    case UploadQuery.GetUpload q -> UploadQueries.upload(reader, q);
                    case UploadQuery.ListParts q -> UploadQueries.parts(reader, q);
                    case UploadQuery.ReadPartRuns q -> UploadQueries.partRuns(reader, q);
                    case UploadQuery.ListObjectParts q -> UploadQueries.objectParts(reader, q);
                };
            case ReclaimQuery<?> q -> ReclaimQueries.answer(reader, q);
            case ChangeQuery<?> q -> ChangeQueries.answer(reader, q);
            case SplitQuery<?> q -> SplitQueries.answer(reader, q, store.requests()::perSecond);
            case SearchQuery<?> q -> new SearchQueries(SearchQueries.CANDIDATES, steppedOver).answer(reader, q);
            case HistoryQuery<?> q -> HistoryQueries.answer(reader, q, new Steps(steppedOver));
            case FindSeen q -> ReplicaRules.answer(reader, q);
            case GetUsage q -> BucketQueries.usage(reader, q);
            case GetAllowances q -> AllowanceRules.answer(reader, q);
            case ListPartitionSizes q -> UsageQueries.partitionSizes(reader, q);
            case ListStandIns q -> StandInQueries.list(reader, q);
            case PlaintextQuery<?> q -> PlaintextRules.answer(reader, q);
            case FindRuns q -> RunWalk.page(reader, q);
            case ListRevisits q -> RewriteRules.revisits(reader, q);
            case TierQuery<?> q -> TierRules.answer(reader, q);
            case FindSeals q -> SealQueries.find(reader, q, SealQueries.estimate(store));
            default -> throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a query of a bucket group");
        };
    }
}
