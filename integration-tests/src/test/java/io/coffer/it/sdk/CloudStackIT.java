package io.coffer.it.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.amazonaws.ClientConfiguration;
import com.amazonaws.auth.AWSStaticCredentialsProvider;
import com.amazonaws.auth.BasicAWSCredentials;
import com.amazonaws.client.builder.AwsClientBuilder;
import com.amazonaws.services.s3.AmazonS3;
import com.amazonaws.services.s3.AmazonS3ClientBuilder;
import com.amazonaws.services.s3.transfer.TransferManager;
import com.amazonaws.services.s3.transfer.TransferManagerBuilder;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import io.minio.BucketExistsArgs;
import io.minio.DeleteBucketEncryptionArgs;
import io.minio.MakeBucketArgs;
import io.minio.MinioClient;
import io.minio.RemoveBucketArgs;
import io.minio.SetBucketEncryptionArgs;
import io.minio.SetBucketPolicyArgs;
import io.minio.SetBucketVersioningArgs;
import io.minio.admin.MinioAdminClient;
import io.minio.admin.QuotaUnit;
import io.minio.admin.UserInfo;
import io.minio.messages.SseConfiguration;
import io.minio.messages.VersioningConfiguration;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** The calls of CloudStack's MinIO provider and of its secondary storage, made with the libraries that CloudStack uses. CloudStack itself does not run. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class CloudStackIT {
    private static final String SECRET = "a-secret_of-the-cloudstack-account";

    private static StoreProcess server;

    @AutoClose
    private final Store store =
            new Store(server.s3(), server.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);

    private final MinioClient buckets;
    private final MinioAdminClient admin;
    private final String user = "acs-" + UUID.randomUUID();

    /** In the shared store, the user would also see the public buckets of other tests. */
    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = StoreProcess.start(List.of(directory));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    CloudStackIT() {
        String endpoint = store.endpoint().toString();
        this.buckets = MinioClient.builder()
                .endpoint(endpoint)
                .credentials(store.accessKey(), store.secretKey())
                .build();
        this.admin = MinioAdminClient.builder()
                .endpoint(endpoint)
                .credentials(store.accessKey(), store.secretKey())
                .build();
    }

    private Store createUser() throws Exception {
        // The provider creates the user only after an unchecked exception, and gives up after an IOException.
        assertThatThrownBy(() -> admin.getUserInfo(user)).isInstanceOf(RuntimeException.class);
        admin.addUser(user, UserInfo.Status.ENABLED, SECRET, "", new ArrayList<>());
        assertThat(admin.getUserInfo(user).status()).isEqualTo(UserInfo.Status.ENABLED);
        return new Store(store.endpoint(), store.adminEndpoint(), user, SECRET);
    }

    /** Each new bucket replaces the user's policy with one that names all of its buckets. */
    private String createBucket(boolean locked, String... earlier) throws Exception {
        String bucket = store.freshName();
        assertThat(buckets.bucketExists(
                        BucketExistsArgs.builder().bucket(bucket).build()))
                .isFalse();
        buckets.makeBucket(
                MakeBucketArgs.builder().bucket(bucket).objectLock(locked).build());
        String resources = Stream.concat(Stream.of(earlier), Stream.of(bucket, bucket))
                .map("\"arn:aws:s3:::%s/*\""::formatted)
                .collect(Collectors.joining(","));
        admin.addCannedPolicy(user + "-policy", """
                {"Statement":[{"Action":"s3:*","Effect":"Allow","Principal":"*","Resource":[%s]}],"Version":"2012-10-17"}""".formatted(resources));
        admin.setPolicy(user, false, user + "-policy");
        return bucket;
    }

    private void setPolicy(String bucket, String statements) throws Exception {
        buckets.setBucketPolicy(SetBucketPolicyArgs.builder()
                .bucket(bucket)
                .config("{\"Version\":\"2012-10-17\",\"Statement\":[" + statements + "]}")
                .build());
    }

    @Test
    void anAccountGetsItsBucketsAndNoOthers() throws Exception {
        try (Store account = createUser()) {
            String first = createBucket(false);
            String second = createBucket(true, first);
            String foreign = store.newBucket();

            for (String bucket : List.of(first, second)) {
                account.s3().putObject(put -> put.bucket(bucket).key("file"), RequestBody.fromString("12345"));
                assertThat(account.s3()
                                .listObjectsV2(list -> list.bucket(bucket))
                                .keyCount())
                        .isOne();
            }
            assertThat(account.s3().listBuckets().buckets())
                    .map(bucket -> bucket.name())
                    .containsExactlyInAnyOrder(first, second);
            assertThat(account.request("GET", "/" + foreign).send().status()).isEqualTo(403);
            assertThat(account.request("PUT", "/" + store.freshName()).send().status())
                    .isEqualTo(403);
            assertThat(buckets.listBuckets()).map(bucket -> bucket.name()).contains(first, second);
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() ->
                            assertThat(admin.getDataUsageInfo().bucketsSizes()).containsEntry(first, 5L));

            setPolicy(foreign, """
                    {"Action":"s3:ListBucket","Effect":"Allow","Principal":"*","Resource":"arn:aws:s3:::%s"}""".formatted(foreign));
            await().untilAsserted(() -> assertThat(account.s3().listBuckets().buckets())
                    .map(bucket -> bucket.name())
                    .contains(foreign));

            account.s3().deleteObject(delete -> delete.bucket(first).key("file"));
            buckets.removeBucket(RemoveBucketArgs.builder().bucket(first).build());
            assertThat(buckets.bucketExists(
                            BucketExistsArgs.builder().bucket(first).build()))
                    .isFalse();
        }
    }

    @Test
    void theSettingsOfABucketTakeEffect() throws Exception {
        try (Store account = createUser()) {
            String bucket = createBucket(false);
            buckets.setBucketEncryption(SetBucketEncryptionArgs.builder()
                    .bucket(bucket)
                    .config(SseConfiguration.newConfigWithSseS3Rule())
                    .build());
            buckets.setBucketVersioning(SetBucketVersioningArgs.builder()
                    .bucket(bucket)
                    .config(new VersioningConfiguration(VersioningConfiguration.Status.ENABLED, null))
                    .build());
            admin.setBucketQuota(bucket, 2, QuotaUnit.GB);
            var stored = account.s3().putObject(put -> put.bucket(bucket).key("file"), RequestBody.fromString("text"));
            assertThat(stored.versionId()).isNotNull();
            assertThat(stored.serverSideEncryptionAsString()).isEqualTo("AES256");
            assertThat(admin.getBucketQuota(bucket)).isEqualTo(2L << 30);

            setPolicy(bucket, """
                    {"Action":["s3:GetBucketLocation","s3:ListBucket"],"Effect":"Allow","Principal":"*","Resource":"arn:aws:s3:::%s"},
                    {"Action":"s3:GetObject","Effect":"Allow","Principal":"*","Resource":"arn:aws:s3:::%<s/*"}""".formatted(bucket));
            await().until(() -> store.request("GET", "/" + bucket + "/file")
                            .anonymous()
                            .send()
                            .status()
                    == 200);
            setPolicy(bucket, "");
            await().until(() -> store.request("GET", "/" + bucket + "/file")
                            .anonymous()
                            .send()
                            .status()
                    == 403);

            buckets.deleteBucketEncryption(
                    DeleteBucketEncryptionArgs.builder().bucket(bucket).build());
            buckets.setBucketVersioning(SetBucketVersioningArgs.builder()
                    .bucket(bucket)
                    .config(new VersioningConfiguration(VersioningConfiguration.Status.SUSPENDED, null))
                    .build());
            admin.setBucketQuota(bucket, 0, QuotaUnit.GB);
            account.s3().putObject(put -> put.bucket(bucket).key("more"), RequestBody.fromString("text"));
            assertThat(admin.getBucketQuota(bucket)).isZero();
        }
    }

    @Test
    void secondaryStorageKeepsATemplate(@TempDir Path directory) throws Exception {
        AmazonS3 s3 = AmazonS3ClientBuilder.standard()
                .withEndpointConfiguration(new AwsClientBuilder.EndpointConfiguration(
                        store.endpoint().toString(), "us-east-1"))
                .withCredentials(
                        new AWSStaticCredentialsProvider(new BasicAWSCredentials(store.accessKey(), store.secretKey())))
                .withClientConfiguration(new ClientConfiguration().withSignerOverride("AWSS3V4SignerType"))
                .build();
        TransferManager transfers =
                TransferManagerBuilder.standard().withS3Client(s3).build();
        String bucket = store.newBucket();
        String folder = "template/tmpl/2/201";
        byte[] image = new byte[17 << 20];
        new Random(1).nextBytes(image);
        Path template = Files.write(directory.resolve("disk.qcow2"), image);
        try {
            transfers.upload(bucket, folder + "/disk.qcow2", template.toFile()).waitForCompletion();
            transfers
                    .download(
                            bucket,
                            folder + "/disk.qcow2",
                            directory.resolve("staged").toFile())
                    .waitForCompletion();
            assertThat(directory.resolve("staged")).hasSameBinaryContentAs(template);
            try (InputStream link = s3.generatePresignedUrl(
                            bucket,
                            folder + "/disk.qcow2",
                            Date.from(Instant.now().plusSeconds(600)))
                    .openStream()) {
                assertThat(link.readAllBytes()).isEqualTo(image);
            }

            s3.listObjects(bucket, folder)
                    .getObjectSummaries()
                    .forEach(object -> s3.deleteObject(bucket, object.getKey()));
            s3.deleteObject(bucket, folder);
            assertThat(s3.listObjects(bucket).getObjectSummaries()).isEmpty();
        } finally {
            transfers.shutdownNow();
        }
    }
}
