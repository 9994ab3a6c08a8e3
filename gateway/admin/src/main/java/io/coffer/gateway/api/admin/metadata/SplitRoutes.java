package io.coffer.gateway.api.admin.metadata;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.split.Cut;
import io.coffer.common.metadata.split.PartitionsPage;
import io.coffer.common.metadata.split.RenameUse;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows the partitions of a bucket, orders cuts, and forbids or allows them. The leader of a group carries a cut out. Thread-safe. */
public final class SplitRoutes {
    private static final Access CHOOSING = Access.OPERATIONS.orOwn("s3:PutBucketPolicy");

    private final MetadataService metadata;
    private final BucketService buckets;
    private final NamedBuckets named;

    private SplitRoutes(AdminDependencies dependencies, AdminScopeCheck reach) {
        this.metadata = dependencies.metadata();
        this.buckets = dependencies.buckets();
        this.named = new NamedBuckets(dependencies, reach);
    }

    /** Whether a bucket is cut when it outgrows its group. */
    public enum AutomaticCuts {
        UNTIL_RENAME,
        AGREED,
        OFF_RENAMES,
        OFF_OLD_BUCKET,
        OFF_KEPT_WHOLE,
        OFF_SINGLE_NODE,
        UNKNOWN
    }

    public record BucketPartitions(
            String bucket,

            @Meaning("Whether further cuts are forbidden, including those that an operator orders.")
            boolean keptWhole,

            @Meaning("Whether it is cut when it outgrows its group, and why; see docs/operate/splits.md.")
            AutomaticCuts automaticCuts,

            @Meaning("In the order of their keys.") List<ListedPartition> partitions) {}

