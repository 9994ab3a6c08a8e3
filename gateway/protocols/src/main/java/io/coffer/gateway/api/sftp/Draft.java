package io.coffer.gateway.api.sftp;

import static io.coffer.gateway.api.files.FileException.translate;

import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.UploadRoom;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.feature.website.ContentTypes;
import io.coffer.gateway.store.object.ObjectService;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/**
 * The content of a file with changes that are not stored yet. A gateway has no disk, so the changes that exceed its memory wait in the parts of a
 * multipart upload, which can be read and replaced. Used by one thread, and not after a failure.
 *
 * <p>Each byte is in the first of these that has it: the pieces in memory, its part if that was sent, and the kept bytes of the stored file. All
 * other bytes are zeros.
 */
final class Draft {
    private static final Logger LOG = LoggerFactory.getLogger(Draft.class);

    /** The bytes that stay in memory beside one part, so that writes which come slightly out of order send no part twice. */
    private static final int SPARE_BYTES = 4 << 20;

    /** The limit of S3 for one part. */
    private static final long MAX_COPIED_BYTES = 5L << 30;

    private final S3Client s3;
    private final Login login;
    private final SftpPath path;
    private final SessionMemory memory;
    private final @Nullable FileEntry base;
    private final UploadRoom.Condition condition;
    private final Pieces pieces = new Pieces();
    private final PartGrid grid = new PartGrid();
    private final TreeMap<Integer, Sent> sent = new TreeMap<>();
    private @Nullable String uploadId;
    private long size;

    /** The number of leading bytes of the stored file that no truncation has removed. */
    private long kept;

    private long counted;

    /** Reads the bytes of a stored file. */
    interface StoredBytes {
        byte[] read(FileEntry file, long offset, int length) throws FileException;
    }

    /**
     * A part of the upload.
     *
     * @param end the offset in the file at which it ends
     * @param keptEnd the same after truncations
     */
    private record Sent(String etag, long end, long keptEnd) {}

    /** @param base the stored file; null if none of its bytes are kept */
    Draft(
            S3Client s3,
            Login login,
            SftpPath path,
            @Nullable FileEntry base,
            UploadRoom.Condition condition,
            SessionMemory memory) {
        this.condition = condition;
        this.s3 = s3;
        this.login = login;
        this.path = path;
        this.base = base;
        this.memory = memory;
        this.kept = base == null ? 0 : base.size();
        this.size = kept;
    }

    long size() {
        return size;
    }

    long kept() {
        return kept;
    }

    long maxBytes() {
        return grid.maxFileBytes();
    }

    /** The bytes of the file that the store has as parts. */
    long sentBytes() {
        return sent.entrySet().stream()
                .mapToLong(part -> part.getValue().keptEnd() - grid.start(part.getKey()))
                .sum();
    }

    /** The result is shorter only at the end of the file. */
    byte[] read(long offset, int length, StoredBytes stored) throws FileException {
        byte[] bytes = new byte[Math.clamp(size - offset, 0, length)];
        long end = offset + bytes.length;
        pieces.read(offset, ByteBuffer.wrap(bytes));
        // One read for all gaps of a part costs less than one for each, so the pieces are laid over it.
        for (long at = pieces.firstMissing(offset, end); at < end; ) {
            int part = grid.at(at);
            long stop = Math.min(end, endOfStored(part));
            if (at < stop) {
                byte[] below = readStored(part, at, (int) (stop - at), stored);
                for (long gap = at; gap < stop; ) {
                    long gapEnd = pieces.firstPresent(gap, stop);
                    System.arraycopy(below, (int) (gap - at), bytes, (int) (gap - offset), (int) (gapEnd - gap));
                    gap = pieces.firstMissing(gapEnd, stop);
                }
            }
            at = pieces.firstMissing(Math.min(end, grid.end(part)), end);
        }
        return bytes;
    }

    /** The end of the bytes that the store has for a part, either in the upload or in the file. */
    private long endOfStored(int part) {
        Sent known = sent.get(part);
        return known != null ? known.keptEnd() : Math.min(kept, grid.end(part));
    }

