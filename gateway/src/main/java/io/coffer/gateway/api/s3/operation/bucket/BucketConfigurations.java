package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.NewObjectClasses;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.feature.accesslog.LogConfigurations;
import io.coffer.gateway.feature.event.Notifications;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.object.BucketService;
import io.coffer.gateway.store.object.LockBounds;
import io.coffer.gateway.store.tier.ClassCatalog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The table of bucket configurations other than the policy, the ACL and versioning. A configuration needs only a row here and a {@link
 * ConfigurationCodec}. {@link UnsetConfigurations} has those that cannot be set yet.
 */
public final class BucketConfigurations {
    /** Amazon's bound of a whole CORS configuration. */
    private static final int MAX_CORS_BYTES = 64 << 10;

    /** 1,000 rules with ids, prefixes and tags of ordinary length take less than a tenth of it. */
    private static final int MAX_LIFECYCLE_BYTES = 4 << 20;

    /** Amazon's bound of a whole website configuration. */
    private static final int MAX_WEBSITE_BYTES = 128 << 10;

    /** 100 rules with long filters. */
    private static final int MAX_NOTIFICATION_BYTES = 128 << 10;

    private static final int OK = 200;
    private static final int NO_CONTENT = 204;

    private final Buckets buckets;
    private final List<Row> rows = new ArrayList<>();

    /**
     * The services that store the configurations.
     *
     * @param random a source for the calling thread
     */
    public record Parts(
            BucketDocuments documents,
            BucketService changes,
            LockBounds locks,
            AccessLists lists,
            ObjectEncryption encryption,
            ClassCatalog classes,
            LogConfigurations logs,
            Notifications notifications,
            Replications replications,
            S3Acts acts,
            Supplier<RandomGenerator> random) {}

    /**
     * An operation.
     *
     * @param limits the parts of the operation that are not offered; empty if all are
     */
    public record Row(Operation operation, String limits) {}

    private BucketConfigurations(Buckets buckets) {
        this.buckets = buckets;
    }

    /** The operations of all configurations. */
    public static List<Row> all(Buckets buckets, Parts parts) {
        BucketConfigurations table = new BucketConfigurations(buckets);
        table.fill(parts, parts.documents(), parts.changes());
        table.rows.addAll(UnsetConfigurations.all(buckets));
        return List.copyOf(table.rows);
    }

