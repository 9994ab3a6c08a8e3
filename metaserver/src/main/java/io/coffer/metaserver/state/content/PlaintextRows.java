package io.coffer.metaserver.state.content;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.PlaintextWalk;
import io.coffer.common.metadata.rewrite.TierPlaintext;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RewriteMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rows that track the plaintext of earlier releases. Only a group that was raised to cluster version 9 from an earlier release has them. See
 * {@code docs/internals/formats/rewritten-data.md}.
 *
 * <p>Invariants: a version with an encryption has only sealed runs. A version without one, and an upload with plaintext, lies ahead of a queued
 * walk, unless all its plaintext is in remote tiers. While {@link Summary#finishedMillis} is set, none has plaintext on the drives, and the queued
 * walks only give versions their encryption and count the plaintext in tiers.
 */
public final class PlaintextRows {
    public static final Table<PlaintextWalk> WALKS =
            Table.ofRecords(Family.RECLAIM, PlaintextWalk.class, RewriteMessages.PlaintextWalk.getDefaultInstance());

    private static final Table<Summary> SUMMARY =
            Table.ofRecords(Family.META, Summary.class, RewriteMessages.PlaintextRow.getDefaultInstance());

    /** The remote extents that {@link Summary#inTiers} counts. */
    private static final Table<Boolean> REMOTE = new Table<>(Family.RECLAIM, ScalarRows.PRESENT);

    private static final byte[] SUMMARY_ROW = Keys.utf8("plaintext");
    private static final byte WALKS_PART = 0x50;
    private static final byte REMOTE_PART = 0x51;

    /** @param finishedMillis the time since which no version or upload has plaintext on the drives; 0 while some may */
    public record Summary(long finishedMillis, List<TierPlaintext> inTiers) {
        public Summary {
            inTiers = List.copyOf(inTiers);
        }
    }

    private PlaintextRows() {}

    public static void begin(Transaction tx, Stamp stamp) {
        tx.put(SUMMARY, SUMMARY_ROW, new Summary(stamp.dateMillis(), List.of()));
    }

    public static @Nullable Summary summary(Reader reader) {
        return reader.get(SUMMARY, SUMMARY_ROW);
    }

    public static boolean isTracked(Reader reader) {
        return summary(reader) != null;
    }

    /**
     * Whether bytes with one encryption may be appended to or composed with bytes of another. The result of a mixture has no encryption, until
     * a walk has found all its runs sealed.
     */
    public static boolean mayJoin(Reader reader, @Nullable Encryption one, @Nullable Encryption other) {
        return Encryption.mayShare(one, other) || (Encryption.mayJoin(one, other) && isTracked(reader));
    }

    /** Queues the key of new content without an encryption. */
    public static void noteContent(Transaction tx, Stamp stamp, BucketId bucket, String key, Content content) {
        Summary summary = summary(tx);
        if (summary != null
                && summary.finishedMillis() != 0
                && plaintext(tx, content).stream().anyMatch(PlaintextRows::isOnDrives)) {
            reopen(tx);
        }
        queue(tx, stamp, bucket, key);
    }

    /** Notes that the drives may have plaintext until the queue is empty. The caller queues its walk. */
    public static void reopen(Transaction tx) {
        if (isTracked(tx)) {
            setFinished(tx, 0);
        }
    }

    /** Makes sure that a walk passes all rows of a key, or of the bucket if the key is empty. */
    public static void queue(Transaction tx, Stamp stamp, BucketId bucket, String key) {
        if (isTracked(tx)) {
            enqueue(tx, stamp, bucket, key);
        }
    }

    /** The same in a group that may track only {@linkplain ExposedRows exposed runs}. */
    public static void enqueue(Transaction tx, Stamp stamp, BucketId bucket, String key) {
        ExposedRows.setFinished(tx, 0);
        PlaintextWalk walk = tx.get(WALKS, walk(bucket, key));
        if (walk == null) {
            put(tx, new PlaintextWalk(bucket, key, stamp.tick(), ByteBuffer.allocate(0), 0, false, ""));
        } else if (!walk.again()) {
            put(
                    tx,
                    new PlaintextWalk(
                            bucket, key, walk.sequence(), walk.position(), walk.scannedBytes(), true, walk.problem()));
        }
    }

    public static void put(Transaction tx, PlaintextWalk walk) {
        tx.put(WALKS, walk(walk.bucket(), walk.key()), walk);
    }

    public static void finish(Transaction tx, Stamp stamp, PlaintextWalk walk) {
        tx.delete(WALKS, walk(walk.bucket(), walk.key()));
        Summary summary = summary(tx);
        boolean converts = summary != null && summary.finishedMillis() == 0;
        if ((converts || ExposedRows.isRunning(tx)) && !hasWalksBeside(tx, walk)) {
            ExposedRows.setFinished(tx, stamp.dateMillis());
            if (converts) {
                setFinished(tx, stamp.dateMillis());
            }
        }
    }

    /** Walks end in the order of their rows, so a search from the beginning would step over all the deleted ones each time. */
    private static boolean hasWalksBeside(Reader reader, PlaintextWalk ended) {
        return reader.first(WALKS, walk(ended.bucket(), ended.key()), Keys.successor(walks())) != null
                || hasWalks(reader);
    }

    static boolean hasWalks(Reader reader) {
        try (Rows<PlaintextWalk> rows = reader.scanPrefix(WALKS, walks())) {
            return rows.valid();
        }
    }

    private static void setFinished(Transaction tx, long millis) {
        tx.put(SUMMARY, SUMMARY_ROW, new Summary(millis, requireSummary(tx).inTiers()));
    }

    /** Whether a run lies in this store, and not in a remote tier. */
    public static boolean isOnDrives(StoredRun run) {
        return !(run instanceof StoredRun.InExtent(ExtentSlice slice)
                && slice.volume().isTier());
    }

    /** The runs of some content that have no seal. */
    public static List<StoredRun> plaintext(Reader reader, Content content) {
        return runs(reader, content, Seal::isNone);
    }

    static List<StoredRun> runs(Reader reader, Content content, Predicate<Seal> wanted) {
        List<StoredRun> found = new ArrayList<>();
        addRuns(reader, content, wanted, found);
        return found;
    }

    private static void addRuns(Reader reader, Content content, Predicate<Seal> wanted, List<StoredRun> found) {
        switch (content) {
            case Content.Runs(List<StoredRun> runs) ->
                runs.stream().filter(run -> wanted.test(run.seal())).forEach(found::add);
            case Content.Assembly(UploadId upload) ->
                reader.all(ContentRows.PARTS, ContentRows.assembly(upload))
                        .forEach(part -> addRuns(reader, part.content(), wanted, found));
            case Content.Chain chain -> {
                try (Rows<StoredPiece> pieces = reader.scan(
                        ContentRows.PIECES,
                        ContentRows.piece(chain.id(), 1),
                        ContentRows.piece(chain.id(), chain.length() + 1))) {
                    for (; pieces.valid(); pieces.next()) {
                        addRuns(reader, pieces.value().content(), wanted, found);
                    }
                }
            }
        }
    }

    /** The prefix of all rows of {@link #WALKS}. */
    public static byte[] walks() {
        return new byte[] {WALKS_PART};
    }

    public static byte[] walk(BucketId bucket, String key) {
        byte[] row = RewriteRows.revisit(bucket, key);
        row[0] = WALKS_PART;
        return row;
    }

    /** Counts a remote extent that holds plaintext, once. */
    public static void noteRemote(Transaction tx, ExtentSlice slice) {
        if (tx.get(REMOTE, remote(slice.extent())) == null) {
            tx.put(REMOTE, remote(slice.extent()), true);
            countRemote(tx, slice.volume(), slice.extentLength());
        }
    }

    /** Notes that the last run has left a remote extent. */
    public static void releaseRemote(Transaction tx, ExtentId extent, StoredExtent stored) {
        if (tx.get(REMOTE, remote(extent)) != null) {
            tx.delete(REMOTE, remote(extent));
            countRemote(tx, stored.volume(), -stored.length());
        }
    }

    private static void countRemote(Transaction tx, VolumeId tier, long bytes) {
        Summary before = requireSummary(tx);
        tx.put(
                SUMMARY,
                SUMMARY_ROW,
                new Summary(
                        before.finishedMillis(),
                        TierPlaintext.sum(before.inTiers(), List.of(new TierPlaintext(tier, bytes)))));
    }

    private static Summary requireSummary(Reader reader) {
        return Objects.requireNonNull(summary(reader));
    }

    private static byte[] remote(ExtentId extent) {
        return TierRows.row(REMOTE_PART, extent.high(), extent.low());
    }
}
