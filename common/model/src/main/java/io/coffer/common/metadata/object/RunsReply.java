package io.coffer.common.metadata.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** Further runs of a version's bytes. */
public record RunsReply(List<DataRun> runs) implements Reply {
    public RunsReply {
        runs = List.copyOf(runs);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getRunsBuilder().addAllRuns(Messages.map(runs, DataRun::toMessage));
    }

    public static RunsReply fromMessage(ReplyMessages.RunsReply m) {
        return new RunsReply(Messages.map(m.getRunsList(), DataRun::fromMessage));
    }
}
