package io.coffer.gateway.api.admin.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.PerSiteScheme;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.placement.MemberSizes;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.api.admin.monitoring.ToleratedFailures;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.durability.Losses;
import io.coffer.gateway.feature.durability.ProtectionPlan;
import io.coffer.gateway.feature.durability.ProtectionPlan.Outlook;
import io.coffer.gateway.feature.durability.SiteLoss;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.health.RepairSurvey;
import io.coffer.gateway.store.metadata.Protections;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The plan of a protection policy in the admin interface. It changes nothing. Thread-safe. */
public final class PlanOperations {
    /** A model is not more exact than two digits. */
    private static final MathContext MODEL_DIGITS = new MathContext(2);

    private final Protections protections;
    private final Function<NodeId, Optional<List<DiskStatus>>> disks;

    private final ClusterHealth health;

    PlanOperations(Protections protections, Function<NodeId, Optional<List<DiskStatus>>> disks, ClusterHealth health) {
        this.health = health;
        this.disks = disks;
        this.protections = protections;
    }

    /** The members behind {@code lacks} are left out unless the cluster satisfies the policy. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Plan(
            String large,
            String small,
            String smallBelow,

            @Meaning("The class of the disks for large objects; absent in a store without classes.") @Nullable
            String largeClass,

            @Meaning("The same for small objects.") @Nullable
            String smallClass,

            String across,
            String sites,
            boolean satisfied,

            @Meaning("The requirements that the cluster does not meet.")
            List<String> lacks,

            @Nullable String rule,
            @Nullable Long diskBytes,

            @Meaning("The size of all large objects that fit while a host, or else a disk, can still be rebuilt.")
            @Nullable
            Long usableBytes,

            @Meaning("The part of that which is not used yet.") @Nullable
            Long freeBytes,

            @Nullable Integer metadataMembers,
            @Nullable Long rebuildSeconds,

            @Meaning("The modelled probability that one object is lost within a year.") @Nullable
            Double annualLoss,

            @Nullable Integer nines,
            @Nullable String leastDurable,
            @Nullable List<Losses> losses,

            @Meaning("The effect of each site's loss on the clients of the other sites; empty if there is one site.")
            @Nullable
            List<SiteLoss> siteLosses,

            @Nullable List<String> notes,

            @Meaning(
                    "The failures that the whole store tolerates now, as in its health. Absent for a policy that is given by its fields.")
            @Nullable
            List<ToleratedFailures> tolerance) {}

    Plan ofName(AdminRequest request) throws AdminException, RefusedException, RequestException {
        List<ToleratedFailures> now = ToleratedFailures.of(health.check().verdict(), request.language());
        ClusterMap map = protections.currentMap();
        String typed = request.path("policy");
        if (!PerSiteScheme.isLike(typed)
                || map.policies().containsKey(typed.strip().toLowerCase(Locale.ROOT))) {
            return document(map, ProtectionOperations.find(map, typed), now);
        }
        ProtectionPolicy policy = ProtectionPolicy.of(PolicyDefinition.scheme(typed));
        PolicyDefinition.requireSitesExist(map, policy);
        return document(map, policy, now);
    }

    Plan ofDefinition(AdminRequest request) throws AdminException, RequestException {
        ClusterMap map = protections.currentMap();
        ProtectionPolicy policy = PolicyDefinition.read(request, "planned", protections.configured());
        PolicyDefinition.requireClassesExist(map, policy);
        PolicyDefinition.requireSitesExist(map, policy);
        return document(map, policy, null);
    }

    private Plan document(ClusterMap map, ProtectionPolicy policy, @Nullable List<ToleratedFailures> now) {
        ProtectionPlan plan = ProtectionPlan.of(
                map, new MemberSizes(RepairSurvey.ask(map, disks).disks()), policy, protections.configured());
        Optional<Outlook> outlook = plan.outlook();
        return new Plan(
                policy.large().toString(),
                policy.small().toString(),
                DataSize.ofBytes(policy.smallBelow()).toString(),
                PolicyDefinition.shown(map, policy, policy.largeClass()),
                PolicyDefinition.shown(map, policy, policy.smallClass()),
                Objects.toString(policy.across(), ""),
                policy.sites().toString(),
                plan.lacks().isEmpty(),
                plan.lacks(),
                outlook.map(Outlook::rule).orElse(null),
                outlook.map(Outlook::diskBytes).orElse(null),
                outlook.map(one -> one.space().total()).orElse(null),
                outlook.map(one -> one.space().free()).orElse(null),
                outlook.map(Outlook::metadataMembers).orElse(null),
                outlook.map(Outlook::rebuildSeconds).orElse(null),
                outlook.map(one -> new BigDecimal(one.annualLoss(), MODEL_DIGITS).doubleValue())
                        .orElse(null),
                outlook.map(one -> (int) -Math.log10(one.annualLoss())).orElse(null),
                outlook.map(Outlook::leastDurable).orElse(null),
                outlook.map(Outlook::losses).orElse(null),
                outlook.map(Outlook::siteLosses).orElse(null),
                outlook.map(Outlook::notes).orElse(null),
                now);
    }
}
