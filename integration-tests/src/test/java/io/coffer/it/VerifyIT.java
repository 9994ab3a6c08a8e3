package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin verify} as its own process, on a bucket with every kind of object. */
@ExtendWith(StoreExtension.class)
class VerifyIT {
    private static final int SIZE = 300_001;

    @Test
    void everyKindOfObjectIsProvenWhole(Store store) throws Exception {
        String bucket = store.newBucket();
        S3Client s3 = store.s3();
        RequestBody body = RequestBody.fromBytes(new byte[SIZE]);
        s3.putObject(put -> put.bucket(bucket).key("inline"), RequestBody.fromString("x"));
        s3.putObject(put -> put.bucket(bucket).key("encrypted").serverSideEncryption("AES256"), body);
        s3.putObject(put -> put.bucket(bucket).key("appended"), body);
        s3.putObject(put -> put.bucket(bucket).key("appended").writeOffsetBytes((long) SIZE), body);
        s3.copyObject(copy -> copy.sourceBucket(bucket)
                .sourceKey("appended")
                .destinationBucket(bucket)
                .destinationKey("copy"));
        for (String key : List.of("open", "assembled")) {
            String upload = s3.createMultipartUpload(
                            create -> create.bucket(bucket).key(key))
                    .uploadId();
            String etag = s3.uploadPart(
                            part -> part.bucket(bucket)
                                    .key(key)
                                    .uploadId(upload)
                                    .partNumber(1),
                            body)
                    .eTag();
            if (key.equals("assembled")) {
                s3.completeMultipartUpload(complete -> complete.bucket(bucket)
                        .key(key)
                        .uploadId(upload)
                        .multipartUpload(
                                all -> all.parts(part -> part.partNumber(1).eTag(etag))));
            }
        }

        JsonNode summary = CofferCommand.admin(
                        store.adminEndpoint().toString(),
                        "verify",
                        bucket,
                        "--access-key",
                        store.accessKey(),
                        "--secret-key",
                        store.secretKey())
                .get("summary");

        assertThat(summary.get("versions").asInt()).isEqualTo(5);
        assertThat(summary.get("parts").asInt()).isOne();
        assertThat(summary.get("whole").asInt()).isEqualTo(6);
        assertThat(summary.get("objectBytes").asLong()).isEqualTo(1 + 7L * SIZE);
        assertThat(summary.get("readBytes").asLong()).isGreaterThan(5L * SIZE);
    }
}
