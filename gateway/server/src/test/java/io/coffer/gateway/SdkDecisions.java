package io.coffer.gateway;

import java.util.List;
import java.util.Map;

/**
 * The decisions about every header, query parameter and element that the AWS SDK can send with an offered operation. {@code SdkModelTest}
 * compares them with the SDK and with a gateway. {@link OperationCatalog} and {@link UnofferedOperation} have the decisions about operations.
 */
public final class SdkDecisions {
    /**
     * The headers and parameters that a gateway obeys or refuses. The test sends each with the value {@code nonsense}, and expects another result
     * than without it. A value behind {@code =} is sent instead.
     */
    public static final String OFFERED = """
            bucket-region continuation-token delimiter encoding-type fetch-owner=true id key-marker marker max-buckets max-keys max-parts
            max-uploads part-number-marker partNumber prefix start-after upload-id-marker uploadId version-id-marker versionId
            response-cache-control response-content-disposition response-content-encoding response-content-language response-content-type
            response-expires

            Cache-Control Content-Disposition Content-Encoding Content-Language Content-Length Content-Type Expires Range=bytes=0-0
            x-amz-meta- x-amz-storage-class x-amz-tagging x-amz-website-redirect-location x-amz-write-offset-bytes

            If-Match If-Modified-Since=$NOW If-None-Match=* If-Unmodified-Since=$PAST x-amz-expected-bucket-owner
            x-amz-if-match-initiated-time x-amz-if-match-last-modified-time x-amz-if-match-size

            Content-MD5 x-amz-checksum-algorithm x-amz-checksum-mode=ENABLED x-amz-checksum-type x-amz-mp-object-size
            x-amz-checksum-crc32 x-amz-checksum-crc32c x-amz-checksum-crc64nvme x-amz-checksum-md5 x-amz-checksum-sha1 x-amz-checksum-sha256
            x-amz-checksum-sha512 x-amz-checksum-xxhash128 x-amz-checksum-xxhash3 x-amz-checksum-xxhash64 x-amz-sdk-checksum-algorithm

            x-amz-acl x-amz-grant-full-control x-amz-grant-read x-amz-grant-read-acp x-amz-grant-write x-amz-grant-write-acp
            x-amz-object-ownership

            x-amz-bucket-object-lock-enabled x-amz-bypass-governance-retention=true x-amz-object-lock-legal-hold x-amz-object-lock-mode
            x-amz-object-lock-retain-until-date x-amz-object-lock-event-hold x-amz-object-lock-event-hold-duration-days
            x-amz-object-lock-event-hold-duration-years

            x-amz-server-side-encryption x-amz-server-side-encryption-aws-kms-key-id x-amz-server-side-encryption-bucket-key-enabled
            x-amz-server-side-encryption-context x-amz-server-side-encryption-customer-algorithm x-amz-server-side-encryption-customer-key
            x-amz-server-side-encryption-customer-key-MD5

            x-amz-copy-source x-amz-copy-source-if-match x-amz-copy-source-if-modified-since=$NOW x-amz-copy-source-if-none-match=*
            x-amz-copy-source-if-unmodified-since=$PAST x-amz-copy-source-range x-amz-copy-source-server-side-encryption-customer-algorithm
            x-amz-copy-source-server-side-encryption-customer-key x-amz-copy-source-server-side-encryption-customer-key-MD5
            x-amz-metadata-directive x-amz-source-expected-bucket-owner x-amz-tagging-directive

            x-amz-client-token=$LONG x-amz-rename-source x-amz-rename-source-if-match x-amz-rename-source-if-modified-since=$NOW
            x-amz-rename-source-if-none-match=* x-amz-rename-source-if-unmodified-since=$PAST

            x-amz-bucket-namespace x-amz-max-parts x-amz-object-attributes x-amz-optional-object-attributes x-amz-part-number-marker
            x-amz-skip-destination-validation x-amz-transition-default-minimum-object-size
            """;

    private static final String NO_KEY = "parts are listed without their key";

