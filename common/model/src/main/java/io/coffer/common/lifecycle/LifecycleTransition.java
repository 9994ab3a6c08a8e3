package io.coffer.common.lifecycle;

import io.coffer.proto.metadata.LifecycleMessages;
import org.jspecify.annotations.Nullable;

/**
 * Defines when versions move to a storage class.
 *
 * @param noncurrent whether it applies to noncurrent versions instead of current ones
 * @param days the days since the version was created, or became noncurrent; 0 for the next midnight
 * @param dateMillis a midnight that replaces the days; null if the days apply
 * @param newer the number of noncurrent versions that stay in their class however old they are
 */
public record LifecycleTransition(
        String storageClass,
        boolean noncurrent,
        int days,
        @Nullable Long dateMillis,
        int newer) {

    public long dueMillis(long sinceMillis, LifecycleDay day) {
        return dateMillis != null ? dateMillis : day.after(sinceMillis, days);
    }

    LifecycleMessages.LifecycleTransition toMessage() {
        LifecycleMessages.LifecycleTransition.Builder m = LifecycleMessages.LifecycleTransition.newBuilder()
                .setStorageClass(storageClass)
                .setNoncurrent(noncurrent)
                .setDays(days)
                .setNewerVersions(newer);
        if (dateMillis != null) {
            m.setDateMillis(dateMillis);
        }
        return m.build();
    }

    static LifecycleTransition fromMessage(LifecycleMessages.LifecycleTransition m) {
        return new LifecycleTransition(
                m.getStorageClass(),
                m.getNoncurrent(),
                m.getDays(),
                m.hasDateMillis() ? m.getDateMillis() : null,
                m.getNewerVersions());
    }
}
