package io.coffer.metaserver.state.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.Restoration;
import io.coffer.common.metadata.object.VersionDate;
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
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.SealFences;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Rolls keys back. Deleted versions return with their ids, and later delete markers that alone hide the object are removed. If the current object still
 * differs then, it is replaced or deleted as by a client. A rollback thus destroys nothing, and appears in the history and in the change log.
 */
public final class RollbackRules {
    /** A version below more markers is copied. */
    private static final int MAX_REMOVED_MARKERS = 100;

    private static final long MICROS_PER_SECOND = 1_000_000;

    private final PartitionScope scope;
    private final RollBackKeys command;
    private final String key;
    private final PastVersions past;
    private final PastComparison comparison;

    /** The newest version of the moment. */
    private final @Nullable StoredVersion wanted;

    /** The newest version before this change. */
    private final @Nullable StoredVersion found;

    /** Before cluster version 8, copies get no locks and join no list of {@link SharingVersions}. */
    private final boolean isExact;

    private RollbackRules(PartitionScope scope, RollBackKeys command, String key) {
        this.scope = scope;
        this.command = command;
        this.key = key;
        this.past = new PastVersions(scope.tx(), scope.bucket(), Keys.utf8(key), command.momentMicros());
        this.comparison = new PastComparison(past, key, command.keepsDates());
        this.wanted = past.newest();
        this.found = new KeyVersions(scope, key).newest();
        this.isExact = ClusterVersionRules.hasReached(scope.tx(), KnownVersions.RELEASE_0_5);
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
            boolean concernsObject = rules.concernsObject(difference);
            // A version that cannot have its id back still becomes the current object.
            boolean isBack = succeeds(tx, () -> rules.bringBack(difference.sequence()));
            boolean isCurrent = isOvertaken || !concernsObject || succeeds(tx, rules::makeCurrent);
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
        return found != null
                && found.mark().arrivedMicros() > micros
                && found.mark().original() == 0;
    }

    /** The return of an older version must not restore an object that the sender has left out because its bytes are lost. */
    private boolean concernsObject(KeyDifference difference) {
        return !isExact
                || wanted == null
                || wanted.deleteMarker()
                || difference.sequence() == wanted.sequence()
                || comparison.ofObjects(wanted) == null;
    }

    /** Puts a deleted version back into its place. A replica that has taken its id goes into the history. */
    private void bringBack(long sequence) throws RefusedException {
        StoredVersion then = sequence <= 0 ? null : past.find(sequence);
        if (wanted == null || then == null || !comparison.isMissing(then, sequence == wanted.sequence())) {
            return;
        }
        KeyVersions versions = new KeyVersions(scope, key);
        removeIfPresent(versions, new VersionSelector.Exact(then.id()));
        if (!then.id().foreign().isEmpty()) {
            removeIfPresent(versions, new VersionSelector.Foreign(then.id().foreign()));
        }

        // Without its receipts, replication sends it again.
        Provenance provenance = then.provenance().arrivedAt(then.provenance().arrivedMillis());
        if (isExact && !then.deleteMarker()) {
            provenance = provenance.restored(restoration(then, versions.nextSequence(), false));
        }
        versions.insert(share(then)
                .withId(sequence, then.nullVersion() && versions.find(VersionSelector.NULL) == null)
                .withProvenance(provenance));
        countOnce(then, sequence);
    }

    private static void removeIfPresent(KeyVersions versions, VersionSelector selector) throws RefusedException {
        StoredVersion version = versions.find(selector);
        if (version != null) {
            versions.remove(version, false);
        }
    }

    private void makeCurrent() throws RefusedException {
        if (comparison.ofObjects(wanted) == null && !undoesUncovering()) {
            return;
        }
        KeyVersions versions = new KeyVersions(scope, key);
        boolean mayUncover =
                command.keepsDates() && !scope.partition().settings().mfaDelete();
        if (wanted != null && !wanted.deleteMarker() && mayUncover && uncover(versions, wanted)) {
            return;
        }
        Versioning versioning = scope.partition().settings().versioning();
        // While versioning is suspended, a null version would replace one that the rollback has to preserve.
        boolean isNull = versioning == Versioning.UNVERSIONED
                || versioning == Versioning.SUSPENDED && (wanted == null || wanted.nullVersion());
        StoredVersion replaced = isNull ? versions.find(VersionSelector.NULL) : null;
        if (replaced != null && replaced.provenance().absent()) {
            throw new RefusedException(
                    Refusal.SOURCE_CHANGED, "the window could not keep the bytes of an adopted version");
        }
        if (wanted != null && !wanted.deleteMarker()) {
            addCopy(versions, wanted, isNull);
        } else if (versioning == Versioning.UNVERSIONED) {
            DeleteRules.deleteCurrent(scope, versions, versioning, command.owner(), false);
        } else {
            addMarker(versions, isNull);
        }
    }

