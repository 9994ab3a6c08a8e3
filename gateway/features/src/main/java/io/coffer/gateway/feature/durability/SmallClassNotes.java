package io.coffer.gateway.feature.durability;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.placement.MemberSizes;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.placement.Overflow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the separate disk class for a policy's small objects, because the figures of a plan are mostly about the large class. */
public final class SmallClassNotes {
    private static final List<FailureDomain> LEVELS =
            List.of(FailureDomain.HOST, FailureDomain.RACK, FailureDomain.SITE, FailureDomain.DISK);

    private SmallClassNotes() {}

    static List<String> of(Layout layout, MemberSizes reports, ProtectionPolicy policy) {
        VolumeKind small = policy.kindFor(0);
        if (policy.overflowFor(small).isEmpty()) {
            return List.of();
        }
        Duration rebuild = RebuildTime.of(layout, reports, small, Losses.hasSpare(layout, small));
        List<String> notes = new ArrayList<>();
        notes.add("Class %s takes about %s of new small objects, with %s. One of its disks is rebuilt in about %s."
                .formatted(
                        small.diskClass(),
                        DataSize.ofBytes(Overflow.room(layout.domains(), policy).total())
                                .rounded(),
                        small.parts().stream()
                                .map(part -> ProtectionPlan.rule(layout.domains(), part))
                                .collect(Collectors.joining("; ")),
                        count((int) rebuild.toMinutes() + 1, "minute")));
        notes.addAll(warnings(layout, policy));
        return List.copyOf(notes);
    }

    /**
     * The drawbacks of the classes of a policy, in sentences. Empty if it has one class, or if the cluster is too small for it.
     *
     * @param configured the name of the policy that the store is configured with
     */
    public static List<String> warnings(ClusterMap map, ProtectionPolicy policy, String configured) {
        return policy.overflowFor(policy.kindFor(0)).isEmpty()
                        || Protections.lacks(map, policy).isPresent()
                ? List.of()
                : warnings(new Layout(map, List.of(), policy, configured), policy);
    }

    private static List<String> warnings(Layout layout, ProtectionPolicy policy) {
        VolumeKind small = policy.kindFor(0);
        VolumeKind lasting = policy.lastingKindFor(0);
        VolumeKind large = policy.kindFor(Long.MAX_VALUE);
        List<String> warnings = new ArrayList<>();
        weakerAt(layout, small, lasting)
                .ifPresent(level -> warnings.add(
                        "In class %1$s, small objects tolerate the loss of %2$s, and in class %3$s of %4$d. Put disks of class %1$s into more %5$ss."
                                .formatted(
                                        small.diskClass(),
                                        count(layout.tolerated(small, level), level.toString()),
                                        lasting.diskClass(),
                                        layout.tolerated(lasting, level),
                                        level)));
        Overflow.exposedLevel(layout.map(), policy)
                .ifPresent(level ->
                        warnings.add("Class %s gets no objects until they would survive the loss of a %s there."
                                .formatted(small.diskClass(), level)));
        Optional<FailureDomain> stuck = weakerAt(layout, lasting, small);
        if (stuck.isPresent()) {
            warnings.add(
                    "Small objects may stay in class %1$s and fill it, because class %2$s tolerates fewer lost %3$ss. Put disks of class %2$s into more %3$ss."
                            .formatted(small.diskClass(), lasting.diskClass(), stuck.get()));
        } else if (large.scheme().readQuorum() > 1) {
            weakerAt(layout, large, lasting)
                    .ifPresent(level -> warnings.add(
                            "Small objects move to class %s as %s and are not packed, because %s tolerates fewer lost %ss."
                                    .formatted(lasting.diskClass(), lasting.scheme(), large.scheme(), level)));
        }
        return warnings;
    }

    private static Optional<FailureDomain> weakerAt(Layout layout, VolumeKind kind, VolumeKind other) {
        return LEVELS.stream()
                .filter(level -> layout.tolerated(kind, level) < layout.tolerated(other, level))
                .findFirst();
    }
}
