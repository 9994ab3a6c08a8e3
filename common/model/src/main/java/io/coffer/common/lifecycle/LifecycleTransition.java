package io.coffer.common.lifecycle;

import io.coffer.proto.metadata.LifecycleMessages;
import org.jspecify.annotations.Nullable;

/**
 * Says when versions move to a storage class.
 *
 * @param noncurrent whether it concerns the versions that are not the newest of their keys, and not the newest ones
 * @param days after the version was made, or became noncurrent; 0 for the next midnight
 * @param dateMillis a midnight in place of the days; null if they count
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