    public record ListedPartition(
            @Meaning("Its first key; empty for the first partition.")
            String startKey,

            @Meaning("The first key of the next partition; empty for the last.")
            String endKey,

            String groupId,

            @Meaning(
                    "Its versions, delete markers and uploads. The figures are null while the group does not tell them.")
            @Nullable
            Long rows,

            @Meaning("The size of their content.") @Nullable Long bytes,

            @Meaning("The average since the previous measurement, over at least five seconds.") @Nullable
            Long requestsPerSecond,

            @Meaning(
                    "Whether clients have renamed or composed objects in it. UNKNOWN: not since cluster version 7, but it is older.")
            @Nullable
            RenameUse renames,

            @Meaning("The key at which it is about to be cut; empty if there is none yet.")
            String nextCut,

            @Meaning("The reason why its group is not split now; empty if none is known.")
            String obstacle) {}

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach) {
        SplitRoutes routes = new SplitRoutes(dependencies, reach);
        return List.of(
                Route.route(
                                "GetBucketPartitions",
                                "GET buckets/{bucket}/partitions",
                                Access.READ_ONLY.orOwn("s3:ListBucket"),
                                "Shows the partitions of a bucket with their keys, groups, sizes and load, and whether it is cut automatically.")
                        .answers(BucketPartitions.class, routes::show),
                Route.route(
                                "SplitBucket",
                                "POST buckets/{bucket}/split",
                                Access.OPERATIONS,
                                "Orders a cut of a bucket, unless a partition begins at the key. Renames and compositions across the cut are not atomic. 409 CutUnderWay while the group prepares another cut, 409 KeptWhole, 409 OneProcess in a single-node deployment.")
                        .body(Field.name("key", "The first key of the new partition. No object needs to have it.")
                                .needed())
                        .does(routes::split),
                Route.route(
                                "KeepBucketWhole",
                                "PUT buckets/{bucket}/keep-whole",
                                CHOOSING,
                                "Forbids further cuts of a bucket, and cancels those that are ordered. 409 OneProcess in a single-node deployment.")
                        .does(routes::keepWhole),
                Route.route(
                                "AllowBucketCuts",
                                "DELETE buckets/{bucket}/keep-whole",
                                CHOOSING,
                                "Allows cuts of a bucket. This is the consent to automatic cuts, although they make renames and compositions non-atomic.")
                        .does(routes::allowCuts));
    }

    private BucketPartitions show(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = named.allowed(request);
        ClusterMap map = metadata.clusterMap();
        SplitSurvey survey = new SplitSurvey(
                metadata,
                map,
                bucket.partitions().stream().map(Partition::group).toList());
        Map<Partition, PartitionsPage.Load> loads = survey.loadsOf(bucket);
        return new BucketPartitions(
                bucket.qualifiedName(),
                bucket.isKeptWhole(),
                map.groups().isEmpty() ? AutomaticCuts.OFF_SINGLE_NODE : automaticCuts(bucket, loads),
                bucket.partitions().stream()
                        .map(partition -> listed(
                                partition,
                                survey.splitOf(partition.group()),
                                Optional.ofNullable(loads.get(partition))))
                        .toList());
    }

    private static AutomaticCuts automaticCuts(Bucket bucket, Map<Partition, PartitionsPage.Load> loads) {
        if (bucket.isKeptWhole()) {
            return AutomaticCuts.OFF_KEPT_WHOLE;
        }
        if (bucket.allowsCuts()) {
            return AutomaticCuts.AGREED;
        }
        List<PartitionsPage.Load> told = bucket.partitions().stream()
                .filter(loads::containsKey)
                .map(loads::get)
                .toList();
        return told.stream()
                .filter(PartitionsPage.Load::needsConsent)
                .findAny()
                .map(load ->
                        load.renames() == RenameUse.SEEN ? AutomaticCuts.OFF_RENAMES : AutomaticCuts.OFF_OLD_BUCKET)
                .orElse(told.size() == bucket.partitions().size() ? AutomaticCuts.UNTIL_RENAME : AutomaticCuts.UNKNOWN);
    }

    private static ListedPartition listed(
            Partition partition, SplitSurvey.Split split, Optional<PartitionsPage.Load> load) {
        Cut cut = split.cut();
        return new ListedPartition(
                partition.startKey(),
                partition.endKey(),
                Integer.toString(partition.group().value()),
                load.map(PartitionsPage.Load::rows).orElse(null),
                load.map(PartitionsPage.Load::bytes).orElse(null),
                load.map(PartitionsPage.Load::requestsPerSecond).orElse(null),
                load.map(PartitionsPage.Load::renames).orElse(null),
                cut != null && cut.partition().equals(partition.id()) ? cut.key() : "",
                split.obstacle());
    }

    private void split(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String key = request.required("key");
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(key) || !Keys.fits(key)) {
            throw AdminException.invalid("'key' must have at most " + Keys.MAX_BYTES + " bytes of UTF-8");
        }
        Bucket bucket = splittable(request);
        for (int attempt = 0; ; attempt++) {
            try {
                orderCut(bucket, key);
                return;
            } catch (RefusedException e) {
                if (e.refusal() == Refusal.ENTITY_IN_USE) {
                    throw new AdminException(
                            409,
                            "CutUnderWay",
                            "metadata group "
                                    + MetadataService.partitionOf(bucket, key)
                                            .group()
                                            .value() + " is preparing another cut");
                }
                if (e.refusal() != Refusal.WRONG_PARTITION || attempt == MetadataService.MAX_REROUTES) {
                    throw e;
                }
            }
            bucket = metadata.again(bucket);
        }
    }

    private void orderCut(Bucket bucket, String key) throws AdminException, RefusedException, RequestException {
        Partition partition = MetadataService.partitionOf(bucket, key);
        if (partition.startKey().equals(key)) {
            return;
        }
        if (bucket.isKeptWhole()) {
            throw new AdminException(
                    409,
                    "KeptWhole",
                    "the bucket is kept whole; 'coffer admin bucket keep-whole NAME --off' allows cuts");
        }
        metadata.submit(partition.group(), new SplitCommand.BeginCut(MetadataService.ref(bucket, partition), key));
    }

    private void keepWhole(AdminRequest request) throws AdminException, RefusedException, RequestException {
        buckets.put(splittable(request), DocumentKind.KEEP_WHOLE, ByteBuffer.allocate(0));
    }

    private void allowCuts(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = splittable(request);
        buckets.put(bucket, DocumentKind.CUTS_ALLOWED, ByteBuffer.allocate(0));
        buckets.remove(bucket, DocumentKind.KEEP_WHOLE);
    }

    private Bucket splittable(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = named.allowed(request);
        if (metadata.clusterMap().groups().isEmpty()) {
            throw new AdminException(
                    409, "OneProcess", "a single-node deployment has one group for all buckets, and never splits it");
        }
        return bucket;
    }
}
