package io.coffer.it.split;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntConsumer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import tools.jackson.databind.json.JsonMapper;

/**
 * Counts the work of each kind of request, so that it cannot grow unnoticed. The gateway has no jobs and its caches never expire, so the
 * counts do not depend on the speed of the machine. The lowest of some repetitions is taken, because the first fills caches and loads classes.
 */
@Isolated("it counts the allocations of the whole JVM")
@Tag(Suite.FEATURES)
@Tag(Suite.QUICK)
class RequestCostsIT {
    private static final int REPETITIONS = 6;
    private static final int KIB = 1 << 10;
    private static final String BUCKET = "costs";
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final SoftAssertions softly = new SoftAssertions();
    private SplitStore store;
    private S3Client s3;

    /**
     * The limits for one request. A change that lowers a count should lower its limit too.
     *
     * @param heapKib about half as much again as was measured, and twice as much for long bodies, which a busy machine moves in more pieces
     */
    private record Cost(long metadataCalls, long logEntries, long diskSyncs, long heapKib) {
        Cost least(Cost other) {
            return new Cost(
                    Math.min(metadataCalls, other.metadataCalls),
                    Math.min(logEntries, other.logEntries),
                    Math.min(diskSyncs, other.diskSyncs),
                    Math.min(heapKib, other.heapKib));
        }
    }

    @Test
    void noRequestDoesMoreWorkThanBefore(@TempDir(factory = MemoryTempDirFactory.class) Path directory)
            throws Exception {
        try (SplitStore opened = new SplitStore(directory)) {
            store = opened;
            Store served = store.serveWithoutUpkeep();
            s3 = served.s3();
            s3.createBucket(create -> create.bucket(BUCKET));
            objects();
            uploads();
            sharedBytes(served);
        }
        softly.assertAll();
    }

    private void objects() {
        check("PUT of an inline object", new Cost(1, 1, 0, 160), put("inline", 4 * KIB));
        check("PUT of 64 KiB", new Cost(2, 1, 1, 150), put("small", 64 * KIB));
        check("PUT of two extents", new Cost(2, 1, 2, 400), put("large", 2 * SplitStore.EXTENT_LIMIT));
        check("GET of an inline object", new Cost(1, 0, 0, 50), get("inline"));
        check("GET of 64 KiB", new Cost(1, 0, 0, 45), get("small"));
        check("GET of two extents", new Cost(1, 0, 0, 140), get("large"));
        check(
                "HEAD",
                new Cost(1, 0, 0, 30),
                i -> s3.headObject(head -> head.bucket(BUCKET).key("large" + i)));
        check("listing of 18 keys", new Cost(1, 0, 0, 90), _ -> s3.listObjectsV2(list -> list.bucket(BUCKET)));
        check("DELETE of an inline object", new Cost(1, 1, 0, 70), delete("inline"));
        check("DELETE of two extents", new Cost(1, 1, 0, 70), delete("large"));
    }

    private void uploads() {
        List<String> ids = new ArrayList<>();
        List<CompletedPart> parts = new ArrayList<>();
        RequestBody body = body(64 * KIB);
        check(
                "CreateMultipartUpload",
                new Cost(1, 1, 0, 65),
                i -> ids.add(
                        s3.createMultipartUpload(create -> create.bucket(BUCKET).key("upload" + i))
                                .uploadId()));
        check("UploadPart of 64 KiB", new Cost(2, 1, 1, 170), i -> {
            String etag = s3.uploadPart(
                            part -> part.bucket(BUCKET)
                                    .key("upload" + i)
                                    .uploadId(ids.get(i))
                                    .partNumber(1),
                            body)
                    .eTag();
            parts.add(CompletedPart.builder().partNumber(1).eTag(etag).build());
        });
        check(
                "CompleteMultipartUpload",
                new Cost(2, 1, 0, 150),
                i -> s3.completeMultipartUpload(complete -> complete.bucket(BUCKET)
                        .key("upload" + i)
                        .uploadId(ids.get(i))
                        .multipartUpload(upload -> upload.parts(parts.get(i)))));
    }

