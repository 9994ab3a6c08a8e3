package io.coffer.gateway.feature.durability;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.PerSiteScheme;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.SiteTerm;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.placement.MemberSizes;
import io.coffer.gateway.store.placement.UsableSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The capacity and durability that a protection policy gives in a healthy cluster.
 *
 * @param lacks the requirements for which the cluster is too small
 * @param outlook empty if it lacks anything
 */
public record ProtectionPlan(List<String> lacks, Optional<Outlook> outlook) {
    /**
     * @param rule how the members of a volume of large objects are spread
     * @param diskBytes the size of the serving disks of the large class
     * @param metadataMembers the size of the smallest metadata group once it has grown; in a single-node deployment,
     *     the copies of the metadata
     * @param rebuildSeconds for a full disk of the large class
     * @param annualLoss the modelled probability that one object is lost within a year
     * @param leastDurable the part that decides that probability
     * @param notes further remarks for the operator, in sentences
     */
    public record Outlook(
            String rule,
            long diskBytes,
            UsableSpace space,
            int metadataMembers,
            List<Losses> losses,
            List<SiteLoss> siteLosses,
            long rebuildSeconds,
            double annualLoss,
            String leastDurable,
            List<String> notes) {}

    /**
     * @param reports the reports of the dataservers, which tell their bandwidth for repair and the sizes of members
     * @param configured the name of the policy that the store is configured with
     */
    public static ProtectionPlan of(ClusterMap map, MemberSizes reports, ProtectionPolicy policy, String configured) {
        Layout layout = new Layout(map, reports.statuses(), policy, configured);
        FailureDomains domains = layout.domains();
        List<String> lacks = policy.kinds().stream()
                .flatMap(kind -> domains.lacks(kind).stream())
                .toList();
        if (!lacks.isEmpty()) {
            return new ProtectionPlan(lacks, Optional.empty());
        }
        VolumeKind large = policy.kindFor(Long.MAX_VALUE);
        List<Losses> losses = Losses.of(layout, policy);
        Durability durability = Durability.of(layout, reports, policy, Losses.hasSpare(layout, large));
        return new ProtectionPlan(
                lacks,
                Optional.of(new Outlook(
                        large.parts().stream().map(part -> rule(domains, part)).collect(Collectors.joining("; ")),
                        domains.within(large.filter()).serving().stream()
                                .mapToLong(Disk::totalBytes)
                                .sum(),
                        UsableSpace.forClients(domains, large, reports),
                        layout.metadataMembers(),
                        losses,
                        SiteLoss.of(layout, policy),
                        durability.rebuild().toSeconds(),
                        durability.annualLoss(),
                        durability.weakest(),
                        Stream.concat(
                                        SmallClassNotes.of(layout, reports, policy).stream(),
                                        notes(layout, policy, losses).stream())
                                .toList())));
    }

    static String rule(FailureDomains domains, VolumeKind kind) {
        Spread spread = domains.spread(kind);
        return "at most %d of the %d members of a volume in one %s%s"
                .formatted(
                        spread.maxPerDomain(),
                        kind.scheme().width(),
                        spread.level(),
                        kind.sites().isAny() ? "" : ", all in " + kind.sites().inWords());
    }

    private static String describe(SiteTerm term) {
        return term.async()
                ? "Writes do not wait for site %s. The figures assume that it has caught up.".formatted(term.site())
                : "A write waits for %d of the %d members in site %s."
                        .formatted(term.scheme().writeQuorum(), term.scheme().width(), term.site());
    }

    private static List<String> notes(Layout layout, ProtectionPolicy policy, List<Losses> losses) {
        ProtectionScheme large = policy.large();
        List<String> notes = new ArrayList<>();
        if (large instanceof PerSiteScheme(List<SiteTerm> terms)) {
            terms.forEach(term -> notes.add(describe(term)));
            notes.add(
                    policy.continuesOnSiteLoss()
                            ? "While a site is absent, new data have only the protection of the others. The figures assume that it has caught up."
                            : "Writes stop while a site that they wait for is absent. With --on-site-loss continue they go on in the others.");
        } else if (large.writeQuorum() < large.width()) {
            notes.add(
                    "A write counts when %d of its %d %s are durable. Until the rest are written, it tolerates %s instead of %d."
                            .formatted(
                                    large.writeQuorum(),
                                    large.width(),
                                    large instanceof ProtectionScheme.ErasureCoded ? "chunks" : "copies",
                                    count(large.writeQuorum() - large.readQuorum(), "lost disk"),
                                    large.losses()));
        }
        for (Losses level : losses) {
            if (level.rebuilds() < level.reads() && !level.domain().equals(Tolerance.SYSTEM_DISK)) {
                notes.add(
                        "The loss of %s may leave no place to rebuild: redundancy stays reduced until the hardware is replaced."
                                .formatted(count(level.rebuilds() + 1, level.domain())));
            }
        }
        int needed = large.losses() >= 2 ? GroupSize.FOR_TWO_LOSSES : large.losses() == 1 ? GroupSize.FOR_ONE_LOSS : 1;
        if (!layout.isOneProcess() && layout.metadataMembers() < needed) {
            notes.add(
                    "The metadata tolerate fewer failures than the data: with %d metaservers the groups would grow to %d members."
                            .formatted(needed, needed));
        }
        notes.add(Durability.ASSUMPTIONS);
        return notes;
    }
}
