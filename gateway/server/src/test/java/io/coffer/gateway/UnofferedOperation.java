package io.coffer.gateway;

import java.util.ArrayList;
import java.util.List;

/** An operation of S3 that is answered with 501, and the reason that the compatibility page gives. */
public record UnofferedOperation(String name, String reason) {
    public static List<UnofferedOperation> all() {
        List<UnofferedOperation> all = new ArrayList<>();
        refuse(
                all,
                "Coffer lacks this feature",
                "GetPart",
                "PutBucketAbac",
                "PutBucketAnalyticsConfiguration",
                "PutBucketIntelligentTieringConfiguration",
                "PutBucketMetricsConfiguration");
        refuse(all, "objects are encrypted as they were written", "UpdateObjectEncryption");
        refuse(
                all,
                "Coffer stores no object annotations",
                "DeleteObjectAnnotation",
                "GetObjectAnnotation",
                "PutObjectAnnotation");
        refuse(
                all,
                "metadata tables belong to Amazon's table buckets",
                "CreateBucketMetadataConfiguration",
                "CreateBucketMetadataTableConfiguration",
                "DeleteBucketMetadataConfiguration",
                "DeleteBucketMetadataTableConfiguration",
                "UpdateBucketMetadataAnnotationTableConfiguration",
                "UpdateBucketMetadataInventoryTableConfiguration",
                "UpdateBucketMetadataJournalTableConfiguration");
        refuse(all, "directory buckets are Amazon's S3 Express One Zone", "CreateSession", "ListDirectoryBuckets");
        refuse(all, "Amazon has closed it to new users", "SelectObjectContent");
        refuse(all, "Amazon has retired it", "GetObjectTorrent");
        refuse(all, "Object Lambda is a service of its own", "WriteGetObjectResponse");
        return List.copyOf(all);
    }

    private static void refuse(List<UnofferedOperation> all, String reason, String... names) {
        for (String name : names) {
            all.add(new UnofferedOperation(name, reason));
        }
    }
}