    private byte[] readStored(int part, long offset, int length, StoredBytes stored) throws FileException {
        if (!sent.containsKey(part)) {
            return stored.read(Objects.requireNonNull(base), offset, length);
        }
        byte[] bytes = new byte[length];
        long within = offset - grid.start(part);
        UploadId id = UploadId.parse(Objects.requireNonNull(uploadId));
        ObjectService objects = login.dependencies().objects();
        String etag = Objects.requireNonNull(sent.get(part)).etag();
        // The permission to replace the part is enough only for the bytes that this session has sent. An UploadPartCopy
        // may have put
        // others there, which nobody may download. It may also be undone during the read, which the part's time shows.
        S3Client reading = login.running((request, _) -> {
            Bucket bucket = Objects.requireNonNull(request.authorizedBucket());
            Upload upload = objects.lookup().requireUpload(bucket, path.key(), id);
            List<ObjectPart> before = objects.lookup()
                    .uploadedParts(bucket, path.key(), id, part, 1)
                    .parts();
            requireOwnPart(
                    before.stream().anyMatch(one -> one.number() == part + 1 && etag.equals('"' + one.etag() + '"')));
            objects.readPart(
                    bucket,
                    upload,
                    part + 1,
                    within,
                    ByteBuffer.wrap(bytes),
                    login.dependencies().encryption().ofOwnRead(bucket, upload.attributes()));
            requireOwnPart(before.equals(objects.lookup()
                    .uploadedParts(bucket, path.key(), id, part, 1)
                    .parts()));
            return S3Response.empty(200, Headers.EMPTY);
        });
        translate(() -> reading.uploadPart(
                read -> read.bucket(path.bucket())
                        .key(path.key())
                        .uploadId(uploadId)
                        .partNumber(part + 1),
                RequestBody.empty()));
        return bytes;
    }

    private static void requireOwnPart(boolean isOwn) throws RequestException {
        if (!isOwn) {
            throw new RequestException(RequestError.INVALID_PART, "Another client has replaced a part of the upload.");
        }
    }

    /** Takes over the array, which must not be empty. */
    void write(long offset, byte[] bytes) throws FileException {
        long end = offset + bytes.length;
        pieces.put(offset, bytes);
        size = Math.max(size, end);
        for (int part = grid.at(offset); grid.start(part) < end; part++) {
            long start = grid.start(part);
            if (pieces.heapBytes() > grid.end(part) - start
                    && pieces.firstMissing(start, grid.end(part)) == grid.end(part)) {
                send(part);
            }
        }
        int last = grid.at(size - 1);
        while (pieces.heapBytes() > grid.end(last) - grid.start(last) + SPARE_BYTES) {
            send(fullestPart());
        }
        while (!count()) {
            sendShortPart();
        }
    }

