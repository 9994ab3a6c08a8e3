package io.coffer.gateway.store.rewrite;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Exposure;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.gateway.store.placement.Overflow;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says where a policy wants stored bytes, in the cluster of one map. Immutable. */
final class PolicyLayout {
    private final ProtectionPolicy policy;
    private final ClusterMap map;

    /** The volumes of the large scheme that tolerate as many failures at every level as each volume of the small one. */
    private final Set<VolumeId> packVolumes;

    /** The volumes of the small scheme in the large class that tolerate as many failures as each one in a separate small class. */
    private final Set<VolumeId> lastingVolumes;

    private final boolean isSmallClassFull;

    PolicyLayout(ProtectionPolicy policy, ClusterMap map) {
        this.policy = policy;
        this.map = map;
        VolumeKind small = policy.kindFor(0);
        this.packVolumes = policy.large().readQuorum() > 1 && !policy.large().equals(policy.small())
                ? atLeastAsTolerant(packKind(), List.of(small, policy.lastingKindFor(0)))
                : Set.of();
        this.lastingVolumes = policy.overflowFor(small)
                .map(lasting -> atLeastAsTolerant(lasting, List.of(small)))
                .orElse(Set.of());
        this.isSmallClassFull = !lastingVolumes.isEmpty()
                && Overflow.of(map, policy).filter(Overflow::isFull).isPresent();
    }

    private Set<VolumeId> atLeastAsTolerant(VolumeKind kind, List<VolumeKind> others) {
        FailureDomains domains = new FailureDomains(map);
        Set<FailureTolerance> needed = others.stream()
                .distinct()
                .flatMap(this::volumes)
                .map(volume -> FailureTolerance.of(domains, volume))
                .collect(Collectors.toSet());
        return volumes(kind)
                .filter(volume ->
                        !needed.isEmpty() && needed.stream().allMatch(FailureTolerance.of(domains, volume)::isAtLeast))
                .map(Volume::id)
                .collect(Collectors.toSet());
    }

    private Stream<Volume> volumes(VolumeKind kind) {
        String text = kind.toString();
        return map.volumes().values().stream().filter(volume -> volume.policy().equals(text));
    }

    ProtectionPolicy policy() {
        return policy;
    }

    VolumeKind packKind() {
        return policy.kindFor(Long.MAX_VALUE);
    }

    /** Only shorter extents are packed; 0 if packing would lower their protection. A pack holds at least four. */
    long packedBelow() {
        return packVolumes.isEmpty() ? 0 : Math.min(policy.smallBelow(), packCapacity() / 4);
    }

    /** Packing looks only at shorter extents. It also moves those out of the small class that no pack takes. */
    long movedBelow() {
        return emptiesSmallClass() ? policy.smallBelow() : packedBelow();
    }

    boolean emptiesSmallClass() {
        return !lastingVolumes.isEmpty();
    }

    /** Whether stored bytes are in a separate class for small extents, and can leave it without less protection. */
    boolean isLeaving(DataRun stored) {
        Volume volume = stored instanceof DataRun.ExtentRun(ExtentSlice slice)
                ? map.volumes().get(slice.volume())
                : null;
        return emptiesSmallClass() && volume != null && !volume.diskClass().equals(policy.largeClass()) && fits(stored);
    }

    /** Whether a volume of the right kind may take stored bytes without a pack. */
    boolean takesAlone(DataRun stored, Volume volume) {
        return !isLeaving(stored) || lastingVolumes.contains(volume.id());
    }

    boolean isSmallClassFull() {
        return isSmallClassFull;
    }

    long packCapacity() {
        return PackLayout.capacity(policy.large().readQuorum());
    }

    boolean takesPacks(Volume volume) {
        return packVolumes.contains(volume.id());
    }

    boolean hasRoom(Volume volume, BackgroundRoom.Work work) {
        return work.fits(map, volume);
    }

    /** Whether a run returns from a tier, or moves to another layout in which it is no smaller. */
    boolean takesRoom(FoundRun run, ProtectionScheme to) {
        Volume from = run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                ? map.volumes().get(slice.volume())
                : null;
        return run.isInTier()
                || (from != null
                        && !fits(run.stored())
                        && to.width() * from.scheme().readQuorum()
                                >= from.scheme().width() * to.readQuorum());
    }

    /** Whether all members of a slice's volume are reachable and complete, apart from the backlog of an asynchronous site. */
    boolean isHealthy(ExtentSlice slice) {
        Volume volume = map.volumes().get(slice.volume());
        return volume != null && (Exposure.of(map, volume).missing() == 0 || RepairStatus.isHealthy(map, volume));
    }

    /** Whether stored bytes are where the policy allows them. A stand-in counts if it will be coded as the policy says. */
    boolean fits(DataRun stored) {
        if (!(stored instanceof DataRun.ExtentRun(ExtentSlice slice))) {
            return policy.sites().isAny();
        }
        Volume volume = map.volumes().get(slice.volume());
        if (volume == null) {
            return false;
        }
        if (slice.packing() != null) {
            return slice.extentLength() < packedBelow() && takesPacks(volume);
        }
        VolumeKind kind = slice.standsInFor() != null ? slice.standsInFor() : VolumeKind.of(volume);
        return kind.equals(policy.kindFor(slice.extentLength()))
                || kind.equals(policy.lastingKindFor(slice.extentLength()));
    }

    /** The kind of volume that a slice lies in or waits for; empty unless one of that kind is open. */
    Optional<VolumeKind> openKindOf(ExtentSlice slice) {
        return Optional.ofNullable(map.volumes().get(slice.volume()))
                .map(volume -> slice.standsInFor() != null ? slice.standsInFor() : VolumeKind.of(volume))
                .filter(kind -> volumes(kind).anyMatch(volume -> volume.state() == Volume.State.OPEN));
    }

    /** Whether packing may move stored bytes. Those of another layout may be better protected than the policy demands, and only a conversion moves them. */
    boolean mayPack(DataRun stored) {
        if (stored instanceof DataRun.ExtentRun(ExtentSlice slice) && slice.packing() != null) {
            Volume volume = map.volumes().get(slice.volume());
            return volume != null && VolumeKind.of(volume).equals(packKind());
        }
        return fits(stored);
    }

    /** The bytes of all disks that an extent takes in its own scheme. */
    long costAlone(long length) {
        return cost(policy.kindFor(length).scheme(), length);
    }

    long costOfPack(long length) {
        return cost(policy.large(), length);
    }

    private static long cost(ProtectionScheme scheme, long length) {
        return Math.ceilDiv(length, scheme.readQuorum()) * scheme.width();
    }
}
