package io.coffer.gateway.api.sftp;

import static io.coffer.gateway.api.files.FileException.translate;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.checksum.Checksummer;
import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.Folders;
import io.coffer.gateway.api.files.UploadRoom;
import io.coffer.gateway.feature.website.ContentTypes;
import io.coffer.gateway.store.object.Replacements.Kind;
import java.io.ByteArrayInputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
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
 * Streams a file from its start to its end into an object, which appears when the file is closed. Writes may come slightly out of order. The bytes
 * that a client does not write are taken from the existing file, so appending and resuming work, and are zeros beyond it. Every refusal that can be
 * known comes before the close, whose answer many clients ignore. After one failure nothing is stored. Used by one thread.
 */
final class Upload implements SftpFiles.Handle {
    private static final Logger LOG = LoggerFactory.getLogger(Upload.class);

    /** Parts grow by this size after every thousand. */
    private static final int PART_BYTES = 6 << 20;

    /** The sum of the 10,000 parts that an upload can have: a thousand each of one to ten times the first size. */
    private static final long MAX_BYTES = 55_000L * PART_BYTES;

    /** The least size that S3 allows for a part other than the last. */
    private static final int MIN_PART_BYTES = 5 << 20;

    /** The most bytes that may wait for earlier ones. */
    private static final int MAX_EARLY_BYTES = 4 << 20;

    /** About the heap that a piece takes besides its bytes. */
    private static final int PIECE_OVERHEAD = 96;

    /** The time for which a check is trusted. Other writers may take the room, replace the file or fill the disks during a slow upload. */
    private static final Duration CHECK_LIFETIME = Duration.ofSeconds(5);

    private final S3Client s3;
    private final SftpPath path;
    private final Mode mode;
    private final SessionMemory memory;
    private final InstantSource clock;
    private final Target target;
    private final UploadRoom room;
    private final UploadRoom.Condition condition;
    private final @Nullable Download base;
    private final List<byte[]> pieces = new ArrayList<>();
    private final TreeMap<Long, byte[]> early = new TreeMap<>();
    private final List<CompletedPart> parts = new ArrayList<>();
    private @Nullable String uploadId;
    private @Nullable FileException failure;
    private boolean changed;
    private Instant checked = Instant.EPOCH;

    /** Whether the client has yet to show that it begins within the bytes that are kept. */
    private boolean mayResume;

    private long size;

    /** The length of the part of the existing file that was not cut off. */
    private long baseSize;

    /** The bytes before this offset are final. */
    private long position;

    private long partBytes;
    private long earlyBytes;
    private long counted;

    /** It shrinks with each part that is sent before it is full. */
    private long maxBytes = MAX_BYTES;

    /** The flags with which a file was opened. */
    record Mode(boolean create, boolean exclusive, boolean truncate, boolean append) {}

    /** @param target is missing if the file is new, or if its writer may not see it */
    Upload(S3Client s3, SftpPath path, Mode mode, Target target, SessionMemory memory, InstantSource clock) {
        FileEntry existing = target.stored();
        this.s3 = s3;
        this.path = path;
        this.mode = mode;
        this.memory = memory;
        this.clock = clock;
        this.target = target;
        this.room = new UploadRoom(new Folders(s3, path.bucket()));
        this.base = existing == null || mode.truncate() ? null : new Download(s3, path, existing, memory);
        // Only a client that has asked to replace the whole file may overwrite a version that it has not seen.
        this.condition = new UploadRoom.Condition(
                base == null ? null : base.describe().etag(),
                base == null && (mode.exclusive() || !mode.truncate()) ? "*" : null);
        this.baseSize =
                base == null || target.is(Kind.TRUNCATED) ? 0 : base.describe().size();
        this.size = baseSize;
        this.changed = base == null;
        this.mayResume = !mode.truncate() && !mode.exclusive();
    }

    /** Must succeed before the open is acknowledged. */
    void open() throws FileException {
        requireRoom(0);
        if (mode.truncate()) {
            beginReplacement(Kind.TRUNCATED);
        }
    }

    SftpPath path() {
        return path;
    }

