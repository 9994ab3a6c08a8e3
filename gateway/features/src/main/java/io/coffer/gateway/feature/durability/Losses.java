package io.coffer.gateway.feature.durability;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.SiteOutage;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How many failure domains of one level may be lost at once, whichever they are.
 *
 * @param present the domains that have disks
 * @param writes everything can be read, and new objects are written in the policy's own schemes
 * @param writesAsCopies everything can be read and written, though new data may be kept as copies or without a site for the time being
 * @param reads everything can be read
 * @param rebuilds the disks that are left have a place for every lost member
 * @param weakest the parts that bear no more than {@code reads}
 */
public record Losses(
        String domain, int present, int writes, int writesAsCopies, int reads, int rebuilds, String weakest) {
    static final String LARGE = "large objects";
    static final String SMALL = "small objects";
    static final String METADATA = "metadata and inlined objects";

    /** A cluster keeps its metadata on other disks than its data, so these have a row of their own. */
    static List<Losses> of(Layout layout, ProtectionPolicy policy) {
        List<Losses> rows = new ArrayList<>(List.of(of(layout, policy, FailureDomain.DISK)));
        if (!layout.isOneProcess()) {
            int borne = Quorum.borneByAll(layout.metadata(FailureDomain.DISK));
            int present = layout.metadataHolders();
            int rebuilds = Math.min(borne, layout.spareMetaservers());
            rows.add(new Losses(Tolerance.SYSTEM_DISK, present, borne, borne, borne, rebuilds, METADATA));
        }
        Stream.of(FailureDomain.HOST, FailureDomain.RACK, FailureDomain.SITE)
                .forEach(level -> rows.add(of(layout, policy, level)));
        return rows;
    }

    private static Losses of(Layout layout, ProtectionPolicy policy, FailureDomain level) {
        Map<String, VolumeKind> kinds = new LinkedHashMap<>();
        kinds.put(LARGE, policy.kindFor(Long.MAX_VALUE));
        kinds.put(SMALL, policy.kindFor(0));
        Map<String, Integer> parts = new LinkedHashMap<>();
        kinds.forEach((part, kind) -> parts.put(part, layout.tolerated(kind, level)));
        policy.overflowFor(policy.kindFor(0))
                .ifPresent(overflow -> parts.merge(SMALL, layout.tolerated(overflow, level), Math::min));
        if (level != FailureDomain.DISK || layout.isOneProcess()) {
            parts.put(METADATA, Quorum.borneByAll(layout.metadata(level)));
        }
        int reads = parts.values().stream().reduce(Integer.MAX_VALUE, Math::min);

        int writes = reads;
        int asCopies = reads;
        int rebuilds = reads;
        for (VolumeKind first : kinds.values()) {
            VolumeKind kind = first.on(policy.largeClass());
            List<Quorum> writable = new ArrayList<>(layout.writing(kind, level));
            if (!first.equals(kind)) {
                writable.addAll(layout.writing(first, level));
                rebuilds = rebuilds(layout.domains(), first, level, rebuilds);
            }
            writes = Quorum.borneByAny(writable, writes);
            policy.standInFor(kind).ifPresent(copies -> writable.addAll(layout.writing(copies, level)));
            for (String site : level == FailureDomain.SITE ? layout.sites() : List.<String>of()) {
                SiteOutage.without(policy, kind, List.of(site))
                        .ifPresent(outage ->
                                writable.addAll(layout.writing(outage.kinds().getFirst(), level)));
            }
            asCopies = Quorum.borneByAny(writable, asCopies);
            rebuilds = rebuilds(layout.domains(), kind, level, rebuilds);
        }
        List<DiskId> disks = layout.disks().stream().map(Disk::id).toList();
        return new Losses(
                level.toString(),
                split(layout.failing(), level, disks).size(),
                writes,
                asCopies,
                reads,
                rebuilds,
                parts.entrySet().stream()
                        .filter(part -> part.getValue() == reads)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.joining("; ")));
    }

    /**
     * The most domains, up to a limit, after whose loss a volume still fits the cluster. Each domain of the rule offers some places for members.
     * Within one of them the worst losses are those of its largest parts, and the worst combination over all of them is built up one by one.
     */
    static int rebuilds(FailureDomains domains, VolumeKind kind, FailureDomain level, int atMost) {
        return kind.parts().stream()
                .mapToInt(part -> rebuildsOfPart(domains.within(part.filter()), part, level, atMost))
                .reduce(atMost, Math::min);
    }

    /** Whether the other disks of a kind have a place for the members of any lost one. */
    static boolean hasSpare(Layout layout, VolumeKind kind) {
        return rebuilds(layout.domains(), kind, FailureDomain.DISK, 1) > 0;
    }

    private static int rebuildsOfPart(FailureDomains domains, VolumeKind kind, FailureDomain level, int atMost) {
        Spread spread = domains.spread(kind);
        List<DiskId> disks = domains.serving().stream().map(Disk::id).toList();
        int[] placesLost = new int[atMost + 1];
        for (List<DiskId> group : split(domains, level.compareTo(spread.level()) < 0 ? level : spread.level(), disks)) {
            int places = spread.room(group);
            List<List<DiskId>> largestFirst = split(domains, level, group).stream()
                    .sorted(Comparator.<List<DiskId>>comparingInt(List::size).reversed())
                    .toList();
            int[] before = placesLost.clone();
            for (int here = 1; here <= Math.min(atMost, largestFirst.size()); here++) {
                List<DiskId> left =
                        largestFirst.stream().skip(here).flatMap(List::stream).toList();
                int lost = places - spread.room(left);
                for (int all = here; all <= atMost; all++) {
                    placesLost[all] = Math.max(placesLost[all], before[all - here] + lost);
                }
            }
        }
        int surplus = spread.room(disks) - kind.scheme().width();
        int borne = 0;
        while (borne < atMost && placesLost[borne + 1] <= surplus) {
            borne++;
        }
        return borne;
    }

    private static Collection<List<DiskId>> split(FailureDomains domains, FailureDomain level, List<DiskId> disks) {
        return disks.stream()
                .collect(Collectors.groupingBy(disk -> domains.domain(level, disk)))
                .values();
    }
}
