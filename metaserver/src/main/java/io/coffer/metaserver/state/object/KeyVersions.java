package io.coffer.metaserver.state.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Revisits;
import io.coffer.metaserver.state.change.BucketLog;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.ExposedRows;
import io.coffer.metaserver.state.content.LockQueue;
import io.coffer.metaserver.state.content.MoveQueue;
import io.coffer.metaserver.state.content.PlaintextRows;
import io.coffer.metaserver.state.content.SealFences;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the versions of one key as they replace one another.
 *
 * <p>Invariants: the newest version is in {@code objects} exactly if it is an object, and all others are in {@code versions}. A key
 * has at most one null version, and if that is in {@code versions}, {@code null_versions} points to it. If the newest version is a
 * delete marker, {@code markers} points to it. Every change of a key passes here, and is added to the bucket's change log and history.
 */
public final class KeyVersions {
    private static final int MAX_LOGGED_TYPE_CHARS = 256;

    private final PartitionScope scope;
    private final Transaction tx;
    private final String key;
    private final VersionReader reader;
    private final ObjectChange.Cause cause;

    /** Null without a recovery window. */
    private final @Nullable KeyHistory history;

    public KeyVersions(PartitionScope scope, String key) {
        this(scope, key, ObjectChange.Cause.BY_CLIENT);
    }

    KeyVersions(PartitionScope scope, String key, ObjectChange.Cause cause) {
        this.cause = cause;
        this.scope = scope;
        this.key = key;
        tx = scope.tx();
        reader = new VersionReader(tx, scope.bucket(), Keys.utf8(key));
        history = scope.partition().settings().window().isOn() ? new KeyHistory(scope, key, cause) : null;
    }

    /** Notes that a new version of the partition has all bytes of this one, whose removal is therefore no loss. */
    void handOn(long sequence) {
        if (history != null) {
            history.handOn(sequence);
        }
    }

    /** The same for a new version that has a copy of the bytes. The removed version keeps its own, and they count as kept. */
    void noteCopy(long sequence) {
        if (history != null) {
            history.noteCopy(sequence);
        }
    }

    /** Like {@link #handOn} for the source of a rename, whose key loses it. */
    void handOnByRename(StoredVersion source) {
        handOn(source.sequence());
        if (history != null) {
            history.countRename(source);
        }
    }

    /** Names that new version, once it is stored and the other one is removed. */
    void nameHeir(String heirKey, VersionId heir) {
        if (history != null) {
            history.nameHeir(VersionPlace.live(heirKey, heir.sequence()));
        }
    }

    private StoredVersion arrive(StoredVersion version) {
        return history == null ? version : history.arrive(version);
    }

    private void endTenure(@Nullable StoredVersion newest) {
        if (history != null && newest != null) {
            history.endTenure(newest);
        }
    }

    /** The newest version if it is an object. */
    public @Nullable StoredVersion current() {
        return reader.current();
    }

    /** The newest version, even if it is a delete marker. */
    @Nullable
    StoredVersion newest() {
        StoredVersion current = current();
        return current != null ? current : newestMarker();
    }

    @Nullable
    StoredVersion find(VersionSelector selector) {
        if (!hasOthers()) {
            StoredVersion current = current();
            return current != null && selects(selector, current) ? current : null;
        }
        VersionReader.Found found = reader.find(selector);
        return found == null ? null : found.version();
    }

    static boolean selects(VersionSelector selector, StoredVersion version) {
        return switch (selector) {
            case VersionSelector.Latest() -> true;
            case VersionSelector.Foreign(String id) -> id.equals(version.id().foreign());
            case VersionSelector.Null() -> version.nullVersion();
            case VersionSelector.Exact(var id) -> id.sequence() == version.sequence();
        };
    }

    /** Whether any key of the partition has versions besides its current object. Most partitions have none, which saves the lookup. */
    private boolean hasOthers() {
        return scope.usage().noncurrent() > 0;
    }

    /** Whether the key has, or had while a bucket was versioned, anything but a null version as its current object. */
    boolean hasHistory() {
        StoredVersion current = current();
        return current != null
                ? !current.nullVersion() || hasOthers() && reader.newestOtherBefore(current.sequence()) != null
                : newestMarker() != null;
    }

    private @Nullable StoredVersion newestMarker() {
        return hasOthers() ? reader.newestMarker() : null;
    }

