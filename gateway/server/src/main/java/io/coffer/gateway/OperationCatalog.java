package io.coffer.gateway;

import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.grants.KnownAccounts;
import io.coffer.gateway.access.identity.MfaDelete;
import io.coffer.gateway.access.identity.NamedPrincipals;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.PublicBlocks;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.CopySources;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.NewObjectClasses;
import io.coffer.gateway.api.s3.operation.NewObjects;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.bucket.BucketConfigurations;
import io.coffer.gateway.api.s3.operation.bucket.CreateBucket;
import io.coffer.gateway.api.s3.operation.bucket.DeleteBucket;
import io.coffer.gateway.api.s3.operation.bucket.DeleteBucketPolicy;
import io.coffer.gateway.api.s3.operation.bucket.ForceDeleteBucket;
import io.coffer.gateway.api.s3.operation.bucket.GetBucketAcl;
import io.coffer.gateway.api.s3.operation.bucket.GetBucketLocation;
import io.coffer.gateway.api.s3.operation.bucket.GetBucketPolicy;
import io.coffer.gateway.api.s3.operation.bucket.GetBucketPolicyStatus;
import io.coffer.gateway.api.s3.operation.bucket.GetBucketVersioning;
import io.coffer.gateway.api.s3.operation.bucket.HeadBucket;
import io.coffer.gateway.api.s3.operation.bucket.ListObjectVersions;
import io.coffer.gateway.api.s3.operation.bucket.ListObjects;
import io.coffer.gateway.api.s3.operation.bucket.ListObjectsV2;
import io.coffer.gateway.api.s3.operation.bucket.PutBucketAcl;
import io.coffer.gateway.api.s3.operation.bucket.PutBucketPolicy;
import io.coffer.gateway.api.s3.operation.bucket.PutBucketVersioning;
import io.coffer.gateway.api.s3.operation.bucket.ResourceTags;
import io.coffer.gateway.api.s3.operation.feature.DescribeReplicas;
import io.coffer.gateway.api.s3.operation.feature.FeatureConfigurations;
import io.coffer.gateway.api.s3.operation.feature.InventoryOperations;
import io.coffer.gateway.api.s3.operation.feature.ListenBucketNotification;
import io.coffer.gateway.api.s3.operation.feature.MinioReplicas;
import io.coffer.gateway.api.s3.operation.feature.PostReplica;
import io.coffer.gateway.api.s3.operation.feature.SearchObjects;
import io.coffer.gateway.api.s3.operation.multipart.AbortMultipartUpload;
import io.coffer.gateway.api.s3.operation.multipart.CompleteMultipartUpload;
import io.coffer.gateway.api.s3.operation.multipart.CreateMultipartUpload;
import io.coffer.gateway.api.s3.operation.multipart.ListMultipartUploads;
import io.coffer.gateway.api.s3.operation.multipart.ListParts;
import io.coffer.gateway.api.s3.operation.multipart.UploadPart;
import io.coffer.gateway.api.s3.operation.multipart.UploadPartCopy;
import io.coffer.gateway.api.s3.operation.object.AppendObject;
import io.coffer.gateway.api.s3.operation.object.ComposeObject;
import io.coffer.gateway.api.s3.operation.object.CopyObject;
import io.coffer.gateway.api.s3.operation.object.DeleteObject;
import io.coffer.gateway.api.s3.operation.object.DeleteObjectTagging;
import io.coffer.gateway.api.s3.operation.object.DeleteObjects;
import io.coffer.gateway.api.s3.operation.object.GetObject;
import io.coffer.gateway.api.s3.operation.object.GetObjectAcl;
import io.coffer.gateway.api.s3.operation.object.GetObjectAttributes;
import io.coffer.gateway.api.s3.operation.object.GetObjectLegalHold;
import io.coffer.gateway.api.s3.operation.object.GetObjectRetention;
import io.coffer.gateway.api.s3.operation.object.GetObjectTagging;
import io.coffer.gateway.api.s3.operation.object.HeadObject;
import io.coffer.gateway.api.s3.operation.object.ListObjectAnnotations;
import io.coffer.gateway.api.s3.operation.object.LockOverrides;
import io.coffer.gateway.api.s3.operation.object.PostObject;
import io.coffer.gateway.api.s3.operation.object.PutObject;
import io.coffer.gateway.api.s3.operation.object.PutObjectAcl;
import io.coffer.gateway.api.s3.operation.object.PutObjectLegalHold;
import io.coffer.gateway.api.s3.operation.object.PutObjectRetention;
import io.coffer.gateway.api.s3.operation.object.PutObjectTagging;
import io.coffer.gateway.api.s3.operation.object.RenameObject;
import io.coffer.gateway.api.s3.operation.object.RestoreObject;
import io.coffer.gateway.api.s3.operation.service.ListBuckets;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.feature.accesslog.LogConfigurations;
import io.coffer.gateway.feature.event.Notifications;
import io.coffer.gateway.feature.event.Watches;
import io.coffer.gateway.feature.inventory.Inventories;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.link.ReplicaReceiver;
import io.coffer.gateway.feature.search.Searches;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.SealRenewals;
import io.coffer.gateway.store.tier.ClassCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Every operation of Amazon's S3: those that are offered, with how completely, and those that aren't, with the reason. */
public final class OperationCatalog {
    private static final String WRITE_LIMITS = "no dual-layer encryption (aws:kms:dsse)";
    private static final String APPENDS =
            "`x-amz-write-offset-bytes` appends in every bucket, with the object's encryption and never with SSE-C; so"
                    + " does Dell ECS's `Range: bytes=-1-`; other ranges and a partial `Content-Range` are refused";

