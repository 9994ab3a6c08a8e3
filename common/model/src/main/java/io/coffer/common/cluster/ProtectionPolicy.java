package io.coffer.common.cluster;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.id.DiskClass;
import io.coffer.proto.metadata.ValueMessages;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Defines how the data of a bucket are protected. A policy never changes after its creation.
 *
 * @param large the scheme for extents of at least {@code smallBelow} bytes
 * @param small the scheme for shorter extents, for which the extra disk accesses of an erasure code outweigh the saved bytes
 * @param across the level of failure domains to spread over; null for the widest level at which the cluster has enough domains
 * @param sites the only sites in which its objects may be stored
 * @param continuesOnSiteLoss whether a scheme for each site takes writes during a {@link SiteOutage}
 * @param largeClass the class of the disks for the large scheme
 * @param smallClass the same for the small scheme
 */
public record ProtectionPolicy(
        String name,
        ProtectionScheme large,
        ProtectionScheme small,
        long smallBelow,
        @Nullable FailureDomain across,
        Sites sites,
        boolean continuesOnSiteLoss,
        DiskClass largeClass,
        DiskClass smallClass) {
    /**
     * The default size below which an extent is small, for a replicated policy that names a separate scheme or class
     * for small extents.
     */
    public static final long SMALL_COPIES_BELOW = 128 << 10;

    private static final Map<String, ProtectionPolicy> BUILT_IN = allBuiltIn();

    /** A policy on the default class whose writes need every synchronous site. */
    public ProtectionPolicy(
            String name,
            ProtectionScheme large,
            ProtectionScheme small,
            long smallBelow,
            @Nullable FailureDomain across,
            Sites sites) {
        this(name, large, small, smallBelow, across, sites, false, DiskClass.DEFAULT, DiskClass.DEFAULT);
    }

    /** A policy that uses all sites. */
    public ProtectionPolicy(
            String name,
            ProtectionScheme large,
            ProtectionScheme small,
            long smallBelow,
            @Nullable FailureDomain across) {
        this(name, large, small, smallBelow, across, Sites.ANY);
    }

    private static Map<String, ProtectionPolicy> allBuiltIn() {
        List<ProtectionScheme> schemes = new ArrayList<>();
        for (int copies = 1; copies <= ProtectionScheme.MAX_COPIES; copies++) {
            schemes.add(new ProtectionScheme.Replicated(copies));
        }
        for (int data = ProtectionScheme.MIN_DATA; data <= ProtectionScheme.MAX_DATA; data++) {
            for (int parity = 1; parity <= ProtectionScheme.MAX_PARITY; parity++) {
                schemes.add(new ProtectionScheme.ErasureCoded(data, parity));
            }
        }
        return schemes.stream().collect(Collectors.toUnmodifiableMap(Object::toString, ProtectionPolicy::of));
    }

    /** The policy whose name is exactly the text of a scheme; empty for any other name. */
    public static Optional<ProtectionPolicy> builtIn(String name) {
        return Optional.ofNullable(BUILT_IN.get(name));
    }

    /** The standard policy of a scheme. Every cluster has it under the scheme's name, such as {@code ec-4+2}, unless the scheme names sites. */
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
            case PerSiteScheme each ->
                new ProtectionPolicy(
                        each.toString(),
                        each,
                        each.asCopies(),
                        of(each.layout()).smallBelow(),
                        null,
                        each.sites());
        };
    }

    /** The kind of volume in which an extent of this length belongs. */
    public VolumeKind kindFor(long extentLength) {
        return extentLength < smallBelow
                ? new VolumeKind(small, across, sites, smallClass)
                : new VolumeKind(large, across, sites, largeClass);
    }

    /** The kind in which an extent of this length stays unless it is packed. A separate class for small extents holds only new ones. */
    public VolumeKind lastingKindFor(long extentLength) {
        return kindFor(extentLength).on(largeClass);
    }

    /**
     * The kind that takes over the extents of the given kind while the disk class for small extents cannot accept them.
     * Empty if the given kind is already in the class for large extents.
     */
    public Optional<VolumeKind> overflowFor(VolumeKind kind) {
        return kind.diskClass().equals(largeClass) ? Optional.empty() : Optional.of(kind.on(largeClass));
    }

    /**
     * Returns the kind of volume that temporarily replicates an extent while no erasure-coded volume can take it. Empty for extents that are
     * replicated anyway. The copies stay in the class of the kind, or one absent host would fill a small class.
     */
    public Optional<VolumeKind> standInFor(VolumeKind kind) {
        if (!(kind.scheme().layout() instanceof ProtectionScheme.ErasureCoded coded)) {
            return Optional.empty();
        }
        if (kind.scheme() instanceof PerSiteScheme each) {
            return Optional.of(new VolumeKind(
                    each.asCopies(), small.equals(each.asCopies()) ? across : null, sites, kind.diskClass()));
        }
        boolean smallWillDo = small instanceof ProtectionScheme.Replicated(int copies)
                && copies >= coded.asCopies().copies();
        return Optional.of(
                smallWillDo ? kind.with(small) : new VolumeKind(coded.asCopies(), null, sites, kind.diskClass()));
    }

    /** A kind, followed by the one that temporarily replicates its extents, if there is any. */
    public List<VolumeKind> choicesFor(VolumeKind kind) {
        return standInFor(kind).map(copies -> List.of(kind, copies)).orElseGet(() -> List.of(kind));
    }

    /** All kinds of volume that its buckets write to while no site is absent. */
    public Set<VolumeKind> kinds() {
        Set<VolumeKind> kinds = new LinkedHashSet<>();
        for (long length : new long[] {Long.MAX_VALUE, 0}) {
            kinds.addAll(choicesFor(kindFor(length)));
        }
        overflowFor(kindFor(0)).map(this::choicesFor).ifPresent(kinds::addAll);
        return kinds;
    }

    /** Whether the policy is named after a scheme, as opposed to being defined by an operator. */
    public boolean isBuiltIn() {
        return BUILT_IN.containsKey(name);
    }

    public ValueMessages.ProtectionPolicy toMessage() {
        return ValueMessages.ProtectionPolicy.newBuilder()
                .setName(name)
                .setLarge(large.toMessage())
                .setSmall(small.toMessage())
                .setSmallBelow(smallBelow)
                .setAcross(across == null ? "" : across.toString())
                .addAllSites(sites.names())
                .setContinuesOnSiteLoss(continuesOnSiteLoss)
                .setLargeClass(largeClass.stored())
                .setSmallClass(smallClass.stored())
                .build();
    }

    public static ProtectionPolicy fromMessage(ValueMessages.ProtectionPolicy m) {
        return new ProtectionPolicy(
                m.getName(),
                ProtectionScheme.fromMessage(m.getLarge()),
                ProtectionScheme.fromMessage(m.getSmall()),
                m.getSmallBelow(),
                m.getAcross().isEmpty() ? null : FailureDomain.parse(m.getAcross()),
                new Sites(m.getSitesList()),
                m.getContinuesOnSiteLoss(),
                DiskClass.fromStored(m.getLargeClass()),
                DiskClass.fromStored(m.getSmallClass()));
    }
}
