package io.coffer.common.metadata.replica;

import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.proto.metadata.ReplicaMessages;

/**
 * A version of the store that a bucket adopts. The bucket remembers the entries that it has seen, so that a deleted version does not come back.
 *
 * @param name its version id. For a null version, a space and a text follow that changes when the object is replaced
 */
public record SourceEntry(String key, String name) {
    /** The name of the change-log consumer that runs a bucket's adoption. */
    public static final String CONSUMER = "adoption";

    /** The entry from which a version was adopted. */
    public static SourceEntry of(ObjectVersion adopted) {
        return new SourceEntry(adopted.key(), adopted.provenance().foreignId());
    }

    /**
     * The marker that the write-back has begun to copy a version. Its name cannot collide with that of a real entry.
     */
    public static SourceEntry writtenVersion(String key, long sequence) {
        return new SourceEntry(key, "written version " + sequence);
    }

    /** The write-back's marker for a copy that does not name its origin, and so is recognised by its size. */
    public static SourceEntry writtenSize(String key, long size) {
        return new SourceEntry(key, "written size " + size);
    }

    /** The version id in the adopted store; empty if that store has no versioning. */
    public String versionId() {
        int space = name.indexOf(' ');
        return space < 0 ? name : name.substring(0, space);
    }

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
