package io.coffer.common.metadata.encryption;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/**
 * What a renewal of seals did.
 *
 * @param moved runs with an earlier seal that commands have put into another row since the first renewal: whoever goes over all rows,
 *     finds none, and sees this unchanged at the end, knows that there is none
 */
public record SealsReply(int replaced, long moved) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getSealsBuilder().setReplaced(replaced).setMoved(moved);
    }

    public static SealsReply fromMessage(ReplyMessages.SealsReply m) {
        return new SealsReply(m.getReplaced(), m.getMoved());
    }
}
