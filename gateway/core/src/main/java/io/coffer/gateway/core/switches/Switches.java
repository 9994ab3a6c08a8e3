package io.coffer.gateway.core.switches;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The value of every switch for one cluster, tenant, account or bucket, and where each value comes from. Immutable.
 *
 * <p>Each level is applied to the result of those above it. A switch that the level sets by name has that value; otherwise it has the value
 * that the level's profile gives it. A profile takes the place of a profile further up, so what only that one named falls back. A guard that
 * was set further up never becomes looser.
 */
public final class Switches {
    public static final Switches DEFAULT =
            new Switches(Switch.all().stream().map(Switches::unset).toArray(Position<?>[]::new), null);

    private final Position<?>[] positions;
    private final @Nullable Position<?> deliveryDenial;

    /**
     * The value of one switch.
     *
     * @param level that has set it; null for the default
     * @param profile the exact name of the profile that has set it; empty otherwise
     * @param beneath the position that applies again when that profile is replaced
     */
    public record Position<T>(
            Switch<T> of,
            T value,
            @Nullable Level level,
            String profile,
            @Nullable Position<T> beneath) {
        public String text() {
            return of.print(value);
        }

        /** For people: {@code the default}, {@code the tenant} or {@code the cluster's profile nhn@1}. */
        public String source() {
            if (level == null) {
                return "the default";
            }
            return "the " + level.text() + (profile.isEmpty() ? "" : "'s profile " + profile);
        }

        /** Whether this keeps a lower level from taking the other value. */
        boolean forbids(T other) {
            return level != null && of.isLooser(other, value);
        }
    }

    private Switches(Position<?>[] positions, @Nullable Position<?> deliveryDenial) {
        this.positions = positions;
        this.deliveryDenial = deliveryDenial;
    }

    private static <T> Position<T> unset(Switch<T> which) {
        return new Position<>(which, which.defaultValue(), null, "", null);
    }

    /** The switches of a cluster of which nothing is known but its configuration, which can name built-in profiles only. */
    public static Switches of(Layer configured) {
        String profile = configured.profile();
        return DEFAULT.below(
                Level.CLUSTER, configured, profile.isEmpty() ? null : BuiltInProfiles.get(ProfileName.parse(profile)));
    }

    public <T> T get(Switch<T> which) {
        return position(which).value();
    }

    @SuppressWarnings("unchecked") // Each position is kept at the index of its own switch.
    public <T> Position<T> position(Switch<T> which) {
        return (Position<T>) positions[which.index()];
    }

    /** The end of a refusal's message: {@code s3.transport is https-only, set by the tenant}. */
    public String explain(Switch<?> which) {
        Position<?> position = position(which);
        return which + " is " + position.text()
                + (position.level() == null ? " by default" : ", set by " + position.source());
    }

    /** Refuses with AccessDenied a request that came by plain HTTP where only HTTPS is taken. */
    public void requireTransport(boolean secure) throws RequestException {
        if (!secure && get(Switch.TRANSPORT) == Choices.Transport.HTTPS_ONLY) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "This request must be sent by HTTPS: " + explain(Switch.TRANSPORT) + ".");
        }
    }

    /** Refuses with NotImplemented if the feature is switched off. */
    public void require(Switch<Boolean> feature) throws RequestException {
        if (!get(feature)) {
            throw notOffered(feature);
        }
    }

    public RequestException notOffered(Switch<?> feature) {
        return new RequestException(
                RequestError.NOT_IMPLEMENTED, "This is not offered here: " + explain(feature) + ".");
    }

    /**
     * The switches of the next lower level; these very ones if that level says nothing.
     *
     * @param profile the one that the layer names
     */
    public Switches below(Level level, Layer layer, @Nullable Profile profile) {
        if (layer.isEmpty()) {
            return this;
        }
        Position<?>[] lower = Stream.of(positions)
                .map(above -> below(above, level, layer, profile))
                .toArray(Position<?>[]::new);
        Position<?> access = lower[Switch.PUBLIC_ACCESS.index()];
        boolean denies = !access.equals(position(Switch.PUBLIC_ACCESS))
                && access.value() == Choices.PublicAccessMode.DENY
                && (access.profile().isEmpty() || (profile != null && !publishesByDelivery(profile.values())));
        return new Switches(lower, denies ? access : deliveryDenial);
    }

    /** Such a profile imitates a provider that closes S3 in order to publish through its delivery hosts. */
    private static boolean publishesByDelivery(Layer profile) {
        return profile.find(Switch.DELIVERY_POLICY) == Choices.DeliveryPolicy.PUBLIC
                || profile.find(Switch.ACCESS_MODE) == Choices.AccessMode.CDN_ORIGIN;
    }

    /** The {@code s3.public-access=deny} of any level that closes public delivery hosts too; null for none. */
    public @Nullable Position<?> deliveryDenial() {
        return deliveryDenial;
    }

    private static <T> Position<T> below(Position<T> above, Level level, Layer layer, @Nullable Profile profile) {
        Switch<T> which = above.of();
        if (!which.canBeSetAt(level)) {
            return above;
        }
        T named = layer.find(which);
        if (named != null) {
            return above.forbids(named) ? above : new Position<>(which, named, level, "", null);
        }
        if (profile == null) {
            return above;
        }
        Position<T> beneath = which.isGuard() || above.beneath() == null ? above : above.beneath();
        T value = profile.values().find(which);
        return value == null || above.forbids(value)
                ? beneath
                : new Position<>(which, value, level, profile.exactName(), beneath);
    }

    /**
     * Checks what a lower level is about to say by name.
     *
     * @throws IllegalArgumentException if that level cannot set one of the switches, or would loosen a guard
     */
    public void checkBelow(Level level, Layer layer) {
        for (String name : layer.switches().keySet()) {
            check(Switch.named(name), level, layer);
        }
    }

    private <T> void check(Switch<T> which, Level level, Layer layer) {
        if (!which.canBeSetAt(level)) {
            throw new IllegalArgumentException(
                    which + " cannot be set for one " + level.text() + "; the lowest level that can set it is the "
                            + which.lowest().text());
        }
        T named = layer.find(which);
        if (named != null && position(which).forbids(named)) {
            throw new IllegalArgumentException(explain(which) + ", and a lower level can only be stricter");
        }
    }
}
