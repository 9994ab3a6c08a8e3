package io.coffer.common.metadata.replica;

import io.coffer.proto.metadata.ReplicaMessages;

/**
 * A version of the store that a bucket adopts. The bucket remembers the entries that it has seen, so that a deleted version does not come back.
 *
 * @param name its version id, or for a null version a text that changes when the object is replaced
 */
public record SourceEntry(String key, String name) {
    ReplicaMessages.SourceEntry toMessage() {
        return ReplicaMessages.SourceEntry.newBuilder()
                .setKey(key)
                .setName(name)
                .build();
    }

    static SourceEntry fromMessage(ReplicaMessages.SourceEntry m) {
        return new SourceEntry(m.getKey(), m.getName());
    }
}
