package io.coffer.common.metadata.object;

import io.coffer.common.cluster.InUseFrom;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * The retention and legal hold that protect a version from deletion.
 *
 * @param mode null without retention
 * @param untilMillis since 1970; 0 without retention. While an event hold is on, it is only the minimum, which a request may leave at 0, and
 *     {@link #retainedUntil} gives the date
 * @param hold a legal hold, which has no end
 * @param released whether the hold was explicitly turned off, which Amazon distinguishes from never having been set
 * @param eventHold null if the retention has never had one
 * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/userguide/object-lock.html">Object Lock</a>
 */
public record VersionLock(
        @Nullable RetentionMode mode,
        long untilMillis,
        boolean hold,
        boolean released,
        @Nullable EventHold eventHold) {
    public static final VersionLock NONE = new VersionLock(null, 0, false);

    public VersionLock {
        boolean retained = untilMillis > 0 || (eventHold != null && eventHold.isOn());
        if ((mode != null) != retained || untilMillis < 0 || (mode == null && eventHold != null)) {
            throw new IllegalArgumentException("a retention has a mode, and an end or an event hold");
        }
        if (hold && released) {
            throw new IllegalArgumentException("a hold that is on and off");
        }
    }

    public VersionLock(@Nullable RetentionMode mode, long untilMillis, boolean hold) {
        this(mode, untilMillis, hold, false);
    }

    public VersionLock(@Nullable RetentionMode mode, long untilMillis, boolean hold, boolean released) {
        this(mode, untilMillis, hold, released, null);
    }

    /** Returns the lock with a retention that has no event hold. */
    public VersionLock withRetention(@Nullable RetentionMode newMode, long newUntilMillis) {
        return withRetention(newMode, newUntilMillis, null);
    }

    public VersionLock withRetention(
            @Nullable RetentionMode newMode, long newUntilMillis, @Nullable EventHold newEventHold) {
        return new VersionLock(newMode, newUntilMillis, hold, released, newEventHold);
    }

    public VersionLock withHold(boolean now) {
        return new VersionLock(mode, untilMillis, now, false, eventHold);
    }

    /** Returns the lock without its legal hold, which is reported as {@code OFF} from now on. */
    public VersionLock withReleasedHold() {
        return new VersionLock(mode, untilMillis, false, true, eventHold);
    }

    /** Returns the lock with the legal hold of another lock. */
    public VersionLock withHoldOf(VersionLock other) {
        return new VersionLock(mode, untilMillis, other.hold, other.released, eventHold);
    }

    /** The duration of its event hold; null unless that is on. */
    public @Nullable HoldDuration holdDuration() {
        return eventHold == null ? null : eventHold.duration();
    }

    /** Whether an event hold is on, so that its retention has no end yet. */
    public boolean isUnderEventHold() {
        return holdDuration() != null;
    }

    /**
     * Whether an event hold is on in compliance mode. No remote tier can enforce such a hold, because the tier's access
     * key can lift a legal hold, and any fixed date eventually passes.
     */
    public boolean isUnderComplianceHold() {
        return mode == RetentionMode.COMPLIANCE && isUnderEventHold();
    }

    /** The retain-until date at a moment; 0 without retention. Under an event hold, it is the date that a release at that moment would fix. */
    public long retainedUntil(long nowMillis) {
        HoldDuration duration = holdDuration();
        return duration == null ? untilMillis : Math.max(untilMillis, duration.endFrom(nowMillis));
    }

    /**
     * The lock as it is reported to clients and other stores at a moment. Under an event hold, its minimum is the
     * retain-until date at that moment.
     */
    public VersionLock at(long nowMillis) {
        return isUnderEventHold() ? withRetention(mode, retainedUntil(nowMillis), eventHold) : this;
    }

    /** Whether its retention is at least as long and as strict as the other one, or the other one has ended. */
    public boolean retainsLike(VersionLock other, long nowMillis) {
        return !other.retains(nowMillis)
                || (retainedUntil(nowMillis) >= other.retainedUntil(nowMillis)
                        && (isUnderEventHold() || !other.isUnderEventHold())
                        && (mode == other.mode || mode == RetentionMode.COMPLIANCE));
    }

    /** Whether its retention lasts at a moment. */
    public boolean retains(long nowMillis) {
        return mode != null && (untilMillis > nowMillis || isUnderEventHold());
    }

    /**
     * Whether the version mustn't be deleted at a moment.
     *
     * @param bypassing whether the caller asks to bypass governance mode, and is permitted to
     */
    public boolean forbidsDeletion(long nowMillis, boolean bypassing) {
        boolean retained = retains(nowMillis) && !(bypassing && mode == RetentionMode.GOVERNANCE);
        return hold || retained;
    }

    public ValueMessages.VersionLock toMessage() {
        ValueMessages.VersionLock.Builder m = ValueMessages.VersionLock.newBuilder()
                .setUntilMillis(untilMillis)
                .setHold(hold)
                .setReleased(released);
        if (mode != null) {
            m.setMode(mode.toMessage());
        }
        if (eventHold != null) {
            m.setEventHold(eventHold.toMessage());
        }
        return m.build();
    }

    public static VersionLock fromMessage(ValueMessages.VersionLock m) {
        return new VersionLock(
                m.hasMode() ? RetentionMode.fromMessage(m.getMode()) : null,
                m.getUntilMillis(),
                m.getHold(),
                m.getReleased(),
                m.hasEventHold() ? EventHold.fromMessage(m.getEventHold()) : null);
    }

    /** The cluster version from which released holds are kept; before it, they look like none. */
    public static int releasedSince() {
        return InUseFrom.of(ValueMessages.VersionLock.getDescriptor()
                .findFieldByNumber(ValueMessages.VersionLock.RELEASED_FIELD_NUMBER));
    }
}