    /** The headers and parameters that a gateway may ignore, because they cannot change a result. The compatibility page lists them. */
    public static final List<Ignored> IGNORED = List.of(
            new Ignored("x-amz-bucket-object-lock-token", "Object Lock can be enabled without a token"),
            new Ignored(
                    "x-amz-confirm-remove-self-bucket-access",
                    "the root of the owning account can always change the policy"),
            new Ignored("x-amz-mfa", "it counts only for a bucket that has or gets MFA delete"),
            new Ignored("x-amz-object-annotation-directive", "no object has annotations"),
            new Ignored("annotation-prefix", "no object has annotations"),
            new Ignored("max-annotation-results", "no object has annotations"),
            new Ignored("x-amz-request-payer", "the bucket's owner always pays"),
            new Ignored("x-amz-server-side-encryption-customer-algorithm", NO_KEY, List.of("ListParts")),
            new Ignored("x-amz-server-side-encryption-customer-key", NO_KEY, List.of("ListParts")),
            new Ignored("x-amz-server-side-encryption-customer-key-MD5", NO_KEY, List.of("ListParts")),
            new Ignored(
                    "continuation-token",
                    "the list has one page",
                    List.of(
                            "ListBucketAnalyticsConfigurations",
                            "ListBucketIntelligentTieringConfigurations",
                            "ListBucketInventoryConfigurations",
                            "ListBucketMetricsConfigurations",
                            "ListObjectAnnotations")));

    /** @param operations empty for all */
    public record Ignored(String name, String reason, List<String> operations) {
        Ignored(String name, String reason) {
            this(name, reason, List.of());
        }

        public boolean covers(String operation, String option) {
            return name.equals(option) && (operations.isEmpty() || operations.contains(operation));
        }
    }

    private static final String GRANTS = """
            Grant(Grantee:CanonicalUser(ID=$OWNER ~DisplayName=a) Permission=READ)
            Grant(Grantee:Group(URI=http://acs.amazonaws.com/groups/s3/LogDelivery) Permission=READ)
            """;

    private static final String BY_EMAIL =
            "Grant(Grantee:AmazonCustomerByEmail(EmailAddress=a@example.com) Permission=READ)";

    private static final String ACL = """
            AccessControlPolicy(Owner(ID=$OWNER ~DisplayName=a) AccessControlList(%s))
            AccessControlPolicy(Owner(ID=$OWNER) AccessControlList(%s))
            """.formatted(GRANTS, BY_EMAIL);

    private static final String EVENTS = "Event=s3:ObjectCreated:* Filter(S3Key(FilterRule(Name=prefix Value=a)))";

    private static final String REPLICATED =
            "Status=Enabled Priority=1 DeleteMarkerReplication(Status=Disabled) Destination(Bucket=arn:aws:s3:::other)";

