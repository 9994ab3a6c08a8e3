package io.coffer.gateway.api.admin.storage;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.Sites;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.DefaultPoliciesReply;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Regions;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.metadata.Protections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tells a caller the choices that CreateBucket offers to its account. Thread-safe. */
final class BucketChoices {
    private final Protections protections;
    private final SwitchSource source;

    BucketChoices(AdminDependencies dependencies) {
        this.protections = dependencies.protections();
        this.source = dependencies.switches();
    }

    record BucketOptions(
            @Meaning("The rules for names: aws or b2style.") String naming,
            boolean versioning,
            boolean objectLock,

            @Meaning("Whether a bucket gets Object Lock unless its creator declines.")
            boolean lockedByDefault,

            @Meaning("Whether a bucket can be deleted with its contents.")
            boolean forceDelete,

            @Meaning("By region; the default region comes first.")
            List<ProtectionChoice> protections) {}

    record ProtectionChoice(
            String region,
            String policy,
            @Meaning("The scheme of large objects.") String scheme,

            @Meaning("Whether a bucket in the region gets it if its creator names none.")
            boolean isDefault) {}

    BucketOptions show(AdminRequest request) throws RefusedException, RequestException {
        AccountId account = request.caller().account().id();
        Switches switches = source.ofAccountNow(account);
        Regions regions = Regions.of(switches);
        ClusterMap map = protections.currentMap();
        DefaultPoliciesReply defaults = protections.defaults();
        String usual = defaults.accounts()
                .getOrDefault(account, defaults.cluster().isEmpty() ? protections.configured() : defaults.cluster());
        return new BucketOptions(
                Switch.BUCKET_NAMING.print(switches.get(Switch.BUCKET_NAMING)),
                switches.get(Switch.VERSIONING),
                switches.get(Switch.OBJECT_LOCK),
                switches.get(Switch.OBJECT_LOCK) && switches.get(Switch.LOCK_NEW_BUCKETS),
                switches.get(Switch.FORCE_DELETE),
                Stream.concat(Stream.of(regions.standard()), regions.named().stream())
                        .distinct()
                        .flatMap(region -> choices(map, region, regions.policyOf(region), usual))
                        .toList());
    }

    /** A region with a policy of its own accepts only the policies that stay in its sites. */
    private Stream<ProtectionChoice> choices(ClusterMap map, String region, String ofRegion, String usual) {
        String standard = ofRegion.isEmpty() ? usual : ofRegion;
        Sites sites = ofRegion.isEmpty()
                ? Sites.ANY
                : map.policy(ofRegion).map(ProtectionPolicy::sites).orElse(Sites.ANY);
        Map<String, ProtectionPolicy> policies = new TreeMap<>(map.policies());
        for (String name : List.of(protections.configured(), standard)) {
            map.policy(name).ifPresent(policy -> policies.put(name, policy));
        }
        return policies.values().stream()
                .filter(policy -> sites.include(policy.sites()))
                .map(policy -> new ProtectionChoice(
                        region,
                        policy.name(),
                        policy.large().toString(),
                        policy.name().equals(standard)));
    }
}
