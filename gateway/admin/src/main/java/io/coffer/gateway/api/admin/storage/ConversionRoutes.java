package io.coffer.gateway.api.admin.storage;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.Sites;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.rewrite.Conversion;
import io.coffer.common.metadata.rewrite.ConversionProgress;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Regions;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.tier.Tiers;
import java.util.ArrayList;
import java.util.List;

/** Changes the protection policies of buckets, and shows the progress of their conversions. Thread-safe. */
public final class ConversionRoutes {
    private final MetadataService metadata;
    private final BucketService buckets;
    private final NamedBuckets named;
    private final Protections protections;
    private final ProtectionOperations policies;
    private final SwitchSource switches;

    ConversionRoutes(AdminDependencies dependencies, AdminScopeCheck reach, Tiers tiers) {
        this.metadata = dependencies.metadata();
        this.buckets = dependencies.buckets();
        this.named = new NamedBuckets(dependencies, reach);
        this.protections = dependencies.protections();
        this.policies = new ProtectionOperations(dependencies, reach, tiers);
        this.switches = dependencies.switches();
    }

    public record ListedConversion(
            String bucket,
            String policy,

            @Meaning(
                    "RUNNING, BLOCKED while there is a problem, DONE, or PARTIAL if it has ended without some locked versions.")
            String state,

            @Meaning("The bytes of the objects and parts that were checked so far.")
            long scannedBytes,

            @Meaning("The present size of the bucket.") long totalBytes,

            @Meaning("The stored bytes that were written under the new policy, without copies and parity.")
            long rewrittenBytes,

            @Meaning(
                    "The stored bytes under locks or a recovery window that have kept their former, stronger protection.")
            long lockedBytes,

            String begun,

            @Meaning("The reason why it does not advance; empty if there is none.")
            String problem) {}

    List<Route> all() {
        return List.of(
                Route.route(
                                "ConvertBucket",
                                "POST buckets/{bucket}/convert",
                                Access.OPERATIONS,
                                "Gives a bucket another protection policy, and converts its objects in the background. 409 ClusterTooSmall with the shortfall, 409 OutsideRegion if the policy leaves the sites of the bucket's region.")
                        .body(Field.name("policy", "A protection policy or a scheme.")
                                .needed())
                        .answers(ListedConversion.class, this::convert),
                Route.route(
                                "ListConversions",
                                "GET protection/conversions",
                                Access.READ_ONLY,
                                "Lists the last conversion of each bucket, with the unfinished ones first.")
                        .lists(ListedConversion.class, this::list));
    }

    private ListedConversion convert(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String typed = request.required("policy");
        Bucket bucket = named.visible(request);
        ClusterMap map = protections.currentMap();
        ProtectionPolicy policy = ProtectionOperations.find(map, typed);
        policies.requirePossible(map, policy);
        requireWithinRegion(bucket, policy, map);
        if (policy.isBuiltIn()) {
            // The first write under the policy must find a volume.
            metadata.submit(new ProtectionCommand.CreatePolicy(policy));
            protections.awaitVolumes(policy.name());
        }
        return listed(new Conversion(buckets.convert(bucket, policy.name()), ConversionProgress.START));
    }

    private void requireWithinRegion(Bucket bucket, ProtectionPolicy policy, ClusterMap map)
            throws AdminException, RequestException {
        String ofRegion = Regions.of(switches.ofAccountNow(bucket.owner())).policyOf(bucket.region());
        Sites sites = ofRegion.isEmpty()
                ? Sites.ANY
                : ProtectionOperations.find(map, ofRegion).sites();
        if (!sites.include(policy.sites())) {
            throw new AdminException(
                    409,
                    "OutsideRegion",
                    "the bucket's region %s keeps its data in %s, and the protection policy '%s' does not"
                            .formatted(bucket.region(), sites.inWords(), policy.name()));
        }
    }

    private Page<ListedConversion> list(AdminRequest request) throws RefusedException, RequestException {
        List<ListedConversion> items = new ArrayList<>();
        for (Conversion conversion : buckets.conversions(false)) {
            if (conversion.bucket().hasUpkeep()) {
                items.add(listed(conversion));
            }
        }
        return Page.all(items);
    }

    /** The closed partitions of a deleted bucket report only their history. */
    private long totalBytes(Bucket bucket) throws RefusedException, RequestException {
        return bucket.isLive()
                ? buckets.usage(bucket).stream()
                        .mapToLong(usage -> usage.bytes() + usage.keptBytes())
                        .sum()
                : new RecoveryWindows(metadata, buckets).history(bucket).keptBytes();
    }

    private ListedConversion listed(Conversion conversion) throws RefusedException, RequestException {
        Bucket bucket = conversion.bucket();
        ConversionProgress progress = conversion.progress();
        String unfinished = progress.problem().isEmpty() ? "RUNNING" : "BLOCKED";
        String finished = progress.lockedBytes() == 0 ? "DONE" : "PARTIAL";
        return new ListedConversion(
                bucket.qualifiedName(),
                bucket.policy(),
                progress.stage() == ConversionProgress.Stage.CONVERTED ? finished : unfinished,
                progress.scannedBytes(),
                totalBytes(bucket),
                progress.rewrittenBytes(),
                progress.lockedBytes(),
                Times.text(bucket.policyChange().millis()),
                progress.problem());
    }
}
