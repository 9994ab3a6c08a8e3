package io.coffer.metaserver.state.listing;

import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.state.object.VersionReader;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Steps;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** All versions and delete markers, by key, then newest first: current objects merged with the others. */
final class VersionCursor implements LineCursor<ObjectVersion> {
    private final KeyRange range;
    private final Rows<StoredVersion> objects;
    private final Rows<StoredVersion> others;

    /** The keys of the rows at which the cursors stand or have stopped; null at their ends. */
    private byte @Nullable [] objectKey;

    private byte @Nullable [] otherKey;

    /** The key of the last line, whose newest version this was. */
    private byte @Nullable [] group;

    private long newest;

    /**
     * The scans that the cursor merges.
     *
     * @param attributes whether lines have all of them, not the storage class alone
     * @param steps after which it stops; null for never
     */
    record Scans(
            Reader reader,
            KeyRange range,
            boolean attributes,
            @Nullable Steps steps) {
        Rows<StoredVersion> objects(byte[] from) {
            return reader.scan(
                    attributes ? ObjectRows.OBJECT_HEADS : ObjectRows.OBJECT_SUMMARIES,
                    KeyRange.later(range.objectsFrom(), from),
                    range.objectsTo(),
                    steps);
        }

        Rows<StoredVersion> others(byte[] from) {
            return reader.scan(
                    attributes ? ObjectRows.VERSION_HEADS : ObjectRows.VERSION_SUMMARIES,
                    KeyRange.later(range.escapedFrom(), from),
                    range.escapedTo(),
                    steps);
        }
    }

    private VersionCursor(Scans scans, byte[] objectsFrom, byte[] othersFrom) {
        range = scans.range();
        objects = scans.objects(objectsFrom);
        try {
            others = scans.others(othersFrom);
        } catch (RuntimeException e) {
            objects.close();
            throw e;
        }
        readObjectKey();
        readOtherKey();
    }

    /** From the beginning of a range. */
    static VersionCursor over(Scans scans) {
        return new VersionCursor(
                scans, scans.range().objectsFrom(), scans.range().escapedFrom());
    }

    /**
     * From behind a version of a key, if the range begins no later; if that was the null version and is gone, from the
     * key. No earlier row is read.
     */
    static VersionCursor behind(Scans scans, byte[] key, VersionSelector version) {
        KeyRange range = scans.range();
        VersionReader versions = new VersionReader(scans.reader(), range.bucket(), key);
        StoredVersion current = versions.current();
        long behind = sequence(versions, current, version);
        boolean passed = current != null && current.sequence() >= behind;
        VersionCursor cursor = new VersionCursor(
                scans,
                passed ? ObjectRows.object(range.bucket(), Keys.after(key)) : range.objectsFrom(),
                Keys.after(versions.versionRow(behind)));
        StoredVersion first = current != null ? current : versions.newestMarker();
        if (first != null) {
            cursor.group = key;
            cursor.newest = first.sequence();
        }
        return cursor;
    }

    /** From where another one {@linkplain #stoppedAt stopped}. */
    static VersionCursor resumed(Scans scans, byte[] stop) {
        ByteBuffer fields = ByteBuffer.wrap(stop);
        long newest = fields.getLong();
        byte[] group = field(fields);
        VersionCursor cursor = new VersionCursor(scans, field(fields), field(fields));
        cursor.group = group;
        cursor.newest = newest;
        return cursor;
    }

    private static byte[] field(ByteBuffer fields) {
        byte[] field = new byte[Math.min(fields.getInt(), fields.remaining())];
        fields.get(field);
        return field;
    }

    /** The sequence of the version after which to continue; larger than any if it is unknown. */
    private static long sequence(VersionReader versions, @Nullable StoredVersion current, VersionSelector version) {
        return switch (version) {
            case VersionSelector.Exact(var id) -> id.sequence();
            case VersionSelector.Null() -> {
                StoredVersion found = current != null && current.nullVersion() ? current : versions.otherNull();
                yield found == null ? Long.MAX_VALUE : found.sequence();
            }
            case VersionSelector.Foreign _ -> {
                VersionReader.Found found = versions.find(version);
                yield found == null ? Long.MAX_VALUE : found.version().sequence();
            }
            case VersionSelector.Latest() -> Long.MAX_VALUE;
        };
    }

    private void readObjectKey() {
        byte[] row = position(objects);
        objectKey = row == null ? null : ObjectRows.objectKey(row);
    }

    private void readOtherKey() {
        byte[] row = position(others);
        otherKey = row == null ? null : Keys.escapedKey(row);
    }

    /** The row it stands on, or where it stopped; null at the end. */
    static byte @Nullable [] position(Rows<?> rows) {
        return rows.valid() ? rows.key() : rows.stoppedAt();
    }

    /** A key's current object is newer than its other versions. */
    private boolean atObject() {
        return objectKey != null && (otherKey == null || Arrays.compareUnsigned(objectKey, otherKey) <= 0);
    }

    @Override
    public boolean valid() {
        return (objectKey != null || otherKey != null) && !isStopped();
    }

    /** Whether a scan has stopped early; its next row may precede the current row of the other scan. */
    private boolean isStopped() {
        return (atObject() ? objects : others).stoppedAt() != null;
    }

    @Override
    public byte @Nullable [] stoppedAt() {
        if (!isStopped()) {
            return null;
        }
        byte[] shown = group == null ? new byte[0] : group;
        byte[] object = positionOr(objects, range.objectsTo());
        byte[] other = positionOr(others, range.escapedTo());
        return ByteBuffer.allocate(Long.BYTES + 3 * Integer.BYTES + shown.length + object.length + other.length)
                .putLong(newest)
                .putInt(shown.length)
                .put(shown)
                .putInt(object.length)
                .put(object)
                .putInt(other.length)
                .put(other)
                .array();
    }

    private static byte[] positionOr(Rows<?> rows, byte @Nullable [] end) {
        byte[] position = position(rows);
        if (position != null) {
            return position;
        }
        return end == null ? new byte[0] : end;
    }

    @Override
    public byte[] key() {
        byte[] key = atObject() ? objectKey : otherKey;
        if (key == null) {
            throw new IllegalStateException("behind the last line");
        }
        return key;
    }

    @Override
    public ObjectVersion line() {
        byte[] key = key();
        StoredVersion version = atObject() ? objects.value() : others.value();
        if (group == null || !Arrays.equals(group, key)) {
            group = key;
            newest = version.sequence();
        }
        return version.toListedVersion(Keys.text(key, 0), version.sequence() == newest);
    }

    @Override
    public void next() {
        if (atObject()) {
            objects.next();
            readObjectKey();
        } else {
            others.next();
            readOtherKey();
        }
    }

    @Override
    public void skipTo(byte[] target) {
        objects.seek(ObjectRows.object(range.bucket(), target));
        readObjectKey();
        others.seek(Keys.escapedPrefix(range.bucket(), target));
        readOtherKey();
    }

    @Override
    public void close() {
        objects.close();
        others.close();
    }
}
