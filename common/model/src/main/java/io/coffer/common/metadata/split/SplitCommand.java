package io.coffer.common.metadata.split;

import io.coffer.common.codec.DerivedCodec;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.SplitMessages;

/** The steps of a split in the group that is divided. All may be repeated. See {@code docs/internals/decisions/0054-splitting-groups.md}. */
public sealed interface SplitCommand extends BucketGroupCommand<SplitState> {
    /**
     * Orders a cut. The refusal is ENTITY_IN_USE while the group prepares another one.
     *
     * @param key the first key of the upper half; empty for an automatic cut in the middle
     */
    record BeginCut(PartitionRef partition, String key) implements SplitCommand {}

    /**
     * Counts about {@code rows} rows for the cut, but always whole keys. A partition with fewer than two keys has no
     * middle, which ends the cut.
     */
    record CountCut(int rows) implements SplitCommand {}

    /** Gives up the cut that is being prepared. */
    record CancelCut() implements SplitCommand {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getCancelCutBuilder();
        }
    }

    /** Pauses the group, whose members copy their state for the child. The reply leaves out the buckets whose partitions are not open. */
    record ForkGroup(Fork fork) implements SplitCommand {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.setForkGroup(DerivedCodec.encode(fork, SplitMessages.Fork.class));
        }
    }

    /** Ends the pause. If the system group has finished the split, the group gives up the partitions of the child. */
    record EndFork(GroupId child, boolean finished) implements SplitCommand {}

    /** Deletes about {@code rows} rows of keys that belong to other groups. */
    record DropLeftovers(int rows) implements SplitCommand {}
}
