package io.coffer.metaserver.state.listing;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Steps;
import org.jspecify.annotations.Nullable;

/** Current objects. */
final class ObjectCursor implements LineCursor<ObjectVersion> {
    private final BucketId bucket;
    private final Rows<StoredVersion> rows;

    /** The key of the current row; computed once. */
    private byte[] key;

    /**
     * @param resume where an earlier one stopped; null to begin
     * @param steps after which it stops; null for never
     */
    ObjectCursor(Reader reader, KeyRange range, boolean attributes, byte @Nullable [] resume, @Nullable Steps steps) {
        bucket = range.bucket();
        rows = reader.scan(
                attributes ? ObjectRows.OBJECT_HEADS : ObjectRows.OBJECT_SUMMARIES,
                KeyRange.later(range.objectsFrom(), resume),
                range.objectsTo(),
                steps);
        key = readKey();
    }

    private byte[] readKey() {
        return rows.valid() ? ObjectRows.objectKey(rows.key()) : new byte[0];
    }

    @Override
    public boolean valid() {
        return rows.valid();
    }

    @Override
    public byte @Nullable [] stoppedAt() {
        return rows.stoppedAt();
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public ObjectVersion line() {
        return rows.value().toObjectVersion(Keys.text(key, 0), true);
    }

    @Override
    public void next() {
        rows.next();
        key = readKey();
    }

    @Override
    public void skipTo(byte[] target) {
        rows.seek(ObjectRows.object(bucket, target));
        key = readKey();
    }

    @Override
    public void close() {
        rows.close();
    }
}
