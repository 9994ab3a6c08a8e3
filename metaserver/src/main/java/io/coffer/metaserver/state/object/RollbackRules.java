package io.coffer.metaserver.state.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.recovery.KeyDifference;
import io.coffer.common.metadata.recovery.RollBackKeys;
import io.coffer.common.metadata.recovery.RolledBackReply;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Revisits;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.SealFences;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Rolls keys back. Deleted versions return with their ids. If the current object still differs then, it is replaced or deleted as by a client. A rollback
 * thus destroys nothing, and appears in the history and in the change log.
 */
public final class RollbackRules {
    private final PartitionScope scope;
    private final RollBackKeys command;
    private final String key;
    private final PastVersions past;
    private final KeyVersions versions;

    private RollbackRules(PartitionScope scope, RollBackKeys command, String key) {
        this.scope = scope;
        this.command = command;
        this.key = key;
        this.past = new PastVersions(scope.tx(), scope.bucket(), Keys.utf8(key), command.momentMicros());
        this.versions = new KeyVersions(scope, key);
    }

    /**
     * Compares a version of the past with the present; null if a rollback has nothing to do for it.
     *
     * @param then null if the key had no version
     */
    public static @Nullable KeyDifference compare(
            PastVersions past, String key, @Nullable StoredVersion then, boolean wasNewest) {
        KeyDifference ofObject = wasNewest ? compareObjects(past, key, then) : null;
        return ofObject == null && then != null && isMissing(past, then, wasNewest)
                ? new KeyDifference(key, KeyDifference.Kind.MISSING_VERSION, then.sequence(), then.size())
                : ofObject;
    }

    private static @Nullable KeyDifference compareObjects(PastVersions past, String key, @Nullable StoredVersion then) {
        StoredVersion now = past.today(VersionSelector.LATEST);
        if (now != null && past.wasInOldStore(now)) {
            return null;
        }
        if (then == null || then.deleteMarker()) {
            return now == null || now.deleteMarker()
                    ? null
                    : new KeyDifference(key, KeyDifference.Kind.ADDED, then == null ? 0 : then.sequence(), now.size());
        }
        if (now == null || now.deleteMarker()) {
            return new KeyDifference(key, KeyDifference.Kind.MISSING, then.sequence(), then.size());
        }
        return now.identity() == then.identity()
                ? null
                : new KeyDifference(key, KeyDifference.Kind.CHANGED, then.sequence(), then.size());
    }

    /** A null version has no id to preserve, so the newest one returns by a new write. */
    private static boolean isMissing(PastVersions past, StoredVersion then, boolean wasNewest) {
        if (wasNewest && then.nullVersion()) {
            return false;
        }
        StoredVersion same = past.today(new VersionSelector.Exact(then.id()));
        return same == null || same.identity() != then.identity();
    }

