package io.coffer.common.metadata.split;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.SplitMessages;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a bucket group's split.
 *
 * @param cut null if none is being prepared
 * @param fork null unless the group is paused for it
 * @param leftovers whether it still has rows of keys that belong to other groups
 */
public record SplitState(@Nullable Cut cut, @Nullable Fork fork, boolean leftovers, ForkHistory history)
        implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        SplitMessages.SplitState.Builder m =
                envelope.getSplitStateBuilder().setLeftovers(leftovers).setHistory(history.toMessage());
        if (cut != null) {
            m.setCut(cut.toMessage());
        }
        if (fork != null) {
            m.setFork(fork.toMessage());
        }
    }

    public static SplitState fromMessage(SplitMessages.SplitState m) {
        return new SplitState(
                m.hasCut() ? Cut.fromMessage(m.getCut()) : null,
                m.hasFork() ? Fork.fromMessage(m.getFork()) : null,
                m.getLeftovers(),
                ForkHistory.fromMessage(m.getHistory()));
    }
}
