package io.coffer.deploy.mount;

import static io.coffer.gateway.api.files.FileException.translate;

import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.Folders;
import io.coffer.gateway.api.files.UploadRoom;
import io.coffer.gateway.feature.website.ContentTypes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** A multipart upload whose parts are sent in the background. Its caller holds the lock of the file. */
final class PartUpload {
    private static final Logger LOG = LoggerFactory.getLogger(PartUpload.class);

    /**
     * The most parts that are sent at once. A writer waits for a free slot, so a close waits for at most this many
     * parts.
     */
    private static final int PARTS_IN_FLIGHT = 4;

    private final Folders folders;
    private final NodeTable table;
    private final NodeTable.OpenUpload upload;
    private final Semaphore places = new Semaphore(PARTS_IN_FLIGHT);

    /** The ETags of the parts. */
    private final TreeMap<Integer, CompletableFuture<String>> parts = new TreeMap<>();

    private final AtomicReference<@Nullable CompletableFuture<String>> failed = new AtomicReference<>();

    PartUpload(Folders folders, NodeTable table, NodeTable.OpenUpload upload) {
        this.folders = folders;
        this.table = table;
        this.upload = upload;
    }

    static PartUpload begin(Export export, NodeTable table, String key, UploadRoom.Condition condition)
            throws IOException {
        Folders folders = export.folders();
        String id = translate(() -> folders.s3()
                        .createMultipartUpload(create -> create.bucket(folders.bucket())
                                .key(key)
                                .contentType(ContentTypes.guess(key))
                                .overrideConfiguration(condition::addTo)))
                .uploadId();
        NodeTable.OpenUpload upload = new NodeTable.OpenUpload(export.storedName(), id, key);
        table.add(upload);
        return new PartUpload(folders, table, upload);
    }

    String key() {
        return upload.key();
    }

    void send(int part, Spool spool, long end) throws FileException {
        long start = Parts.start(part);
        start(
                part,
                () -> folders.s3()
                        .uploadPart(
                                send -> send.bucket(folders.bucket())
                                        .key(key())
                                        .uploadId(upload.id())
                                        .partNumber(part + 1)
                                        .contentMD5(spool.md5(start, end))
                                        .overrideConfiguration(Calls.timeFor(end - start)),
                                spool.body(start, end))
                        .eTag());
    }

    /** Takes a part from the same place of the present object. The store shares those bytes instead of copying them. */
    void copy(int part, String etag, long end) throws FileException {
        start(
                part,
                () -> folders.s3()
                        .uploadPartCopy(copy -> copy.sourceBucket(folders.bucket())
                                .sourceKey(key())
                                .copySourceIfMatch(etag)
                                .copySourceRange("bytes=" + Parts.start(part) + "-" + (end - 1))
                                .destinationBucket(folders.bucket())
                                .destinationKey(key())
                                .uploadId(upload.id())
                                .partNumber(part + 1))
                        .copyPartResult()
                        .eTag());
    }

    private void start(int part, Supplier<String> call) throws FileException {
        reportFailure();
        places.acquireUninterruptibly();
        CompletableFuture<String> sent = Calls.start(call);
        parts.put(part, sent.whenComplete((_, failure) -> {
            if (failure != null) {
                failed.set(sent);
            }
            places.release();
        }));
    }

    /** Throws the failure of a part that was sent in the background. Each failure is thrown only once. */
    void reportFailure() throws FileException {
        CompletableFuture<String> part = failed.getAndSet(null);
        if (part != null) {
            Calls.result(part);
        }
    }

    /** Waits for the parts in flight, and forgets those that have failed. */
    void settle() {
        parts.values().removeIf(part -> !succeeds(part));
        failed.set(null);
    }

    /** The bytes of the parts that were sent, if all of them are full. */
    long bytes() {
        return parts.keySet().stream()
                .mapToLong(part -> Parts.start(part + 1) - Parts.start(part))
                .sum();
    }

    boolean has(int part) {
        return parts.containsKey(part);
    }

    /** Forgets parts whose bytes are about to change. It waits for them, so that they cannot overtake their successors. */
    void forget(int first, int last) {
        Map<Integer, CompletableFuture<String>> changed = parts.subMap(first, true, last, true);
        changed.values().forEach(PartUpload::succeeds);
        changed.clear();
    }

    private static boolean succeeds(CompletableFuture<String> part) {
        return part.handle((_, failure) -> failure == null).join();
    }

    /** Returns the object's ETag. */
    String complete(UploadRoom.Condition condition) throws IOException {
        List<CompletedPart> all = new ArrayList<>();
        for (Map.Entry<Integer, CompletableFuture<String>> part : parts.entrySet()) {
            all.add(CompletedPart.builder()
                    .partNumber(part.getKey() + 1)
                    .eTag(Calls.result(part.getValue()))
                    .build());
        }
        String etag = translate(() -> folders.s3()
                        .completeMultipartUpload(complete -> complete.bucket(folders.bucket())
                                .key(key())
                                .uploadId(upload.id())
                                .overrideConfiguration(condition::addTo)
                                .multipartUpload(list -> list.parts(all))))
                .eTag();
        table.remove(upload);
        return etag;
    }

    /** A failure is only logged, and the next start tries again. */
    void abort() {
        try {
            try {
                translate(() -> folders.s3()
                        .abortMultipartUpload(abort ->
                                abort.bucket(folders.bucket()).key(key()).uploadId(upload.id())));
            } catch (FileException e) {
                if (e.reason() != Reason.NOT_FOUND) {
                    throw e;
                }
            }
            table.remove(upload);
        } catch (IOException e) {
            LOG.warn(
                    "share {}: the unfinished upload of '{}' cannot be aborted: {}",
                    upload.export(),
                    key(),
                    e.getMessage());
        }
    }
}
