package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.erasure.Striping;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** Writes the objects of a bucket in every way there is, and knows what each must hold. No request is repeated. For one thread at a time. */
public final class KnownObjects {
    private final Store store;
    private final S3Client s3;
    private final String bucket;
    private final Random random;
    private final Map<String, byte[]> contents = new TreeMap<>();
    private final Set<String> deleted = new TreeSet<>();

    /** @param bucket exists and is empty */
    public KnownObjects(Store store, String bucket) {
        this.store = store;
        this.s3 = store.s3();
        this.bucket = bucket;
        this.random = new Random(bucket.hashCode());
    }

    /** Writes objects of 0 bytes, 1 byte, and a stripe of so many data cells plus and minus a byte, and one of several stripes. */
    public void putAroundAStripe(int dataCells) {
        int stripe = dataCells * Striping.CELL_BYTES;
        for (int length : new int[] {0, 1, stripe - 1, stripe, stripe + 1, 2 * stripe + 12_345}) {
            put("length-" + length, length);
        }
    }

    public void put(String key, int length) {
        byte[] bytes = bytes(length);
        s3.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromBytes(bytes));
        contents.put(key, bytes);
    }

    /** The store needs an encryption key for this. */
    void putEncrypted(String key, int length) {
        byte[] bytes = bytes(length);
        s3.putObject(
                put -> put.bucket(bucket).key(key).serverSideEncryption(ServerSideEncryption.AES256),
                RequestBody.fromBytes(bytes));
        contents.put(key, bytes);
    }

    /** Makes an object of two parts: a copy of {@code first}, which has at least 5 MiB, and new bytes. */
    void putInParts(String key, String first, int length) {
        byte[] bytes = bytes(length);
        String upload = s3.createMultipartUpload(create -> create.bucket(bucket).key(key))
                .uploadId();
        String copied = s3.uploadPartCopy(copy -> copy.sourceBucket(bucket)
                        .sourceKey(first)
                        .destinationBucket(bucket)
                        .destinationKey(key)
                        .uploadId(upload)
                        .partNumber(1))
                .copyPartResult()
                .eTag();
        String sent = s3.uploadPart(
                        part -> part.bucket(bucket).key(key).uploadId(upload).partNumber(2),
                        RequestBody.fromBytes(bytes))
                .eTag();
        s3.completeMultipartUpload(complete -> complete.bucket(bucket)
                .key(key)
                .uploadId(upload)
                .multipartUpload(parts -> parts.parts(
                        CompletedPart.builder().partNumber(1).eTag(copied).build(),
                        CompletedPart.builder().partNumber(2).eTag(sent).build())));
        contents.put(key, joined(contents.get(first), bytes));
    }

    void append(String key, int length) {
        byte[] before = contents.get(key);
        byte[] bytes = bytes(length);
        s3.putObject(
                put -> put.bucket(bucket).key(key).writeOffsetBytes((long) before.length),
                RequestBody.fromBytes(bytes));
        contents.put(key, joined(before, bytes));
    }

    void copy(String key, String source) {
        s3.copyObject(copy -> copy.sourceBucket(bucket)
                .sourceKey(source)
                .destinationBucket(bucket)
                .destinationKey(key));
        contents.put(key, contents.get(source));
    }

    void compose(String key, String first, String second) {
        String component = "<Component><Name>%s</Name></Component>";
        RawResponse response = store.request("PUT", "/" + bucket + "/" + key + "?compose")
                .body("<ComposeRequest>" + component.formatted(first) + component.formatted(second)
                        + "</ComposeRequest>")
                .send();
        assertThat(response.status()).as("%s", response).isEqualTo(200);
        contents.put(key, joined(contents.get(first), contents.get(second)));
    }

    public void delete(String key) {
        s3.deleteObject(delete -> delete.bucket(bucket).key(key));
        contents.remove(key);
        deleted.add(key);
    }

    /** Reads an object, and a range of it, and compares the bytes. */
    public void check(String key) {
        byte[] expected = contents.get(key);
        byte[] whole = s3.getObjectAsBytes(get -> get.bucket(bucket).key(key)).asByteArrayUnsafe();
        assertThat(Arrays.mismatch(whole, expected))
                .as("the first wrong byte of %s", key)
                .isEqualTo(-1);
        if (expected.length > 0) {
            int first = random.nextInt(expected.length);
            int last = random.nextInt(first, Math.min(expected.length, first + 2 * Striping.CELL_BYTES));
            byte[] range = s3.getObjectAsBytes(
                            get -> get.bucket(bucket).key(key).range("bytes=" + first + "-" + last))
                    .asByteArrayUnsafe();
            assertThat(Arrays.mismatch(range, Arrays.copyOfRange(expected, first, last + 1)))
                    .as("the first wrong byte of %s from %d to %d", key, first, last)
                    .isEqualTo(-1);
        }
    }

    void checkAny() {
        check(contents.keySet().stream().toList().get(random.nextInt(contents.size())));
    }

    /** Every object has its bytes, the listing has exactly these objects, and nothing that was deleted is back. */
    public void checkAll() {
        contents.keySet().forEach(this::check);
        assertThat(s3.listObjectsV2Paginator(list -> list.bucket(bucket)).contents().stream()
                        .map(S3Object::key))
                .containsExactlyElementsOf(contents.keySet());
        for (String key : deleted) {
            if (!contents.containsKey(key)) {
                assertThat(store.request("GET", "/" + bucket + "/" + key).send().status())
                        .as(key)
                        .isEqualTo(404);
            }
        }
    }

    /** The sum of the objects' lengths. */
    public long totalBytes() {
        return contents.values().stream().mapToLong(bytes -> bytes.length).sum();
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] joined(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
