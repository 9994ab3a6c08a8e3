package io.coffer.common.metadata.split;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.proto.metadata.CommandMessages;
import java.util.List;

/** The steps of a split in the system group, which decides whether it takes place. */
public sealed interface LayoutCommand<R extends Reply> extends SystemGroupCommand<R> {
    /** Allocates the ids of a fork, and cancels an open split of the same group. */
    record BeginSplit(GroupId parent) implements LayoutCommand<Fork> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getBeginSplitBuilder().setGroup(parent.value());
        }
    }

    /** Puts the child on the cluster map and into the layouts of its buckets, if the split is open. It cancels a split that is no longer possible. */
    record FinishSplit(Fork fork, List<NodeId> members) implements LayoutCommand<SplitStatus> {}

    /** Cancels a split if it is open. */
    record CancelSplit(GroupId child) implements LayoutCommand<SplitStatus> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getCancelSplitBuilder().setGroup(child.value());
        }
    }
}
