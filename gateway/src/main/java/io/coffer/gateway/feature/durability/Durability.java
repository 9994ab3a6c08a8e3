package io.coffer.gateway.feature.durability;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A model of how long a lost disk takes to rebuild, and of how likely it is that an object is lost within a year. Its assumptions are constants.
 *
 * @param annualLoss the probability for one object, by the part that is most likely to fail it
 * @param weakest that part
 * @param annualLossOfChunks the probability that the chunks of one large object are lost, whatever becomes of its metadata
 */
record Durability(Duration rebuild, double annualLoss, String weakest, double annualLossOfChunks) {
    private static final int FAILURES_PER_YEAR_PERCENT = 2;
    private static final int REPAIR_MIB_PER_SECOND = 50;

    /** Until a lost disk is noticed and its members are given to others. */
    private static final Duration DETECTION = Duration.ofMinutes(5);

    /** Until an operator has replaced what the cluster has no spare for. */
    private static final Duration OPERATOR = Duration.ofHours(24);

    private static final Duration YEAR = Duration.ofDays(365);

    static final String ASSUMPTIONS =
            ("The model assumes that the disks are full, that %d %% of them fail in a year, independently of each other,"
                            + " that each gives %d MiB/s to repair and the network keeps up, that repair begins after %d minutes, and that an operator"
                            + " replaces a metaserver, or a disk for which there is no spare place, within %d hours. Metadata count as lost when"
                            + " they have to be restored from a backup. Fires, faults that hit many disks, and mistakes are not in it.")
                    .formatted(
                            FAILURES_PER_YEAR_PERCENT,
                            REPAIR_MIB_PER_SECOND,
                            DETECTION.toMinutes(),
                            OPERATOR.toHours());

    /** @param hasSpare whether the other disks have a place for the members of any lost one */
    static Durability of(Layout layout, ProtectionPolicy policy, boolean hasSpare) {
        VolumeKind large = policy.kindFor(Long.MAX_VALUE);
        Duration rebuild = rebuild(layout, large, hasSpare);
        Duration exposed = rebuild.plus(hasSpare ? DETECTION : OPERATOR);
        ProtectionScheme small = policy.kindFor(0).scheme();
        int members = layout.metadataMembers();
        Map<String, Double> parts = new LinkedHashMap<>();
        double chunks = annualLoss(large.scheme().width(), large.scheme().losses(), exposed);
        parts.put(Losses.LARGE, chunks);
        parts.put(Losses.SMALL, annualLoss(small.width(), small.losses(), exposed));
        parts.put(
                Losses.METADATA,
                annualLoss(members, layout.isOneProcess() ? members - 1 : (members - 1) / 2, OPERATOR));
        Map.Entry<String, Double> weakest =
                parts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
        return new Durability(rebuild, weakest.getValue(), weakest.getKey(), chunks);
    }

    /** The slowest disk to rebuild. Each of its members goes to one disk, and is read from the disks that it shares volumes with. */
    private static Duration rebuild(Layout layout, VolumeKind kind, boolean hasSpare) {
        Map<DiskId, Integer> memberships = new HashMap<>();
        Map<DiskId, Set<DiskId>> partners = new HashMap<>();
        for (Volume volume : layout.volumes(kind)) {
            for (List<Integer> slots : Quorum.slots(volume)) {
                List<DiskId> disks = slots.stream()
                        .map(slot -> volume.members().get(slot).disk())
                        .toList();
                for (DiskId disk : disks) {
                    memberships.merge(disk, 1, Integer::sum);
                    partners.computeIfAbsent(disk, _ -> new HashSet<>()).addAll(disks);
                }
            }
        }
        List<Disk> disks = layout.domains().serving();
        double slowest = 0;
        for (Disk disk : disks) {
            if (memberships.containsKey(disk.id())) {
                int targets =
                        hasSpare ? Math.min(memberships.getOrDefault(disk.id(), 1), places(layout, kind, disk)) : 1;
                int sources =
                        Math.max(1, partners.getOrDefault(disk.id(), Set.of()).size() - 1);
                double bytesOfBusiest = disk.totalBytes()
                        * Math.max(1.0 / targets, (double) kind.scheme().readQuorum() / sources);
                slowest = Math.max(slowest, bytesOfBusiest);
            }
        }
        return Duration.ofSeconds((long) Math.ceil(slowest / ((long) REPAIR_MIB_PER_SECOND << 20)));
    }

    /** The disks that may take members of a lost one. Where every domain has as many members as it may, they are those of its own domain. */
    private static int places(Layout layout, VolumeKind kind, Disk lost) {
        VolumeKind part = kind.parts().get(layout.domains().spread(kind).partOf(lost.id()));
        Spread spread = layout.domains().spread(part);
        List<DiskId> disks = layout.domains().serving().stream()
                .map(Disk::id)
                .filter(spread::isInside)
                .toList();
        int width = part.scheme().width();
        return Math.max(
                1,
                layout.domains().room(spread.level(), spread.maxPerDomain(), disks) > width
                        ? disks.size() - width
                        : layout.domains().neighbours(spread.level(), lost.id(), disks) - spread.maxPerDomain());
    }

    /** One member fails, and as many more as are borne fail before it is whole again. */
    private static double annualLoss(int members, int borne, Duration exposed) {
        double rate = FAILURES_PER_YEAR_PERCENT / 100.0;
        double loss = members * rate;
        for (int further = 1; further <= borne; further++) {
            loss *= rate * exposed.toSeconds() / YEAR.toSeconds() * (members - further) / further;
        }
        return Math.min(1, loss);
    }
}
