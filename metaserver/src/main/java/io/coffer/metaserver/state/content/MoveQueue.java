package io.coffer.metaserver.state.content;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.tier.TierUsage;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The keys whose bytes may not be where their storage classes want them. See {@code docs/internals/formats/tiers.md}.
 *
 * <p>Invariant: a run lies in a remote tier only if its version has that class or its key is queued.
 */
public final class MoveQueue {

    /** Each key has the sequence at which it was last queued. */
    private static final Table<Long> KEYS = new Table<>(Family.RECLAIM, ScalarRows.NUMBER);

    private static final byte PART = 20;

    private MoveQueue() {}

    public static void add(Transaction tx, Stamp stamp, BucketId bucket, String key) {
        byte[] row = row(bucket, key);
        if (tx.get(KEYS, row) == null) {
            TierRows.count(tx, 0, new TierUsage(0, 0, 0, 1, 0));
        }
        tx.put(KEYS, row, stamp.tick());
        if (!hasClasses(tx, bucket)) {
            tx.put(TierRows.CLASSED_BUCKETS, TierRows.classedBucket(bucket), true);
        }
    }

    public static boolean has(Reader reader, BucketId bucket, String key) {
        return reader.get(KEYS, row(bucket, key)) != null;
    }

    /** Whether a key of the bucket was ever queued. All content of any other bucket is stored under the bucket's policy. */
    public static boolean hasClasses(Reader reader, BucketId bucket) {
        return reader.get(TierRows.CLASSED_BUCKETS, TierRows.classedBucket(bucket)) != null;
    }

    public static void finish(Transaction tx, Revisit move) {
        byte[] row = row(move.bucket(), move.key());
        if (Objects.equals(tx.get(KEYS, row), move.sequence())) {
            tx.delete(KEYS, row);
            TierRows.count(tx, 0, new TierUsage(0, 0, 0, -1, 0));
        }
    }

    public static List<Revisit> list(Reader reader, @Nullable Revisit after, int limit) {
        byte[] all = {PART};
        List<Revisit> found = new ArrayList<>();
        try (Rows<Long> rows = reader.scan(
                KEYS, after == null ? all : Keys.after(row(after.bucket(), after.key())), Keys.successor(all))) {
            for (; rows.valid() && found.size() < limit; rows.next()) {
                found.add(RewriteRows.revisitOf(rows.key(), rows.value()));
            }
        }
        return found;
    }

    private static byte[] row(BucketId bucket, String key) {
        byte[] row = RewriteRows.revisit(bucket, key);
        row[0] = PART;
        return row;
    }
}
