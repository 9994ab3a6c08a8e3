package io.coffer.common.cluster;

import org.jspecify.annotations.Nullable;

/**
 * What a volume promises: a scheme, and the failure domains over which its members are spread. Policies that ask for the same kind share
 * its volumes. Its text, such as {@code replica-3} or {@code ec-8+3/rack}, is what {@link Volume#policy} holds.
 *
 * @param across null for the widest domains of which the cluster has enough
 */
public record VolumeKind(ProtectionScheme scheme, @Nullable FailureDomain across) {
    /** Spread as widely as the cluster allows. */
    public static VolumeKind of(ProtectionScheme scheme) {
        return new VolumeKind(scheme, null);
    }

    /** The kind that a volume was made for. */
    public static VolumeKind of(Volume volume) {
        int slash = volume.policy().indexOf('/');
        return new VolumeKind(
                volume.scheme(),
                slash < 0 ? null : FailureDomain.parse(volume.policy().substring(slash + 1)));
    }

    /**
     * Reads what {@link #toString} wrote.
     *
     * @throws IllegalArgumentException if the text is no kind
     */
    public static VolumeKind parse(String text) {
        int slash = text.indexOf('/');
        return slash < 0
                ? of(ProtectionScheme.parse(text))
                : new VolumeKind(
                        ProtectionScheme.parse(text.substring(0, slash)),
                        FailureDomain.parse(text.substring(slash + 1)));
    }

    @Override
    public String toString() {
        return across == null ? scheme.toString() : scheme + "/" + across;
    }
}
