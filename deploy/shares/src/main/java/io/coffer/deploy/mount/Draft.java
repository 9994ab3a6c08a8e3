package io.coffer.deploy.mount;

import static io.coffer.gateway.api.files.FileException.translate;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.UploadRoom;
import io.coffer.gateway.feature.website.ContentTypes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/**
 * The changes of a file since it was last stored. Each byte of the file is in the spool if it was written, in the base if it is among the kept ones,
 * and otherwise zero. A draft that keeps bytes of its base can replace only that base. Its caller holds the lock of the file.
 */
final class Draft implements AutoCloseable {
    private static final int COPY_BYTES = 1 << 20;

    private final Inode file;
    private final NodeTable table;
    private final Blocks blocks;
    private final Spool spool;
    private final UploadRoom room;
    private final RangeSet<Long> written = TreeRangeSet.create();

    /** A part that is written again after it was sent waits for the commit, so that many small changes do not send it many times. */
    private final BitSet sentEarly = new BitSet();

    /** How many leading bytes of the base no truncation has removed. */
    private long kept;

    private volatile long size;

    /** The length that an empty file was given before its bytes came; 0 if there is none. */
    private long announced;

    private @Nullable PartUpload upload;

    /** Whether it has outlasted its writers. It then changes no more, and replaces only the object that its writer has seen. */
    private volatile boolean waiting;

    Draft(Inode file, NodeTable table, Blocks blocks, Spool spool, UploadRoom room) {
        this.room = room;
        this.file = file;
        this.table = table;
        this.blocks = blocks;
        this.spool = spool;
        this.kept = file.attributes.size();
        this.size = kept;
    }

    /** Makes the draft wait, and returns the durable record from which {@link #resume} continues after a restart. */
    NodeTable.Changes suspend() throws IOException {
        waiting = true;
        abortUpload();
        return record();
    }

    /** Describes the changes, after their bytes have become durable. */
    NodeTable.Changes record() throws IOException {
        return new NodeTable.Changes(spool.sync(), size, kept, List.copyOf(written.asRanges()));
    }

    void resume(NodeTable.Changes changes) {
        waiting = true;
        size = changes.size();
        kept = changes.kept();
        written.addAll(changes.written());
    }

    /** Whether the draft waits in the backlog. The caller needs no lock. */
    boolean isWaiting() {
        return waiting;
    }

    /** Returns the file's size with its changes. The caller needs no lock. */
    long size() {
        return size;
    }

    /** Whether the file has got all the bytes that its writer has announced. It returns true only once. */
    boolean hasBecomeComplete() {
        boolean complete = announced > 0 && announced == size && written.encloses(Range.closedOpen(0L, size));
        announced = complete ? 0 : announced;
        return complete;
    }

    /** Fills the buffer, which must end within the file. */
    void read(long offset, ByteBuffer into) throws IOException {
        int origin = into.position();
        long end = offset + into.remaining();
        spool.read(offset, into);
        for (Range<Long> gap : onlyInBase(offset, end)) {
            long at = gap.lowerEndpoint();
            blocks.read(file.version(), at, into.slice(origin + (int) (at - offset), (int) (gap.upperEndpoint() - at)));
        }
    }

    /** The parts of a range that are kept from the base and have not been overwritten. */
    private Set<Range<Long>> onlyInBase(long start, long end) {
        return written.complement()
                .subRangeSet(Range.closedOpen(Math.min(start, kept), Math.min(end, kept)))
                .asRanges();
    }

    /** Throws the refusal that the commit would get now, if this range were written too. */
    void requireRoom(long start, long end) throws FileException {
        requirePossible(start, end);
        long wanted = Math.max(size, end);
        boolean appends = upload == null && kept > 0 && start >= kept && Parts.at(kept) == Parts.at(wanted);
        boolean inParts = wanted >= Parts.FIRST_BYTES && !appends;
        if (room.covers(wanted, inParts)) {
            return;
        }
        long sent = 0;
        if (inParts && upload != null) {
            upload.settle();
            sent = upload.bytes();
        }
        room.require(file.path(), condition(), wanted, inParts, sent);
    }

    private UploadRoom.Condition condition() {
        return file.isStored()
                ? new UploadRoom.Condition(kept > 0 || waiting ? file.version().etag() : null, null, true)
                : waiting ? UploadRoom.Condition.NEW : UploadRoom.Condition.NONE;
    }

    void write(long offset, ByteBuffer data) throws IOException {
        long end = offset + data.remaining();
        requirePossible(offset, end);
        int first = Parts.at(offset);
        int last = Parts.at(end - 1);
        if (upload != null) {
            upload.reportFailure();
            upload.forget(first, last);
        }
        spool.write(offset, data);
        written.add(Range.closedOpen(offset, end));
        size = Math.max(size, end);
        for (int part = first; part <= last; part++) {
            if (!sentEarly.get(part) && written.encloses(Range.closedOpen(Parts.start(part), Parts.start(part + 1)))) {
                sentEarly.set(part);
                upload().send(part, spool, Parts.start(part + 1));
            }
        }
    }

