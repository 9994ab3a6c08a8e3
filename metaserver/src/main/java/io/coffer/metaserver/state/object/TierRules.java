package io.coffer.metaserver.state.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.identity.CountReply;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.RunsReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.RevisitsReply;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.RestoresReply;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.tier.TierUsage;
import io.coffer.common.metadata.tier.VersionRestore;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.LockQueue;
import io.coffer.metaserver.state.content.MoveQueue;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.state.content.ReleaseTask;
import io.coffer.metaserver.state.content.RestoredCopies;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.state.content.TierRows;
import io.coffer.metaserver.state.content.VolumeFences;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies the {@link TierCommand}s, and answers the {@link TierQuery}s. */
public final class TierRules {

    private TierRules() {}

    public static Reply apply(Transaction tx, Stamp stamp, TierCommand<?> command) throws RefusedException {
        switch (command) {
            case TierCommand.SetClasses c -> {
                return setClasses(PartitionScope.forUpkeep(tx, stamp, c.partition()), bounded(c.changes()));
            }
            case TierCommand.BeginRestore c -> {
                return begin(tx, stamp, c);
            }
            case TierCommand.KeepCopy c -> {
                return new CountReply(keep(tx, stamp, c) ? 1 : 0);
            }
            case TierCommand.FinishRestore c -> finish(tx, stamp, c);
            case TierCommand.QueueMoves c
            when c.forLocks() -> bounded(c.keys()).forEach(key -> LockQueue.add(tx, stamp, c.bucket(), key));
            case TierCommand.FinishMoves c
            when c.forLocks() -> bounded(c.moves()).forEach(lock -> LockQueue.finish(tx, lock));
            case TierCommand.QueueMoves c ->
                bounded(c.keys()).forEach(key -> MoveQueue.add(tx, stamp, c.bucket(), key));
            case TierCommand.FinishMoves c -> bounded(c.moves()).forEach(move -> MoveQueue.finish(tx, move));
        }
        return Reply.DONE;
    }

    public static Reply answer(Reader reader, TierQuery<?> query) {
        return switch (query) {
            case TierQuery.ListMoves(ListRevisits page) ->
                new RevisitsReply(MoveQueue.list(reader, page.after(), Math.min(page.limit(), Query.MAX_PAGE)));
            case TierQuery.ListNewLocks(ListRevisits page) ->
                new RevisitsReply(LockQueue.list(reader, page.after(), Math.min(page.limit(), Query.MAX_PAGE)));
            case TierQuery.ListRestores q -> pending(reader, q);
            case TierQuery.GetRestore q ->
                new RestoresReply(restoreOf(reader, q).stream().toList());
            case TierQuery.GetCopy(ExtentSlice remote) ->
                new RunsReply(List.of(RestoredCopies.resolve(reader, new DataRun.ExtentRun(remote))));
            case TierQuery.ListTierExtents q -> TierRows.extents(reader, q, StateLimits.SCANNED_EXTENTS);
            case TierQuery.GetTierUsage(long tier) ->
                TierRows.usage(reader, 0).plus(tier == 0 ? TierUsage.NONE : TierRows.usage(reader, tier));
        };
    }

