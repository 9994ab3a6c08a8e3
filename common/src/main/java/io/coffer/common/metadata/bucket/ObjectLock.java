package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * Whether a bucket's versions can be locked, which once it is so stays so.
 *
 * @param defaultRetention of new versions that come without one; null for none
 */
public record ObjectLock(boolean enabled, @Nullable DefaultRetention defaultRetention) {
    public static final ObjectLock OFF = new ObjectLock(false, null);

    /**
     * For how long a new version is retained.
     *
     * @param days 0 if years say it
     * @param years 0 if days say it
     */
    public record DefaultRetention(RetentionMode mode, int days, int years) {
        public DefaultRetention {
            if (days < 0 || years < 0 || (days == 0) == (years == 0)) {
                throw new IllegalArgumentException("a retention of " + days + " days and " + years + " years");
            }
        }

        public static DefaultRetention fromMessage(ValueMessages.DefaultRetention m) {
            return new DefaultRetention(RetentionMode.fromMessage(m.getMode()), m.getDays(), m.getYears());
        }
    }

    public ObjectLock {
        if (!enabled && defaultRetention != null) {
            throw new IllegalArgumentException("a default retention without locks");
        }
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
