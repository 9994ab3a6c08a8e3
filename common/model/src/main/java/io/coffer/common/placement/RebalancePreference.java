package io.coffer.common.placement;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The operator's choice for the case that disks can be evened out only by a narrower spread. It is stored as its name in lower case. */
public enum RebalancePreference {
    /** No move brings the members of a volume closer together. */
    SPREAD,
    /** If no other move helps, a member may join others in a failure domain, as far as the placement rule allows. */
    SPACE;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<RebalancePreference> named(String label) {
        return Stream.of(values()).filter(one -> one.label().equals(label)).findFirst();
    }

    public static <X extends Exception> RebalancePreference read(SystemGroupCalls<X> group) throws X {
        return named(stored(group).read().value()).orElse(SPREAD);
    }

    public <X extends Exception> void store(SystemGroupCalls<X> group) throws RefusedException, X {
        stored(group).update(_ -> label());
    }

    private static <X extends Exception> NamedValue<String, X> stored(SystemGroupCalls<X> group) {
        return NamedValue.ofText(group, ValueNames.REBALANCE_PREFERENCE);
    }
}
