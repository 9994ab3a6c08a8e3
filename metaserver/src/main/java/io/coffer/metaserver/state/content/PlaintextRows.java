package io.coffer.metaserver.state.content;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.PlaintextWalk;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RewriteMessages;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rows that track the plaintext of earlier releases. Only a group that was raised to cluster version 9 from an earlier release has them. See
 * {@code docs/internals/formats/rewritten-data.md}.
 *
 * <p>Invariants: a version with an encryption has only sealed runs. A version without one, and an upload with plaintext, lies ahead of a queued
 * walk, unless all its plaintext is in remote tiers.
 */
public final class PlaintextRows {
    public static final Table<PlaintextWalk> WALKS =
            Table.ofRecords(Family.RECLAIM, PlaintextWalk.class, RewriteMessages.PlaintextWalk.getDefaultInstance());

    private static final Table<Summary> SUMMARY =
            Table.ofRecords(Family.META, Summary.class, RewriteMessages.PlaintextRow.getDefaultInstance());

    /** The remote extents that {@link Summary#tierBytes} counts. */
    private static final Table<Boolean> REMOTE = new Table<>(Family.RECLAIM, ScalarRows.PRESENT);

    private static final byte[] SUMMARY_ROW = Keys.utf8("plaintext");
    private static final byte WALKS_PART = 0x50;
    private static final byte REMOTE_PART = 0x51;

    /** @param finishedMillis the time at which a walk last left the queue */
    public record Summary(long finishedMillis, long tierBytes) {}

    private PlaintextRows() {}

    public static void begin(Transaction tx, Stamp stamp) {
        tx.put(SUMMARY, SUMMARY_ROW, new Summary(stamp.dateMillis(), 0));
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

    /** Makes sure that a walk passes all rows of a key, or of the bucket if the key is empty. */
    public static void queue(Transaction tx, Stamp stamp, BucketId bucket, String key) {
        if (!isTracked(tx)) {
            return;
        }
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
        tx.put(
                SUMMARY,
                SUMMARY_ROW,
                new Summary(stamp.dateMillis(), requireSummary(tx).tierBytes()));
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
            countRemote(tx, slice.extentLength());
        }
    }

    /** Notes that the last run has left a remote extent. */
    public static void releaseRemote(Transaction tx, ExtentId extent, long length) {
        if (tx.get(REMOTE, remote(extent)) != null) {
            tx.delete(REMOTE, remote(extent));
            countRemote(tx, -length);
        }
    }

    private static void countRemote(Transaction tx, long bytes) {
        Summary before = requireSummary(tx);
        tx.put(SUMMARY, SUMMARY_ROW, new Summary(before.finishedMillis(), before.tierBytes() + bytes));
    }

    private static Summary requireSummary(Reader reader) {
        return Objects.requireNonNull(summary(reader));
    }

    private static byte[] remote(ExtentId extent) {
        return TierRows.row(REMOTE_PART, extent.high(), extent.low());
    }
}
