package io.coffer.it.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** A store of eight directories chooses a code by itself, buckets choose other policies, and all of that outlasts the loss of a disk. */
@OwnStore
@Tag(Suite.STORAGE)
class BucketProtectionIT {
    private static final String HEADER = "x-coffer-protection";
    private static final Map<String, String> EXPECTED =
            Map.of("plain", "ec-4+2", "header", "replica-2", "ceph", "archive", "bare", "archive", "later", "archive");

    private final byte[] body = new byte[700_000];

    @TempDir
    private Path directory;

    @Test
    void bucketsChooseTheirProtectionAndKeepIt() throws Exception {
        new Random(1).nextBytes(body);
        List<Path> disks =
                IntStream.range(0, 8).mapToObj(i -> directory.resolve("d" + i)).toList();
        try (StoreProcess process = StoreProcess.start(disks);
                Store store = storeOf(process)) {
            assertThat(process.output()).contains("protection: ec-4+2 on 8 directories");
            fill(store, "plain", create(store, "plain", ""));
            fill(store, "header", store.request("PUT", "/header").header(HEADER, "Replica-2"));
            CofferCommand.admin(process.admin().toString(), "protection", "create", "archive", "--large", "ec-5+3");
            fill(store, "ceph", create(store, "ceph", "eu-west-1:archive"));
            fill(store, "bare", create(store, "bare", "archive"));
            assertThat(store.request("HEAD", "/ceph").send().header("x-amz-bucket-region"))
                    .isEqualTo("eu-west-1");
            assertThat(store.request("HEAD", "/bare").send().header("x-amz-bucket-region"))
                    .isEqualTo("us-east-1");
            CofferCommand.admin(process.admin().toString(), "protection", "default", "archive");
            fill(store, "later", create(store, "later", ""));
            refusesWhatItCannotKeep(store);
            keepsEvenTheSmallestObjectsInTheirSites(process, store);
            assertThat(process.stop()).isZero();
        }
        try (StoreProcess process = StoreProcess.start(disks.subList(0, 7));
                Store store = storeOf(process)) {
            assertThat(process.output()).contains("protection: ec-4+2 on 7 directories");
            EXPECTED.forEach((bucket, policy) -> {
                assertThat(store.request("HEAD", "/" + bucket).send().header(HEADER))
                        .isEqualTo(policy);
                assertThat(store.s3()
                                .getObjectAsBytes(get -> get.bucket(bucket).key("k"))
                                .asByteArray())
                        .isEqualTo(body);
            });
        }
    }

    /** Metaservers may be anywhere, so nothing is inlined: each of these objects is on the disks. */
    private static void keepsEvenTheSmallestObjectsInTheirSites(StoreProcess process, Store store) throws Exception {
        String admin = process.admin().toString();
        CofferCommand.admin(admin, "protection", "create", "home", "--large", "replica-2", "--sites", "site");
        assertThat(create(store, "home", ":home").send().status()).isEqualTo(200);
        store.s3().putObject(put -> put.bucket("home").key("empty"), RequestBody.empty());
        store.s3().putObject(put -> put.bucket("home").key("put"), RequestBody.fromString("x"));
        store.s3().putObject(put -> put.bucket("plain").key("inlined"), RequestBody.fromString("y"));
        store.s3()
                .copyObject(copy -> copy.sourceBucket("plain")
                        .sourceKey("inlined")
                        .destinationBucket("home")
                        .destinationKey("copied"));
        assertThat(Stream.of("empty", "put", "copied"))
                .map(key -> store.s3()
                        .getObjectAsBytes(get -> get.bucket("home").key(key))
                        .asUtf8String())
                .containsExactly("", "x", "y");
        assertThat(bytesOnDisks(admin, "home"))
                .as("two copies of two bytes, each with its tag")
                .isEqualTo(2 * 2 * (1 + 16));
        assertThat(bytesOnDisks(admin, "plain/inlined")).isZero();
    }

    private static long bytesOnDisks(String admin, String objects) throws Exception {
        return CofferCommand.admin(admin, "verify", objects)
                .findValue("readBytes")
                .asLong();
    }

    private static void refusesWhatItCannotKeep(Store store) {
        assertRefused(
                store.request("PUT", "/none").header(HEADER, "cold"),
                "InvalidArgument",
                "There is no protection policy");
        assertRefused(
                store.request("PUT", "/none").header(HEADER, "ec-8+3"),
                "InvalidRequest",
                "needs 11 disks; there are 8");
        assertRefused(create(store, "none", ":cold"), "InvalidLocationConstraint", "There is no protection policy");
        assertRefused(create(store, "none", "replica-9"), "InvalidLocationConstraint", "1 to 5 copies");
        assertThat(store.request("HEAD", "/none").send().status()).isEqualTo(404);
        assertThat(store.request("PUT", "/header")
                        .header(HEADER, "replica-2")
                        .send()
                        .status())
                .isEqualTo(200);
        assertThat(store.request("PUT", "/header")
                        .header(HEADER, "replica-3")
                        .send()
                        .status())
                .isEqualTo(409);
    }

    private static void assertRefused(RawRequest request, String code, String message) {
        RawResponse response = request.send();
        assertThat(response.status()).isEqualTo(400);
        assertThat(response.toString()).contains(code, message);
    }

    private static Store storeOf(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private static RawRequest create(Store store, String bucket, String constraint) {
        return store.request("PUT", "/" + bucket)
                .body("<CreateBucketConfiguration><LocationConstraint>" + constraint
                        + "</LocationConstraint></CreateBucketConfiguration>");
    }

    /** The write is sent once, without a client's retries: the bucket must have its volumes when it is made. */
    private void fill(Store store, String bucket, RawRequest creation) {
        RawResponse made = creation.send();
        assertThat(made.header(HEADER)).as(made.toString()).isEqualTo(EXPECTED.get(bucket));
        RawResponse written =
                store.request("PUT", "/" + bucket + "/k").body(body).send();
        assertThat(written.status()).as(written.toString()).isEqualTo(200);
    }
}
