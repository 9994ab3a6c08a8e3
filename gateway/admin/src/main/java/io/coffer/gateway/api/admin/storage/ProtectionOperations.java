package io.coffer.gateway.api.admin.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.PolicyNames;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.DefaultPoliciesReply;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.feature.durability.SmallClassNotes;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.tier.ClassCatalog;
import io.coffer.gateway.store.tier.Tiers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Protection policies and their defaults in the admin interface. Thread-safe. */
public final class ProtectionOperations {
    private final MetadataService metadata;
    private final Protections protections;
    private final ClassCatalog classes;
    private final AdminScopeCheck reach;

    ProtectionOperations(AdminDependencies dependencies, AdminScopeCheck reach, Tiers tiers) {
        this.metadata = dependencies.metadata();
        this.protections = dependencies.protections();
        this.classes = tiers.classes();
        this.reach = reach;
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ListedProtection(
            String name,
            String large,
            String small,
            String smallBelow,

            @Meaning("The class of the disks for large objects; absent in a store without classes.") @Nullable
            String largeClass,

            @Meaning("The same for small objects.") @Nullable
            String smallClass,

            @Meaning("Empty for the widest failure domains of which the cluster has enough.")
            String across,

            @Meaning(
                    "The sites outside which no byte of its objects is stored, with commas between them; empty for any.")
            String sites,

            @Meaning("Whether writes stop or continue while a site is absent; empty without a scheme for each site.")
            String onSiteLoss,

            @Meaning("The word cluster, and the accounts whose new buckets get it.")
            List<String> defaultFor,

            @Meaning("The volumes that take its new extents.")
            long volumes,

            @Meaning("The requirements that the cluster does not meet now; empty if there are none.")
            String lacks,

            @Meaning("The drawbacks of its disk classes in this cluster; absent if there are none.") @Nullable
            String warning) {}

    public record Defaults(
            @Meaning("The policy of new buckets, unless their account has a default.")
            String policy,

            @Meaning("The policy of new buckets if no default is set, and of buckets that predate policies.")
            String configured,

            List<AccountDefault> accounts) {}

    public record AccountDefault(String accountId, String name, String policy) {}

    ListedProtection create(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String name = name(request.required("name"), PolicyNames::ofNewPolicy);
        ProtectionPolicy policy = PolicyDefinition.read(request, name, protections.configured());
        ClusterMap map = protections.currentMap();
        if (!map.policies().containsKey(name)) {
            PolicyDefinition.requireSitesExist(map, policy);
            PolicyDefinition.requireClassesExist(map, policy);
        }
        requirePossible(map, policy);
        metadata.submit(new ProtectionCommand.CreatePolicy(policy));
        protections.awaitVolumes(name);
        return listed(protections.currentMap(), policy, readDefaults(request));
    }

    Page<ListedProtection> list(AdminRequest request) throws RefusedException, RequestException {
        ClusterMap map = protections.currentMap();
        Defaults defaults = readDefaults(request);
        Map<String, ProtectionPolicy> policies = new TreeMap<>(map.policies());
        map.policy(protections.configured()).ifPresent(policy -> policies.put(policy.name(), policy));
        return Page.all(policies.values().stream()
                .map(policy -> listed(map, policy, defaults))
                .toList());
    }

    ListedProtection show(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = protections.currentMap();
        return listed(map, find(map, request.path("policy")), readDefaults(request));
    }

    void delete(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = protections.currentMap();
        String name = find(map, request.path("policy")).name();
        if (name.equals(protections.configured())) {
            throw AdminException.of(new RefusedException(Refusal.POLICY_IN_USE, "the store is configured with it"));
        }
        for (StorageClass defined : classes.all()) {
            if (defined.policy().equals(name)) {
                throw AdminException.of(
                        new RefusedException(Refusal.POLICY_IN_USE, "the storage class " + defined.name() + " has it"));
            }
        }
        // A built-in policy that nobody has named is not stored, so there is nothing to do.
        if (map.policies().containsKey(name)) {
            metadata.submit(new ProtectionCommand.DeletePolicy(name));
        }
    }

    Defaults defaults(AdminRequest request) throws RefusedException, RequestException {
        return readDefaults(request);
    }

    void setDefault(AdminRequest request) throws AdminException, RefusedException, RequestException {
        AccountId account = account(request, request.optional("account"));
        String typed = request.required("policy");
        ClusterMap map = protections.currentMap();
        ProtectionPolicy policy = find(map, typed);
        requirePossible(map, policy);
        DefaultPoliciesReply stored = protections.defaults();
        String before = account == null ? stored.cluster() : stored.accounts().getOrDefault(account, "");
        request.expectedRevision().require(Revisions.of(before));
        boolean compares = request.expectedRevision().isGiven() && metadata.hasReached(KnownVersions.RELEASE_0_6);
        try {
            metadata.submit(new ProtectionCommand.SetDefaultPolicy(account, policy.name(), compares ? before : null));
        } catch (RefusedException e) {
            request.expectedRevision().refuseIfStale(e);
            throw e;
        }
        protections.awaitVolumes(policy.name());
    }

    void unsetDefault(AdminRequest request) throws AdminException, RefusedException, RequestException {
        AccountId account = account(request, request.parameter("account"));
        metadata.submit(new ProtectionCommand.SetDefaultPolicy(account, ""));
    }

    private @Nullable AccountId account(AdminRequest request, String named)
            throws AdminException, RefusedException, RequestException {
        return named.isEmpty() ? null : reach.account(request, named).id();
    }

    static ProtectionPolicy find(ClusterMap map, String typed) throws AdminException {
        if (typed.contains(":")) {
            throw AdminException.invalid(
                    "a scheme for each site is not a policy by itself: define one with 'coffer admin protection create NAME --large SCHEME'");
        }
        String name = name(typed, PolicyNames::normalize);
        return map.policy(name).orElseThrow(() -> AdminException.noSuchPolicy(name));
    }

    private static String name(String typed, UnaryOperator<String> reader) throws AdminException {
        return AdminException.validated(() -> reader.apply(typed));
    }

    void requirePossible(ClusterMap map, ProtectionPolicy policy) throws AdminException {
        Optional<String> obstacle = protections.obstacle(map, policy);
        if (obstacle.isPresent()) {
            throw new AdminException(409, "ClusterTooSmall", "the cluster is too small: " + obstacle.get());
        }
    }

    private Defaults readDefaults(AdminRequest request) throws RefusedException, RequestException {
        DefaultPoliciesReply stored = protections.defaults();
        Map<AccountId, String> names = reach.names(request, stored.accounts().keySet().stream());
        return new Defaults(
                stored.cluster().isEmpty() ? protections.configured() : stored.cluster(),
                protections.configured(),
                stored.accounts().entrySet().stream()
                        .map(one -> new AccountDefault(
                                one.getKey().value(), names.getOrDefault(one.getKey(), ""), one.getValue()))
                        .sorted(Comparator.comparing(AccountDefault::name))
                        .toList());
    }

    private ListedProtection listed(ClusterMap map, ProtectionPolicy policy, Defaults defaults) {
        List<String> defaultFor = new ArrayList<>();
        if (defaults.policy().equals(policy.name())) {
            defaultFor.add("cluster");
        }
        defaults.accounts().stream()
                .filter(account -> account.policy().equals(policy.name()))
                .forEach(account -> defaultFor.add("account " + account.name()));
        List<String> warnings = SmallClassNotes.warnings(map, policy, protections.configured());
        return new ListedProtection(
                policy.name(),
                policy.large().toString(),
                policy.small().toString(),
                DataSize.ofBytes(policy.smallBelow()).toString(),
                PolicyDefinition.shown(map, policy, policy.largeClass()),
                PolicyDefinition.shown(map, policy, policy.smallClass()),
                Objects.toString(policy.across(), ""),
                policy.sites().toString(),
                PolicyDefinition.onSiteLoss(policy),
                defaultFor,
                policy.kinds().stream()
                        .mapToLong(kind -> Protections.openVolumes(map, kind))
                        .sum(),
                Protections.lacks(map, policy).orElse(""),
                warnings.isEmpty() ? null : String.join(" ", warnings));
    }
}
