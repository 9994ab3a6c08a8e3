package io.coffer.common.metadata.encryption;

import io.coffer.proto.metadata.ValueMessages;

/**
 * The tables of a bucket group that hold seals, and the table of uploads in progress, which records how their parts are
 * encrypted.
 */
public enum SealTable {
    OBJECTS,
    VERSIONS,
    UPLOADS,
    PARTS,
    PIECES;

    public ValueMessages.SealTable toMessage() {
        return ValueMessages.SealTable.valueOf(name());
    }

    public static SealTable fromMessage(ValueMessages.SealTable m) {
        return SealTable.valueOf(m.name());
    }
}
