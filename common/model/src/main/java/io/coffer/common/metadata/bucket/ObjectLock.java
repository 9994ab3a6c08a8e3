package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * A bucket's Object Lock configuration. Once it is enabled, it cannot be disabled.
 *
 * @param defaultRetention the retention of new versions that are written without one; null for none
 */
public record ObjectLock(boolean enabled, @Nullable DefaultRetention defaultRetention) {
    public static final ObjectLock OFF = new ObjectLock(false, null);

    /**
     * The retention that a new version gets by default.
     *
     * @param days 0 if it is given in years. With an event hold, it is the minimum, and both may be 0
     * @param years 0 if it is given in days
     * @param eventHold the duration of the hold that each new version gets; null for none
     */
    public record DefaultRetention(
            RetentionMode mode,
            int days,
            int years,
            @Nullable HoldDuration eventHold) {
        public DefaultRetention {
            if (days < 0 || years < 0 || (days > 0 && years > 0) || (days == 0 && years == 0 && eventHold == null)) {
                throw new IllegalArgumentException("a retention of " + days + " days and " + years + " years");
            }
        }

        public DefaultRetention(RetentionMode mode, int days, int years) {
            this(mode, days, years, null);
        }

        public static DefaultRetention fromMessage(ValueMessages.DefaultRetention m) {
            return new DefaultRetention(
                    RetentionMode.fromMessage(m.getMode()),
                    m.getDays(),
                    m.getYears(),
                    m.hasEventHold() ? HoldDuration.fromMessage(m.getEventHold()) : null);
        }
    }

    public ObjectLock {
        if (!enabled && defaultRetention != null) {
            throw new IllegalArgumentException("a default retention without locks");
        }
    }

    /** Whether new versions would be retained for a shorter time or in a weaker mode than under the other configuration. */
    public boolean isWeakerThan(ObjectLock other) {
        DefaultRetention own = defaultRetention;
        DefaultRetention theirs = other.defaultRetention;
        return theirs != null
                && (own == null
                        || own.days + 365L * own.years < theirs.days + 365L * theirs.years
                        || (own.mode != theirs.mode && own.mode == RetentionMode.GOVERNANCE)
                        || HoldDuration.isShorter(own.eventHold, theirs.eventHold));
    }

    public ValueMessages.ObjectLock toMessage() {
        ValueMessages.ObjectLock.Builder m =
                ValueMessages.ObjectLock.newBuilder().setEnabled(enabled);
        DefaultRetention retention = defaultRetention;
        if (retention != null) {
            m.getDefaultRetentionBuilder()
                    .setMode(retention.mode().toMessage())
                    .setDays(retention.days())
                    .setYears(retention.years());
            if (retention.eventHold() != null) {
                m.getDefaultRetentionBuilder()
                        .setEventHold(retention.eventHold().toMessage());
            }
        }
        return m.build();
    }

    public static ObjectLock fromMessage(ValueMessages.ObjectLock m) {
        return m.getEnabled()
                ? new ObjectLock(
                        true, m.hasDefaultRetention() ? DefaultRetention.fromMessage(m.getDefaultRetention()) : null)
                : ObjectLock.OFF;
    }
}