    /** The sequence of a new version. A replica may be ahead of this group's clock, and the new version must be newer nevertheless. */
    public long nextSequence() {
        long tick = scope.stamp().tick();
        if (!scope.partition().logged()) {
            return tick;
        }
        StoredVersion newest = newest();
        return BucketLog.nextVersion(tx, scope.bucket(), newest == null ? tick : Math.max(tick, newest.sequence() + 1));
    }

    /** A version with the next sequence, with the present as its date. The sequence is that date unless a clock was ahead, here or at a replica's source. */
    public StoredVersion dated(StoredVersion version) {
        Stamp stamp = scope.stamp();
        Provenance provenance = version.provenance();
        boolean followsReplica = version.sequence() / 1000 - stamp.nowMillis() > TrustedTime.MAX_SKEW.toMillis()
                && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_6);
        if (followsReplica) {
            return version.withProvenance(
                    provenance.withArrival(stamp.nowMillis()).dated(stamp.dateMillis()));
        }
        return stamp.isAhead() ? version.withProvenance(provenance.dated(stamp.dateMillis())) : version;
    }

    /** A delete marker with the next sequence. */
    StoredVersion newMarker(boolean nullVersion, AccountId owner) {
        StoredVersion marker = StoredVersion.deleteMarker(nextSequence(), nullVersion, owner);
        return dated(
                cause == ObjectChange.Cause.BY_LIFECYCLE && scope.partition().logged()
                        ? marker.withProvenance(Provenance.of(Provenance.Source.EXPIRATION, ""))
                        : marker);
    }

    /** Puts a version from another store, or with such an id, into its place. Its sequence is free, and it is a null version only if the key has no other. */
    void insert(StoredVersion version) throws RefusedException {
        ObjectChange.Kind kind = version.deleteMarker() ? ObjectChange.Kind.MARKER_ADDED : ObjectChange.Kind.OBJECT_PUT;
        StoredVersion newest = newest();
        if (newest == null || newest.sequence() < version.sequence()) {
            add(version, kind);
        } else {
            putOther(arrive(version));
            Revisits.noteVersion(scope, key, version.attributes());
            notePlaintext(version);
            noteLock(version);
            scope.count(key, usage -> usage.plusVersion(version.deleteMarker(), version.size(), 1));
            log(kind, version);
        }
        if (!version.id().foreign().isEmpty()) {
            tx.put(
                    ObjectRows.NULL_VERSIONS,
                    ObjectRows.foreignId(reader.objectRow(), version.id().foreign()),
                    version.sequence());
        }
    }

    /** Makes a version the newest. A null version takes the place of the null version before it, wherever that was. */
    public void add(StoredVersion version, ObjectChange.Kind kind) throws RefusedException {
        makeNewest(version, kind);
        noteLock(version);
    }

    /** The same for an append. Its bytes lie in a remote tier only if its key is queued, by the invariant of {@link MoveQueue}. */
    void addAppended(StoredVersion version) throws RefusedException {
        makeNewest(version, ObjectChange.Kind.OBJECT_PUT);
        if (isLockedAmongClasses(version) && MoveQueue.has(tx, scope.bucket(), key)) {
            noteLock(version);
        }
    }

    private void makeNewest(StoredVersion version, ObjectChange.Kind kind) throws RefusedException {
        StoredVersion current = current();
        StoredVersion newest = current != null ? current : newestMarker();
        boolean hidden = current == null && newest != null;
        endTenure(newest);
        if (version.nullVersion()) {
            if (current != null && current.nullVersion()) {
                requireNoMfaDelete(current);
                LockRules.requireUnlocked(scope, current, false);
                removeCurrent(current);
                current = null;
            } else {
                removeOtherNull();
                current = current == null ? null : refreshed(current);
            }
        }
        if (current != null) {
            moveToOthers(current);
        }
        SealFences.moved(tx, version.content());
        notePlaintext(version);
        Revisits.noteVersion(scope, key, version.attributes());
        if (version.deleteMarker()) {
            putOther(arrive(version));
            tx.put(ObjectRows.MARKERS, reader.objectRow(), version.sequence());
            scope.count(key, usage -> usage.plusVersion(version.deleteMarker(), version.size(), 1));
        } else {
            if (hidden) {
                tx.delete(ObjectRows.MARKERS, reader.objectRow());
            }
            tx.put(ObjectRows.OBJECTS, reader.objectRow(), arrive(version));
            scope.count(key, usage -> usage.plusObject(version.size(), 1));
        }
        log(kind, version);
    }

    /** Notes a version in a row that the search for plaintext and exposed runs may have passed. */
    void notePlaintext(StoredVersion version) {
        ExposedRows.noteContent(tx, scope.stamp(), scope.bucket(), key, version.content());
        if (version.mayHavePlaintext()) {
            PlaintextRows.noteContent(tx, scope.stamp(), scope.bucket(), key, version.content());
        }
    }

    private void log(ObjectChange.Kind kind, StoredVersion version) {
        log(kind, version, 0);
    }

    /** Logs the completed restore of a version. Release 0.3.0 writes its row again, and members compare the hashes of their writes. */
    void logRestored(StoredVersion version, long untilMillis) {
        log(ObjectChange.Kind.RESTORE_COMPLETED, version, untilMillis);
        store(version);
    }

    private void log(ObjectChange.Kind kind, StoredVersion version, long restoredUntilMillis) {
        if (scope.partition().logged()) {
            boolean detailed = ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4);
            boolean namesClass =
                    detailed && (kind == ObjectChange.Kind.CLASS_SET || kind == ObjectChange.Kind.RESTORE_COMPLETED);
            boolean removes = kind == ObjectChange.Kind.VERSION_DELETED || kind == ObjectChange.Kind.MARKER_ADDED;
            String type = version.attributes().headers().getOrDefault("content-type", "");
            BucketLog.append(
                    tx,
                    scope.stamp(),
                    scope.bucket(),
                    () -> new ObjectChange(
                            scope.stamp().tick(),
                            kind,
                            cause,
                            key,
                            version.id(),
                            version.nullVersion(),
                            version.size(),
                            version.etag(),
                            type.length() > MAX_LOGGED_TYPE_CHARS ? "" : type,
                            scope.origin(),
                            namesClass ? classOf(version) : "",
                            namesClass ? restoredUntilMillis : 0,
                            detailed && !removes ? ObjectChange.announced(version.attributes()) : null));
        }
    }

    private static String classOf(StoredVersion version) {
        String name = ClassMark.nameIn(version.attributes());
        return name.isEmpty() ? "STANDARD" : name;
    }

    /** Stores a version that {@link #find} returned with other attributes. */
    void replace(StoredVersion after, ObjectChange.Kind kind) {
        log(kind, after);
        store(
                history == null
                        ? after
                        : history.alter(Objects.requireNonNull(find(new VersionSelector.Exact(after.id()))), after));
    }

    /** The same for a change that clients do not see. */
    void store(StoredVersion after) {
        if (isNewlyLocked(after)) {
            // Even bytes in the cluster may be on their way to a tier, with the former lock.
            LockQueue.add(tx, scope.stamp(), scope.bucket(), key);
            Revisits.noteVersion(scope, key, after.attributes());
        }
        StoredVersion current = current();
        if (current != null && current.sequence() == after.sequence()) {
            tx.put(ObjectRows.OBJECTS, reader.objectRow(), after);
        } else {
            tx.put(ObjectRows.VERSIONS, reader.versionRow(after.sequence()), after);
        }
    }

    private boolean isNewlyLocked(StoredVersion after) {
        if (!isLockedAmongClasses(after)) {
            return false;
        }
        StoredVersion before = find(new VersionSelector.Exact(after.id()));
        return (before == null
                        || !before.attributes().lock().equals(after.attributes().lock()))
                && (ClassMark.of(after.attributes()).id() != 0 || LockQueue.mayBeInTier(tx, after.content()));
    }

    /** A version may share bytes that lie in a remote tier. They must leave it, or be locked there for as long. */
    private void noteLock(StoredVersion version) {
        if (isLockedAmongClasses(version) && LockQueue.mayBeInTier(tx, version.content())) {
            LockQueue.add(tx, scope.stamp(), scope.bucket(), key);
        }
    }

    private boolean isLockedAmongClasses(StoredVersion version) {
        return LockRules.onBytes(
                                tx,
                                scope.partition(),
                                version.attributes().lock(),
                                scope.stamp().lockMillis())
                        != null
                && MoveQueue.hasClasses(tx, scope.bucket());
    }

    /**
     * Removes a version that {@link #find} or {@link #current} returned; the next one takes its place if it was the newest.
     *
     * @param bypassing whether to bypass a retention in governance mode
     */
    void remove(StoredVersion version, boolean bypassing) throws RefusedException {
        requireNoMfaDelete(version);
        removeDespiteMfaDelete(version, bypassing);
    }

    private void requireNoMfaDelete(StoredVersion version) throws RefusedException {
        if (scope.partition().settings().mfaDelete() && !version.deleteMarker()) {
            throw new RefusedException(Refusal.MFA_REQUIRED);
        }
    }

    /** The same as {@link #remove}, for a caller that has checked MFA delete itself, or that removes no bytes. */
    void removeDespiteMfaDelete(StoredVersion version, boolean bypassing) throws RefusedException {
        LockRules.requireUnlocked(scope, version, bypassing);
        log(ObjectChange.Kind.VERSION_DELETED, version);
        StoredVersion current = current();
        if (current != null) {
            if (current.sequence() == version.sequence()) {
                endTenure(current);
                removeCurrent(current);
                promoteBefore(version);
            } else {
                removeOther(version);
            }
            return;
        }
        StoredVersion marker = newestMarker();
        removeOther(version);
        if (marker != null && marker.sequence() == version.sequence()) {
            endTenure(marker);
            tx.delete(ObjectRows.MARKERS, reader.objectRow());
            promoteBefore(version);
        }
    }

    private void removeCurrent(StoredVersion current) {
        tx.delete(ObjectRows.OBJECTS, reader.objectRow());
        scope.count(key, usage -> usage.plusObject(current.countedBytes(), -1));
        retire(current);
    }

    private void removeOtherNull() throws RefusedException {
        StoredVersion other = hasOthers() ? reader.otherNull() : null;
        if (other != null) {
            requireNoMfaDelete(other);
            LockRules.requireUnlocked(scope, other, false);
            removeOther(other);
        }
    }

    private void removeOther(StoredVersion found) {
        StoredVersion version = refreshed(found);
        deleteOther(version);
        scope.count(key, usage -> usage.plusVersion(version.deleteMarker(), version.countedBytes(), -1));
        retire(version);
    }

    /** The removal of a version changes the rows of those that share its bytes. */
    private StoredVersion refreshed(StoredVersion version) {
        return version.mark().hasSharers()
                ? Objects.requireNonNull(find(new VersionSelector.Exact(version.id())))
                : version;
    }

    private void retire(StoredVersion version) {
        if (!version.id().foreign().isEmpty()) {
            tx.delete(
                    ObjectRows.NULL_VERSIONS,
                    ObjectRows.foreignId(reader.objectRow(), version.id().foreign()));
        }
        if (history == null) {
            if (version.mark().hasSharers()) {
                new SharingVersions(scope).leave(version);
            }
            ContentRules.retire(scope, key, version);
        } else {
            history.keep(version);
        }
    }

    /** The newest version is gone: the one before it becomes the current object, or the marker that hides all others. */
    private void promoteBefore(StoredVersion gone) {
        StoredVersion newest = hasOthers() ? reader.newestOtherBefore(gone.sequence()) : null;
        if (newest == null) {
            return;
        }
        if (newest.deleteMarker()) {
            tx.put(ObjectRows.MARKERS, reader.objectRow(), newest.sequence());
            return;
        }
        deleteOther(newest);
        SealFences.moved(tx, newest.content());
        Revisits.noteMove(scope, key, key);
        notePlaintext(newest);
        // A walk through the runs of the key may have passed this row.
        noteLock(newest);
        tx.put(ObjectRows.OBJECTS, reader.objectRow(), newest);
        scope.count(key, usage -> usage.plusCurrent(1));
    }

    private void moveToOthers(StoredVersion current) {
        tx.delete(ObjectRows.OBJECTS, reader.objectRow());
        SealFences.moved(tx, current.content());
        putOther(current);
        if (history != null) {
            history.countLoss(current);
        }
        scope.count(key, usage -> usage.plusCurrent(-1));
    }

    private void putOther(StoredVersion version) {
        tx.put(ObjectRows.VERSIONS, reader.versionRow(version.sequence()), version);
        if (version.nullVersion()) {
            tx.put(ObjectRows.NULL_VERSIONS, reader.objectRow(), version.sequence());
        }
    }

    private void deleteOther(StoredVersion version) {
        tx.delete(ObjectRows.VERSIONS, reader.versionRow(version.sequence()));
        if (version.nullVersion()) {
            tx.delete(ObjectRows.NULL_VERSIONS, reader.objectRow());
        }
    }
}