    private static <T> List<T> bounded(List<T> items) throws RefusedException {
        if (items.size() > TierCommand.MAX_KEYS) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, items.size() + " keys");
        }
        return items;
    }

    private static Reply setClasses(PartitionScope scope, List<ClassChange> changes) throws RefusedException {
        int count = 0;
        for (ClassChange change : changes) {
            scope.checkKey(change.key());
            KeyVersions versions = new KeyVersions(scope, change.key(), ObjectChange.Cause.BY_LIFECYCLE);
            StoredVersion version = find(versions, change.version());
            boolean isChanged = setKeptClasses(scope, change);
            if (version != null && ClassMark.of(version.attributes()).id() == change.from()) {
                versions.replace(
                        version.withAttributes(change.to().onto(version.attributes(), change.name())),
                        ObjectChange.Kind.CLASS_SET);
                new SharingVersions(scope)
                        .changeClass(
                                VersionPlace.live(change.key(), version.sequence()),
                                attributes -> change.to().onto(attributes, change.name()));
                isChanged = true;
            }
            if (isChanged) {
                MoveQueue.add(scope.tx(), scope.stamp(), scope.bucket(), change.key());
                count++;
            }
        }
        return new CountReply(count);
    }

    /** Returns whether a kept version has changed. It has no entry in the change log. */
    private static boolean setKeptClasses(PartitionScope scope, ClassChange change) {
        boolean isChanged = false;
        for (byte[] row : keptRows(scope, change.key(), change.version())) {
            StoredVersion kept = Objects.requireNonNull(scope.tx().get(HistoryRows.KEPT, row));
            if (!kept.deleteMarker() && ClassMark.of(kept.attributes()).id() == change.from()) {
                scope.tx()
                        .put(
                                HistoryRows.KEPT,
                                row,
                                kept.withAttributes(change.to().onto(kept.attributes(), change.name())));
                isChanged = true;
            }
        }
        return isChanged;
    }

    private static List<byte[]> keptRows(PartitionScope scope, String key, VersionId id) {
        if (Histories.find(scope.tx(), scope.bucket()) == null) {
            return List.of();
        }
        byte[] live = new VersionReader(scope.tx(), scope.bucket(), Keys.utf8(key)).versionRow(id.sequence());
        return scope.tx().keys(HistoryRows.KEPT, HistoryRows.kept(live));
    }

    private static @Nullable StoredVersion find(KeyVersions versions, VersionId id) {
        StoredVersion version = versions.find(new VersionSelector.Exact(id));
        return version == null || version.deleteMarker() ? null : version;
    }

    /** A view may order a restore, because it could not read an archived version otherwise. */
    private static Reply begin(Transaction tx, Stamp stamp, TierCommand.BeginRestore c) throws RefusedException {
        VersionRestore wish = c.restore();
        PartitionScope scope = PartitionScope.forUpkeep(tx, stamp, c.partition().inPresent());
        scope.checkKey(wish.key());
        if (!wish.bucket().equals(scope.bucket()) || wish.days() < 1 || wish.expiresMillis() < 1) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a restore of this bucket");
        }

        KeyVersions versions = new KeyVersions(scope, wish.key());
        StoredVersion version = find(versions, wish.version());
        if (version == null
                && (!c.partition().isPast()
                        || keptRows(scope, wish.key(), wish.version()).isEmpty())) {
            throw new RefusedException(Refusal.NO_SUCH_VERSION);
        }
        Optional<VersionRestore> before = restoreOf(tx, scope.stamp(), wish);
        if (c.repair()) {
            before.filter(restore -> !restore.isOngoing()).ifPresent(restore -> queue(tx, restore));
            return new RestoresReply(before.stream().toList());
        }
        if (before.isEmpty()) {
            if (version != null) {
                versions.replace(version, ObjectChange.Kind.RESTORE_BEGUN);
            }
        } else if (before.get().isOngoing()) {
            return new RestoresReply(List.of(before.get()));
        } else {
            markRestored(tx, scope.stamp(), wish);
        }
        queue(tx, wish);
        return new RestoresReply(before.stream().toList());
    }

    private static void queue(Transaction tx, VersionRestore wish) {
        byte[] row = TierRows.pending(wish.bucket(), TierRows.slot(wish.key(), wish.version()));
        if (tx.get(TierRows.RESTORES, row) == null) {
            TierRows.count(tx, 0, new TierUsage(0, 0, 0, 0, 1));
        }
        tx.put(TierRows.RESTORES, row, wish.until(0));
    }

    private static void finish(Transaction tx, Stamp stamp, TierCommand.FinishRestore c) throws RefusedException {
        VersionRestore done = c.restore();
        byte[] row = TierRows.pending(done.bucket(), TierRows.slot(done.key(), done.version()));
        if (!done.until(0).equals(tx.get(TierRows.RESTORES, row))) {
            return;
        }
        PartitionRef partition = c.partition();
        if (partition != null
                && restoreOf(tx, stamp, done).filter(VersionRestore::isOngoing).isPresent()) {
            PartitionScope scope = PartitionScope.forUpkeep(tx, stamp, partition);
            scope.checkKey(done.key());
            KeyVersions versions = new KeyVersions(scope, done.key());
            StoredVersion version = find(versions, done.version());
            if (version != null) {
                markRestored(tx, stamp, done);
                versions.logRestored(version, done.expiresMillis());
            } else if (!keptRows(scope, done.key(), done.version()).isEmpty()) {
                markRestored(tx, stamp, done);
            }
        }
        tx.delete(TierRows.RESTORES, row);
        TierRows.count(tx, 0, new TierUsage(0, 0, 0, 0, -1));
    }

    private static void markRestored(Transaction tx, Stamp stamp, VersionRestore restore) {
        byte[] row = TierRows.restored(restore.bucket(), TierRows.slot(restore.key(), restore.version()));
        if (tx.get(TierRows.RESTORES, row) == null) {
            // Nothing in the queue may be due before the present.
            ReclaimQueue.add(
                    tx,
                    new ReleaseTask.RestoreRow(restore.bucket(), TierRows.slot(restore.key(), restore.version())),
                    Math.max(restore.expiresMillis(), stamp.nowMillis()));
        }
        tx.put(TierRows.RESTORES, row, restore);
    }

    /** Deletes the record of a restore, or waits again if it was prolonged. */
    public static void expire(Transaction tx, Stamp stamp, ReleaseTask.RestoreRow task) {
        byte[] row = TierRows.restored(task.bucket(), task.slot());
        VersionRestore restore = tx.get(TierRows.RESTORES, row);
        if (restore != null && restore.expiresMillis() > stamp.nowMillis()) {
            ReclaimQueue.add(tx, task, restore.expiresMillis());
        } else {
            tx.delete(TierRows.RESTORES, row);
        }
    }

    private static boolean keep(Transaction tx, Stamp stamp, TierCommand.KeepCopy c) throws RefusedException {
        StoredExtent remote = tx.get(ContentRows.EXTENTS, ContentRows.extent(c.remote()));
        ExtentSlice copy = c.copy();
        ExtentId lost = c.lost();
        long formerExpiry =
                copy == null || lost == null ? 0 : RestoredCopies.dropLost(tx, c.remote(), lost, stamp.nowMillis());
        if (remote == null
                || remote.references() == 0
                || c.expiresMillis() <= stamp.nowMillis()
                || RestoredCopies.prolong(tx, c.remote(), c.expiresMillis())) {
            return copy == null;
        }
        if (copy == null) {
            return false;
        }
        boolean isEncrypted = copy.extentLength() == SealedLayout.sealedLength(remote.length())
                && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_6);
        if (!remote.volume().isTier()
                || copy.volume().isTier()
                || (copy.extentLength() != remote.length() && !isEncrypted)
                || tx.get(ContentRows.EXTENTS, ContentRows.extent(copy.extent())) != null) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "extent " + copy.extent() + " is not a new copy of a remote extent");
        }
        ContentRules.requireYoung(stamp, copy.extent());
        VolumeFences.admit(tx, copy.volume());
        RestoredCopies.add(tx, new TierCommand.KeepCopy(c.remote(), copy, Math.max(formerExpiry, c.expiresMillis())));
        return true;
    }

    private static Optional<VersionRestore> restoreOf(Reader reader, Stamp stamp, VersionRestore of) {
        return restoreOf(reader, new TierQuery.GetRestore(of.bucket(), of.key(), of.version(), stamp.nowMillis()));
    }

    private static Optional<VersionRestore> restoreOf(Reader reader, TierQuery.GetRestore q) {
        long slot = TierRows.slot(q.key(), q.version());
        return Optional.ofNullable(reader.get(TierRows.RESTORES, TierRows.restored(q.bucket(), slot)))
                .filter(restore -> restore.expiresMillis() > q.nowMillis())
                .or(() -> Optional.ofNullable(reader.get(TierRows.RESTORES, TierRows.pending(q.bucket(), slot))))
                .filter(restore -> restore.key().equals(q.key()));
    }

    private static Reply pending(Reader reader, TierQuery.ListRestores q) {
        VersionRestore after = q.after();
        byte[] from = after == null
                ? TierRows.pending()
                : Keys.after(TierRows.pending(after.bucket(), TierRows.slot(after.key(), after.version())));
        List<VersionRestore> found = new ArrayList<>();
        try (Rows<VersionRestore> rows = reader.scan(TierRows.RESTORES, from, Keys.successor(TierRows.pending()))) {
            for (; rows.valid() && found.size() < Math.min(q.limit(), Query.MAX_PAGE); rows.next()) {
                found.add(rows.value());
            }
        }
        return new RestoresReply(found);
    }
}