    private int fullestPart() {
        Map<Integer, Long> bytes = new HashMap<>();
        pieces.all().forEach((offset, piece) -> bytes.merge(grid.at(offset), (long) piece.length, Long::sum));
        return Collections.max(bytes.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /** Returns false if the memory can never come. */
    private boolean count() throws FileException {
        long before = counted;
        counted = pieces.heapBytes();
        return memory.changeUploads(counted - before);
    }

    private void sendShortPart() throws FileException {
        int part = fullestPart();
        long end = pieces.firstMissing(grid.start(part), grid.end(part));
        if (end - grid.start(part) < PartGrid.MIN_BYTES || sent.ceilingKey(part) != null) {
            throw SessionMemory.tooManyUploads();
        }
        grid.shorten(part, end);
        if (size > maxBytes()) {
            throw SessionMemory.tooManyUploads();
        }
        send(part);
    }

    /** Fetches the stored bytes that the next append needs, so that a failure is seen before the close. */
    void prepareAppend() throws FileException {
        int part = grid.at(size);
        load(part, size);
    }

    /** Brings the stored bytes of a part into memory, up to an offset. */
    private void load(int part, long end) throws FileException {
        long stop = Math.min(end, endOfStored(part));
        Download download = base == null ? null : new Download(s3, path, base, memory);
        try {
            for (long at = pieces.firstMissing(grid.start(part), stop); at < stop; at = pieces.firstMissing(at, stop)) {
                pieces.put(
                        at,
                        read(
                                at,
                                (int) Math.min(stop - at, SftpProtocol.MAX_DATA),
                                (_, offset, length) ->
                                        Objects.requireNonNull(download).read(offset, length)));
                if (!count()) {
                    throw SessionMemory.tooManyUploads();
                }
            }
        } finally {
            if (download != null) {
                download.discard();
            }
        }
    }

    private void send(int part) throws FileException {
        long start = grid.start(part);
        long end = end(part);
        load(part, end);
        String id = upload();
        String etag = translate(() -> uploading()
                        .uploadPart(
                                send -> send.bucket(path.bucket())
                                        .key(path.key())
                                        .uploadId(id)
                                        .partNumber(part + 1),
                                body(start, end)))
                .eTag();
        sent.put(part, new Sent(etag, end, end));
        drop(start, end);
    }

    private long end(int part) {
        return Math.min(size, grid.end(part));
    }

    private void drop(long start, long end) {
        pieces.remove(start, end);
        long freed = Math.max(0, counted - pieces.heapBytes());
        memory.releaseUploads(freed);
        counted -= freed;
    }

    private String upload() throws FileException {
        if (uploadId == null) {
            uploadId = translate(() -> s3.createMultipartUpload(upload -> upload.bucket(path.bucket())
                            .key(path.key())
                            .contentType(ContentTypes.guess(path.key()))
                            .overrideConfiguration(condition::addTo)))
                    .uploadId();
        }
        return uploadId;
    }

    void resize(long length) {
        drop(length, Long.MAX_VALUE);
        sent.keySet().removeIf(part -> grid.start(part) >= length);
        sent.replaceAll((_, part) -> new Sent(part.etag(), part.end(), Math.min(part.keptEnd(), length)));
        kept = Math.min(kept, length);
        size = length;
        if (sent.isEmpty()) {
            abort();
        }
    }

    /** Replaces the object atomically, and returns its ETag. */
    String store(Instant time) throws FileException {
        if (uploadId == null && size < PartGrid.FIRST_BYTES) {
            for (int part = 0; grid.start(part) < size; part++) {
                load(part, size);
            }
            return translate(() -> uploading()
                            .putObject(
                                    object -> object.bucket(path.bucket())
                                            .key(path.key())
                                            .contentType(ContentTypes.guess(path.key()))
                                            .metadata(FileTimes.metadata(time))
                                            .overrideConfiguration(condition::addTo),
                                    body(0, size)))
                    .eTag();
        }
        List<CompletedPart> parts = sendRest();
        S3Client completing = login.running((request, operation) -> {
            request.notes().hasFileTime(time.getEpochSecond());
            return operation.run();
        });
        String etag = translate(() -> completing.completeMultipartUpload(upload -> upload.bucket(path.bucket())
                        .key(path.key())
                        .uploadId(uploadId)
                        .multipartUpload(all -> all.parts(parts))
                        .overrideConfiguration(condition::addTo)))
                .eTag();
        uploadId = null;
        return etag;
    }

    /** A run of unchanged parts takes one call, which shares their bytes, so the work grows with the changes and not with the file. */
    private List<CompletedPart> sendRest() throws FileException {
        List<CompletedPart> parts = new ArrayList<>();
        int count = grid.at(size - 1) + 1;
        int part = 0;
        while (part < count) {
            int next = part + 1;
            String etag;
            if (isUnchanged(part)) {
                while (next < count && isUnchanged(next) && end(next) - grid.start(part) <= MAX_COPIED_BYTES) {
                    next++;
                }
                etag = copy(part, end(next - 1));
            } else {
                if (!isSent(part)) {
                    send(part);
                }
                etag = Objects.requireNonNull(sent.get(part)).etag();
            }
            parts.add(CompletedPart.builder().partNumber(part + 1).eTag(etag).build());
            part = next;
        }
        return parts;
    }

    private boolean isUnchanged(int part) {
        return end(part) <= kept && !sent.containsKey(part) && !hasPieces(part);
    }

    private boolean isSent(int part) {
        Sent known = sent.get(part);
        return known != null && known.end() == end(part) && known.keptEnd() == end(part) && !hasPieces(part);
    }

    private boolean hasPieces(int part) {
        return pieces.firstPresent(grid.start(part), end(part)) < end(part);
    }

    private String copy(int part, long end) throws FileException {
        String id = upload();
        return translate(() -> s3.uploadPartCopy(copy -> copy.sourceBucket(path.bucket())
                        .sourceKey(path.key())
                        .copySourceIfMatch(Objects.requireNonNull(base).etag())
                        .copySourceRange("bytes=" + grid.start(part) + "-" + (end - 1))
                        .destinationBucket(path.bucket())
                        .destinationKey(path.key())
                        .uploadId(id)
                        .partNumber(part + 1)))
                .copyPartResult()
                .eTag();
    }

    private RequestBody body(long start, long end) {
        return RequestBody.fromContentProvider(
                () -> pieces.stream(start, end), end - start, ContentTypes.guess(path.key()));
    }

    /** A client whose uploads need no digest for a default retention. Computing one here would hash every byte twice. */
    private S3Client uploading() {
        return login.running((request, operation) -> {
            request.write().markBodyVerified();
            return operation.run();
        });
    }

    /** Frees the memory and the parts. */
    void discard() {
        drop(0, Long.MAX_VALUE);
        abort();
    }

    private void abort() {
        String unfinished = uploadId;
        uploadId = null;
        if (unfinished != null) {
            try {
                translate(() -> s3.abortMultipartUpload(
                        upload -> upload.bucket(path.bucket()).key(path.key()).uploadId(unfinished)));
            } catch (FileException e) {
                LOG.debug("cannot abort the unfinished upload of {}; it remains until it expires", path, e);
            }
        }
    }
}
