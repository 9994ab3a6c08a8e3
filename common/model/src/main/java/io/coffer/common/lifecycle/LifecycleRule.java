package io.coffer.common.lifecycle;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.LifecycleMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A lifecycle rule, which defines the actions on the objects that its filter covers.
 *
 * @param prefixOfRule whether the prefix was given in the old form, without a filter, so that responses use that form
 *     too
 * @param expiration the expiration of current objects; null for none
 * @param noncurrent the action on noncurrent versions; null for none
 * @param abortDays the days after which uploads in progress are aborted; 0 for never
 * @param allVersions whether an object that expires is removed with all versions of its key, instead of hidden by a delete marker
 */
public record LifecycleRule(
        String id,
        boolean enabled,
        boolean prefixOfRule,
        LifecycleFilter filter,
        @Nullable Expiration expiration,
        @Nullable Noncurrent noncurrent,
        int abortDays,
        boolean allVersions,
        List<LifecycleTransition> transitions) {

    public LifecycleRule {
        transitions = List.copyOf(transitions);
    }

    public LifecycleRule disabled() {
        return new LifecycleRule(
                id, false, prefixOfRule, filter, expiration, noncurrent, abortDays, allVersions, transitions);
    }

    /** Defines when the current version of a key expires. */
    public sealed interface Expiration {
        /** @param days the days since the version was created; positive */
        record AfterDays(int days) implements Expiration {}

        /** @param millis since 1970, a midnight */
        record OnDate(long millis) implements Expiration {}

        /**
         * Removes only a delete marker, as soon as it is the only version of its key. If {@code removed} is false,
         * nothing expires.
         */
        record LoneMarker(boolean removed) implements Expiration {}

        static @Nullable Expiration fromMessage(LifecycleMessages.LifecycleRule m) {
            return switch (m.getExpirationCase()) {
                case EXPIRATION_DAYS -> new Expiration.AfterDays(m.getExpirationDays());
                case EXPIRATION_DATE_MILLIS -> new Expiration.OnDate(m.getExpirationDateMillis());
                case EXPIRED_DELETE_MARKER -> new Expiration.LoneMarker(m.getExpiredDeleteMarker());
                case EXPIRATION_NOT_SET -> null;
            };
        }
    }

    /**
     * @param days the days since a newer version was created; 0 for the next midnight, in which case {@code newer} is
     *     positive
     * @param newer the number of noncurrent versions that are kept however old they are
     */
    public record Noncurrent(int days, int newer) {}

    public LifecycleMessages.LifecycleRule toMessage() {
        LifecycleMessages.LifecycleRule.Builder m = LifecycleMessages.LifecycleRule.newBuilder()
                .setId(id)
                .setEnabled(enabled)
                .setPrefixOfRule(prefixOfRule)
                .setFilter(filter.toMessage())
                .setAbortDays(abortDays)
                .setAllVersions(allVersions)
                .addAllTransitions(Messages.map(transitions, LifecycleTransition::toMessage));
        switch (expiration) {
            case Expiration.AfterDays(int days) -> m.setExpirationDays(days);
            case Expiration.OnDate(long millis) -> m.setExpirationDateMillis(millis);
            case Expiration.LoneMarker(boolean removed) -> m.setExpiredDeleteMarker(removed);
            case null -> {}
        }
        if (noncurrent != null) {
            m.getNoncurrentBuilder().setDays(noncurrent.days()).setNewerVersions(noncurrent.newer());
        }
        return m.build();
    }

    public static LifecycleRule fromMessage(LifecycleMessages.LifecycleRule m) {
        return new LifecycleRule(
                m.getId(),
                m.getEnabled(),
                m.getPrefixOfRule(),
                LifecycleFilter.fromMessage(m.getFilter()),
                LifecycleRule.Expiration.fromMessage(m),
                m.hasNoncurrent()
                        ? new Noncurrent(
                                m.getNoncurrent().getDays(), m.getNoncurrent().getNewerVersions())
                        : null,
                m.getAbortDays(),
                m.getAllVersions(),
                Messages.map(m.getTransitionsList(), LifecycleTransition::fromMessage));
    }
}
