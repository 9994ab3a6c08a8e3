package io.coffer.common.cluster;

import io.coffer.common.checksum.BlockChecksums;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the data of a bucket are protected. A policy never changes once it is made.
 *
 * @param large the scheme of extents from {@code smallBelow} bytes on
 * @param small the scheme of shorter extents, for which a code costs more disk accesses than it saves bytes
 * @param across null for the widest failure domains of which the cluster has enough
 */
public record ProtectionPolicy(
        String name, ProtectionScheme large, ProtectionScheme small, long smallBelow, @Nullable FailureDomain across) {

    /** The policy that every cluster has under the name of a scheme, such as {@code replica-3} or {@code ec-4+2}. */
    public static ProtectionPolicy of(ProtectionScheme scheme) {
        return switch (scheme) {
            case ProtectionScheme.Replicated copies -> new ProtectionPolicy(copies.toString(), copies, copies, 0, null);
            case ProtectionScheme.ErasureCoded coded ->
                new ProtectionPolicy(
                        coded.toString(),
                        coded,
                        coded.asCopies(),
                        (long) coded.data() * BlockChecksums.BLOCK_SIZE,
                        null);
        };
    }

    /** The kind of volume in which an extent of this length belongs. */
    public VolumeKind kindFor(long extentLength) {
        return new VolumeKind(extentLength < smallBelow ? small : large, across);
    }

    /**
     * The kind of volume that keeps an extent as copies while no volume of its own kind takes it. Empty for extents that are copies anyway.
     */
    public Optional<VolumeKind> standInFor(VolumeKind kind) {
        if (!(kind.scheme() instanceof ProtectionScheme.ErasureCoded coded)) {
            return Optional.empty();
        }
        boolean smallWillDo = small instanceof ProtectionScheme.Replicated(int copies)
                && copies >= coded.asCopies().copies();
        return Optional.of(smallWillDo ? new VolumeKind(small, across) : VolumeKind.of(coded.asCopies()));
    }

    /** All kinds of volume that its buckets write to. */
    public Set<VolumeKind> kinds() {
        Set<VolumeKind> kinds = new LinkedHashSet<>();
        for (long length : new long[] {Long.MAX_VALUE, 0}) {
            kinds.add(kindFor(length));
            standInFor(kindFor(length)).ifPresent(kinds::add);
        }
        return kinds;
    }
}