    void write(long requested, byte[] bytes) throws FileException {
        step(() -> {
            long offset = mode.append() ? size : requested;
            if (bytes.length == 0) {
                return;
            }
            if (mayResume) {
                requireStoredBefore(Math.max(requested, offset));
            }
            Map.Entry<Long, byte[]> before = early.lowerEntry(offset + bytes.length);
            if (offset < position || (before != null && before.getKey() + before.getValue().length > offset)) {
                throw outOfOrder();
            }
            size = Math.max(size, offset + bytes.length);
            requireRoom(size);
            if (offset == 0 && baseSize > 0) {
                beginReplacement(Kind.OVERWRITTEN);
            }
            early.put(offset, bytes);
            changed = true;
            mayResume = false;
            earlyBytes += bytes.length + PIECE_OVERHEAD;
            // No earlier bytes can follow an append, so the existing ones are copied now, where a failure is seen.
            advance(mode.append() ? 0 : MAX_EARLY_BYTES);
        });
    }

    /** A client that resumes takes the bytes before its first write for those of its earlier attempt. */
    private void requireStoredBefore(long offset) throws FileException {
        if (offset > (mode.append() ? size : baseSize)
                || (offset > 0 && offset == baseSize && target.is(Kind.OVERWRITTEN))) {
            throw new FileException(
                    Reason.FAILED,
                    "An unfinished upload is not stored, so it cannot be resumed. Upload the whole file.");
        }
        if (base != null && offset > 0) {
            // An archived file, or one in a bucket that cannot be read, would otherwise fail the close.
            base.read(0, 1);
            base.discard();
        }
    }

    private void requireRoom(long wanted) throws FileException {
        if (wanted > maxBytes) {
            throw new FileException(Reason.TOO_LARGE, "The file is too large for SFTP.");
        }
        Instant now = clock.instant();
        if (Duration.between(checked, now).abs().compareTo(CHECK_LIFETIME) >= 0) {
            room.forget();
            checked = now;
        }
        room.require(path.key(), condition, wanted, wanted >= PART_BYTES, position - partBytes);
    }

    private void beginReplacement(Kind kind) throws FileException {
        target.begin(kind, () -> {
            room.forget();
            requireRoom(size);
        });
    }

    /** Some clients announce the final size first, and others cut off the rest of the old file last. */
    void truncate(long wanted) throws FileException {
        step(() -> {
            resize(wanted);
            if (wanted == 0) {
                beginReplacement(Kind.TRUNCATED);
                mayResume = false;
            }
        });
    }

    /** Changes the size of a file that is not open. */
    void commitWithSize(long wanted) throws FileException {
        resize(wanted);
        commit();
    }

    private void resize(long wanted) throws FileException {
        if (wanted
                < (early.isEmpty()
                        ? position
                        : early.lastKey() + early.lastEntry().getValue().length)) {
            throw outOfOrder();
        }
        // A truncated file only shows as empty, and the bucket still has its old bytes.
        if (wanted != size || target.is(Kind.TRUNCATED)) {
            requireRoom(wanted);
            changed = true;
        }
        size = wanted;
        baseSize = Math.min(baseSize, wanted);
    }

    void commit() throws FileException {
        step(() -> {
            if (changed) {
                store();
                target.end();
            }
        });
    }

    private void store() throws FileException {
        advance(0);
        copyUpTo(size);
        String ifMatch = condition.ifMatch();
        String ifNoneMatch = condition.ifNoneMatch();
        if (uploadId == null) {
            translate(() -> s3.putObject(
                    object -> object.bucket(path.bucket())
                            .key(path.key())
                            .contentType(ContentTypes.guess(path.key()))
                            .ifMatch(ifMatch)
                            .ifNoneMatch(ifNoneMatch)
                            .contentMD5(md5()),
                    body()));
            return;
        }
        if (partBytes > 0) {
            sendPart();
        }
        translate(() -> s3.completeMultipartUpload(upload -> upload.bucket(path.bucket())
                .key(path.key())
                .uploadId(uploadId)
                .multipartUpload(all -> all.parts(parts))
                .ifMatch(ifMatch)
                .ifNoneMatch(ifNoneMatch)));
        uploadId = null;
    }

