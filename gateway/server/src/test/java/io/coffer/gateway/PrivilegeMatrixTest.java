package io.coffer.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.gateway.access.auth.PrivilegeMatrix;
import io.coffer.gateway.access.auth.UserPrivilegeMatrix;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Everybody × every setting of a bucket × every operation of the catalogue. The expected results are computed only from
 * the table of operations here.
 */
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
class PrivilegeMatrixTest {
    /**
     * Operation, then for each action that it needs: its name that a policy has to allow, after a slash that on a version if it is
     * another one, and what a grant has to be: where and which, or a dash. {@code own} is a grant on the bucket that counts for one's
     * own objects.
     */
    private static final String TABLE = """
            AbortMultipartUpload                        s3:AbortMultipartUpload -
            AppendObject                                s3:PutObject bucket:WRITE
            CompleteMultipartUpload                     s3:PutObject bucket:WRITE
            ComposeObject                               s3:PutObject bucket:WRITE
            CopyObject                                  s3:PutObject bucket:WRITE
            CreateMultipartUpload                       s3:PutObject bucket:WRITE
            DeleteBucket                                s3:DeleteBucket -
            DeleteBucketAnalyticsConfiguration          s3:PutAnalyticsConfiguration -
            DeleteBucketCors                            s3:PutBucketCORS -
            DeleteBucketEncryption                      s3:PutEncryptionConfiguration -
            DeleteBucketIntelligentTieringConfiguration s3:PutIntelligentTieringConfiguration -
            DeleteBucketInventoryConfiguration          s3:PutInventoryConfiguration -
            DeleteBucketLifecycle                       s3:PutLifecycleConfiguration -
            DeleteBucketMetadataConfiguration           s3:DeleteBucketMetadataTableConfiguration -
            DeleteBucketMetadataTableConfiguration      s3:DeleteBucketMetadataTableConfiguration -
            DeleteBucketMetricsConfiguration            s3:PutMetricsConfiguration -
            DeleteBucketOwnershipControls               s3:PutBucketOwnershipControls -
            DeleteBucketPolicy                          s3:DeleteBucketPolicy -
            DeleteBucketReplication                     s3:PutReplicationConfiguration -
            DeleteBucketTagging                         s3:PutBucketTagging -
            DeleteBucketWebsite                         s3:DeleteBucketWebsite -
            DeleteObject                                s3:DeleteObject/s3:DeleteObjectVersion own:WRITE
            DeleteObjectTagging                         s3:DeleteObjectTagging/s3:DeleteObjectVersionTagging -
            DeletePublicAccessBlock                     s3:PutBucketPublicAccessBlock -
            ListenBucketNotification                    s3:ListBucket bucket:READ s3:ListenBucketNotification -
            ForceDeleteBucket                           s3:DeleteBucket - s3:ForceDeleteBucket -
            GetBucketAbac                               s3:GetBucketAbac -
            DescribeReplicas                            s3:GetBucketVersioning -
            GetBucketAccelerateConfiguration            s3:GetAccelerateConfiguration -
            GetBucketAcl                                s3:GetBucketAcl bucket:READ_ACP
            GetBucketAnalyticsConfiguration             s3:GetAnalyticsConfiguration -
            GetBucketCors                               s3:GetBucketCORS -
            GetBucketEncryption                         s3:GetEncryptionConfiguration -
            GetBucketIntelligentTieringConfiguration    s3:GetIntelligentTieringConfiguration -
            GetBucketInventoryConfiguration             s3:GetInventoryConfiguration -
            GetBucketLifecycleConfiguration             s3:GetLifecycleConfiguration -
            GetBucketLocation                           s3:GetBucketLocation -
            GetBucketLogging                            s3:GetBucketLogging -
            GetBucketMetadataConfiguration              s3:GetBucketMetadataTableConfiguration -
            GetBucketMetadataTableConfiguration         s3:GetBucketMetadataTableConfiguration -
            GetBucketMetricsConfiguration               s3:GetMetricsConfiguration -
            GetBucketNotificationConfiguration          s3:GetBucketNotification -
            GetBucketOwnershipControls                  s3:GetBucketOwnershipControls -
            GetBucketPolicy                             s3:GetBucketPolicy -
            GetBucketPolicyStatus                       s3:GetBucketPolicyStatus -
            GetBucketReplication                        s3:GetReplicationConfiguration -
            GetBucketRequestPayment                     s3:GetBucketRequestPayment -
            GetBucketDefaultStorageClass                s3:GetBucketDefaultStorageClass -
            PutBucketDefaultStorageClass                s3:PutBucketDefaultStorageClass -
            GetBucketTagging                            s3:GetBucketTagging -
            GetBucketVersioning                         s3:GetBucketVersioning -
            GetBucketWebsite                            s3:GetBucketWebsite -
            GetObject                                   s3:GetObject/s3:GetObjectVersion object:READ
            GetObjectAcl                                s3:GetObjectAcl/s3:GetObjectVersionAcl object:READ_ACP
            GetObjectAttributes                         s3:GetObject/s3:GetObjectVersion object:READ s3:GetObjectAttributes/s3:GetObjectVersionAttributes -
            GetObjectLegalHold                          s3:GetObjectLegalHold -
            GetObjectLockConfiguration                  s3:GetBucketObjectLockConfiguration -
            GetObjectRetention                          s3:GetObjectRetention -
            GetObjectTagging                            s3:GetObjectTagging/s3:GetObjectVersionTagging -
            GetPublicAccessBlock                        s3:GetBucketPublicAccessBlock -
            HeadBucket                                  s3:ListBucket bucket:READ
            HeadObject                                  s3:GetObject/s3:GetObjectVersion object:READ
            ListBucketAnalyticsConfigurations           s3:GetAnalyticsConfiguration -
            ListBucketIntelligentTieringConfigurations  s3:GetIntelligentTieringConfiguration -
            ListBucketInventoryConfigurations           s3:GetInventoryConfiguration -
            ListBucketMetricsConfigurations             s3:GetMetricsConfiguration -
            ListMultipartUploads                        s3:ListBucketMultipartUploads bucket:READ
            ListObjectAnnotations                       s3:GetObject/s3:GetObjectVersion object:READ
            ListObjectVersions                          s3:ListBucketVersions bucket:READ
            ListObjects                                 s3:ListBucket bucket:READ
            ListObjectsV2                               s3:ListBucket bucket:READ
            SearchObjects                               s3:ListBucket bucket:READ
            ListParts                                   s3:ListMultipartUploadParts -
            ListTagsForResource                         s3:ListTagsForResource -
            PostObject                                  s3:PutObject bucket:WRITE
            PostReplica                                 s3:ReplicateObject -
            PutBucketAccelerateConfiguration            s3:PutAccelerateConfiguration -
            PutBucketAcl                                s3:PutBucketAcl bucket:WRITE_ACP
            PutBucketCors                               s3:PutBucketCORS -
            PutBucketEncryption                         s3:PutEncryptionConfiguration -
            PutBucketLifecycleConfiguration             s3:PutLifecycleConfiguration -
            PutBucketLogging                            s3:PutBucketLogging -
            PutBucketInventoryConfiguration             s3:PutInventoryConfiguration -
            PutBucketNotificationConfiguration          s3:PutBucketNotification -
            PutBucketOwnershipControls                  s3:PutBucketOwnershipControls -
            PutBucketPolicy                             s3:PutBucketPolicy -
            PutBucketReplication                        s3:PutReplicationConfiguration -
            PutBucketRequestPayment                     s3:PutBucketRequestPayment -
            PutBucketTagging                            s3:PutBucketTagging -
            PutBucketVersioning                         s3:PutBucketVersioning -
            PutBucketWebsite                            s3:PutBucketWebsite -
            PutObject                                   s3:PutObject bucket:WRITE
            PutObjectAcl                                s3:PutObjectAcl/s3:PutObjectVersionAcl object:WRITE_ACP
            PutObjectLegalHold                          s3:PutObjectLegalHold -
            PutObjectLockConfiguration                  s3:PutBucketObjectLockConfiguration -
            PutObjectRetention                          s3:PutObjectRetention -
            PutObjectTagging                            s3:PutObjectTagging/s3:PutObjectVersionTagging -
            PutPublicAccessBlock                        s3:PutBucketPublicAccessBlock -
            RenameObject                                s3:PutObject bucket:WRITE
            RestoreObject                               s3:RestoreObject -
            TagResource                                 s3:TagResource -
            UntagResource                               s3:UntagResource -
            UploadPart                                  s3:PutObject bucket:WRITE
            UploadPartCopy                              s3:PutObject bucket:WRITE
            """;

