package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.Volume;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/**
 * How often a member of a volume has missed writes.
 *
 * @param volume as it was when the marks were read
 */
public record MarksReply(long marks, Volume volume) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getMarksBuilder().setMarks(marks).setVolume(volume.toMessage());
    }

    public static MarksReply fromMessage(ReplyMessages.MarksReply m) {
        return new MarksReply(m.getMarks(), Volume.fromMessage(m.getVolume()));
    }
}