    private void fill(Parts parts, BucketDocuments documents, BucketService changes) {
        entry("accelerate", new AccelerationCodec(changes))
                .get("GetBucketAccelerateConfiguration", "s3:GetAccelerateConfiguration", null)
                .put(
                        "PutBucketAccelerateConfiguration",
                        "s3:PutAccelerateConfiguration",
                        Documents::readRequired,
                        S3Limits.MAX_SETTING_BYTES)
                .but("can be suspended, not enabled: there are no edge locations");
        removable("cors", new CorsCodec(documents, changes), "DeleteBucketCors", "s3:PutBucketCORS")
                .get("GetBucketCors", "s3:GetBucketCORS", RequestError.NO_SUCH_CORS_CONFIGURATION)
                .put("PutBucketCors", "s3:PutBucketCORS", Documents::readPromised, MAX_CORS_BYTES);
        entry("default-storage-class", new DefaultClassCodec(new NewObjectClasses(parts.classes(), documents), changes))
                .get("GetBucketDefaultStorageClass", "s3:GetBucketDefaultStorageClass", null)
                .put(
                        "PutBucketDefaultStorageClass",
                        "s3:PutBucketDefaultStorageClass",
                        Documents::readRequired,
                        S3Limits.MAX_SETTING_BYTES);
        removable(
                        "encryption",
                        new BucketEncryptionCodec(parts.encryption(), changes),
                        "DeleteBucketEncryption",
                        "s3:PutEncryptionConfiguration")
                .get(
                        "GetBucketEncryption",
                        "s3:GetEncryptionConfiguration",
                        RequestError.SERVER_SIDE_ENCRYPTION_CONFIGURATION_NOT_FOUND)
                .but("the default is AES256, as at Amazon, only if the cluster has a root key")
                .put(
                        "PutBucketEncryption",
                        "s3:PutEncryptionConfiguration",
                        Documents::readRequired,
                        S3Limits.MAX_SETTING_BYTES)
                .but("no dual-layer encryption (aws:kms:dsse)");
        removable(
                        "lifecycle",
                        new LifecycleRulesCodec(documents, changes, parts.classes(), parts.random()),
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
        entry("logging", new LoggingCodec(parts.logs()))
                .get("GetBucketLogging", "s3:GetBucketLogging", null)
                .put("PutBucketLogging", "s3:PutBucketLogging", Documents::readRequired, S3Limits.MAX_LIST_BYTES);
        entry("notification", new NotificationCodec(parts.notifications()))
                .get("GetBucketNotificationConfiguration", "s3:GetBucketNotification", null)
                .put(
                        "PutBucketNotificationConfiguration",
                        "s3:PutBucketNotification",
                        Documents::readRequired,
                        MAX_NOTIFICATION_BYTES)
                .but("ARNs name [event targets](../use/events.md), rules may overlap, and there is no EventBridge");
        entry("object-lock", new ObjectLockCodec(changes, parts.locks(), parts.acts()))
                .get(
                        "GetObjectLockConfiguration",
                        "s3:GetBucketObjectLockConfiguration",
                        RequestError.OBJECT_LOCK_CONFIGURATION_NOT_FOUND)
                .put(
                        "PutObjectLockConfiguration",
                        "s3:PutBucketObjectLockConfiguration",
                        Documents::readPromised,
                        S3Limits.MAX_SETTING_BYTES);
        removable(
                        "ownershipControls",
                        new OwnershipCodec(parts.lists(), changes),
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
        removable(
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
        removable(
                        "replication",
                        new ReplicationCodec(parts.replications(), parts.acts()),
                        "DeleteBucketReplication",
                        "s3:PutReplicationConfiguration")
                .get(
                        "GetBucketReplication",
                        "s3:GetReplicationConfiguration",
                        RequestError.REPLICATION_CONFIGURATION_NOT_FOUND)
                .put(
                        "PutBucketReplication",
                        "s3:PutReplicationConfiguration",
                        Documents::readRequired,
                        MAX_LIFECYCLE_BYTES)
                .but(
                        "existing objects are [replicated](../use/replication.md) too; the role has no effect; no `Not` in filters, and no multi-Region keys");
        entry("requestPayment", new RequestPaymentCodec())
                .get("GetBucketRequestPayment", "s3:GetBucketRequestPayment", null)
                .put(
                        "PutBucketRequestPayment",
                        "s3:PutBucketRequestPayment",
                        Documents::readRequired,
                        S3Limits.MAX_SETTING_BYTES)
                .but("the payer is the bucket's owner: requests aren't billed");
        removable("tagging", new TaggingCodec(documents, changes), "DeleteBucketTagging", "s3:PutBucketTagging")
                .get("GetBucketTagging", "s3:GetBucketTagging", RequestError.NO_SUCH_TAG_SET)
                .put(
                        "PutBucketTagging",
                        "s3:PutBucketTagging",
                        Documents::readPromised,
                        S3Limits.MAX_LIST_BYTES,
                        NO_CONTENT);
        removable("website", new WebsiteCodec(documents, changes), "DeleteBucketWebsite", "s3:DeleteBucketWebsite")
                .get("GetBucketWebsite", "s3:GetBucketWebsite", RequestError.NO_SUCH_WEBSITE_CONFIGURATION)
                .put("PutBucketWebsite", "s3:PutBucketWebsite", Documents::readRequired, MAX_WEBSITE_BYTES);
    }

    private <T> Entry<T> entry(String subresource, ConfigurationCodec<T> codec) {
        return new Entry<>(subresource, codec);
    }

    /**
     * An entry whose configuration can be taken back.
     *
     * @param deletion the name of the operation that does it
     */
    private <T> Entry<T> removable(String subresource, RemovableCodec<T> codec, String deletion, String action) {
        return entry(subresource, codec).add("DELETE", deletion, action, BodyPolicy.NONE, (bucket, request) -> {
            codec.remove(bucket, request);
            return S3Response.empty(NO_CONTENT, Headers.EMPTY);
        });
    }

    /** How a document is read: whether the client has to promise what is in it. */
    @FunctionalInterface
    private interface Reading {
        ByteBuffer of(Request request) throws RequestException, IOException;
    }

    /** Adds the operations of one configuration. */
    private final class Entry<T> {
        private final String subresource;
        private final ConfigurationCodec<T> codec;

        private Entry(String subresource, ConfigurationCodec<T> codec) {
            this.subresource = subresource;
            this.codec = codec;
        }

        /** @param missing the answer where there is none; null for what every bucket has */
        Entry<T> get(String name, String action, @Nullable RequestError missing) {
            return add("GET", name, action, BodyPolicy.NONE, (bucket, _) -> {
                T found = codec.find(bucket);
                if (found == null) {
                    throw new RequestException(missing == null ? RequestError.NO_SUCH_CONFIGURATION : missing)
                            .with("BucketName", bucket.name());
                }
                return S3Response.xml(OK, codec.headers(found), codec.toXml(found));
            });
        }

        Entry<T> put(String name, String action, Reading document, int maxBytes) {
            return put(name, action, document, maxBytes, OK);
        }

        Entry<T> put(String name, String action, Reading document, int maxBytes, int status) {
            return add("PUT", name, action, BodyPolicy.document(maxBytes), (bucket, request) -> {
                T asked = codec.parse(document.of(request), request);
                codec.put(bucket, asked, request);
                return S3Response.empty(status, codec.headers(asked));
            });
        }

        /** Says what of the last operation isn't offered. */
        Entry<T> but(String limits) {
            rows.add(new Row(rows.removeLast().operation(), limits));
            return this;
        }

        private Entry<T> add(
                String method, String name, String action, BodyPolicy body, ConfigurationOperation.Work work) {
            OperationSpec spec =
                    new OperationSpec(name, Route.of(method, Route.Kind.BUCKET, subresource), Set.of(action), body);
            rows.add(new Row(new ConfigurationOperation(spec, buckets, work), ""));
            return this;
        }
    }
}
