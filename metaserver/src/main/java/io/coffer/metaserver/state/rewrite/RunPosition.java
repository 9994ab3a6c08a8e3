package io.coffer.metaserver.state.rewrite;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import java.nio.ByteBuffer;

/**
 * A place in a walk: a byte of a version, or of a part of an upload. Conversions store it, so it is a format.
 *
 * @param row the key of the row in the section's table; empty for the section's start
 * @param part the number of the upload's part; 0 for a version
 */
record RunPosition(Section section, ByteBuffer row, int part, long offset) {
    private static final int HEAD_BYTES = 1 + Integer.BYTES + Long.BYTES;

    /** The tables of a walk, in its order. */
    enum Section {
        UPLOADS,
        OBJECTS,
        VERSIONS,
        KEPT
    }

    static RunPosition startOf(Section section) {
        return new RunPosition(section, ByteBuffer.allocate(0), 0, 0);
    }

    static RunPosition decode(ByteBuffer encoded) throws RefusedException {
        ByteBuffer bytes = encoded.slice();
        if (!bytes.hasRemaining()) {
            return startOf(Section.UPLOADS);
        }
        int section = bytes.get();
        if (bytes.limit() < HEAD_BYTES || section < 0 || section >= Section.values().length) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a position of a walk");
        }
        return new RunPosition(
                Section.values()[section],
                bytes.slice(HEAD_BYTES, bytes.limit() - HEAD_BYTES),
                bytes.getInt(),
                bytes.getLong());
    }

    /** Decodes the position of a row in the scope's partition. */
    static RunPosition decodeIn(PartitionScope scope, ByteBuffer encoded) throws RefusedException {
        RunPosition at = decode(encoded);
        if (!Keys.startsWith(at.rowKey(), at.inSection(Keys.bucket(scope.bucket())))) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a position in another bucket");
        }
        scope.checkKey(at.key());
        return at;
    }

    @SuppressWarnings("EnumOrdinal") // The order of the sections is part of the format.
    ByteBuffer encode() {
        return ByteBuffer.allocate(HEAD_BYTES + row.remaining())
                .put((byte) section.ordinal())
                .putInt(part)
                .putLong(offset)
                .put(row.duplicate())
                .flip();
    }

    RunPosition at(int otherPart, long otherOffset) {
        return new RunPosition(section, row, otherPart, otherOffset);
    }

    /** The place in the section's table that corresponds to a bound of the live rows. */
    byte[] inSection(byte[] bound) {
        return section == Section.KEPT ? HistoryRows.kept(bound) : bound;
    }

    byte[] rowKey() {
        return ScalarRows.BYTES.encode(row);
    }

    /** The key of the object or upload. */
    String key() {
        return Keys.text(section == Section.OBJECTS ? ObjectRows.objectKey(rowKey()) : Keys.escapedKey(rowKey()), 0);
    }

    Table<StoredVersion> versions() {
        return section == Section.OBJECTS ? ObjectRows.OBJECTS : ObjectRows.VERSIONS;
    }
}