    void truncate(long length) throws IOException {
        requirePossible(length, length);
        if (upload != null) {
            upload.forget(Parts.at(length), Integer.MAX_VALUE);
        }
        spool.truncate(length);
        written.remove(Range.atLeast(length));
        sentEarly.clear(Parts.at(length), Integer.MAX_VALUE);
        announced = size == 0 || announced > 0 ? length : 0;
        kept = Math.min(kept, length);
        size = length;
    }

    private static void requirePossible(long start, long end) throws FileException {
        if (start > Parts.MAX_FILE_BYTES || end > Parts.MAX_FILE_BYTES) {
            throw new FileException(Reason.TOO_LARGE, "The file is too large.");
        }
    }

    /** Replaces the object atomically, and returns its ETag. After a failure the draft is intact, and can be stored again. */
    String store() throws IOException {
        requirePossible(0, size);
        if (waiting) {
            // A refusal that lasts must not cost an upload at every attempt.
            room.forget();
            requireRoom(kept, size);
        }
        Version base = file.version();

        if (upload == null && isShortAppend(base)) {
            try {
                return put(base, kept);
            } catch (FileException e) {
                // An object takes only so many appends, and a profile may forbid them.
                if (e.reason() == Reason.CHANGED) {
                    throw e;
                }
            }
        }
        try {
            if (size == 0 || upload == null && size <= Parts.FIRST_BYTES) {
                fill(base, 0, size);
                return put(base, 0);
            }
            String etag = sendParts(base).complete(condition());
            upload = null;
            return etag;
        } finally {
            abortUpload();
        }
    }

    /**
     * Whether the change is an append that ends in the part in which it begins. A longer append rewrites that part
     * instead, so an object never collects more than one part of small pieces.
     */
    private boolean isShortAppend(Version base) {
        return kept > 0
                && kept == base.size()
                && size > kept
                && !written.intersects(Range.closedOpen(0L, kept))
                && Parts.at(kept) == Parts.at(size);
    }

    private String put(Version base, long start) throws FileException {
        AwsRequestOverrideConfiguration.Builder options = Calls.timeFor(size - start).toBuilder();
        condition().addTo(options);
        PutObjectRequest.Builder request = PutObjectRequest.builder()
                .bucket(base.folders().bucket())
                .key(base.key())
                .contentMD5(spool.md5(start, size))
                .overrideConfiguration(options.build());
        if (start > 0) {
            request.writeOffsetBytes(start);
        } else {
            request.contentType(ContentTypes.guess(base.key()));
        }
        return translate(() -> base.folders().s3().putObject(request.build(), spool.body(start, size)))
                .eTag();
    }

    /** A run of unchanged parts takes one call, so the work grows with the changes and not with the file. */
    private PartUpload sendParts(Version base) throws IOException {
        PartUpload parts = upload();
        parts.settle();
        int count = Parts.at(size - 1) + 1;
        int part = 0;
        while (part < count) {
            int next = part + 1;
            if (isUnchanged(part)) {
                while (next < count && isUnchanged(next) && end(next) - Parts.start(part) <= Parts.MAX_BYTES) {
                    next++;
                }
                parts.copy(part, base.etag(), end(next - 1));
            } else if (!parts.has(part)) {
                fill(base, Parts.start(part), end(part));
                parts.send(part, spool, end(part));
            }
            part = next;
        }
        return parts;
    }

    private long end(int part) {
        return Math.min(size, Parts.start(part + 1));
    }

    private boolean isUnchanged(int part) {
        return end(part) <= kept && !written.intersects(Range.closedOpen(Parts.start(part), end(part)));
    }

    /** Fetches the bytes of a range that only the base has. They do not count as written, so a later read of them still needs the permission. */
    private void fill(Version base, long start, long end) throws IOException {
        for (Range<Long> gap : onlyInBase(start, end)) {
            for (long at = gap.lowerEndpoint(); at < gap.upperEndpoint(); at += COPY_BYTES) {
                ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(COPY_BYTES, gap.upperEndpoint() - at));
                blocks.read(base, at, bytes);
                spool.write(at, bytes.flip());
            }
        }
    }

    /** An upload is bound to its key, so it begins again after a folder above the file was renamed. */
    private PartUpload upload() throws IOException {
        if (upload == null || !upload.key().equals(file.path())) {
            abortUpload();
            upload = PartUpload.begin(file.export, table, file.path(), condition());
        }
        return upload;
    }

    private void abortUpload() {
        if (upload != null) {
            upload.abort();
            upload = null;
        }
    }

    @Override
    public void close() throws IOException {
        abortUpload();
        spool.close();
    }
}
