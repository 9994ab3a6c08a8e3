package io.coffer.metaserver.state.content;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.tier.TierExtents;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.tier.TierUsage;
import io.coffer.common.metadata.tier.VersionRestore;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.TierMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

/** The counters of remote tiers, and the rows of restores. See {@code docs/internals/formats/tiers.md}. */
public final class TierRows {

    /** The restores in progress and the complete ones, in two ranges. */
    public static final Table<VersionRestore> RESTORES = Table.ofMessages(
            Family.RECLAIM,
            TierMessages.VersionRestore.parser(),
            VersionRestore::toMessage,
            VersionRestore::fromMessage);

    static final Table<Boolean> CLASSED_BUCKETS = new Table<>(Family.RECLAIM, ScalarRows.PRESENT);

    private static final Table<TierUsage> USAGE = Table.ofMessages(
            Family.RECLAIM, TierMessages.TierUsage.parser(), TierUsage::toMessage, TierUsage::fromMessage);

    private static final byte BUCKETS_PART = 21;
    private static final byte USAGE_PART = 22;
    private static final byte PENDING_PART = 23;
    private static final byte RESTORED_PART = 24;

    private TierRows() {}

    static byte[] classedBucket(BucketId bucket) {
        return row(BUCKETS_PART, bucket.value());
    }

    /** Names a version within its bucket. The sequence alone does not, because replicas of different keys may share one. */
    public static long slot(String key, VersionId version) {
        CRC32C crc = new CRC32C();
        crc.update(Keys.utf8(key));
        return version.sequence() ^ (crc.getValue() << Integer.SIZE);
    }

    /** The prefix of the restores in progress. */
    public static byte[] pending() {
        return row(PENDING_PART);
    }

    public static byte[] pending(BucketId bucket, long slot) {
        return row(PENDING_PART, bucket.value(), slot);
    }

    public static byte[] restored(BucketId bucket, long slot) {
        return row(RESTORED_PART, bucket.value(), slot);
    }

    /** @param tier 0 for the counters of the waiting work */
    public static TierUsage usage(Reader reader, long tier) {
        return Objects.requireNonNullElse(reader.get(USAGE, row(USAGE_PART, tier)), TierUsage.NONE);
    }

    public static void count(Transaction tx, long tier, TierUsage change) {
        TierUsage now = usage(tx, tier).plus(change);
        if (now.equals(TierUsage.NONE)) {
            tx.delete(USAGE, row(USAGE_PART, tier));
        } else {
            tx.put(USAGE, row(USAGE_PART, tier), now);
        }
    }

    /** Changes the numbers of a tier's extents in use and of those that wait for their deletion, if the extent is in a tier. */
    public static void countExtent(Transaction tx, StoredExtent extent, int used, int deleting) {
        if (extent.volume().isTier()) {
            count(tx, extent.volume().value(), new TierUsage(used, used * extent.length(), deleting, 0, 0));
        }
    }

    /** @param limit the most extents to read */
    public static TierExtents extents(Reader reader, TierQuery.ListTierExtents q, int limit) {
        List<TierExtents.Extent> found = new ArrayList<>();
        byte[] from = q.after() == null ? new byte[0] : Keys.after(ContentRows.extent(q.after()));
        try (Rows<StoredExtent> rows = reader.scan(ContentRows.EXTENTS, from, null)) {
            for (int count = 1; rows.valid(); rows.next(), count++) {
                StoredExtent extent = rows.value();
                if (extent.references() > 0 && extent.volume().equals(q.tier())) {
                    found.add(new TierExtents.Extent(ContentRows.extentId(rows.key()), extent.length()));
                }
                if (count == limit) {
                    return new TierExtents(found, ContentRows.extentId(rows.key()));
                }
            }
        }
        return new TierExtents(found, null);
    }

    static byte[] row(byte part, long... numbers) {
        ByteBuffer row = ByteBuffer.allocate(1 + numbers.length * Long.BYTES).put(part);
        for (long number : numbers) {
            row.putLong(number);
        }
        return row.array();
    }
}