    /** A destination may have got a copy of an uncovered version, which the returning marker is too old to hide. The key then needs a new one too. */
    private boolean undoesUncovering() {
        Restoration restoration = found == null ? null : found.provenance().restoration();
        return restoration != null && restoration.wasHidden() && wanted != null && wanted.deleteMarker();
    }

    /** Removes the delete markers above a version, unless something else hides it too. Returns whether it is the current object then. */
    private boolean uncover(KeyVersions versions, StoredVersion then) throws RefusedException {
        VersionReader reader = new VersionReader(scope.tx(), scope.bucket(), Keys.utf8(key));
        List<StoredVersion> markers = new ArrayList<>();
        StoredVersion below = versions.newest();
        while (below != null && below.deleteMarker() && markers.size() < MAX_REMOVED_MARKERS) {
            markers.add(below);
            below = reader.newestOtherBefore(below.sequence());
        }
        if (below == null
                || below.deleteMarker()
                || below.sequence() < then.sequence()
                || !comparison.isSame(below, then)) {
            return false;
        }
        long micros = versions.nextSequence();
        for (StoredVersion marker : markers) {
            versions.remove(marker, false);
        }
        // Wherever the version was made, this bucket has to tell the destinations of its markers.
        Provenance provenance = below.provenance().absent()
                ? below.provenance()
                : below.provenance().asOwn();
        versions.replace(
                below.withProvenance(provenance.restored(restoration(then, micros, true))),
                ObjectChange.Kind.OBJECT_COPIED);
        return true;
    }

    private void addCopy(KeyVersions versions, StoredVersion then, boolean isNull) throws RefusedException {
        StoredVersion shared = share(then);
        long sequence = versions.nextSequence();
        versions.add(
                versions.dated(shared.withId(sequence, isNull)
                                .withProvenance(Provenance.NONE.restored(
                                        command.keepsDates() ? restoration(then, sequence, false) : null)))
                        .withAttributes(
                                isExact
                                        ? then.attributes()
                                        : LockRules.ofNew(
                                                scope, then.attributes().withLock(VersionLock.NONE))),
                ObjectChange.Kind.OBJECT_COPIED);
        countOnce(then, sequence);
    }

    private void addMarker(KeyVersions versions, boolean isNull) throws RefusedException {
        StoredVersion marker = versions.newMarker(isNull, command.owner());
        if (undoesUncovering() && wanted != null && wanted.provenance().source() == Provenance.Source.EXPIRATION) {
            marker = versions.dated(marker.withProvenance(Provenance.of(Provenance.Source.EXPIRATION, "")));
        }
        versions.add(marker.withMark(HistoryMark.of(0, marker.sequence())), ObjectChange.Kind.MARKER_ADDED);
    }

    /** Content that was written after the moment can have the version's second only if the moment has it too. Restored content can have any. */
    private Restoration restoration(StoredVersion then, long micros, boolean wasHidden) {
        VersionDate date =
                new VersionDate(then.modifiedMillis(), then.provenance().restoration());
        boolean sharesSecond = !date.identifies(date.seconds())
                || date.seconds() >= command.momentMicros() / MICROS_PER_SECOND
                || (found != null
                        && !found.deleteMarker()
                        && VersionDate.of(found.modifiedMillis()).seconds() == date.seconds());
        return new Restoration(micros, date.millis(), sharesSecond, wasHidden);
    }

    /** Returns a version with its own references to the same bytes. */
    private StoredVersion share(StoredVersion then) throws RefusedException {
        byte[] row = isExact ? null : past.keptRow(then.sequence());
        StoredVersion kept = row == null ? null : scope.tx().get(HistoryRows.KEPT, row);
        if (row != null && kept != null) {
            scope.tx().put(HistoryRows.KEPT, row, kept.withMark(kept.mark().asHandedOn()));
            scope.count(key, usage -> usage.plusKept(0, -kept.countedBytes()));
        }
        SealFences.moved(scope.tx(), then.content());
        Revisits.noteMove(scope, key, key);
        return then.withContent(then.deleteMarker() ? Content.EMPTY : ContentRules.share(scope, then.sharedContent()))
                .withMark(HistoryMark.of(0, then.identity()));
    }

    private void countOnce(StoredVersion then, long heir) {
        if (isExact) {
            byte[] row = past.keptRow(then.sequence());
            new SharingVersions(scope)
                    .join(
                            new VersionPlace(key, then.sequence(), row == null ? 0 : HistoryRows.microsOf(row)),
                            VersionPlace.live(key, heir));
        }
    }
}
