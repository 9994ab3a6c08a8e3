package io.coffer.metaserver.state.split;

import com.google.protobuf.ByteString;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.ReplicaRules;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.state.upload.UploadRows;
import io.coffer.metaserver.state.upload.UploadRules;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.SplitMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the rows that a fork has left of the other side's keys. No client can reach them, so locks do not apply and nothing is counted or logged.
 * Their extents join the reclaim queue, whose job asks the related groups before it deletes a chunk.
 */
final class Leftovers {
    private static final Table<SplitMessages.LeftoverRow> RANGES =
            Table.ofMessages(Family.META, SplitMessages.LeftoverRow.parser(), row -> row, row -> row);
    private static final byte[] PREFIX = Keys.utf8("leftover");
    private static final int UPLOADS = 0;
    private static final int VERSIONS = 1;
    private static final int OBJECTS = 2;
    private static final int SEEN = 3;
    private static final int KEPT = 4;
    private static final int TENURES = 5;

    /** Spares an idle group the search over deleted rows. */
    private static final byte[] COUNT = Keys.utf8("ranges_to_drop");

    private final ContentRules contents;

    Leftovers(ContentRules contents) {
        this.contents = contents;
    }

    /** @param whole whether the group keeps no partition of the bucket */
    static void add(Transaction tx, BucketId bucket, Partition other, boolean whole) {
        tx.put(
                RANGES,
                ByteBuffer.allocate(PREFIX.length + Long.BYTES)
                        .put(PREFIX)
                        .putLong(other.id().value())
                        .array(),
                SplitMessages.LeftoverRow.newBuilder()
                        .setBucket(bucket.value())
                        .setStartKey(other.startKey())
                        .setEndKey(other.endKey())
                        .setWhole(whole)
                        .build());
        tx.put(Tables.NUMBERS, COUNT, count(tx) + 1);
    }

    private static long count(Reader reader) {
        return Objects.requireNonNullElse(reader.get(Tables.NUMBERS, COUNT), 0L);
    }

    static boolean exist(Reader reader) {
        return count(reader) > 0;
    }

    void drop(Transaction tx, Stamp stamp, int rows) {
        new Round(tx, stamp, rows).run();
    }

    /** The work budget of one command. */
    private final class Round {
        private final Transaction tx;
        private final Stamp stamp;
        private int left;

        Round(Transaction tx, Stamp stamp, int left) {
            this.tx = tx;
            this.stamp = stamp;
            this.left = left;
        }

        void run() {
            for (byte[] row = PREFIX; left > 0 && exist(tx); left--) {
                try (Rows<SplitMessages.LeftoverRow> ranges = tx.scan(RANGES, row, Keys.successor(PREFIX))) {
                    row = ranges.key();
                }
                SplitMessages.LeftoverRow rest = advance(Objects.requireNonNull(tx.get(RANGES, row)));
                if (rest == null) {
                    tx.delete(RANGES, row);
                    tx.put(Tables.NUMBERS, COUNT, count(tx) - 1);
                } else {
                    tx.put(RANGES, row, rest);
                }
            }
        }

        /** Works on one table of a range, and returns null after the last. */
        private SplitMessages.@Nullable LeftoverRow advance(SplitMessages.LeftoverRow range) {
            BucketId bucket = new BucketId(range.getBucket());

            return switch (range.getTable()) {
                case UPLOADS ->
                    page(
                            range,
                            UploadRows.UPLOADS,
                            (row, upload) -> UploadRules.discardParts(tx, stamp, UploadRows.uploadId(row), upload));
                case VERSIONS ->
                    page(
                            range,
                            ObjectRows.VERSIONS,
                            (row, version) -> discard(bucket, RowRange.keyOf(row, true), version, false));
                case OBJECTS ->
                    page(
                            range,
                            ObjectRows.OBJECTS,
                            (row, version) -> discard(bucket, RowRange.keyOf(row, false), version, true));
                case SEEN -> {
                    if (range.getWhole() && forgetSeen(bucket)) {
                        yield range;
                    }
                    yield ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4)
                            ? range.toBuilder().setTable(KEPT).build()
                            : null;
                }
                case KEPT -> page(range, HistoryRows.KEPT, (_, version) -> discard(version));
                case TENURES -> page(range, HistoryRows.TENURES, (_, _) -> {});
                default -> null;
            };
        }

        /** Returns whether there were any. In a bucket that stays, the end of its adoption deletes them. */
        private boolean forgetSeen(BucketId bucket) {
            int forgotten = ReplicaRules.forgetSeen(tx, bucket);
            left -= forgotten;
            return forgotten > 0;
        }

        private <V> SplitMessages.LeftoverRow page(
                SplitMessages.LeftoverRow range, Table<V> table, BiConsumer<byte[], V> discard) {
            RowRange bounds = new RowRange(new BucketId(range.getBucket()), range.getStartKey(), range.getEndKey());
            boolean escaped = range.getTable() != OBJECTS;
            List<Map.Entry<byte[], V>> found = new ArrayList<>();
            try (Rows<V> rows = tx.scan(
                    table,
                    range.getAfter().isEmpty()
                            ? inTable(range, bounds.from(escaped))
                            : Keys.after(range.getAfter().toByteArray()),
                    inTable(range, Objects.requireNonNull(bounds.to(escaped))))) {
                for (; rows.valid() && found.size() < left; rows.next()) {
                    found.add(Map.entry(rows.key(), rows.value()));
                }
            }
            for (Map.Entry<byte[], V> row : found) {
                tx.delete(table, row.getKey());
                discard.accept(row.getKey(), row.getValue());
                if (--left <= 0) {
                    return range.toBuilder()
                            .setAfter(ByteString.copyFrom(row.getKey()))
                            .build();
                }
            }
            return range.toBuilder().setTable(range.getTable() + 1).clearAfter().build();
        }

        private static byte[] inTable(SplitMessages.LeftoverRow range, byte[] bound) {
            return switch (range.getTable()) {
                case KEPT -> HistoryRows.kept(bound);
                case TENURES -> HistoryRows.tenures(bound);
                default -> bound;
            };
        }

        private void discard(BucketId bucket, String key, StoredVersion version, boolean current) {
            byte[] object = ObjectRows.object(bucket, key);
            if (version.deleteMarker()) {
                tx.delete(ObjectRows.MARKERS, object);
            }
            if (version.nullVersion() && !current) {
                tx.delete(ObjectRows.NULL_VERSIONS, object);
            }
            if (!version.id().foreign().isEmpty()) {
                tx.delete(
                        ObjectRows.NULL_VERSIONS,
                        ObjectRows.foreignId(object, version.id().foreign()));
            }
            discard(version);
        }

        private void discard(StoredVersion version) {
            contents.discard(tx, stamp, version.content());
            if (version.content() instanceof Content.Runs(List<StoredRun> runs) && runs.size() > 1) {
                left -= runs.size() - 1;
            }
        }
    }
}
