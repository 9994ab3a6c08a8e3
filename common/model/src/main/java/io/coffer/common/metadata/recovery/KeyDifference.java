package io.coffer.common.metadata.recovery;

import io.coffer.proto.metadata.RecoveryMessages;

/**
 * One change that a rollback has to make.
 *
 * @param sequence the version to bring back; 0 for none
 * @param size the size of that version, or of the added object
 */
public record KeyDifference(String key, Kind kind, long sequence, long size) {
    /** The state of the key today, compared with the past moment. */
    public enum Kind {
        MISSING,
        CHANGED,
        ADDED,
        /** A noncurrent version or a delete marker was deleted. */
        MISSING_VERSION,
        /** The tags, ACL or metadata of a version were changed in place, or its lock was weakened. A rollback only reports that. */
        ALTERED;

        public RecoveryMessages.DifferenceKind toMessage() {
            return RecoveryMessages.DifferenceKind.valueOf(name());
        }

        public static Kind fromMessage(RecoveryMessages.DifferenceKind m) {
            return valueOf(m.name());
        }
    }

    public long restoredBytes() {
        return kind == Kind.ADDED || kind == Kind.ALTERED ? 0 : size;
    }
}
