package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.NewObjectClasses;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.api.s3.operation.bucket.ConfigurationTable.Row;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.LockBounds;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.tier.ClassCatalog;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The bucket configurations other than the policy, the ACL, versioning and those of features. A configuration needs only a row here and a {@link
 * ConfigurationCodec}. {@link UnsetConfigurations} has those that cannot be set yet.
 */
public final class BucketConfigurations {
    /** Amazon's bound of a whole CORS configuration. */
    private static final int MAX_CORS_BYTES = 64 << 10;

    /** 1,000 rules with ids, prefixes and tags of ordinary length take less than a tenth of it. */
    private static final int MAX_LIFECYCLE_BYTES = 4 << 20;

    /** Amazon's bound of a whole website configuration. */
    private static final int MAX_WEBSITE_BYTES = 128 << 10;

    private static final int NO_CONTENT = 204;

    /**
     * The services that store the configurations.
     *
     * @param random a source for the calling thread
     */
    public record Dependencies(
            BucketDocuments documents,
            BucketService changes,
            LockBounds locks,
            AccessLists lists,
            ObjectEncryption encryption,
            ClassCatalog classes,
            S3Acts acts,
            Supplier<RandomGenerator> random) {}

    private BucketConfigurations() {}

    /** The operations of all these configurations. */
    public static List<Row> all(Buckets buckets, Dependencies dependencies) {
        ConfigurationTable table = new ConfigurationTable(buckets);
        fill(table, dependencies, dependencies.documents(), dependencies.changes());
        return Stream.concat(table.rows().stream(), UnsetConfigurations.all(buckets).stream())
                .toList();
    }

    private static void fill(
            ConfigurationTable table, Dependencies dependencies, BucketDocuments documents, BucketService changes) {
        table.entry("accelerate", new AccelerationCodec(changes))
                .get("GetBucketAccelerateConfiguration", "s3:GetAccelerateConfiguration", null)
                .put(
                        "PutBucketAccelerateConfiguration",
                        "s3:PutAccelerateConfiguration",
                        Documents::readRequired,
                        S3Limits.MAX_SETTING_BYTES)
                .but("can be suspended, not enabled: there are no edge locations");
        table.removable("cors", new CorsCodec(documents, changes), "DeleteBucketCors", "s3:PutBucketCORS")
                .get("GetBucketCors", "s3:GetBucketCORS", RequestError.NO_SUCH_CORS_CONFIGURATION)
                .put("PutBucketCors", "s3:PutBucketCORS", Documents::readPromised, MAX_CORS_BYTES);
        table.entry(
                        "default-storage-class",
                        new DefaultClassCodec(new NewObjectClasses(dependencies.classes(), documents), changes))
                .get("GetBucketDefaultStorageClass", "s3:GetBucketDefaultStorageClass", null)
                .put(
                        "PutBucketDefaultStorageClass",
                        "s3:PutBucketDefaultStorageClass",
                        Documents::readRequired,
                        S3Limits.MAX_SETTING_BYTES);
        table.removable(
                        "encryption",
                        new BucketEncryptionCodec(dependencies.encryption(), changes),
                        "DeleteBucketEncryption",
                        "s3:PutEncryptionConfiguration")
                .get(
                        "GetBucketEncryption",
                        "s3:GetEncryptionConfiguration",
                        RequestError.SERVER_SIDE_ENCRYPTION_CONFIGURATION_NOT_FOUND)
                .put(
                        "PutBucketEncryption",
                        "s3:PutEncryptionConfiguration",
                        Documents::readRequired,
                        S3Limits.MAX_SETTING_BYTES)
                .but("no dual-layer encryption (aws:kms:dsse)");
        table.removable(
                        "lifecycle",
                        new LifecycleRulesCodec(documents, changes, dependencies.classes(), dependencies.random()),
                        "DeleteBucketLifecycle",
                        "s3:PutLifecycleConfiguration")
                .get(
                        "GetBucketLifecycleConfiguration",
                        "s3:GetLifecycleConfiguration",
                        RequestError.NO_SUCH_LIFECYCLE_CONFIGURATION)
                .put(
                        "PutBucketLifecycleConfiguration",
                        "s3:PutLifecycleConfiguration",
                        Documents::readPromised,
                        MAX_LIFECYCLE_BYTES)
                .but("transitions need [storage classes](../use/tiering.md) that the operator has defined");
        table.entry("object-lock", new ObjectLockCodec(changes, dependencies.locks(), dependencies.acts()))
                .get(
                        "GetObjectLockConfiguration",
                        "s3:GetBucketObjectLockConfiguration",
                        RequestError.OBJECT_LOCK_CONFIGURATION_NOT_FOUND)
                .put(
                        "PutObjectLockConfiguration",
                        "s3:PutBucketObjectLockConfiguration",
                        Documents::readPromised,
                        S3Limits.MAX_SETTING_BYTES);
        table.removable(
                        "ownershipControls",
                        new OwnershipCodec(dependencies.lists(), changes),
                        "DeleteBucketOwnershipControls",
                        "s3:PutBucketOwnershipControls")
                .get(
                        "GetBucketOwnershipControls",
                        "s3:GetBucketOwnershipControls",
                        RequestError.OWNERSHIP_CONTROLS_NOT_FOUND)
                .put(
                        "PutBucketOwnershipControls",
                        "s3:PutBucketOwnershipControls",
                        Documents::readRequired,
                        S3Limits.MAX_SETTING_BYTES);
        table.removable(
                        "publicAccessBlock",
                        new PublicAccessCodec(changes),
                        "DeletePublicAccessBlock",
                        "s3:PutBucketPublicAccessBlock")
                .get("GetPublicAccessBlock", "s3:GetBucketPublicAccessBlock", RequestError.NO_SUCH_PUBLIC_ACCESS_BLOCK)
                .put(
                        "PutPublicAccessBlock",
                        "s3:PutBucketPublicAccessBlock",
                        Documents::readRequired,
                        S3Limits.MAX_SETTING_BYTES);
        table.entry("requestPayment", new RequestPaymentCodec())
                .get("GetBucketRequestPayment", "s3:GetBucketRequestPayment", null)
                .put(
                        "PutBucketRequestPayment",
                        "s3:PutBucketRequestPayment",
                        Documents::readRequired,
                        S3Limits.MAX_SETTING_BYTES)
                .but("the payer is the bucket's owner: requests aren't billed");
        table.removable("tagging", new TaggingCodec(documents, changes), "DeleteBucketTagging", "s3:PutBucketTagging")
                .get("GetBucketTagging", "s3:GetBucketTagging", RequestError.NO_SUCH_TAG_SET)
                .put(
                        "PutBucketTagging",
                        "s3:PutBucketTagging",
                        Documents::readPromised,
                        S3Limits.MAX_LIST_BYTES,
                        NO_CONTENT);
        table.removable(
                        "website",
                        new WebsiteCodec(documents, changes),
                        "DeleteBucketWebsite",
                        "s3:DeleteBucketWebsite")
                .get("GetBucketWebsite", "s3:GetBucketWebsite", RequestError.NO_SUCH_WEBSITE_CONFIGURATION)
                .put("PutBucketWebsite", "s3:PutBucketWebsite", Documents::readRequired, MAX_WEBSITE_BYTES);
    }
}
