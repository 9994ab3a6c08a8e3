package io.coffer.metaserver.state.object;

import io.coffer.proto.metadata.RowMessages;

/**
 * The row of a version within its bucket.
 *
 * @param removedMicros the time since which a recovery window keeps it; 0 for a live version
 */
public record VersionPlace(String key, long sequence, long removedMicros) {
    static VersionPlace live(String key, long sequence) {
        return new VersionPlace(key, sequence, 0);
    }

    boolean isKept() {
        return removedMicros != 0;
    }

    RowMessages.VersionPlace toRow() {
        return RowMessages.VersionPlace.newBuilder()
                .setKey(key)
                .setSequence(sequence)
                .setRemovedMicros(removedMicros)
                .build();
    }

    static VersionPlace fromRow(RowMessages.VersionPlace row) {
        return new VersionPlace(row.getKey(), row.getSequence(), row.getRemovedMicros());
    }
}