    private final List<Offered> offered = new ArrayList<>();
    private final List<Extension> extensions = new ArrayList<>();
    private final MinioReplicas minio;

    /**
     * The dependencies of the operations.
     *
     * @param random a source for the calling thread
     * @param access the decision about what a request acts on beside its target
     * @param blocks the blocks on public access
     * @param newBuckets the defaults of new buckets
     */
    public record Dependencies(
            MetadataService metadata,
            ObjectService objects,
            BucketService buckets,
            BucketDocuments documents,
            AccessCheck access,
            SwitchSource switches,
            PublicBlocks blocks,
            NewBuckets newBuckets,
            Protections protections,
            ClassCatalog classes,
            ObjectEncryption encryption,
            Inventories inventories,
            LogConfigurations logs,
            Notifications notifications,
            Watches watches,
            Replications replications,
            ReplicaReceiver receiver,
            Searches searches,
            S3Acts acts,
            MfaDelete mfa,
            Supplier<RandomGenerator> random) {}

    /** @param limits the parts of the operation that are not offered; empty if all are */
    public record Offered(Operation operation, String limits) {
        public String name() {
            return operation.spec().name();
        }
    }

    /**
     * An operation that Amazon's S3 doesn't have.
     *
     * @param description whose it is, and what it does
     */
    public record Extension(Operation operation, String description) {}

