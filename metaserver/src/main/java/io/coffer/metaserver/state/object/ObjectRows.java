package io.coffer.metaserver.state.object;

import io.coffer.common.id.BucketId;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Projection;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.RowMessages;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The tables and row keys of objects and their versions. See {@code docs/internals/formats/metadata-rows.md}. */
public final class ObjectRows {
    public static final Table<StoredVersion> OBJECTS = new Table<>(Family.OBJECTS, StoredVersion.FULL);
    public static final Table<StoredVersion> VERSIONS = new Table<>(Family.VERSIONS, StoredVersion.FULL);

    /** {@link #OBJECTS} and {@link #VERSIONS} as listings read them. */
    public static final Projection<StoredVersion> OBJECT_SUMMARIES =
            new Projection<>(Family.OBJECTS, StoredVersion.SUMMARY);

    public static final Projection<StoredVersion> VERSION_SUMMARIES =
            new Projection<>(Family.VERSIONS, StoredVersion.SUMMARY);

    /** {@link #OBJECTS} and {@link #VERSIONS} without content. */
    public static final Projection<StoredVersion> OBJECT_HEADS = new Projection<>(Family.OBJECTS, StoredVersion.HEAD);

    public static final Projection<StoredVersion> VERSION_HEADS = new Projection<>(Family.VERSIONS, StoredVersion.HEAD);

    /** The sequence of a key's null version, where that is not its current object, and that of each version with a {@link #foreignId}. */
    public static final Table<Long> NULL_VERSIONS = Table.ofMessages(
            Family.NULL_VERSIONS,
            RowMessages.NullVersionRow.parser(),
            sequence -> RowMessages.NullVersionRow.newBuilder()
                    .setSequence(sequence)
                    .build(),
            row -> row.getSequence());

    /** The sequence of a key's newest version, where that is a delete marker. */
    public static final Table<Long> MARKERS = Table.ofMessages(
            Family.MARKERS,
            RowMessages.MarkerRow.parser(),
            sequence -> RowMessages.MarkerRow.newBuilder().setSequence(sequence).build(),
            row -> row.getSequence());

    public static final Table<StoredToken> CLIENT_TOKENS = Table.ofMessages(
            Family.CLIENT_TOKENS, RowMessages.ClientTokenRow.parser(), StoredToken::toRow, StoredToken::fromRow);

    private ObjectRows() {}

    /** A row of {@link Family#OBJECTS}, {@link Family#NULL_VERSIONS} or {@link Family#MARKERS}; with a prefix of a key, where such rows begin. */
    public static byte[] object(BucketId bucket, String key) {
        return object(bucket, Keys.utf8(key));
    }

    public static byte[] object(BucketId bucket, byte[] key) {
        return ByteBuffer.allocate(Long.BYTES + key.length)
                .putLong(bucket.value())
                .put(key)
                .array();
    }

    /** The object key in a row's key that {@link #object} made. */
    public static byte[] objectKey(byte[] row) {
        return Arrays.copyOfRange(row, Long.BYTES, row.length);
    }

    /** A row of {@link Family#VERSIONS}: the newest version of a key sorts first. */
    public static byte[] version(BucketId bucket, byte[] key, long sequence) {
        return Keys.escape(bucket, key, Long.BYTES).putLong(~sequence).array();
    }

    /** A row of {@link #NULL_VERSIONS} for a version with the id of another store. No key has the byte in between, because keys are UTF-8. */
    public static byte[] foreignId(byte[] objectRow, String id) {
        byte[] text = Keys.utf8(id);
        return ByteBuffer.allocate(objectRow.length + 1 + text.length)
                .put(objectRow)
                .put((byte) 0xff)
                .put(text)
                .array();
    }

    /** A row of {@link Family#CLIENT_TOKENS}. */
    public static byte[] clientToken(long high, long low) {
        return Keys.words(high, low);
    }
}
