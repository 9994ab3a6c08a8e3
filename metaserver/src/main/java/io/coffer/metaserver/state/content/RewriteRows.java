package io.coffer.metaserver.state.content;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows that conversions and packing keep in a bucket group. See {@code docs/internals/formats/rewritten-data.md}. */
public final class RewriteRows {
    /** The keys that wait to be converted, each with the sequence at which it was last queued. */
    public static final Table<Long> REVISITS = new Table<>(Family.RECLAIM, ScalarRows.NUMBER);

    /** Leads from bytes that some runs have left to their new place, so that the other runs follow and the bytes stay shared. */
    private static final Table<ExtentSlice> SUCCESSORS = Table.ofMessages(
            Family.RECLAIM, ValueMessages.ExtentSlice.parser(), ExtentSlice::toMessage, ExtentSlice::fromMessage);

    private static final byte SUCCESSORS_PART = 5;
    private static final byte REVISITS_PART = 6;
    private static final byte REKEYED_PART = 0x53;
    private static final byte[] CHANGES = Keys.utf8("packing_changes");

    private RewriteRows() {}

    /** The prefix of all rows of {@link #REVISITS}. */
    public static byte[] revisits() {
        return new byte[] {REVISITS_PART};
    }

    public static byte[] revisit(BucketId bucket, String key) {
        byte[] name = Keys.utf8(key);
        return ByteBuffer.allocate(1 + Long.BYTES + name.length)
                .put(REVISITS_PART)
                .putLong(bucket.value())
                .put(name)
                .array();
    }

    public static Revisit revisitOf(byte[] row, long sequence) {
        return new Revisit(new BucketId(ByteBuffer.wrap(row).getLong(1)), Keys.text(row, 1 + Long.BYTES), sequence);
    }

    /** The place to which a run last moved from the bytes of a slice; null if none did. That extent may no longer be in use. */
    public static @Nullable ExtentSlice successor(Reader reader, ExtentSlice slice) {
        return reader.get(SUCCESSORS, successorRow(SUCCESSORS_PART, slice));
    }

    public static void putSuccessor(Transaction tx, ExtentSlice slice, ExtentSlice successor) {
        tx.put(SUCCESSORS, successorRow(SUCCESSORS_PART, slice), successor);
    }

    /** The same for the last copy under a new data key, with its seal. It has its own row, because no other move may take it for the same bytes. */
    public static @Nullable ExtentSlice rekeyed(Reader reader, ExtentSlice slice) {
        return reader.get(SUCCESSORS, successorRow(REKEYED_PART, slice));
    }

    public static void putRekeyed(Transaction tx, ExtentSlice slice, ExtentSlice successor) {
        tx.put(SUCCESSORS, successorRow(REKEYED_PART, slice), successor);
    }

    /** Deletes the successor rows of an extent that is being forgotten. */
    public static void forget(Transaction tx, ExtentId extent) {
        forget(tx, SUCCESSORS_PART, extent);
        if (ExposedRows.isTracked(tx)) {
            forget(tx, REKEYED_PART, extent);
        }
    }

    private static void forget(Transaction tx, byte part, ExtentId extent) {
        List<byte[]> found = new ArrayList<>();
        try (Rows<ExtentSlice> rows =
                tx.scanPrefix(SUCCESSORS, successorRows(part, extent, 0).array())) {
            for (; rows.valid(); rows.next()) {
                found.add(rows.key());
            }
        }
        found.forEach(row -> tx.delete(SUCCESSORS, row));
    }

    private static byte[] successorRow(byte part, ExtentSlice slice) {
        return successorRows(part, slice.extent(), Integer.BYTES)
                .putInt(slice.packStart())
                .array();
    }

    private static ByteBuffer successorRows(byte part, ExtentId extent, int more) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES + more).put(part).put(ContentRows.extent(extent));
    }

    /** A counter that spares the packing job the walk of a bucket in which it would find nothing new. */
    public static long changes(Reader reader, BucketId bucket) {
        Long changes = reader.get(Tables.NUMBERS, changesRow(bucket));
        return changes == null ? 0 : changes;
    }

    public static void countChange(Transaction tx, BucketId bucket) {
        tx.put(Tables.NUMBERS, changesRow(bucket), changes(tx, bucket) + 1);
    }

    /** Counts a new extent of a bucket if it is short enough to be packed under some policy. */
    public static void countExtent(Transaction tx, BucketId bucket, ExtentSlice slice) {
        if (slice.extentLength() < (long) ProtectionScheme.MAX_DATA * BlockChecksums.BLOCK_SIZE
                && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_3)) {
            countChange(tx, bucket);
        }
    }

    private static byte[] changesRow(BucketId bucket) {
        return ByteBuffer.allocate(CHANGES.length + Long.BYTES)
                .put(CHANGES)
                .putLong(bucket.value())
                .array();
    }
}