    /** The operations, wired. */
    public OperationCatalog(Dependencies dependencies) {
        MetadataService metadata = dependencies.metadata();
        ObjectService objects = dependencies.objects();
        Buckets buckets = new Buckets(metadata);
        LockOverrides overrides = new LockOverrides(objects, dependencies.acts());
        KnownAccounts accounts = new KnownAccounts(metadata);
        AccessLists lists = new AccessLists(metadata, dependencies.documents(), accounts, dependencies.blocks());
        CopySources sources =
                new CopySources(metadata, objects, buckets, dependencies.access(), dependencies.switches());
        ObjectEncryption encryption = dependencies.encryption();
        NewObjectClasses classes = new NewObjectClasses(dependencies.classes(), dependencies.documents());
        NewObjects described = new NewObjects(lists, encryption, classes, objects.lookup(), dependencies.access());
        ExpiryHeaders expiry = new ExpiryHeaders(dependencies.documents());

        offer(new ListBuckets(dependencies.buckets(), dependencies.access()), "");
        offer(
                new CreateBucket(
                        buckets,
                        dependencies.buckets(),
                        lists,
                        dependencies.newBuckets(),
                        dependencies.protections(),
                        dependencies.access()),
                "");
        offer(new HeadBucket(buckets, dependencies.protections()), "");
        offer(new DeleteBucket(buckets, dependencies.buckets()), "");
        offer(new GetBucketLocation(buckets), "");
        offer(new GetBucketVersioning(buckets, dependencies.buckets()), "");
        offer(
                new PutBucketVersioning(
                        buckets,
                        dependencies.buckets(),
                        dependencies.documents(),
                        dependencies.mfa(),
                        dependencies.acts()),
                "");
        offerAccess(dependencies, buckets, accounts, lists);
        offer(new ListObjects(metadata, buckets, objects), "");
        offer(new ListObjectsV2(metadata, buckets, objects, dependencies.access()), "");
        offer(new ListObjectVersions(metadata, buckets, objects, dependencies.access()), "");

        PutObject put = new PutObject(objects, buckets, described, expiry);
        offer(new PostObject(put), WRITE_LIMITS);
        offer(
                put,
                WRITE_LIMITS
                        + "; a [storage class](../use/tiering.md) that the operator has not defined is a label, or is refused if it needs a restore; "
                        + APPENDS);
        offer(new GetObject(objects, buckets, dependencies.access(), encryption, expiry), "");
        offer(new HeadObject(objects, buckets, dependencies.access(), encryption, expiry), "");
        offer(new GetObjectAttributes(objects, buckets, encryption), "");
        offer(
                new CopyObject(objects, buckets, sources, described, expiry),
                WRITE_LIMITS + "; the copy of a multipart object keeps its ETag unless a checksum has to be computed");
        offer(new RestoreObject(objects, buckets), "no queries; the retrieval tier is ignored");
        offer(new DeleteObject(objects, buckets, overrides, dependencies.mfa()), "");
        offer(new DeleteObjects(overrides, buckets, dependencies.access(), dependencies.mfa()), "");

        offer(new GetObjectRetention(objects, buckets), "");
        offer(new PutObjectRetention(overrides, buckets, dependencies.access()), "");
        offer(new GetObjectLegalHold(objects, buckets), "");
        offer(new PutObjectLegalHold(overrides, buckets, dependencies.access()), "");

        offer(new DeleteObjectTagging(objects, buckets), "");
        offer(new GetObjectTagging(objects, buckets), "");
        offer(new PutObjectTagging(overrides, buckets, dependencies.access()), "");
        offer(new ListObjectAnnotations(objects, buckets), "the list is always empty, and needs only `s3:GetObject`");

        offer(
                new CreateMultipartUpload(objects, buckets, described, expiry),
                WRITE_LIMITS
                        + "; an object whose upload names no algorithm gets CRC64NVME, unless a part is copied from an object without it, or under a KMS key or SSE-C");
        offer(new UploadPart(objects, buckets, encryption), "");
        offer(new UploadPartCopy(objects, buckets, sources, encryption), "");
        offer(new CompleteMultipartUpload(objects, buckets, described, expiry), "");
        offer(new AbortMultipartUpload(objects, buckets), "");
        offer(new ListParts(metadata, objects, buckets, expiry), "");
        offer(new ListMultipartUploads(metadata, buckets, objects.list()), "");

        SealRenewals seals = (key, context) -> encryption.renewer(key, context);
        offer(
                new RenameObject(objects, buckets, dependencies.access(), seals),
                "in every bucket; the source is `key` or `/bucket/key`; not atomic [between partitions](../concepts/guarantees.md#renames-between-partitions)");
        extend(
                new AppendObject(objects, buckets, described, expiry),
                "Kontenum, Wasabi: appends the body to the object, or creates it; a repeated request appends again, unless"
                        + " `x-amz-write-offset-bytes`, Ceph's parameter `position` or `If-Match` fixes the position; see [dialects](dialects.md#appends)");

        extend(
                new ComposeObject(objects, buckets, described, dependencies.access(), expiry, seals),
                "Kontenum, Wasabi: creates an object from up to 1,000 others of the bucket, which the body names in order:"
                        + " `<ComposeRequest><Component><Name>key</Name></Component>…</ComposeRequest>`, each with an optional `<ETag>` or `<VersionId>`;"
                        + " all must have the same encryption, which cannot be SSE-C");
        extend(
                new ForceDeleteBucket(buckets, dependencies.buckets(), dependencies.acts(), dependencies.access()),
                "Kontenum, Wasabi: deletes a bucket with its contents, except for locked versions; returns 204 when it is gone, or 202 while the"
                        + " deletion continues in the background, during which even its locked versions cannot be read; needs `s3:ForceDeleteBucket` as well, and no policy may deny deleting an object or a version");

        extend(
                new ListenBucketNotification(buckets, dependencies.watches()),
                "MinIO: streams the events of a bucket to [`mc watch`](../use/events.md#watch-a-bucket)");
        extend(
                new PostReplica(buckets, dependencies.receiver()),
                "Coffer: takes a version that [another Coffer replicates](../use/replication.md)");
        extend(
                new DescribeReplicas(buckets, dependencies.receiver()),
                "Coffer: describes a destination bucket to another Coffer");
        extend(
                new SearchObjects(buckets, dependencies.searches(), dependencies.access()),
                "Coffer: [finds objects](../use/search.md) by tags, metadata, size, date and name");
        minio = new MinioReplicas(objects, buckets, described, dependencies.access());
        for (Operation tags : new ResourceTags(
                        buckets, dependencies.documents(), dependencies.buckets(), dependencies.access())
                .operations()) {
            extend(tags, "Amazon's [S3 Control](dialects.md#other-apis), for the tags of buckets");
        }

        InventoryOperations.all(buckets, dependencies.inventories())
                .forEach(row -> offer(row.operation(), row.limits()));
        BucketConfigurations.Dependencies configured = new BucketConfigurations.Dependencies(
                dependencies.documents(),
                dependencies.buckets(),
                dependencies.objects().locks(),
                lists,
                encryption,
                dependencies.classes(),
                dependencies.acts(),
                dependencies.random());
        BucketConfigurations.all(buckets, configured).forEach(row -> offer(row.operation(), row.limits()));
        FeatureConfigurations.all(
                        buckets,
                        dependencies.logs(),
                        dependencies.notifications(),
                        dependencies.replications(),
                        dependencies.acts())
                .forEach(row -> offer(row.operation(), row.limits()));
    }