    /** A request without a sync of chunks has shared its bytes. */
    private void sharedBytes(Store served) {
        RequestBody body = body(SplitStore.EXTENT_LIMIT / 2);
        assertThat(s3.putObject(put -> put.bucket(BUCKET).key("source"), body).serverSideEncryptionAsString())
                .isEqualTo("AES256");
        check(
                "GET of a range",
                new Cost(1, 0, 0, 50),
                _ -> s3.getObject(
                        get -> get.bucket(BUCKET).key("source").range("bytes=70000-74095"),
                        ResponseTransformer.toBytes()));

        String keys = served.admin("GET", "/v1/kms/keys").send().text();
        String id = JsonMapper.shared()
                .readTree(keys)
                .path("items")
                .valueStream()
                .filter(key -> key.toString().contains("coffer/sse-s3"))
                .findFirst()
                .orElseThrow()
                .path("keyId")
                .asString();
        assertThat(served.admin("POST", "/v1/kms/keys/" + id + "/rotate").send().status())
                .isEqualTo(200);
        s3.createBucket(create -> create.bucket("other-group"));
        s3.createBucket(create -> create.bucket("same-group"));
        for (String bucket : List.of("same-group", BUCKET)) {
            check(
                    "copy to the bucket " + bucket,
                    new Cost(4, 1, 0, 115),
                    i -> s3.copyObject(copy -> copy.sourceBucket(BUCKET)
                            .sourceKey("source")
                            .destinationBucket(bucket)
                            .destinationKey("copy" + i)));
        }
        check(
                "rename",
                new Cost(1, 1, 0, 100),
                i -> s3.renameObject(
                        rename -> rename.bucket(BUCKET).renameSource("copy" + i).key("renamed" + i)));
        RequestBody line = body(100);
        check(
                "append",
                new Cost(2, 1, 0, 140),
                i -> s3.putObject(
                        put -> put.bucket(BUCKET).key("renamed" + i).writeOffsetBytes(SplitStore.EXTENT_LIMIT / 2L),
                        line));
    }

    private IntConsumer put(String name, int bytes) {
        RequestBody body = body(bytes);
        return i -> s3.putObject(put -> put.bucket(BUCKET).key(name + i), body);
    }

    private IntConsumer get(String name) {
        return i -> s3.getObject(get -> get.bucket(BUCKET).key(name + i), ResponseTransformer.toBytes());
    }

    private IntConsumer delete(String name) {
        return i -> s3.deleteObject(delete -> delete.bucket(BUCKET).key(name + i));
    }

    private static RequestBody body(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return RequestBody.fromBytes(bytes);
    }

    private void check(String kind, Cost limit, IntConsumer request) {
        Cost least = measure(request, 0);
        for (int i = 1; i < REPETITIONS; i++) {
            least = least.least(measure(request, i));
        }
        System.out.println(kind + ": " + least);
        softly.assertThat(least.metadataCalls).as("metadata calls: " + kind).isBetween(1L, limit.metadataCalls);
        // A write without any sync would mean a broken counter, or a broken guarantee.
        softly.assertThat(least.logEntries)
                .as("log entries: " + kind)
                .isBetween(Math.min(1, limit.logEntries), limit.logEntries);
        softly.assertThat(least.diskSyncs)
                .as("syncs of chunks: " + kind)
                .isBetween(Math.min(1, limit.diskSyncs), limit.diskSyncs);
        softly.assertThat(least.heapKib).as("allocated KiB: " + kind).isLessThanOrEqualTo(limit.heapKib);
    }

    private Cost measure(IntConsumer request, int repetition) {
        long calls = store.metadataCalls();
        long entries = store.logEntries();
        long syncs = store.diskSyncs();
        long allocated = allocatedByOthers();
        request.accept(repetition);
        allocated = allocatedByOthers() - allocated;
        return new Cost(
                store.metadataCalls() - calls,
                store.logEntries() - entries,
                store.diskSyncs() - syncs,
                allocated / KIB);
    }

    /** The client does all its work on this thread. */
    private static long allocatedByOthers() {
        return THREADS.getTotalThreadAllocatedBytes() - THREADS.getCurrentThreadAllocatedBytes();
    }
}
