package io.coffer.gateway.api.admin.storage;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.PerSiteScheme;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.id.DiskClass;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the definition of a protection policy from the body of an admin request, and fills in what it leaves out. */
final class PolicyDefinition {

    /** Objects are cut into extents of this size, and the scheme is chosen by an extent's length. */
    private static final DataSize MAX_SMALL_BELOW = DataSize.ofMiB(64);

    private static final String CONTINUE = "continue";
    private static final String STOP = "stop";

    private PolicyDefinition() {}

    /** @param configured the scheme of large objects if the request names none */
    static ProtectionPolicy read(AdminRequest request, String name, String configured) throws AdminException {
        ProtectionScheme large = field(request, "large", ProtectionScheme::parseWithSites)
                .orElseGet(() -> ProtectionScheme.parse(configured));
        ProtectionPolicy standard = ProtectionPolicy.of(large);
        ProtectionScheme small =
                field(request, "small", ProtectionScheme::parseWithSites).orElse(standard.small());
        DiskClass largeClass = field(request, "largeClass", DiskClass::parse).orElse(DiskClass.DEFAULT);
        DiskClass smallClass = field(request, "smallClass", DiskClass::parse).orElse(largeClass);
        boolean hasTwoClasses = !smallClass.equals(largeClass);
        long smallBelow = field(request, "smallBelow", DataSize::parse)
                .map(DataSize::bytes)
                .orElse(
                        standard.smallBelow() == 0 && (hasTwoClasses || !small.equals(large))
                                ? ProtectionPolicy.SMALL_COPIES_BELOW
                                : standard.smallBelow());
        if (smallBelow > MAX_SMALL_BELOW.bytes()) {
            throw AdminException.invalid("'smallBelow' must be at most " + MAX_SMALL_BELOW);
        }
        if (hasTwoClasses && smallBelow <= 1) {
            throw AdminException.invalid("no object is smaller than 'smallBelow', so class " + smallClass
                    + " would stay empty; raise 'smallBelow', or leave out 'smallClass'");
        }
        FailureDomain across = field(request, "across", FailureDomain::parse).orElse(null);
        Sites sites = field(request, "sites", Sites::parse).orElse(standard.sites());
        boolean continues =
                field(request, "onSiteLoss", PolicyDefinition::continues).orElse(false);
        ProtectionPolicy policy =
                new ProtectionPolicy(name, large, small, smallBelow, across, sites, continues, largeClass, smallClass);
        if (continues && perSite(policy).isEmpty()) {
            throw AdminException.invalid("'onSiteLoss' needs a scheme for each site, such as uk:3,us:2");
        }
        for (PerSiteScheme scheme : perSite(policy)) {
            if (across == FailureDomain.SITE) {
                throw AdminException.invalid(
                        "'across' applies within each site of " + scheme + ", so it cannot be site");
            }
            if (!sites.include(scheme.sites())) {
                throw AdminException.invalid(scheme + " names a site outside the policy's " + sites.inWords());
            }
        }
        return policy;
    }

    private static boolean continues(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case CONTINUE -> true;
            case STOP -> false;
            default -> throw new IllegalArgumentException("write %s or %s, not '%s'".formatted(CONTINUE, STOP, text));
        };
    }

    /** The value of the field {@code onSiteLoss}; empty for a policy without a scheme for each site. */
    static String onSiteLoss(ProtectionPolicy policy) {
        return policy.continuesOnSiteLoss() ? CONTINUE : perSite(policy).isEmpty() ? "" : STOP;
    }

    /** Reads a scheme that may name sites. */
    static ProtectionScheme scheme(String text) throws AdminException {
        return AdminException.validated(() -> ProtectionScheme.parseWithSites(text));
    }

    /** Those of a policy's schemes that name sites. */
    static List<PerSiteScheme> perSite(ProtectionPolicy policy) {
        return Stream.of(policy.large(), policy.small())
                .filter(PerSiteScheme.class::isInstance)
                .map(PerSiteScheme.class::cast)
                .toList();
    }

    static boolean namesClass(ProtectionPolicy policy) {
        return !policy.largeClass().isDefault() || !policy.smallClass().isDefault();
    }

    /** The name of one of a policy's classes; null in a store that does not use classes. */
    static @Nullable String shown(ClusterMap map, ProtectionPolicy policy, DiskClass diskClass) {
        return namesClass(policy) || !map.diskClasses().stream().allMatch(DiskClass::isDefault)
                ? diskClass.name()
                : null;
    }

    static void requireClassesExist(ClusterMap map, ProtectionPolicy policy) throws AdminException {
        List<String> present = map.diskClasses().stream().map(DiskClass::name).toList();
        for (DiskClass wanted : List.of(policy.largeClass(), policy.smallClass())) {
            if (!present.contains(wanted.name()) && !present.isEmpty()) {
                throw AdminException.invalid(
                        "no disk is in class '%s'; the classes are '%s'. Name one of them, or give disks the class with 'coffer admin disk class'"
                                .formatted(wanted, String.join("', '", present)));
            }
        }
    }

    /** A policy never changes, so a misspelt site would be missing from it for good. */
    static void requireSitesExist(ClusterMap map, ProtectionPolicy policy) throws AdminException {
        Set<String> present = map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.DATASERVER)
                .map(node -> FailureDomains.name(FailureDomain.SITE, node))
                .collect(Collectors.toCollection(TreeSet::new));
        for (PerSiteScheme scheme : perSite(policy)) {
            requireAmong(present, scheme.sites(), scheme.toString());
        }
        requireAmong(present, policy.sites(), "'sites'");
    }

    private static void requireAmong(Set<String> present, Sites sites, String source) throws AdminException {
        for (String site : sites.names()) {
            if (!present.contains(site)) {
                throw AdminException.invalid(source + ": no dataserver is in site '" + site + "'; the sites are '"
                        + String.join("', '", present) + "'. A site is the first part of node.location");
            }
        }
    }

    private static <T> Optional<T> field(AdminRequest request, String name, Function<String, T> parser)
            throws AdminException {
        String text = request.optional(name);
        try {
            return text.isBlank() ? Optional.empty() : Optional.of(parser.apply(text));
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid("'" + name + "': " + e.getMessage());
        }
    }
}
