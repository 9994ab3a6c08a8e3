package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import org.awaitility.Awaitility;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectOwnership;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.Tag;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/**
 * Two buckets with one of each kind of what buckets and objects may have. Each request goes to another gateway than the one before, so that one goes
 * on with what another one began.
 */
final class OneOfEach {
    private static final int PART_BYTES = 5 << 20;
    private static final String CUSTOMER_KEY =
            Base64.getEncoder().encodeToString("a key of the customer's, 32 byte".getBytes(StandardCharsets.UTF_8));

    private static final String CUSTOMER_KEY_MD5 = "OVp8TOQeHKVaTah34XL06w==";

    /** Begins the keys of objects that are encrypted with it. */
    private static final String CUSTOMERS = "customer";

    private List<Store> gateways;
    private final String plain;
    private final String locked;
    private final Size size;
    private final int large;

    private int turn;

    /** How much space the objects take in an archive of the store. */
    enum Size {
        FULL(300_000, PART_BYTES),

        /** The content of the objects repeats itself. */
        COMPACT(70_000, 1009),

        /** The same for a cluster without an encryption key, which takes only the keys of customers. */
        WITHOUT_KEY(70_000, 1009),

        /** For a store that encrypts everything. The objects are small, and the completed upload has one part. */
        TINY(10_000, 1009);

        private final int large;

        /** The number of bytes after which the content of an object repeats itself. */
        private final int period;

        Size(int large, int period) {
            this.large = large;
            this.period = period;
        }
    }

    private OneOfEach(List<Store> gateways, String name, Size size) {
        this.size = size;
        this.large = size.large;
        this.gateways = gateways;
        this.plain = name + "-plain";
        this.locked = name + "-locked";
    }

    /** @param name begins the names of the buckets */
    static OneOfEach write(List<Store> gateways, String name) {
        return write(new OneOfEach(gateways, name, Size.FULL));
    }

    static OneOfEach write(Store store, String name, Size size) {
        return write(new OneOfEach(List.of(store), name, size));
    }

    /** Reads the buckets that were written under a name, and returns the lines that an archive keeps. */
    static List<String> answers(Store store, String name) {
        return new OneOfEach(List.of(store), name, Size.FULL)
                .read(List.of(store)).entrySet().stream()
                        .flatMap(answer -> answer.toString().lines())
                        .toList();
    }

    /** Whether an answer is about an object without any encryption. */
    static boolean isOfPlaintext(String answer) {
        return answer.contains("GetObjectResponse(")
                && !answer.contains("ServerSideEncryption=")
                && !answer.contains("SSECustomerAlgorithm=");
    }

    /**
     * The answer that is due once the end of an upgrade has encrypted everything. Only that about a plaintext object changes: it gains SSE-S3, which the
     * SDK prints before the user metadata.
     */
    static String encrypted(String answer) {
        return isOfPlaintext(answer)
                ? answer.replace(", Metadata=", ", ServerSideEncryption=AES256, Metadata=")
                : answer;
    }

    private static OneOfEach write(OneOfEach made) {
        made.s3().createBucket(create -> create.bucket(made.plain));
        made.s3().createBucket(create -> create.bucket(made.locked).objectLockEnabledForBucket(true));
        made.configure();
        made.putObjects();
        made.putEncrypted();
        made.upload();
        made.putVersions();
        made.changeAndTakeBack();
        return made;
    }

    private Store next() {
        return gateways.get(turn++ % gateways.size());
    }

    private Instant now() {
        return Instant.now().plus(gateways.getFirst().clockError());
    }

    private S3Client s3() {
        return next().s3();
    }

