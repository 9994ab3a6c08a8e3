package io.coffer.metaserver.state.split;

import io.coffer.common.id.BucketId;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.store.Keys;
import org.jspecify.annotations.Nullable;

/**
 * The bounds of a range of keys in the tables of objects, and in those of versions and uploads, whose keys are escaped.
 *
 * @param end exclusive; empty for the end of the bucket
 */
record RowRange(BucketId bucket, String start, String end) {
    byte[] from(boolean escaped) {
        return before(start, escaped);
    }

    byte @Nullable [] to(boolean escaped) {
        return end.isEmpty() ? Keys.successor(Keys.bucket(bucket)) : before(end, escaped);
    }

    private byte[] before(String key, boolean escaped) {
        return escaped ? Keys.escapedPrefix(bucket, Keys.utf8(key)) : ObjectRows.object(bucket, key);
    }

    static String keyOf(byte[] row, boolean escaped) {
        return Keys.text(escaped ? Keys.escapedKey(row) : ObjectRows.objectKey(row), 0);
    }
}