    /**
     * Documents that together have every element, in the notation of {@code SampleElement}. The first one of an operation is sent with its
     * headers and parameters.
     */
    public static final Map<String, String> DOCUMENTS = Map.ofEntries(
            Map.entry("CompleteMultipartUpload", """
                    CompleteMultipartUpload(Part(PartNumber=1 ETag=$ETAG))
                    CompleteMultipartUpload(Part(PartNumber=1 ETag=$ETAG ChecksumCRC32=a ChecksumCRC32C=a ChecksumCRC64NVME=a ChecksumMD5=a
                        ChecksumSHA1=a ChecksumSHA256=a ChecksumSHA512=a ChecksumXXHASH3=a ChecksumXXHASH64=a ChecksumXXHASH128=a))
                    """),
            Map.entry("CreateBucket", """
                    CreateBucketConfiguration(Tags(Tag(Key=a Value=b)))
                    CreateBucketConfiguration(LocationConstraint=eu-west-1)
                    CreateBucketConfiguration(!Location(Type=AvailabilityZone))
                    CreateBucketConfiguration(!Bucket(Type=Directory))
                    """),
            Map.entry("DeleteObjects", """
                    Delete(Quiet=false Object(Key=key VersionId=null ETag=a LastModifiedTime=$PAST Size=1))
                    """),
            Map.entry("PutBucketAccelerateConfiguration", "AccelerateConfiguration(Status=Suspended)"),
            Map.entry("PutBucketAcl", ACL),
            Map.entry("PutBucketCors", """
                    CORSConfiguration(CORSRule(ID=a AllowedHeader=a AllowedMethod=GET AllowedOrigin=* ExposeHeader=a MaxAgeSeconds=1))
                    """),
            Map.entry("PutBucketEncryption", """
                    ServerSideEncryptionConfiguration(Rule(ApplyServerSideEncryptionByDefault(SSEAlgorithm=aws:kms KMSMasterKeyID=a)
                        BucketKeyEnabled=true BlockedEncryptionTypes(EncryptionType=SSE-C)))
                    """),
            Map.entry("PutBucketInventoryConfiguration", """
                    InventoryConfiguration(Id=one IsEnabled=true Filter(Prefix=a) IncludedObjectVersions=All Schedule(Frequency=Daily)
                        OptionalFields(Field=Size)
                        Destination(S3BucketDestination(AccountId=$ACCOUNT Bucket=arn:aws:s3:::$BUCKET Format=CSV Prefix=a Encryption(~SSE-S3))))
                    InventoryConfiguration(Id=one IsEnabled=true IncludedObjectVersions=All Schedule(Frequency=Daily)
                        Destination(S3BucketDestination(Bucket=arn:aws:s3:::$BUCKET Format=CSV Encryption(SSE-KMS(KeyId=a)))))
                    """),
            Map.entry("PutBucketLifecycleConfiguration", """
                    LifecycleConfiguration(Rule(ID=a Prefix=a Status=Enabled Expiration(Days=9) AbortIncompleteMultipartUpload(DaysAfterInitiation=1)))
                    LifecycleConfiguration(
                        Rule(Status=Enabled Filter(Prefix=a) Expiration(ExpiredObjectDeleteMarker=true)
                            NoncurrentVersionExpiration(NoncurrentDays=9 NewerNoncurrentVersions=1))
                        Rule(Status=Enabled Filter(Tag(Key=a Value=b)) Expiration(Date=2030-01-01T00:00:00Z))
                        Rule(Status=Enabled Filter(ObjectSizeGreaterThan=1) Transition(Days=1 StorageClass=GLACIER))
                        Rule(Status=Enabled Filter(ObjectSizeLessThan=9) Transition(Date=2030-01-01T00:00:00Z StorageClass=GLACIER))
                        Rule(Status=Enabled Filter(And(Prefix=a Tag(Key=a Value=b) ObjectSizeGreaterThan=1 ObjectSizeLessThan=9))
                            NoncurrentVersionTransition(NoncurrentDays=1 NewerNoncurrentVersions=1 StorageClass=GLACIER)))
                    """),
            Map.entry("PutBucketLogging", """
                    BucketLoggingStatus(LoggingEnabled(TargetBucket=$BUCKET TargetPrefix=a TargetObjectKeyFormat(~SimplePrefix)))
                    BucketLoggingStatus(LoggingEnabled(TargetBucket=$BUCKET TargetPrefix=a TargetGrants(%s %s)
                        TargetObjectKeyFormat(PartitionedPrefix(PartitionDateSource=EventTime))))
                    """.formatted(GRANTS, BY_EMAIL)),
            Map.entry("PutBucketNotificationConfiguration", """
                    NotificationConfiguration(
                        TopicConfiguration(Id=a Topic=arn:aws:sns:::a %1$s)
                        QueueConfiguration(Id=b Queue=arn:aws:sqs:::b %1$s)
                        CloudFunctionConfiguration(Id=c CloudFunction=arn:aws:lambda:::function:c %1$s))
                    NotificationConfiguration(!EventBridgeConfiguration)
                    """.formatted(EVENTS)),
            Map.entry("PutBucketOwnershipControls", "OwnershipControls(Rule(ObjectOwnership=ObjectWriter))"),
            Map.entry("PutBucketReplication", """
                    ReplicationConfiguration(Role=a Rule(ID=a Prefix=a Status=Enabled ExistingObjectReplication(Status=Enabled)
                        SourceSelectionCriteria(SseKmsEncryptedObjects(Status=Enabled) ReplicaModifications(Status=Enabled))
                        Destination(Bucket=arn:aws:s3:::other Account=$ACCOUNT StorageClass=STANDARD AccessControlTranslation(Owner=Destination)
                            EncryptionConfiguration(ReplicaKmsKeyID=a UseSourceMultiRegionKey(Status=Disabled))
                            ReplicationTime(Status=Enabled Time(Minutes=15)) Metrics(Status=Enabled EventThreshold(Minutes=15)))))
                    ReplicationConfiguration(Rule(%1$s Filter(Prefix=a)))
                    ReplicationConfiguration(Rule(%1$s Filter(Tag(Key=a Value=b))))
                    ReplicationConfiguration(Rule(%1$s Filter(And(Prefix=a Tag(Key=a Value=b)))))
                    ReplicationConfiguration(Rule(%1$s Filter(!Not(Prefix=a))))
                    ReplicationConfiguration(Rule(%1$s Filter(And(Prefix=a !Not(Prefix=ab)))))
                    ReplicationConfiguration(Rule(Status=Enabled
                        Destination(Bucket=arn:aws:s3:::other EncryptionConfiguration(UseSourceMultiRegionKey(!Status=Enabled)))))
                    """.formatted(REPLICATED)),
            Map.entry("PutBucketDefaultStorageClass", "DefaultStorageClassConfiguration(DefaultStorageClass=STANDARD)"),
            Map.entry("PutBucketRequestPayment", "RequestPaymentConfiguration(Payer=BucketOwner)"),
            Map.entry("PutBucketTagging", "Tagging(TagSet(Tag(Key=a Value=b)))"),
            Map.entry("PutBucketVersioning", "VersioningConfiguration(Status=Enabled MfaDelete=Disabled)"),
            Map.entry("PutBucketWebsite", """
                    WebsiteConfiguration(RedirectAllRequestsTo(HostName=example.com Protocol=https))
                    WebsiteConfiguration(IndexDocument(Suffix=a) ErrorDocument(Key=a) RoutingRules(
                        RoutingRule(Condition(HttpErrorCodeReturnedEquals=404 KeyPrefixEquals=a)
                            Redirect(HostName=example.com HttpRedirectCode=301 Protocol=https ReplaceKeyPrefixWith=b))
                        RoutingRule(Redirect(ReplaceKeyWith=b))))
                    """),
            Map.entry("PutObjectAcl", ACL),
            Map.entry("PutObjectLegalHold", "LegalHold(Status=ON)"),
            Map.entry("PutObjectLockConfiguration", """
                    ObjectLockConfiguration(ObjectLockEnabled=Enabled Rule(DefaultRetention(Mode=GOVERNANCE Days=9 DefaultEventHold(Days=1))))
                    ObjectLockConfiguration(ObjectLockEnabled=Enabled Rule(DefaultRetention(Mode=GOVERNANCE Years=9 DefaultEventHold(Years=1))))
                    """),
            Map.entry("PutObjectRetention", """
                    Retention(Mode=GOVERNANCE RetainUntilDate=2028-01-01T00:00:00Z)
                    Retention(Mode=GOVERNANCE EventHold=ON EventHoldDuration(Days=1))
                    Retention(Mode=GOVERNANCE EventHold=ON EventHoldDuration(Years=1))
                    """),
            Map.entry("PutObjectTagging", "Tagging(TagSet(Tag(Key=a Value=b)))"),
            Map.entry("PutPublicAccessBlock", """
                    PublicAccessBlockConfiguration(BlockPublicAcls=true IgnorePublicAcls=true BlockPublicPolicy=true RestrictPublicBuckets=true)
                    """),
            Map.entry("RestoreObject", """
                    RestoreRequest(Days=1 GlacierJobParameters(Tier=Bulk) ~Description=a)
                    RestoreRequest(Days=1 Tier=Bulk)
                    RestoreRequest(Days=1 !Type=SELECT)
                    RestoreRequest(Days=1 !SelectParameters)
                    RestoreRequest(Days=1 !OutputLocation)
                    """));

    private SdkDecisions() {}
}
