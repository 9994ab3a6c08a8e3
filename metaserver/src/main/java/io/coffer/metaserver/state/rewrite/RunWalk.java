package io.coffer.metaserver.state.rewrite;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.FoundRuns;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentReader;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.PartLayout;
import io.coffer.metaserver.state.content.RewriteRows;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.state.content.StoredPart;
import io.coffer.metaserver.state.content.StoredPiece;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.object.LockRules;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.state.upload.StoredUpload;
import io.coffer.metaserver.state.upload.UploadRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Answers {@link FindRuns}. */
public final class RunWalk {
    /** The rows and runs that one page passes: some ten milliseconds. */
    private static final int MAX_STEPS = 5000;

    /** The bytes of the extents that one page returns, which bound the work between two records of progress. */
    private static final long MAX_EXTENT_BYTES = 256L << 20;

    private final Reader reader;
    private final FindRuns query;
    private final StoredPartition partition;

    /** It is not later than that of the next command, so no run is shown as unlocked that the rules take for locked. */
    private final long lockMillis;

    private final List<FoundRun> found = new ArrayList<>();
    private int steps;
    private long scannedBytes;
    private long extentBytes;
    private long inlineBytes;

    /** The sequence of the version that the walk is at, or 0 at an upload. */
    private long sequence;

    private long storageClass;
    private @Nullable VersionLock lock;

    /** Set when the page is full. */
    private @Nullable RunPosition next;

    private RunWalk(Reader reader, FindRuns query, StoredPartition partition) {
        this.reader = reader;
        this.query = query;
        this.partition = partition;
        this.lockMillis = Stamp.after(reader).lockMillis();
    }

