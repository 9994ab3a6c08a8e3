package io.coffer.gateway.feature.replication.link;

import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.store.remote.RemoteException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.EventHoldDuration;
import software.amazon.awssdk.services.s3.model.ObjectLockEventHold;
import software.amazon.awssdk.services.s3.model.ObjectLockRetention;

/** Decides which retention a copy at another S3 store is given. */
final class ForeignLocks {
    private ForeignLocks() {}

    /** The retention that brings a copy up to its version; empty if it needs none, or would be weakened. The release of an event hold is sent. */
    static Optional<ObjectLockRetention> update(VersionLock ours, VersionLock theirs, long nowMillis) {
        ObjectLockRetention.Builder retention = ObjectLockRetention.builder().mode(String.valueOf(ours.mode()));
        HoldDuration duration = ours.holdDuration();
        boolean releases = duration == null && ours.eventHold() != null && theirs.isUnderEventHold();
        if (duration == null && !releases) {
            return !theirs.retainsLike(ours, nowMillis) && ours.retainsLike(theirs, nowMillis)
                    ? Optional.of(
                            retention.retainUntilDate(ForeignUpload.until(ours)).build())
                    : Optional.empty();
        }
        if ((theirs.retains(nowMillis) && theirs.mode() == RetentionMode.COMPLIANCE && ours.mode() != theirs.mode())
                || (duration != null
                        && duration.equals(theirs.holdDuration())
                        && theirs.retainsLike(ours, nowMillis))) {
            return Optional.empty();
        }
        // A store that ignores holds needs a date, and so renews its fixed retention with each attempt.
        if (duration != null || ours.untilMillis() > Math.max(nowMillis, theirs.untilMillis())) {
            retention.retainUntilDate(ForeignUpload.until(
                    ours.retainedUntil(nowMillis) > theirs.untilMillis() ? ours.at(nowMillis) : theirs));
        }
        if (duration == null) {
            return Optional.of(retention.eventHold(ObjectLockEventHold.OFF).build());
        }
        EventHoldDuration.Builder length = EventHoldDuration.builder();
        return Optional.of(retention
                .eventHold(ObjectLockEventHold.ON)
                .eventHoldDuration(
                        (duration.days() > 0 ? length.days(duration.days()) : length.years(duration.years())).build())
                .build());
    }

    /** The failure of a version whose copy lacks its retention or one of its holds; null if it has them. */
    static @Nullable RemoteException dropped(VersionLock ours, VersionLock theirs, long nowMillis) {
        if (ours.isUnderEventHold() && !theirs.isUnderEventHold()) {
            return droppedHold();
        }
        return (ours.retains(nowMillis) && theirs.mode() == null) || (ours.hold() && !theirs.hold())
                ? storedWithout("lock; it must have Object Lock")
                : null;
    }

    /** The failure of a version whose copy has only the date of its event hold. */
    static RemoteException droppedHold() {
        return storedWithout("event hold; it must support event holds");
    }

    private static RemoteException storedWithout(String lack) {
        return new RemoteException(
                RequestError.INVALID_REQUEST.status(),
                RequestError.NOT_IMPLEMENTED.code(),
                "the destination has stored the version without its " + lack + ", and let the key read locks");
    }
}
