package io.coffer.gateway.feature.durability;

import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.placement.MemberSizes;
import io.coffer.common.repair.RepairCapacity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A model of how long a lost disk takes to rebuild, and of how likely it is that an object is lost within a year. Its assumptions are constants.
 *
 * @param annualLoss the probability for one object, by the part that is most likely to fail it
 * @param weakest that part
 * @param annualLossOfChunks the probability that the chunks of one large object are lost, whatever becomes of its metadata
 */
record Durability(Duration rebuild, double annualLoss, String weakest, double annualLossOfChunks) {
    private static final int FAILURES_PER_YEAR_PERCENT = 2;

    /** Until a lost disk is noticed and its members are given to others. */
    private static final Duration DETECTION = Duration.ofMinutes(5);

    /** Until an operator has replaced what the cluster has no spare for. */
    private static final Duration OPERATOR = Duration.ofHours(24);

    private static final Duration YEAR = Duration.ofDays(365);

    static final String ASSUMPTIONS =
            ("The model assumes that the disks are full, that %d %% of them fail in a year, independently of each other,"
                            + " that each can give %d MiB/s to repair, that clients are active so that repair.bandwidth applies,"
                            + " that the network and the processors keep up, that repair begins after %d minutes, and that an operator"
                            + " replaces a metaserver, or a disk for which there is no spare place, within %d hours. Metadata count as lost when"
                            + " they have to be restored from a backup. Fires, faults that hit many disks, and mistakes are not in it.")
                    .formatted(
                            FAILURES_PER_YEAR_PERCENT,
                            RepairCapacity.DISK_MIB_PER_SECOND,
                            DETECTION.toMinutes(),
                            OPERATOR.toHours());

    /** @param hasSpare whether the other disks have a place for the members of any lost one */
    static Durability of(Layout layout, MemberSizes reports, ProtectionPolicy policy, boolean hasSpare) {
        VolumeKind large = policy.kindFor(Long.MAX_VALUE);
        Duration rebuild = RebuildTime.of(layout, reports, large, hasSpare);
        Duration exposed = rebuild.plus(hasSpare ? DETECTION : OPERATOR);
        ProtectionScheme small = policy.kindFor(0).scheme();
        int members = layout.metadataMembers();
        Map<String, Double> parts = new LinkedHashMap<>();
        double chunks = annualLoss(large.scheme().width(), large.scheme().losses(), exposed);
        parts.put(Losses.LARGE, chunks);
        parts.put(Losses.SMALL, annualLoss(small.width(), small.losses(), exposed));
        VolumeKind first = policy.kindFor(0);
        if (policy.overflowFor(first).isPresent()) {
            boolean hasPlace = Losses.hasSpare(layout, first);
            Duration own = RebuildTime.of(layout, reports, first, hasPlace).plus(hasPlace ? DETECTION : OPERATOR);
            parts.merge(Losses.SMALL, annualLoss(small.width(), small.losses(), own), Math::max);
        }
        parts.put(
                Losses.METADATA,
                annualLoss(members, layout.isOneProcess() ? members - 1 : (members - 1) / 2, OPERATOR));
        for (VolumeKind kind : List.of(large, first)) {
            // The chunks on one device do not fail independently.
            int tolerated = layout.tolerated(kind, FailureDomain.DISK);
            if (tolerated < kind.scheme().losses() && layout.hasSharedDevices()) {
                parts.merge(
                        kind.equals(large) ? Losses.LARGE : Losses.SMALL,
                        annualLoss(tolerated + 1, tolerated, exposed),
                        Math::max);
            }
        }
        Map.Entry<String, Double> weakest =
                parts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
        return new Durability(rebuild, weakest.getValue(), weakest.getKey(), chunks);
    }

    /** One member fails, and as many more as the scheme tolerates fail before it is whole again. */
    private static double annualLoss(int members, int tolerated, Duration exposed) {
        double rate = FAILURES_PER_YEAR_PERCENT / 100.0;
        double loss = members * rate;
        for (int further = 1; further <= tolerated; further++) {
            loss *= rate * exposed.toSeconds() / YEAR.toSeconds() * (members - further) / further;
        }
        return Math.min(1, loss);
    }
}