    private static final OperationCatalog CATALOG = CatalogFixture.CATALOG;

    private static Map<String, List<PrivilegeMatrix.Need>> needs() {
        Map<String, List<PrivilegeMatrix.Need>> needs = new HashMap<>();
        TABLE.lines().forEach(line -> {
            String[] words = line.split(" +", -1);
            List<PrivilegeMatrix.Need> all = new ArrayList<>();
            for (int i = 1; i < words.length; i += 2) {
                all.add(PrivilegeMatrix.Need.parse(words[i], words[i + 1]));
            }
            needs.put(words[0], all);
        });
        // Each key is asked about as in DeleteObject.
        needs.put("DeleteObjects", needs.get("DeleteObject"));
        return needs;
    }

    /** All operations but those that need no bucket. */
    private static List<OperationSpec> onBuckets() {
        List<OperationSpec> specs = CATALOG.operations().stream()
                .map(Operation::spec)
                .filter(spec -> spec.route().kind() != Route.Kind.SERVICE
                        && !spec.name().equals("CreateBucket"))
                .toList();
        assertThat(needs().keySet())
                .as("the table of this test")
                .containsAll(specs.stream().map(OperationSpec::name).toList());
        return specs;
    }

    @Test
    void everybodyMayDoWhatIsGrantedAndNothingElse() throws RequestException {
        Map<String, List<PrivilegeMatrix.Need>> needs = needs();
        int cells = 0;
        for (OperationSpec spec : onBuckets()) {
            cells += new PrivilegeMatrix(spec, needs.get(spec.name())).check();
        }
        assertThat(cells).isGreaterThan(10_000_000);
    }

    @Test
    void usersAndSessionsMayDoWhatTheirPoliciesAndTheBucketAllowTogether() throws RequestException {
        Map<String, List<PrivilegeMatrix.Need>> needs = needs();
        int cells = 0;
        for (OperationSpec spec : onBuckets()) {
            cells += new UserPrivilegeMatrix(spec, needs.get(spec.name())).check();
        }
        assertThat(cells).isGreaterThan(300_000);
    }

    @Test
    void onlySignedRequestsWhosePoliciesAllowItListAndCreateBuckets() throws RequestException {
        for (String name : List.of("ListBuckets", "CreateBucket")) {
            OperationSpec spec = CATALOG.offered().stream()
                    .filter(offered -> offered.name().equals(name))
                    .findFirst()
                    .orElseThrow()
                    .operation()
                    .spec();
            PrivilegeMatrix.checkService(spec);
            String action = name.equals("ListBuckets") ? "s3:ListAllMyBuckets" : "s3:CreateBucket";
            new UserPrivilegeMatrix(spec, List.of(PrivilegeMatrix.Need.parse(action, "-"))).checkWithoutBucket();
        }
    }
}
