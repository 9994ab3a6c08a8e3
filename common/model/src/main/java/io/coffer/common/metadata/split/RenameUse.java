package io.coffer.common.metadata.split;

import io.coffer.common.metadata.bucket.Partition;
import io.coffer.proto.metadata.SplitMessages;

/**
 * Whether the clients of a partition have renamed or composed objects. Both operations are atomic only within a
 * partition.
 */
public enum RenameUse {
    /** The partition is older than cluster version 7, which began the record. */
    UNKNOWN,
    NONE,
    SEEN;

    /**
     * Whether an automatic cut needs the consent of the bucket's owner. If the use is unknown, only a bucket that was
     * never cut needs it, because only such a bucket still guarantees atomic renames.
     */
    public boolean needsConsent(Partition partition) {
        return switch (this) {
            case UNKNOWN -> partition.startKey().isEmpty() && partition.endKey().isEmpty();
            case NONE -> false;
            case SEEN -> true;
        };
    }

    public SplitMessages.RenameUse toMessage() {
        return SplitMessages.RenameUse.valueOf("RENAMES_" + name());
    }

    public static RenameUse fromMessage(SplitMessages.RenameUse m) {
        return switch (m) {
            case RENAMES_UNKNOWN, UNRECOGNIZED -> UNKNOWN;
            case RENAMES_NONE -> NONE;
            case RENAMES_SEEN -> SEEN;
        };
    }
}