    /** Takes the pieces that are next in order, and further ones while more than {@code mayWait} bytes wait. */
    private void advance(int mayWait) throws FileException {
        while (!early.isEmpty() && (early.firstKey() <= position || earlyBytes > mayWait)) {
            Map.Entry<Long, byte[]> next = early.pollFirstEntry();
            earlyBytes -= next.getValue().length + PIECE_OVERHEAD;
            copyUpTo(next.getKey());
            take(next.getValue());
        }
        count();
    }

    private void copyUpTo(long offset) throws FileException {
        while (position < offset) {
            int length = (int) Math.min(offset - position, SftpProtocol.MAX_DATA);
            take(
                    base != null && position < baseSize
                            ? base.read(position, (int) Math.min(length, baseSize - position))
                            : new byte[length]);
        }
    }

    private void take(byte[] bytes) throws FileException {
        int last = pieces.size() - 1;
        if (last >= 0 && pieces.get(last).length < 10 * PIECE_OVERHEAD) {
            // Tiny writes would otherwise take many times their size.
            pieces.set(
                    last,
                    ByteBuffer.allocate(pieces.get(last).length + bytes.length)
                            .put(pieces.get(last))
                            .put(bytes)
                            .array());
        } else {
            pieces.add(bytes);
        }
        position += bytes.length;
        partBytes += bytes.length;
        if (partBytes >= fullPartBytes()) {
            sendPart();
        }
        count();
    }

    private long fullPartBytes() {
        return (long) PART_BYTES * (1 + parts.size() / 1000);
    }

    /** If the memory for a full part can never come, a shorter part is sent. */
    private void count() throws FileException {
        long before = counted;
        counted = partBytes + earlyBytes;
        if (!memory.changeUploads(counted - before)) {
            maxBytes -= fullPartBytes() - partBytes;
            if (partBytes < MIN_PART_BYTES || size > maxBytes) {
                throw SessionMemory.tooManyUploads();
            }
            sendPart();
            count();
        }
    }

    private void sendPart() throws FileException {
        if (uploadId == null) {
            uploadId = translate(() -> s3.createMultipartUpload(upload ->
                            upload.bucket(path.bucket()).key(path.key()).contentType(ContentTypes.guess(path.key()))))
                    .uploadId();
        }
        int number = parts.size() + 1;
        String etag = translate(() -> s3.uploadPart(
                        part -> part.bucket(path.bucket())
                                .key(path.key())
                                .uploadId(uploadId)
                                .partNumber(number)
                                .contentMD5(md5()),
                        body()))
                .eTag();
        parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
        pieces.clear();
        partBytes = 0;
    }

    private RequestBody body() {
        return RequestBody.fromContentProvider(
                () -> new SequenceInputStream(Collections.enumeration(
                        pieces.stream().map(ByteArrayInputStream::new).toList())),
                partBytes,
                ContentTypes.guess(path.key()));
    }

    /** A bucket with a default retention refuses uploads without a digest. */
    private String md5() {
        Checksummer sum = ChecksumAlgorithm.MD5.newChecksummer();
        pieces.forEach(piece -> sum.update(ByteBuffer.wrap(piece)));
        return Base64.getEncoder().encodeToString(sum.digest());
    }

    interface Step {
        void run() throws FileException;
    }

    private void step(Step step) throws FileException {
        if (failure == null) {
            try {
                step.run();
                return;
            } catch (FileException e) {
                failure = e;
                discard();
            }
        }
        throw Objects.requireNonNull(failure);
    }

    private static FileException outOfOrder() {
        return new FileException(Reason.UNSUPPORTED, "A file must be written once, from its start to its end.");
    }

    @Override
    public FileEntry describe() {
        return new FileEntry(
                "", false, size, base == null ? Instant.EPOCH : base.describe().modified(), "");
    }

    @Override
    public void discard() {
        pieces.clear();
        early.clear();
        memory.releaseUploads(counted);
        counted = 0;
        if (base != null) {
            base.discard();
        }
        String unfinished = uploadId;
        uploadId = null;
        if (unfinished != null) {
            try {
                translate(() -> s3.abortMultipartUpload(
                        upload -> upload.bucket(path.bucket()).key(path.key()).uploadId(unfinished)));
            } catch (FileException e) {
                LOG.debug("the unfinished upload of {} stays until it expires", path, e);
            }
        }
    }
}
