package io.coffer.common.metadata.encryption;

import io.coffer.proto.metadata.ValueMessages;

/** Tables of a bucket group that hold seals; and that of uploads in progress, which know how their parts are sealed. */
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
