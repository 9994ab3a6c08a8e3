package io.coffer.metaserver.background.lifecycle;

import io.coffer.common.lifecycle.LifecycleDay;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.lifecycle.LifecycleRules.Facts;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectVersion;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds rules against all versions of a partition, which it is shown in the order of a listing: by key, then newest first. It
 * remembers of a key what the next version's fate depends on. Used by one thread.
 */
final class VersionJudge {
    /** The versions of another store come in any order. One that came after its delete marker had gone would be current again. */
    private static final int FOREIGN_MARKER_DAYS = 30;

    private final LifecycleRules rules;
    private final LifecycleDay day;
    private final Predicate<ObjectVersion> unreplicated;
    private final Consumer<LifecycleRemoval> removals;

    private @Nullable String key;

    /** When the last version shown was made, or has arrived as a replica. */
    private long newerMillis;

    /** Versions shown of the key that are not its newest. */
    private int noncurrent;

    /** The newest version of the key if that is a delete marker and no other was shown yet. */
    private @Nullable ObjectVersion loneMarker;

    /** The newest version of the key if that goes with all older ones. It goes last, so that no older version becomes current. */
    private @Nullable ObjectVersion expired;

    /** Whether a lock keeps one of the versions of that key. The object is then hidden behind a delete marker. */
    private boolean locked;

    /**
     * @param unreplicated tells the versions that a destination still waits for, which stay
     * @param removals gets what goes
     */
    VersionJudge(
            LifecycleRules rules,
            LifecycleDay day,
            Predicate<ObjectVersion> unreplicated,
            Consumer<LifecycleRemoval> removals) {
        this.rules = rules;
        this.day = day;
        this.unreplicated = unreplicated;
        this.removals = removals;
    }

    void show(ObjectVersion version, long nowMillis) {
        if (!version.key().equals(key)) {
            end(nowMillis);
            key = version.key();
            noncurrent = 0;
        }
        if (version.latest()) {
            showNewest(version, nowMillis);
        } else {
            loneMarker = null;
            showNoncurrent(version, nowMillis);
        }
        // The sender chooses the date of a replica, and must not be able to shorten the life of older versions.
        newerMillis = Math.max(
                version.writtenMillis(),
                version.provenance().isReplica() ? version.provenance().arrivedMillis() : 0);
    }

    private void showNewest(ObjectVersion version, long nowMillis) {
        if (unreplicated.test(version)) {
            return;
        }
        if (version.deleteMarker()) {
            loneMarker = isSettled(version, nowMillis, day) ? version : null;
            return;
        }
        if (rules.removesAllVersions(facts(version), nowMillis, day)) {
            expired = version;
            locked = isLocked(version, nowMillis);
            return;
        }
        LifecycleRules.Due due = rules.expiration(facts(version), day);
        if (due != null && due.millis() <= nowMillis) {
            removals.accept(new LifecycleRemoval(
                    LifecycleRemoval.Kind.OBJECT, DeleteTarget.newest(version.key(), version.version())));
        }
    }

    /** Whether no older version is expected to arrive below a delete marker. */
    static boolean isSettled(ObjectVersion marker, long nowMillis, LifecycleDay day) {
        long arrived = marker.provenance().arrivedMillis();
        return arrived == 0 || day.after(arrived, FOREIGN_MARKER_DAYS) <= nowMillis;
    }

    private void showNoncurrent(ObjectVersion version, long nowMillis) {
        ObjectVersion newest = expired;
        if (newest != null) {
            if (isLocked(version, nowMillis)) {
                locked = true;
            } else {
                removals.accept(new LifecycleRemoval(
                        LifecycleRemoval.Kind.VERSION,
                        DeleteTarget.behind(version.key(), version.version(), newest.version())));
            }
            return;
        }
        long since = version.provenance().restoration() == null
                ? newerMillis
                : Math.max(newerMillis, version.writtenMillis());
        boolean goes = rules.removesNoncurrent(facts(version), since, noncurrent, nowMillis, day);
        noncurrent++;
        // The state machine decides about locks; what is locked as far as one sees here isn't worth a command every
        // day.
        if (goes && !isLocked(version, nowMillis)) {
            removals.accept(new LifecycleRemoval(
                    LifecycleRemoval.Kind.VERSION, DeleteTarget.notNewest(version.key(), version.version())));
        }
    }

    /** No more versions come. */
    void end(long nowMillis) {
        ObjectVersion object = expired;
        expired = null;
        if (object != null) {
            removals.accept(new LifecycleRemoval(
                    LifecycleRemoval.Kind.OBJECT,
                    locked
                            ? DeleteTarget.newest(object.key(), object.version())
                            : DeleteTarget.onlyNewest(object.key(), object.version())));
        }
        ObjectVersion marker = loneMarker;
        loneMarker = null;
        if (marker != null && rules.removesLoneMarker(facts(marker), nowMillis, day)) {
            removals.accept(new LifecycleRemoval(
                    LifecycleRemoval.Kind.MARKER, DeleteTarget.onlyNewest(marker.key(), marker.version())));
        }
    }

    private boolean isLocked(ObjectVersion version, long nowMillis) {
        return unreplicated.test(version) || version.attributes().lock().forbidsDeletion(nowMillis, false);
    }

    private static Facts facts(ObjectVersion version) {
        return new Facts(version.key(), version.size(), version.attributes().tags(), version.writtenMillis());
    }
}