    private void offerAccess(Dependencies dependencies, Buckets buckets, KnownAccounts accounts, AccessLists lists) {
        BucketService changes = dependencies.buckets();
        offer(new DeleteBucketPolicy(buckets, changes), "");
        offer(new GetBucketPolicy(buckets, dependencies.documents()), "");
        offer(new GetBucketPolicyStatus(buckets, dependencies.documents()), "");
        NamedPrincipals principals = new NamedPrincipals(dependencies.metadata(), changes, dependencies.documents());
        offer(new PutBucketPolicy(buckets, changes, accounts, principals, dependencies.blocks()), "");
        offer(new GetBucketAcl(buckets, lists), "");
        offer(new PutBucketAcl(buckets, changes, lists), "");
        offer(new GetObjectAcl(dependencies.objects(), buckets, lists), "");
        offer(new PutObjectAcl(dependencies.objects(), buckets, lists), "");
    }

    private void extend(Operation operation, String description) {
        extensions.add(new Extension(operation, description));
    }

    private void offer(Operation operation, String limits) {
        offered.add(new Offered(operation, limits));
    }

    public List<Operation> operations() {
        return Stream.concat(
                        offered.stream().map(Offered::operation).map(minio::around),
                        extensions.stream().map(Extension::operation))
                .toList();
    }

    public List<Extension> extensions() {
        return List.copyOf(extensions);
    }

    public List<Offered> offered() {
        return List.copyOf(offered);
    }
}
