package io.coffer.common.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The absence of some sites from the writes of a policy that
 * {@linkplain ProtectionPolicy#continuesOnSiteLoss continues without them}. Metaservers and gateways derive it from the
 * cluster map alone, so they agree on the volumes to use during the outage. See
 * {@code docs/internals/decisions/0074-writes-without-a-site.md}.
 *
 * @param absent the sites whose schemes lack their write quorum in every open volume
 * @param kinds the kinds of volume that store new extents meanwhile, the better one first
 */
public record SiteOutage(ProtectionPolicy policy, Sites absent, List<VolumeKind> kinds) {
    /** The outages of all policies; one that has two schemes may have two. Small extents go to the large class meanwhile. */
    public static List<SiteOutage> of(ClusterMap map) {
        return map.policies().values().stream()
                .filter(ProtectionPolicy::continuesOnSiteLoss)
                .flatMap(policy -> Stream.of(policy.kindFor(Long.MAX_VALUE), policy.lastingKindFor(0))
                        .distinct()
                        .flatMap(kind -> of(map, policy, kind).stream()))
                .toList();
    }

    /** The outage of one of a policy's kinds. A site that answers is not absent because its disks are full. */
    public static Optional<SiteOutage> of(ClusterMap map, ProtectionPolicy policy, VolumeKind kind) {
        if (!policy.continuesOnSiteLoss() || !(kind.scheme() instanceof PerSiteScheme(List<SiteTerm> terms))) {
            return Optional.empty();
        }
        List<Volume> open = policy.choicesFor(kind).stream()
                .flatMap(choice -> map.openVolumes(choice.toString()).stream())
                .toList();
        List<String> absent = IntStream.range(0, terms.size())
                .filter(term -> open.isEmpty()
                        ? !hasDataserver(map, terms.get(term).site())
                        : open.stream().noneMatch(volume -> hasQuorum(map, volume, term)))
                .mapToObj(term -> terms.get(term).site())
                .toList();
        return without(policy, kind, absent);
    }

    /** The outage that the absence of some sites would cause. Empty if writes need none of them, or if they would stop. */
    public static Optional<SiteOutage> without(ProtectionPolicy policy, VolumeKind kind, List<String> absent) {
        if (!policy.continuesOnSiteLoss()
                || !(kind.scheme() instanceof PerSiteScheme(List<SiteTerm> terms))
                || terms.stream().allMatch(term -> absent.contains(term.site()))
                || terms.stream().noneMatch(term -> absent.contains(term.site()) && !term.async())) {
            return Optional.empty();
        }
        List<VolumeKind> kinds = policy.choicesFor(kind).stream()
                .map(choice -> remainder(choice, absent))
                .toList();
        return Optional.of(new SiteOutage(policy, new Sites(absent), kinds));
    }

    /**
     * The kind that consists of the sites that are not absent. If only asynchronous sites remain, they become
     * synchronous.
     */
    private static VolumeKind remainder(VolumeKind kind, List<String> absent) {
        List<SiteTerm> left = ((PerSiteScheme) kind.scheme())
                .terms().stream().filter(term -> !absent.contains(term.site())).toList();
        boolean hasSynchronous = left.stream().anyMatch(term -> !term.async());
        ProtectionScheme scheme = left.size() == 1
                ? left.getFirst().scheme()
                : new PerSiteScheme(left.stream()
                        .map(term -> new SiteTerm(term.site(), term.scheme(), term.async() && hasSynchronous))
                        .toList());
        return new VolumeKind(
                scheme,
                kind.across(),
                new Sites(left.stream().map(SiteTerm::site).toList()),
                kind.diskClass());
    }

    private static boolean hasQuorum(ClusterMap map, Volume volume, int term) {
        PerSiteScheme scheme = (PerSiteScheme) volume.scheme();
        long answering = IntStream.range(0, scheme.width())
                .filter(slot -> scheme.termOf(slot) == term)
                .filter(volume.slots(member -> map.answers(member.location())))
                .count();
        return answering >= scheme.terms().get(term).scheme().writeQuorum();
    }

    private static boolean hasDataserver(ClusterMap map, String site) {
        return map.nodes().values().stream()
                .anyMatch(node -> node.role() == Node.Role.DATASERVER
                        && node.state() == Node.State.UP
                        && map.site(node.id()).equals(site));
    }

    /** Whether the remaining sites have a volume with its write quorum. They get their first ones within seconds, if they have the disks. */
    public boolean isBridged(ClusterMap map) {
        return kinds.stream()
                .flatMap(kind -> map.openVolumes(kind.toString()).stream())
                .anyMatch(volume ->
                        volume.scheme().isWriteQuorum(volume.slots(member -> map.answers(member.location()))));
    }
}
