package io.coffer.metaserver.state.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.QueueClock;
import io.coffer.metaserver.state.content.SealFences;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RecoveryMessages;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Records the changes that one command makes to a key under a recovery window. They all have the command's time, so no view shows a part of them. */
final class KeyHistory {
    private static final Pattern LOCK_NAME = Pattern.compile("(?<![a-z])locks?(?![a-z])");
    private static final long MAX_LOCK_BYTES = 4096;
    private static final long MICROS_PER_MILLI = 1000;
    private static final long MAX_LOCK_MICROS = 30 * 60_000_000L;

    private final PartitionScope scope;
    private final Transaction tx;
    private final String key;
    private final byte[] keyBytes;
    private final long nowMicros;
    private final String actor;

    /** Whether it removes abandoned versions, for which their rollback has raised the alarm already. */
    private final boolean isAnnounced;

    /** The sequence of the version whose bytes another one takes over; 0 for none. */
    private long handedOn;

    /** The sequence of the version whose bytes another one has as a copy; 0 for none. */
    private long copied;

    /** Null until that version is kept. */
    private @Nullable VersionPlace handedOnPlace;

    /** The tick of an entry of the journal that names no kept version yet; 0 for none. */
    private long openEntry;

    KeyHistory(PartitionScope scope, String key, ObjectChange.Cause cause) {
        this.scope = scope;
        this.tx = scope.tx();
        this.key = key;
        this.keyBytes = Keys.utf8(key);
        this.nowMicros = scope.stamp().nowMicros();
        this.isAnnounced =
                cause == ObjectChange.Cause.BY_LIFECYCLE && scope.accessKey().equals(BucketActivity.ROLLBACK);
        this.actor = switch (cause) {
            case BY_CLIENT -> scope.accessKey();
            case BY_LIFECYCLE -> BucketActivity.LIFECYCLE;
            // An open partition follows the deletions of an adopted store.
            case BY_PURGE -> scope.partition().closed() ? BucketActivity.FORCED_DELETION : "";
        };
    }

    void handOn(long sequence) {
        handedOn = sequence;
    }

    void noteCopy(long sequence) {
        copied = sequence;
    }

    /** Links the version that was handed on to its heir, unless it has stayed live. */
    void nameHeir(VersionPlace heir) {
        if (handedOnPlace != null && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_5)) {
            new SharingVersions(scope).join(handedOnPlace, heir);
        }
    }

    /** Returns a new version with the time of its arrival. */
    StoredVersion arrive(StoredVersion version) {
        if (!version.deleteMarker()) {
            count(activity -> activity.plusWrite(version.size()));
        }
        return version.withMark(HistoryMark.of(nowMicros, version.mark().original()));
    }

    /**
     * Returns a version that was changed in place, with the time of the change if a rollback has to report it. The former attributes are not kept.
     * A lock that only protects more is no loss.
     */
    StoredVersion alter(StoredVersion before, StoredVersion after) {
        ObjectAttributes was = before.attributes();
        ObjectAttributes now = after.attributes();
        boolean isAltered = !now.tags().equals(was.tags())
                || !Objects.equals(now.acl(), was.acl())
                || !now.userMetadata().equals(was.userMetadata())
                || isWeaker(now.lock(), was.lock());
        return isAltered && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_6)
                ? after.withProvenance(after.provenance().alteredAt(nowMicros))
                : after;
    }

    /** The rules let no client weaken a retention in compliance mode, so the mode needs no comparison. */
    private boolean isWeaker(VersionLock now, VersionLock was) {
        return (was.hold() && !now.hold())
                || HoldDuration.isShorter(now.holdDuration(), was.holdDuration())
                || (now.untilMillis() < was.untilMillis()
                        && was.retains(scope.stamp().lockMillis()));
    }

    /** Notes that a version ceases to be the newest. Only the first such change of a command can be seen. */
    void endTenure(StoredVersion newest) {
        byte[] row = HistoryRows.tenure(scope.bucket(), keyBytes, nowMicros);
        if (!tx.hasChanged(HistoryRows.TENURES, row)) {
            tx.put(HistoryRows.TENURES, row, newest.sequence());
            openEntry = scope.stamp().tick();
            enter(openEntry, 0);
        }
    }

    /** Keeps a removed version with its references. */
    void keep(StoredVersion removed) {
        VersionPlace place = new VersionPlace(key, removed.sequence(), nowMicros);
        StoredVersion kept = removed.mark().hasSharers() ? new SharingVersions(scope).keep(place, removed) : removed;
        if (removed.sequence() == handedOn) {
            kept = kept.withMark(kept.mark().asHandedOn());
            handedOnPlace = place;
        }
        long bytes = kept.countedBytes();
        tx.put(HistoryRows.KEPT, HistoryRows.kept(scope.bucket(), keyBytes, kept.sequence(), nowMicros), kept);
        SealFences.moved(tx, kept.content());
        scope.count(key, usage -> usage.plusKept(1, bytes));
        enter(openEntry != 0 ? openEntry : scope.stamp().tick(), kept.sequence());
        openEntry = 0;
        countLoss(removed);
    }

    /** Counts a version that is removed or hidden. */
    void countLoss(StoredVersion version) {
        if (!version.deleteMarker()
                && version.sequence() != handedOn
                && version.sequence() != copied
                && !isAnnounced
                && !isLockFile(version)) {
            addLoss(version);
        }
    }

    /** A renamed object is lost to its readers too, unless it is so new that it had a temporary name. */
    void countRename(StoredVersion source) {
        if (ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_5)
                && scope.stamp().dateMicros() - source.modifiedMillis() * MICROS_PER_MILLI >= MAX_LOCK_MICROS) {
            addLoss(source);
        }
    }

    private void addLoss(StoredVersion version) {
        count(activity -> {
            if (activity.losses() == 0) {
                Histories.noteLoss(tx, scope.bucket(), activity.minute());
            }
            return activity.plusLoss(version.size(), nowMicros);
        });
    }

    /** Backup programs delete their own lock files, and that must not date an attack before the last good backup. */
    private boolean isLockFile(StoredVersion version) {
        return version.size() <= MAX_LOCK_BYTES
                && nowMicros - version.sequence() < MAX_LOCK_MICROS
                && key.contains("lock")
                && LOCK_NAME.matcher(key).find();
    }

    private void enter(long tick, long kept) {
        tx.put(
                HistoryRows.JOURNAL,
                HistoryRows.journal(scope.bucket(), tick),
                RecoveryMessages.JournalRow.newBuilder()
                        .setKey(key)
                        .setMicros(nowMicros)
                        .setLockMillis(scope.stamp().lockMillis())
                        .setKept(kept)
                        .build());
    }

    private void count(UnaryOperator<BucketActivity> change) {
        long minute = BucketActivity.minuteOf(QueueClock.timeOfDay(tx, nowMicros));
        byte[] row = HistoryRows.activity(scope.bucket(), minute, actor);
        BucketActivity before = tx.get(HistoryRows.ACTIVITY, row);
        tx.put(HistoryRows.ACTIVITY, row, change.apply(before == null ? BucketActivity.none(minute, actor) : before));
    }
}
