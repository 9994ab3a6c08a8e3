package io.coffer.metaserver.state.rewrite;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundPlaintext;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.FoundRuns;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentReader;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.ExposedRows;
import io.coffer.metaserver.state.content.PartLayout;
import io.coffer.metaserver.state.content.PlaintextRows;
import io.coffer.metaserver.state.content.RewriteRows;
import io.coffer.metaserver.state.content.SealFences;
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

/** Answers {@link FindRuns} and {@link PlaintextQuery.FindPlaintext}. */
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

    private final boolean tracksPlaintext;
    private final boolean onlyPlaintext;

    /** Whether a search for plaintext also finds exposed runs. */
    private final boolean withExposed;

    private final List<FoundRun> found = new ArrayList<>();

    /** The rows that a search for plaintext has passed, and that may have some. */
    private final List<ByteBuffer> unencrypted = new ArrayList<>();

    private int steps;
    private long scannedBytes;
    private long extentBytes;
    private long inlineBytes;

    /** The sequence of the version that the walk is at, or 0 at an upload. */
    private long sequence;

    private long storageClass;
    private @Nullable VersionLock lock;
    private String context = "";

    /** Whether the row that the walk is at needs no confirmation so far. */
    private boolean isSettled;

    /** Set when the page is full. */
    private @Nullable RunPosition next;

    private RunWalk(Reader reader, FindRuns query, boolean onlyPlaintext) throws RefusedException {
        this.reader = reader;
        this.query = query;
        this.partition = Partitions.requireOpenOrClosed(reader, query.partition());
        this.tracksPlaintext = PlaintextRows.isTracked(reader);
        this.onlyPlaintext = onlyPlaintext;
        this.withExposed = onlyPlaintext && ExposedRows.isTracked(reader);
        this.lockMillis = Stamp.after(reader).lockMillis();
    }

    public static Reply page(Reader reader, FindRuns q) throws RefusedException {
        if (q.limit() < 0 || q.limit() > Query.MAX_PAGE) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a page of " + q.limit());
        }
        return new RunWalk(reader, q, false).page();
    }

    static Reply plaintext(Reader reader, PlaintextQuery.FindPlaintext q) throws RefusedException {
        RunWalk walk = new RunWalk(
                reader, new FindRuns(q.partition(), q.key(), q.position(), Long.MAX_VALUE, true, Query.MAX_PAGE), true);
        return new FoundPlaintext(walk.page(), walk.unencrypted);
    }

    private FoundRuns page() throws RefusedException {
        ByteBuffer following = query.limit() == 0 ? query.position() : from(RunPosition.decode(query.position()));
        return new FoundRuns(found, following, scannedBytes, RewriteRows.changes(reader, partition.bucket()));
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
        return found.isEmpty() && unencrypted.isEmpty()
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
                        || unencrypted.size() == Query.MAX_PAGE
                        || extentBytes >= MAX_EXTENT_BYTES
                        || inlineBytes >= StateLimits.MAX_INLINE_BYTES)) {
            next = at;
        }
        return next == null;
    }

    private void enter(RunPosition from, ObjectAttributes attributes) {
        Encryption encryption = attributes.encryption();
        context = encryption == null ? "" : encryption.context();
        // An earlier page may have found runs of a row that this one continues.
        isSettled = encryption != null && from.part() == 0 && from.offset() == 0;
        storageClass = ClassMark.of(attributes).id();
        lock = LockRules.onBytes(reader, partition, attributes.lock(), lockMillis);
    }

    private void addVersion(RunPosition from, StoredVersion version) {
        sequence = version.sequence();
        enter(from, version.attributes());
        isSettled |= version.deleteMarker();
        long before = scannedBytes;
        if (onlyPlaintext && !withExposed && !version.mayHavePlaintext()) {
            scannedBytes += version.size();
        } else {
            if (from.offset() < version.size()) {
                add(version.content(), 0, from, version.modifiedMillis());
            }
            endRow(from);
        }
        // The progress is compared with the usage, in which these bytes count for another version.
        if (version.mark().handedOn()) {
            scannedBytes = before;
        }
    }

    private void addUpload(RunPosition from, StoredUpload stored) {
        if (onlyPlaintext && !withExposed && stored.attributes().encryption() != null) {
            scannedBytes += stored.bytes();
            return;
        }
        sequence = 0;
        enter(from, stored.attributes());
        UploadId upload = UploadRows.uploadId(from.rowKey());
        try (Rows<StoredPart> parts = reader.scanPrefix(ContentRows.PARTS, ContentRows.assembly(upload))) {
            for (parts.seek(ContentRows.part(upload, from.part())); next == null && parts.valid(); parts.next()) {
                int number = ContentRows.partNumber(parts.key());
                StoredPart part = parts.value();
                add(part.content(), 0, number == from.part() ? from : from.at(number, 0), part.modifiedMillis());
            }
        }
        endRow(from);
    }

    private void endRow(RunPosition at) {
        if (onlyPlaintext && next == null && !isSettled) {
            unencrypted.add(at.encode());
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
        boolean isPlaintext = tracksPlaintext && run.seal().isNone();
        boolean isExposed = withExposed && ExposedRows.isExposed(reader, run.seal());
        isSettled &= !isExposed;
        if (onlyPlaintext
                && (!(isPlaintext || isExposed)
                        || (run instanceof StoredRun.InExtent(ExtentSlice slice)
                                && slice.volume().isTier()))) {
            return;
        }
        DataRun stored = RunMoves.stored(reader, run);
        ExtentSlice successor = null;
        long liveBytes = 0;
        if (stored instanceof DataRun.ExtentRun(ExtentSlice slice)) {
            extentBytes += slice.extentLength();
            successor = isExposed ? rekeyed(slice) : RewriteRows.successor(reader, slice);
            StoredExtent pack = slice.packing() == null ? null : RunMoves.inUse(reader, slice);
            liveBytes = pack == null ? 0 : pack.liveBytes();
        } else {
            inlineBytes += stored.length();
        }
        inlineBytes += isExposed ? context.length() : 0;
        found.add(new FoundRun(
                at.encode(),
                at.key(),
                modifiedMillis,
                stored,
                successor != null && RunMoves.inUse(reader, successor) != null ? successor : null,
                liveBytes,
                sequence,
                storageClass,
                lock,
                isPlaintext,
                isExposed ? new FoundRun.Exposed(run.seal(), context) : null));
    }

    /** A later renewal or rewrap may have outdated the seal of the copy. */
    private @Nullable ExtentSlice rekeyed(ExtentSlice slice) {
        ExtentSlice copy = RewriteRows.rekeyed(reader, slice);
        return copy != null && SealFences.admits(reader, copy.seal()) ? copy : null;
    }
}
