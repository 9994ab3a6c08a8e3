package io.coffer.it.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.bucket.LockedBucket;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.StorageClass;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** Links that hold in their query what a write asks for, as the SDK for JavaScript makes them. */
@ExtendWith(StoreExtension.class)
class PresignedLinkIT {
    /** The MD5 of {@code linked}. */
    private static final String MD5 = "1I43vBm5/ixykjww/XpBUg==";

    private final Store store;

    PresignedLinkIT(Store store) {
        this.store = store;
    }

    /** @param md5 a header that must be sent with the link; empty for none */
    private HttpResponse<String> put(String bucket, String key, String md5, Map<String, String> query)
            throws IOException, InterruptedException {
        try (S3Presigner presigner = S3Presigner.builder()
                        .region(Region.US_EAST_1)
                        .endpointOverride(store.endpoint())
                        .credentialsProvider(store.credentials())
                        .serviceConfiguration(S3Configuration.builder()
                                .pathStyleAccessEnabled(true)
                                .build())
                        .build();
                HttpClient http = HttpClient.newHttpClient()) {
            URI link = URI.create(presigner
                    .presignPutObject(presign -> presign.signatureDuration(Duration.ofMinutes(5))
                            .putObjectRequest(object -> object.bucket(bucket)
                                    .key(key)
                                    .contentMD5(md5.isEmpty() ? null : md5)
                                    .overrideConfiguration(request -> query.forEach(request::putRawQueryParameter))))
                    .url()
                    .toString());
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(link).PUT(HttpRequest.BodyPublishers.ofString("linked"));
            if (!md5.isEmpty()) {
                request.header("Content-MD5", md5);
            }
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void whatWasSignedIntoALinkIsStored() throws Exception {
        String bucket = store.newBucket();
        HttpResponse<String> put = put(
                bucket,
                "k",
                "",
                Map.of("x-amz-meta-owner", "ann", "x-amz-tagging", "a=b", "x-amz-storage-class", "STANDARD_IA"));
        assertThat(put.statusCode()).as(put.body()).isEqualTo(200);
        HeadObjectResponse head =
                store.s3().headObject(object -> object.bucket(bucket).key("k"));
        assertThat(head.metadata()).containsEntry("owner", "ann");
        assertThat(head.storageClass()).isEqualTo(StorageClass.STANDARD_IA);
        assertThat(store.s3()
                        .getObjectTagging(object -> object.bucket(bucket).key("k"))
                        .tagSet())
                .hasSize(1);
    }

    @Test
    void aLinkThatMustNotOverwriteDoesNot() throws Exception {
        String bucket = store.newBucket();
        store.s3().putObject(object -> object.bucket(bucket).key("k"), RequestBody.fromString("old"));
        assertThat(put(bucket, "k", "", Map.of("If-None-Match", "*")).statusCode())
                .isEqualTo(412);
        assertThat(store.s3()
                        .getObjectAsBytes(object -> object.bucket(bucket).key("k"))
                        .asUtf8String())
                .isEqualTo("old");
        assertThat(put(bucket, "new", "", Map.of("If-None-Match", "*")).statusCode())
                .isEqualTo(200);
    }

    @Test
    void anEventHoldIsSet() throws Exception {
        String bucket = new LockedBucket(store).name();
        Map<String, String> hold = Map.of(
                "x-amz-object-lock-mode",
                "GOVERNANCE",
                "x-amz-object-lock-event-hold",
                "ON",
                "x-amz-object-lock-event-hold-duration-years",
                "7");
        assertThat(put(bucket, "k", MD5, hold).statusCode()).isEqualTo(200);
        assertThat(store.s3().headObject(head -> head.bucket(bucket).key("k")).objectLockEventHoldDurationYears())
                .isEqualTo(7);
    }

    @Test
    void aLockThatWasAskedForIsSetOrRefused() throws Exception {
        Map<String, String> hold = Map.of("x-amz-object-lock-legal-hold", "ON");
        String plain = store.newBucket();
        assertThat(put(plain, "k", MD5, hold).statusCode()).isEqualTo(400);

        String locking = new LockedBucket(store).name();
        assertThat(put(locking, "k", "", hold).body()).contains("Content-MD5");
        HttpResponse<String> put = put(locking, "k", MD5, hold);
        assertThat(put.statusCode()).as(put.body()).isEqualTo(200);
        assertThat(store.s3()
                        .getObjectLegalHold(object -> object.bucket(locking).key("k"))
                        .legalHold()
                        .status())
                .isEqualTo(ObjectLockLegalHoldStatus.ON);
    }
}