    public static Reply apply(Transaction tx, Stamp stamp, RollBackKeys c) throws RefusedException {
        if (c.differences().size() > RollBackKeys.MAX_DIFFERENCES) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, c.differences().size() + " differences");
        }
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition().signedBy(BucketActivity.ROLLBACK));
        if (c.rollback() == 0
                || c.rollback() != scope.partition().settings().window().rollback()) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED, "this rollback is not running");
        }
        Histories.requireMoment(tx, scope.partition(), c.momentMicros());
        long beganMicros =
                Objects.requireNonNull(Histories.find(tx, scope.bucket())).getRollbackMicros();
        List<Integer> overtaken = new ArrayList<>();
        List<Integer> failed = new ArrayList<>();
        for (int i = 0; i < c.differences().size(); i++) {
            KeyDifference difference = c.differences().get(i);
            scope.checkKey(difference.key());
            RollbackRules rules = new RollbackRules(scope, c, difference.key());
            boolean isOvertaken = rules.isWrittenSince(beganMicros);
            StoredVersion newest = rules.past.newest();
            // A version that cannot have its id back still becomes the current object.
            boolean isBack = newest == null || succeeds(tx, () -> rules.bringBack(difference.sequence(), newest));
            boolean isCurrent = isOvertaken
                    || succeeds(tx, () -> new RollbackRules(scope, c, difference.key()).makeCurrent(newest));
            if (!isBack || !isCurrent) {
                failed.add(i);
            } else if (isOvertaken && difference.kind() != KeyDifference.Kind.MISSING_VERSION) {
                overtaken.add(i);
            }
        }
        return new RolledBackReply(overtaken, failed);
    }

    @FunctionalInterface
    private interface Change {
        void make() throws RefusedException;
    }

    private static boolean succeeds(Transaction tx, Change change) {
        int before = tx.mark();
        try {
            change.make();
            return true;
        } catch (RefusedException e) {
            tx.rollback(before);
            return false;
        }
    }

    private boolean isWrittenSince(long micros) {
        StoredVersion newest = versions.newest();
        return newest != null
                && newest.mark().arrivedMicros() > micros
                && newest.mark().original() == 0;
    }

    /** Puts a deleted version back into its place. A replica that has taken its id goes into the history. */
    private void bringBack(long sequence, StoredVersion newest) throws RefusedException {
        StoredVersion then = sequence <= 0 ? null : past.find(sequence);
        if (then == null || !isMissing(past, then, sequence == newest.sequence())) {
            return;
        }
        removeIfPresent(new VersionSelector.Exact(then.id()));
        if (!then.id().foreign().isEmpty()) {
            removeIfPresent(new VersionSelector.Foreign(then.id().foreign()));
        }

        // Without its receipts, replication sends it again.
        Provenance provenance = then.provenance().arrivedAt(then.provenance().arrivedMillis());
        versions.insert(share(then)
                .withId(sequence, then.nullVersion() && versions.find(VersionSelector.NULL) == null)
                .withProvenance(provenance));
    }

    private void removeIfPresent(VersionSelector selector) throws RefusedException {
        StoredVersion version = versions.find(selector);
        if (version != null) {
            versions.remove(version, false);
        }
    }

    private void makeCurrent(@Nullable StoredVersion then) throws RefusedException {
        if (compareObjects(past, key, then) == null) {
            return;
        }
        Versioning versioning = scope.partition().settings().versioning();
        // While versioning is suspended, a null version would replace one that the rollback has to preserve.
        boolean isNull = versioning == Versioning.UNVERSIONED
                || versioning == Versioning.SUSPENDED && (then == null || then.nullVersion());
        StoredVersion replaced = isNull ? versions.find(VersionSelector.NULL) : null;
        if (replaced != null && replaced.provenance().absent()) {
            throw new RefusedException(
                    Refusal.SOURCE_CHANGED, "the window could not keep the bytes of an adopted version");
        }
        if (then != null && !then.deleteMarker()) {
            versions.add(
                    share(then)
                            .withId(versions.nextSequence(), isNull)
                            .withProvenance(Provenance.NONE)
                            .withAttributes(
                                    LockRules.ofNew(scope, then.attributes().withLock(VersionLock.NONE))),
                    ObjectChange.Kind.OBJECT_COPIED);
        } else if (versioning == Versioning.UNVERSIONED) {
            DeleteRules.deleteCurrent(scope, versions, versioning, command.owner(), false);
        } else {
            StoredVersion marker = versions.newMarker(isNull, command.owner());
            versions.add(marker.withMark(new HistoryMark(0, marker.sequence(), false)), ObjectChange.Kind.MARKER_ADDED);
        }
    }

    /** Returns a version with its own references to the same bytes, which no longer count for the kept version. */
    private StoredVersion share(StoredVersion then) throws RefusedException {
        byte[] row = past.keptRow(then.sequence());
        StoredVersion kept = row == null ? null : scope.tx().get(HistoryRows.KEPT, row);
        if (row != null && kept != null) {
            scope.tx().put(HistoryRows.KEPT, row, kept.withMark(kept.mark().asHandedOn()));
            scope.count(key, usage -> usage.plusKept(0, -kept.keptBytes()));
        }
        SealFences.moved(scope.tx(), then.content());
        Revisits.noteMove(scope, key, key);
        return then.withContent(then.deleteMarker() ? Content.EMPTY : ContentRules.share(scope, then.sharedContent()))
                .withMark(new HistoryMark(0, then.identity(), false));
    }
}
