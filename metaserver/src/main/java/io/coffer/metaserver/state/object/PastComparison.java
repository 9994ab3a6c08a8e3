package io.coffer.metaserver.state.object;

import io.coffer.common.metadata.object.Restoration;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.recovery.KeyDifference;
import org.jspecify.annotations.Nullable;

/**
 * Compares the versions that a key had at a past moment with the present.
 *
 * @param withDates whether the object must have the date of the moment. Otherwise it must not have got an earlier date back since
 */
public record PastComparison(PastVersions past, String key, boolean withDates) {
    /**
     * Returns null if a rollback has nothing to do for a version of the past.
     *
     * @param then null if the key had no version
     */
    public @Nullable KeyDifference of(@Nullable StoredVersion then, boolean wasNewest) {
        KeyDifference ofObject = wasNewest ? ofObjects(then) : null;
        return ofObject == null && then != null && isMissing(then, wasNewest)
                ? new KeyDifference(key, KeyDifference.Kind.MISSING_VERSION, then.sequence(), then.size())
                : ofObject;
    }

    /** Returns null unless a version of the past, or the copy that stands for it today, was changed in place since. */
    public @Nullable KeyDifference ofAttributes(@Nullable StoredVersion then, boolean wasNewest) {
        if (then == null || then.deleteMarker()) {
            return null;
        }
        StoredVersion now = wasNewest ? past.today(VersionSelector.LATEST) : null;
        return isAltered(then) || (now != null && now.identity() == then.identity() && isAltered(now))
                ? new KeyDifference(key, KeyDifference.Kind.ALTERED, then.sequence(), then.size())
                : null;
    }

    private boolean isAltered(StoredVersion version) {
        return version.provenance().alteredMicros() > past.momentMicros();
    }

    /** Compares the newest version of the moment with today's. */
    @Nullable
    KeyDifference ofObjects(@Nullable StoredVersion then) {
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
        return isSame(now, then)
                ? null
                : new KeyDifference(key, KeyDifference.Kind.CHANGED, then.sequence(), then.size());
    }

    boolean isSame(StoredVersion now, StoredVersion then) {
        Restoration restoration = now.provenance().restoration();
        boolean wasRedated = restoration != null
                && restoration.micros() > past.momentMicros()
                && (restoration.wasHidden() || now.sequence() != then.sequence());
        return now.identity() == then.identity()
                && (withDates ? now.modifiedMillis() == then.modifiedMillis() : !wasRedated);
    }

    /** A null version has no id to preserve, so the newest one returns by a new write. */
    boolean isMissing(StoredVersion then, boolean wasNewest) {
        if (wasNewest && then.nullVersion()) {
            return false;
        }
        StoredVersion same = past.today(new VersionSelector.Exact(then.id()));
        return same == null || same.identity() != then.identity();
    }
}