    private void configure() {
        s3().putBucketTagging(put -> put.bucket(plain).tagging(tags -> tags.tagSet(tag("team", "blue"))));
        s3().putBucketCors(put -> put.bucket(plain)
                .corsConfiguration(cors ->
                        cors.corsRules(rule -> rule.allowedMethods("GET").allowedOrigins("https://*.example.com"))));
        s3().putBucketLifecycleConfiguration(put -> put.bucket(plain)
                .lifecycleConfiguration(rules -> rules.rules(rule -> rule.id("old")
                        .status(ExpirationStatus.ENABLED)
                        .filter(filter -> filter.prefix("small"))
                        .expiration(expiration -> expiration.days(3650)))));
        s3().putBucketPolicy(put -> put.bucket(plain).policy("""
                        {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
                         "Action": "s3:GetObject", "Resource": "arn:aws:s3:::%s/public/*"}]}""".formatted(plain)));
        s3().putBucketOwnershipControls(put -> put.bucket(plain)
                .ownershipControls(controls ->
                        controls.rules(rule -> rule.objectOwnership(ObjectOwnership.BUCKET_OWNER_PREFERRED))));
        s3().putObjectLockConfiguration(put -> put.bucket(locked)
                .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                        .rule(rule -> rule.defaultRetention(
                                standard -> standard.mode("GOVERNANCE").days(1)))));
        // A gateway may go by what it knew of a bucket a second ago, unless it is asked for the bucket itself.
        for (Store gateway : gateways) {
            gateway.s3().getBucketOwnershipControls(get -> get.bucket(plain));
            gateway.s3().getObjectLockConfiguration(get -> get.bucket(locked));
        }
    }

    private static Tag tag(String key, String value) {
        return Tag.builder().key(key).value(value).build();
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        for (int i = size.period; i < length; i++) {
            bytes[i] = bytes[i - size.period];
        }
        return bytes;
    }

    private void put(String bucket, String key, int length, Consumer<PutObjectRequest.Builder> more) {
        s3().putObject(
                        put -> {
                            put.bucket(bucket).key(key);
                            more.accept(put);
                        },
                        RequestBody.fromBytes(bytes(length)));
    }

    private void putObjects() {
        put(plain, "empty", 0, put -> {});
        put(
                plain,
                "small",
                100,
                put -> put.contentType("text/plain")
                        .metadata(Map.of("colour", "blue"))
                        .tagging("kind=small&age=1"));
        put(plain, "large", large, put -> put.storageClass("STANDARD_IA"));
        put(plain, "public/page", 200, put -> put.acl("public-read"));
        s3().copyObject(copy -> copy.sourceBucket(plain)
                .sourceKey("large")
                .destinationBucket(plain)
                .destinationKey("copied"));
        long end = 0;
        for (int length : new int[] {10, large, 20}) {
            long offset = end;
            put(plain, "grown", length, put -> put.writeOffsetBytes(offset));
            end += length;
        }
        compose("composed", "small", "large");
        put(plain, "before", large, put -> {});
        s3().renameObject(rename -> rename.bucket(plain).key("renamed").renameSource("/" + plain + "/before"));
        put(plain, "gone", 100, put -> {});
        s3().deleteObjects(delete -> delete.bucket(plain).delete(names -> names.objects(name -> name.key("gone"))));
    }

    private void compose(String key, String... of) {
        StringBuilder document = new StringBuilder("<ComposeRequest>");
        for (String name : of) {
            document.append("<Component><Name>").append(name).append("</Name></Component>");
        }
        String request = document.append("</ComposeRequest>").toString();
        Awaitility.await("an answer to " + request)
                .untilAsserted(() -> assertThat(next().request("PUT", "/" + plain + "/" + key + "?compose")
                                .body(request)
                                .send()
                                .status())
                        .isEqualTo(200));
    }

    private void putEncrypted() {
        for (int length : new int[] {100, large}) {
            if (size != Size.WITHOUT_KEY) {
                put(plain, "sealed-" + length, length, put -> put.serverSideEncryption(ServerSideEncryption.AES256));
                put(plain, "kms-" + length, length, put -> put.serverSideEncryption(ServerSideEncryption.AWS_KMS));
            }
            put(
                    plain,
                    CUSTOMERS + length,
                    length,
                    put -> put.sseCustomerAlgorithm("AES256")
                            .sseCustomerKey(CUSTOMER_KEY)
                            .sseCustomerKeyMD5(CUSTOMER_KEY_MD5));
        }
    }

    /** One that is completed, and one that isn't. */
    private void upload() {
        for (String key : List.of("of parts", "unfinished")) {
            String upload = s3().createMultipartUpload(
                            create -> create.bucket(plain).key(key))
                    .uploadId();
            List<CompletedPart> parts = new ArrayList<>();
            // Only a completion asks for the least size of a part.
            List<Integer> lengths = key.equals("unfinished")
                    ? List.of(100, large)
                    : size == Size.TINY ? List.of(large) : List.of(PART_BYTES, large);
            for (int length : lengths) {
                int number = 3 * parts.size() + 1;
                UploadPartResponse stored = s3().uploadPart(
                                part -> part.bucket(plain)
                                        .key(key)
                                        .uploadId(upload)
                                        .partNumber(number)
                                        .checksumAlgorithm(ChecksumAlgorithm.CRC32),
                                RequestBody.fromBytes(bytes(length)));
                parts.add(CompletedPart.builder()
                        .partNumber(number)
                        .eTag(stored.eTag())
                        .checksumCRC32(stored.checksumCRC32())
                        .build());
            }
            if (!key.equals("unfinished")) {
                s3().completeMultipartUpload(complete -> complete.bucket(plain)
                        .key(key)
                        .uploadId(upload)
                        .multipartUpload(document -> document.parts(parts)));
            }
        }
    }

    private void putVersions() {
        Instant tomorrow = now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
        put(locked, "versions", 100, put -> {});
        put(locked, "versions", large, put -> put.objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON));
        put(
                locked,
                "versions",
                200,
                put -> put.objectLockMode(ObjectLockMode.COMPLIANCE).objectLockRetainUntilDate(tomorrow));
        put(locked, "deleted", 100, put -> {});
        s3().deleteObject(delete -> delete.bucket(locked).key("deleted"));
    }

    /** Changes of versions that exist, and things that are made and removed again. */
    private void changeAndTakeBack() {
        s3().putObjectTagging(put -> put.bucket(plain).key("large").tagging(tags -> tags.tagSet(tag("kind", "large"))));
        s3().putObjectAcl(put -> put.bucket(plain).key("copied").acl("public-read"));
        for (String status : List.of("ON", "OFF")) {
            s3().putObjectLegalHold(put -> put.bucket(locked).key("versions").legalHold(hold -> hold.status(status)));
        }
        Instant later = now().plus(2, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
        s3().putObjectRetention(put -> put.bucket(locked)
                .key("versions")
                .retention(retention -> retention.mode("COMPLIANCE").retainUntilDate(later)));
        String upload = s3().createMultipartUpload(
                        create -> create.bucket(plain).key("aborted"))
                .uploadId();
        s3().abortMultipartUpload(abort -> abort.bucket(plain).key("aborted").uploadId(upload));
        s3().createBucket(create -> create.bucket(plain + "-gone"));
        s3().deleteBucket(delete -> delete.bucket(plain + "-gone"));
    }

    /** All that can be told of it, by its name. */
    SortedMap<String, String> read(List<Store> through) {
        gateways = through;
        SortedMap<String, String> told = new TreeMap<>();
        told.put("tags", s3().getBucketTagging(get -> get.bucket(plain)).toString());
        told.put("cors", s3().getBucketCors(get -> get.bucket(plain)).toString());
        told.put(
                "lifecycle",
                s3().getBucketLifecycleConfiguration(get -> get.bucket(plain)).toString());
        told.put("policy", s3().getBucketPolicy(get -> get.bucket(plain)).toString());
        told.put(
                "ownership",
                s3().getBucketOwnershipControls(get -> get.bucket(plain)).toString());
        told.put(
                "locks",
                s3().getObjectLockConfiguration(get -> get.bucket(locked)).toString());
        for (MultipartUpload upload :
                s3().listMultipartUploads(list -> list.bucket(plain)).uploads()) {
            told.put(
                    "upload of " + upload.key(),
                    s3()
                            .listParts(
                                    list -> list.bucket(plain).key(upload.key()).uploadId(upload.uploadId()))
                            .parts()
                            .stream()
                            .map(part -> part.partNumber() + " " + part.eTag() + " " + part.size())
                            .toList()
                            .toString());
        }
        for (String bucket : List.of(plain, locked)) {
            ListObjectVersionsResponse versions = s3().listObjectVersions(list -> list.bucket(bucket));
            for (ObjectVersion version : versions.versions()) {
                told.put(
                        bucket + "/" + version.key() + " " + version.versionId(),
                        (version.isLatest() ? "latest " : "") + object(bucket, version));
            }
            for (DeleteMarkerEntry marker : versions.deleteMarkers()) {
                told.put(bucket + "/" + marker.key() + " " + marker.versionId(), "delete marker");
            }
        }
        return told;
    }

    static ResponseBytes<GetObjectResponse> get(S3Client s3, String bucket, ObjectVersion version) {
        return s3.getObjectAsBytes(get -> {
            get.bucket(bucket).key(version.key()).versionId(version.versionId());
            if (version.key().startsWith(CUSTOMERS)) {
                get.sseCustomerAlgorithm("AES256").sseCustomerKey(CUSTOMER_KEY).sseCustomerKeyMD5(CUSTOMER_KEY_MD5);
            }
        });
    }

    private String object(String bucket, ObjectVersion version) {
        ResponseBytes<GetObjectResponse> object = get(s3(), bucket, version);
        CRC32 sum = new CRC32();
        sum.update(object.asByteArray());
        var tags = s3().getObjectTagging(
                        get -> get.bucket(bucket).key(version.key()).versionId(version.versionId()))
                .tagSet();
        return Long.toHexString(sum.getValue()) + " " + object.response() + " " + tags;
    }
}
