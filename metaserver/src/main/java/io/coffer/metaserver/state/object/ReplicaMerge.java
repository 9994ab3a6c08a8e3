package io.coffer.metaserver.state.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.Restoration;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.change.BucketLog;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import java.util.Comparator;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Merges the tags, the lock and the ACL that a version has at another site into its own. Merges may come in any order and any number of times. The
 * later tags and the later ACL win, and a lock only ever becomes stronger. The one exception is the release of an event hold, whose duration
 * then counts from its arrival.
 */
final class ReplicaMerge {
    private static final Comparator<EventHold> LATER = Comparator.comparingLong(EventHold::stamp)
            .thenComparing(
                    EventHold::duration,
                    Comparator.nullsFirst(
                            Comparator.comparingInt(HoldDuration::nominalDays).thenComparingInt(HoldDuration::years)));

    private ReplicaMerge() {}

    static void merge(
            PartitionScope scope, KeyVersions versions, StoredVersion own, ObjectVersion given, boolean keepsHolds)
            throws RefusedException {
        ObjectAttributes ours = own.attributes();
        ObjectAttributes theirs = given.attributes();
        Provenance.Stamps was = own.provenance().stamps();
        Provenance.Stamps told = given.provenance().stamps();
        boolean newTags = wins(told.tags(), new TreeMap<>(theirs.tags()), was.tags(), new TreeMap<>(ours.tags()));
        boolean newAcl = wins(told.acl(), theirs.acl(), was.acl(), ours.acl());
        boolean newHold = theirs.lock().hold() && (told.hold() > was.hold() || was.hold() == 0);
        VersionLock lock = ours.lock().eventHold() == null && theirs.lock().eventHold() == null
                ? stronger(ours.lock(), theirs.lock(), scope.stamp().lockMillis())
                : withEventHolds(scope, ours.lock(), theirs.lock());
        if (keepsHolds) {
            LockRules.requireHoldsKept(ours.lock(), lock);
        }
        ObjectAttributes merged = ours.withTags(newTags ? theirs.tags() : ours.tags())
                .withAcl(newAcl ? theirs.acl() : ours.acl())
                .withLock(newHold ? lock.withHold(true) : lock);
        StoredVersion after = own.withAttributes(merged)
                .withProvenance(own.provenance()
                        .restored(later(own, given.provenance().restoration()))
                        .with(new Provenance.Stamps(
                                newTags ? told.tags() : was.tags(),
                                newHold ? told.hold() : was.hold(),
                                newAcl ? told.acl() : was.acl())));
        boolean relays = !after.equals(own) && relays(scope);
        // A MinIO tells only this cluster, which has to send the change on.
        if (relays || (given.provenance().source() == Provenance.Source.MINIO && !merged.equals(ours))) {
            after = after.withProvenance(after.provenance().revised());
        }
        if (!merged.tags().equals(ours.tags()) || (relays && newTags)) {
            versions.replace(
                    after, merged.tags().isEmpty() ? ObjectChange.Kind.TAGS_DELETED : ObjectChange.Kind.TAGS_SET);
        } else if (!merged.equals(ours)) {
            versions.replace(
                    after, merged.lock().equals(ours.lock()) ? ObjectChange.Kind.ACL_SET : ObjectChange.Kind.LOCK_SET);
        } else if (relays) {
            versions.replace(after, newAcl ? ObjectChange.Kind.ACL_SET : ObjectChange.Kind.LOCK_SET);
        } else if (!after.equals(own)) {
            versions.store(after);
        }
    }

    /** A version takes the time of a later rollback, but never another date. */
    private static @Nullable Restoration later(StoredVersion own, @Nullable Restoration told) {
        Restoration known = own.provenance().restoration();
        return told == null || (known != null && known.micros() >= told.micros())
                ? known
                : new Restoration(told.micros(), own.modifiedMillis(), told.sharesSecond(), false);
    }

    /**
     * Whether the bucket passes on the changes that it merges. A change creates no version, so a third site misses one that reaches it before the
     * version does. Only merges with an effect are passed on, so the traffic ends.
     */
    private static boolean relays(PartitionScope scope) {
        return ClusterVersionRules.hasReached(scope.tx(), KnownVersions.RELEASE_0_4)
                && BucketLog.countConsumers(scope.tx(), scope.bucket(), ReplicationDestination.CONSUMER_PREFIX) > 1;
    }

    /** Two sites may stamp their changes alike. The text of the values then decides, so that both choose the same. */
    private static boolean wins(long stamp, @Nullable Object value, long ownStamp, @Nullable Object ownValue) {
        return stamp > ownStamp
                || (stamp == ownStamp && stamp != 0 && String.valueOf(value).compareTo(String.valueOf(ownValue)) > 0);
    }

    private static VersionLock stronger(VersionLock own, VersionLock given, long nowMillis) {
        return given.untilMillis() >= own.untilMillis() && given.retainsLike(own, nowMillis)
                ? own.withRetention(given.mode(), given.untilMillis())
                : own;
    }

    /** The later state of the hold wins, the date never goes back, and nothing is locked in compliance mode that no client has locked so. */
    private static VersionLock withEventHolds(PartitionScope scope, VersionLock own, VersionLock given) {
        boolean binds = own.retains(scope.stamp().lockMillis());
        if (given.mode() == null || (binds && own.mode() == RetentionMode.COMPLIANCE && given.mode() != own.mode())) {
            return own;
        }
        long now = LockRules.holdMillis(scope);
        EventHold told = given.eventHold();
        boolean newer = told != null && isLater(told, own.eventHold());
        EventHold hold = newer ? told : own.eventHold();
        long until = Math.max(given.untilMillis(), newer ? own.retainedUntil(now) : own.untilMillis());

        // The delay of a release is left out here, so that it does not keep the stricter mode from arriving with it.
        long changed = told != null && newer ? Math.min(now, told.stampMillis()) : now;
        boolean covers = given.retainedUntil(now) >= own.retainedUntil(changed)
                && (newer || given.isUnderEventHold() || !own.isUnderEventHold());
        return own.withRetention(covers || (newer && !binds) ? given.mode() : own.mode(), until, hold);
    }

    /** If two changes have the same stamp, the longer hold wins at both sites. */
    private static boolean isLater(EventHold hold, @Nullable EventHold other) {
        return other == null || LATER.compare(hold, other) > 0;
    }
}
