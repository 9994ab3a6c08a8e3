package io.coffer.gateway.api.admin.domain;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Regions;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.metadata.Protections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Regions in the admin interface. Thread-safe. */
public final class RegionOperations {
    private final SwitchSource switches;
    private final Protections protections;

    public record ListedRegion(
            String name,

            @Meaning("Whether buckets get it if neither their creator nor the host name tells a region.")
            boolean isDefault,

            @Meaning(
                    "The protection policy of its new buckets; empty where the defaults of accounts and of the cluster hold.")
            String protection,

            @Meaning(
                    "The sites in which volumes of that policy have members now; without a policy, those of all volumes.")
            List<String> sites) {}

    RegionOperations(AdminDependencies dependencies) {
        this.switches = dependencies.switches();
        this.protections = dependencies.protections();
    }

    Page<ListedRegion> list(AdminRequest request) throws RequestException {
        Regions regions = Regions.of(switches.ofCluster());
        ClusterMap map = protections.currentMap();
        return Page.all(regions.named().stream()
                .map(name -> new ListedRegion(
                        name,
                        name.equals(regions.standard()),
                        regions.policyOf(name),
                        sites(map, regions.policyOf(name))))
                .toList());
    }

    private static List<String> sites(ClusterMap map, String policy) {
        Set<VolumeKind> kinds = policy.isEmpty()
                ? Set.of()
                : map.policy(policy).map(ProtectionPolicy::kinds).orElse(Set.of());
        return map.volumes().values().stream()
                .filter(volume -> policy.isEmpty() || kinds.contains(VolumeKind.of(volume)))
                .flatMap(volume -> volume.members().stream())
                .flatMap(member -> Stream.ofNullable(map.nodes().get(member.node())))
                .map(node -> FailureDomains.name(FailureDomain.SITE, node))
                .distinct()
                .sorted()
                .toList();
    }
}
