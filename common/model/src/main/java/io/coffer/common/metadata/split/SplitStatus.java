package io.coffer.common.metadata.split;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.SplitMessages;

/** The system group's record of a split. Only an open split changes its status. */
public enum SplitStatus implements Reply {
    OPEN,
    FINISHED,
    CANCELLED;

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getSplitStatusBuilder().setStage(SplitMessages.SplitStage.valueOf("SPLIT_" + name()));
    }

    public static SplitStatus fromMessage(SplitMessages.SplitStatus m) {
        return valueOf(m.getStage().name().replace("SPLIT_", ""));
    }
}