    public static Reply page(Reader reader, FindRuns q) throws RefusedException {
        if (q.limit() < 0 || q.limit() > Query.MAX_PAGE) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a page of " + q.limit());
        }
        RunWalk walk = new RunWalk(reader, q, Partitions.requireOpenOrClosed(reader, q.partition()));
        ByteBuffer next = q.limit() == 0 ? q.position() : walk.from(RunPosition.decode(q.position()));
        return new FoundRuns(
                walk.found,
                next,
                walk.scannedBytes,
                RewriteRows.changes(reader, q.partition().bucket()));
    }

    /** Returns the position of the next page. */
    private ByteBuffer from(RunPosition start) {
        RunPosition.Section following = switch (start.section()) {
            case UPLOADS -> {
                scan(UploadRows.UPLOADS, start, this::addUpload);
                yield RunPosition.Section.OBJECTS;
            }
            case OBJECTS -> {
                scan(ObjectRows.OBJECTS, start, this::addVersion);
                yield RunPosition.Section.VERSIONS;
            }
            case VERSIONS -> {
                scan(ObjectRows.VERSIONS, start, this::addVersion);
                yield Histories.find(reader, partition.bucket()) == null ? null : RunPosition.Section.KEPT;
            }
            case KEPT -> {
                scan(HistoryRows.KEPT, start, this::addVersion);
                yield null;
            }
        };
        if (next != null) {
            return next.encode();
        }
        if (following == null) {
            return ByteBuffer.allocate(0);
        }
        // The runs of a section must be replaced before the next section is read, because they may move there.
        return found.isEmpty()
                ? from(RunPosition.startOf(following))
                : RunPosition.startOf(following).encode();
    }

    private <V> void scan(Table<V> table, RunPosition start, BiConsumer<RunPosition, V> add) {
        BucketId bucket = partition.bucket();
        boolean isOneRow = !query.key().isEmpty() && start.section() == RunPosition.Section.OBJECTS;
        byte[] prefix = start.inSection(
                query.key().isEmpty()
                        ? Keys.bucket(bucket)
                        : isOneRow
                                ? ObjectRows.object(bucket, query.key())
                                : Keys.escaped(bucket, Keys.utf8(query.key())));
        byte[] from = Arrays.compareUnsigned(start.rowKey(), prefix) > 0 ? start.rowKey() : prefix;
        try (Rows<V> rows = reader.scan(table, from, isOneRow ? Keys.after(prefix) : Keys.successor(prefix))) {
            for (; next == null && rows.valid(); rows.next()) {
                ByteBuffer row = ByteBuffer.wrap(rows.key());
                RunPosition at = row.equals(start.row()) ? start : new RunPosition(start.section(), row, 0, 0);
                if (step(at) && partition.contains(at.key())) {
                    add.accept(at, rows.value());
                }
            }
        }
    }

    /** Returns false, and ends the page at a position, if the page is full. */
    private boolean step(RunPosition at) {
        if (next == null
                && (++steps > MAX_STEPS
                        || found.size() == query.limit()
                        || extentBytes >= MAX_EXTENT_BYTES
                        || inlineBytes >= StateLimits.MAX_INLINE_BYTES)) {
            next = at;
        }
        return next == null;
    }

    private void enter(ObjectAttributes attributes) {
        storageClass = ClassMark.of(attributes).id();
        lock = LockRules.onBytes(reader, partition, attributes.lock(), lockMillis);
    }

    private void addVersion(RunPosition from, StoredVersion version) {
        sequence = version.sequence();
        enter(version.attributes());
        long before = scannedBytes;
        if (from.offset() < version.size()) {
            add(version.content(), 0, from, version.modifiedMillis());
        }
        // The progress is compared with the usage, in which these bytes count for another version.
        if (version.mark().handedOn()) {
            scannedBytes = before;
        }
    }

    private void addUpload(RunPosition from, StoredUpload stored) {
        sequence = 0;
        enter(stored.attributes());
        UploadId upload = UploadRows.uploadId(from.rowKey());
        try (Rows<StoredPart> parts = reader.scanPrefix(ContentRows.PARTS, ContentRows.assembly(upload))) {
            for (parts.seek(ContentRows.part(upload, from.part())); next == null && parts.valid(); parts.next()) {
                int number = ContentRows.partNumber(parts.key());
                StoredPart part = parts.value();
                add(part.content(), 0, number == from.part() ? from : from.at(number, 0), part.modifiedMillis());
            }
        }
    }

    /** Adds the runs that end behind {@code from}, of content that begins at the offset {@code base} of its version or part. */
    private void add(Content content, long base, RunPosition from, long modifiedMillis) {
        long skip = Math.max(0, from.offset() - base);
        switch (content) {
            case Content.Runs(List<StoredRun> runs) -> {
                long offset = base;
                for (StoredRun run : runs) {
                    RunPosition at = from.at(from.part(), offset);
                    offset += run.length();
                    if (offset > from.offset() && step(at)) {
                        add(run, at, modifiedMillis);
                    }
                }
            }
            case Content.Assembly(UploadId upload) -> {
                PartLayout.Placed first =
                        ContentReader.assembly(reader, upload).layout().at(skip);
                long offset = base + first.offset();
                try (Rows<StoredPart> parts = reader.scanPrefix(ContentRows.PARTS, ContentRows.assembly(upload))) {
                    for (parts.seek(ContentRows.part(upload, first.number()));
                            next == null && parts.valid();
                            parts.next()) {
                        StoredPart part = parts.value();
                        add(part.content(), offset, from, modifiedMillis);
                        offset += part.size();
                    }
                }
            }
            case Content.Chain chain -> {
                try (Rows<StoredPiece> pieces = reader.scan(
                        ContentRows.PIECES,
                        ContentRows.piece(chain.id(), skip + 1),
                        ContentRows.piece(chain.id(), chain.length() + 1))) {
                    for (; next == null && pieces.valid(); pieces.next()) {
                        StoredPiece piece = pieces.value();
                        add(piece.content(), piece.offset(), from, modifiedMillis);
                    }
                }
            }
        }
    }

    private void add(StoredRun run, RunPosition at, long modifiedMillis) {
        scannedBytes += run.length();
        if (run instanceof StoredRun.InExtent(ExtentSlice named)
                ? named.extentLength() >= query.shorterThan()
                : !query.withInline()) {
            return;
        }
        DataRun stored = RunMoves.stored(reader, run);
        ExtentSlice successor = null;
        long liveBytes = 0;
        if (stored instanceof DataRun.ExtentRun(ExtentSlice slice)) {
            extentBytes += slice.extentLength();
            successor = RewriteRows.successor(reader, slice);
            StoredExtent pack = slice.packing() == null ? null : RunMoves.inUse(reader, slice);
            liveBytes = pack == null ? 0 : pack.liveBytes();
        } else {
            inlineBytes += stored.length();
        }
        found.add(new FoundRun(
                at.encode(),
                at.key(),
                modifiedMillis,
                stored,
                successor != null && RunMoves.inUse(reader, successor) != null ? successor : null,
                liveBytes,
                sequence,
                storageClass,
                lock));
    }
}
