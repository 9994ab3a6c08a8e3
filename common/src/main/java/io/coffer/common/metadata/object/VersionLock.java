package io.coffer.common.metadata.object;

import io.coffer.common.cluster.InUseFrom;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * The retention and legal hold that protect a version from deletion.
 *
 * @param mode null without retention
 * @param untilMillis since 1970; 0 without retention
 * @param hold a legal hold, which has no end
 * @param released whether the hold was explicitly turned off, which Amazon distinguishes from never having been set @see <a
 *     href="https://docs.aws.amazon.com/AmazonS3/latest/userguide/object-lock.html">Object Lock</a>
 */
public record VersionLock(@Nullable RetentionMode mode, long untilMillis, boolean hold, boolean released) {
    public static final VersionLock NONE = new VersionLock(null, 0, false);

    public VersionLock {
        if ((mode == null) != (untilMillis == 0) || untilMillis < 0) {
            throw new IllegalArgumentException("a retention has a mode and an end");
        }
        if (hold && released) {
            throw new IllegalArgumentException("a hold that is on and off");
        }
    }

    public VersionLock(@Nullable RetentionMode mode, long untilMillis, boolean hold) {
        this(mode, untilMillis, hold, false);
    }

    public VersionLock withRetention(@Nullable RetentionMode newMode, long newUntilMillis) {
        return new VersionLock(newMode, newUntilMillis, hold, released);
    }

    public VersionLock withHold(boolean now) {
        return new VersionLock(mode, untilMillis, now);
    }

    /** Without a hold, which is told as switched off from now on. */
    public VersionLock withReleasedHold() {
        return new VersionLock(mode, untilMillis, false, true);
    }

    /** With what another one says of a hold. */
    public VersionLock withHoldOf(VersionLock other) {
        return new VersionLock(mode, untilMillis, other.hold, other.released);
    }

    /** Whether its retention is at least as long and as strict as the other one, or the other one has ended. */
    public boolean retainsLike(VersionLock other, long nowMillis) {
        return !other.retains(nowMillis)
                || (untilMillis >= other.untilMillis && (mode == other.mode || mode == RetentionMode.COMPLIANCE));
    }

    /** Whether its retention lasts at a moment. */
    public boolean retains(long nowMillis) {
        return mode != null && untilMillis > nowMillis;
    }

    /**
     * Whether the version mustn't be deleted at a moment.
     *
     * @param bypassing whether the caller may get round governance, and asks to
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
        return m.build();
    }

    public static VersionLock fromMessage(ValueMessages.VersionLock m) {
        return new VersionLock(
                m.hasMode() ? RetentionMode.fromMessage(m.getMode()) : null,
                m.getUntilMillis(),
                m.getHold(),
                m.getReleased());
    }

    /** The cluster version from which released holds are kept; before it, they look like none. */
    public static int releasedSince() {
        return InUseFrom.of(ValueMessages.VersionLock.getDescriptor()
                .findFieldByNumber(ValueMessages.VersionLock.RELEASED_FIELD_NUMBER));
    }
}
