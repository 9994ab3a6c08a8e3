package io.coffer.common.metadata.object;

import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.proto.metadata.ValueMessages;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state of a version's event hold. While it is on, the retention has no end. Its release starts the duration.
 *
 * @param duration null if the hold is off
 * @param stamp the time of its last change at any site, in microseconds since 1970, by which replication orders holds and releases; 0 in a
 *     request, and for the state with which the version was made
 */
public record EventHold(@Nullable HoldDuration duration, long stamp) {
    public static final EventHold OFF = new EventHold(null, 0);

    public static EventHold on(HoldDuration duration) {
        return new EventHold(duration, 0);
    }

    public boolean isOn() {
        return duration != null;
    }

    public long stampMillis() {
        return TimeUnit.MICROSECONDS.toMillis(stamp);
    }

    /** The status as it is spelled in headers, documents and policies. */
    public String status() {
        return isOn() ? "ON" : "OFF";
    }

    public ValueMessages.EventHold toMessage() {
        ValueMessages.EventHold.Builder m = ValueMessages.EventHold.newBuilder().setStamp(stamp);
        return (duration == null ? m : m.setDuration(duration.toMessage())).build();
    }

    public static EventHold fromMessage(ValueMessages.EventHold m) {
        return new EventHold(m.hasDuration() ? HoldDuration.fromMessage(m.getDuration()) : null, m.getStamp());
    }
}
