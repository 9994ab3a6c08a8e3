package io.coffer.metaserver.state.listing;

import io.coffer.common.id.BucketId;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.store.Keys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The object keys, in UTF-8, that a page may show. */
final class KeyRange {
    private final BucketId bucket;
    private final byte[] from;
    private final byte @Nullable [] to;

    /**
     * @param from inclusive
     * @param to exclusive; null for the bucket's end
     */
    private KeyRange(BucketId bucket, byte[] from, byte @Nullable [] to) {
        this.bucket = bucket;
        this.from = from;
        this.to = to;
    }

    /** The keys of a partition that begin with {@code prefix}, from {@code start} on. */
    static KeyRange of(StoredPartition stored, byte[] prefix, byte[] start) {
        byte[] first = Keys.utf8(stored.partition().startKey());
        byte[] end = stored.partition().endKey().isEmpty()
                ? null
                : Keys.utf8(stored.partition().endKey());
        byte[] prefixEnd = Keys.successor(prefix);
        if (prefixEnd != null && (end == null || Arrays.compareUnsigned(prefixEnd, end) < 0)) {
            end = prefixEnd;
        }
        return new KeyRange(stored.bucket(), Arrays.compareUnsigned(first, start) > 0 ? first : start, end);
    }

    /** The later of two rows; the first if there is no second. */
    static byte[] later(byte[] a, byte @Nullable [] b) {
        return b == null || Arrays.compareUnsigned(a, b) >= 0 ? a : b;
    }

    /** The part of this range from a key on. */
    KeyRange from(byte[] start) {
        return new KeyRange(bucket, later(from, start), to);
    }

    byte[] from() {
        return from;
    }

    BucketId bucket() {
        return bucket;
    }

    boolean isEmpty() {
        return to != null && Arrays.compareUnsigned(from, to) >= 0;
    }

    byte[] objectsFrom() {
        return ObjectRows.object(bucket, from);
    }

    byte @Nullable [] objectsTo() {
        return to == null ? Keys.successor(Keys.bucket(bucket)) : ObjectRows.object(bucket, to);
    }

    byte[] escapedFrom() {
        return Keys.escapedPrefix(bucket, from);
    }

    byte @Nullable [] escapedTo() {
        return to == null ? Keys.successor(Keys.bucket(bucket)) : Keys.escapedPrefix(bucket, to);
    }
}
