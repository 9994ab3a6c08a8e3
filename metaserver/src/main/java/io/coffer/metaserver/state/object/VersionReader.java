package io.coffer.metaserver.state.object;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import org.jspecify.annotations.Nullable;

/** Finds the versions of a key, whose current object is stored apart from the others. */
public final class VersionReader {
    private final Reader reader;
    private final BucketId bucket;
    private final byte[] key;
    private final byte[] objectRow;

    /** A version, and whether it is the key's newest. */
    public record Found(StoredVersion version, boolean latest) {}

    public VersionReader(Reader reader, BucketId bucket, byte[] key) {
        this.reader = reader;
        this.bucket = bucket;
        this.key = key;
        objectRow = ObjectRows.object(bucket, key);
    }

    public byte[] objectRow() {
        return objectRow;
    }

    public byte[] versionRow(long sequence) {
        return ObjectRows.version(bucket, key, sequence);
    }

    /** The newest version if it is an object. */
    public @Nullable StoredVersion current() {
        return reader.get(ObjectRows.OBJECTS, objectRow);
    }

    /**
     * The newest version where there is no current object: a delete marker. It is found without a look at what was deleted before it, of
     * which there may be a million rows that aren't gone for good yet.
     */
    public @Nullable StoredVersion newestMarker() {
        Long sequence = reader.get(ObjectRows.MARKERS, objectRow);
        return sequence == null ? null : reader.get(ObjectRows.VERSIONS, versionRow(sequence));
    }

    /** The newest of the others that is older than a version, which was the newest of all: nothing before it is looked at. */
    public @Nullable StoredVersion newestOtherBefore(long sequence) {
        return reader.first(
                ObjectRows.VERSIONS, Keys.after(versionRow(sequence)), Keys.successor(Keys.escaped(bucket, key)));
    }

    /** The null version where it isn't the current object. */
    public @Nullable StoredVersion otherNull() {
        Long sequence = reader.get(ObjectRows.NULL_VERSIONS, objectRow);
        return sequence == null ? null : reader.get(ObjectRows.VERSIONS, versionRow(sequence));
    }

    public @Nullable Found find(VersionSelector selector) {
        StoredVersion current = current();
        return switch (selector) {
            case VersionSelector.Latest() -> {
                StoredVersion latest = current != null ? current : newestMarker();
                yield latest == null ? null : new Found(latest, true);
            }
            case VersionSelector.Foreign(String id) -> {
                Long sequence = reader.get(ObjectRows.NULL_VERSIONS, ObjectRows.foreignId(objectRow, id));
                yield sequence == null ? null : find(new VersionSelector.Exact(new VersionId(sequence)));
            }
            case VersionSelector.Null() ->
                current != null && current.nullVersion() ? new Found(current, true) : other(current, otherNull());
            case VersionSelector.Exact(var id) ->
                current != null && current.sequence() == id.sequence()
                        ? new Found(current, true)
                        : other(current, reader.get(ObjectRows.VERSIONS, versionRow(id.sequence())));
        };
    }

    private @Nullable Found other(@Nullable StoredVersion current, @Nullable StoredVersion other) {
        if (other == null) {
            return null;
        }
        StoredVersion newest = current != null ? current : newestMarker();
        return new Found(other, newest != null && newest.sequence() == other.sequence());
    }
}
