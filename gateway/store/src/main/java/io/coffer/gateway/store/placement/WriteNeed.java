package io.coffer.gateway.store.placement;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.SiteOutage;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.placement.VolumePlan;
import java.util.Set;
import java.util.stream.Stream;

/** A kind of volume that the writes under a policy need. The check before a host stops and the verdict afterwards both judge by it. */
public record WriteNeed(ProtectionPolicy policy, VolumeKind kind) {
    /**
     * The needs that volumes of some kinds can serve.
     *
     * @param configured the name of the configured protection policy
     */
    public static Stream<WriteNeed> servedBy(Set<VolumeKind> kinds, ClusterMap map, String configured) {
        return Stream.concat(map.policy(configured).stream(), map.policies().values().stream())
                .flatMap(policy -> Stream.of(policy.kindFor(Long.MAX_VALUE), policy.kindFor(0))
                        .map(kind -> new WriteNeed(policy, kind)))
                .filter(need -> need.choices().anyMatch(kinds::contains));
    }

    /** Whether a volume takes these writes. */
    public boolean hasVolume(ClusterMap map) {
        VolumePlacement placement = new VolumePlacement(map);
        return choices()
                .anyMatch(choice -> placement
                        .choose(new VolumePlacement.Request(choice.toString(), _ -> false, _ -> false, false), 0, 0)
                        .isPresent());
    }

    /** Whether no volume takes these writes, and no other site would. */
    public boolean fails(ClusterMap map) {
        return !hasVolume(map)
                && SiteOutage.of(map, policy, kind.on(policy.largeClass())).stream()
                        .noneMatch(outage -> outage.isBridged(map)
                                || outage.kinds().stream().anyMatch(left -> VolumePlan.hasRoomForOne(map, left)));
    }

    private Stream<VolumeKind> choices() {
        return Stream.concat(Stream.of(kind), policy.choicesFor(kind.on(policy.largeClass())).stream());
    }
}
