package io.coffer.common.metadata.account;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** A list of access keys. */
public record AccessKeysReply(List<AccessKey> keys) implements Reply {
    public AccessKeysReply {
        keys = List.copyOf(keys);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getAccessKeysBuilder().addAllKeys(Messages.map(keys, AccessKey::toMessage));
    }

    public static AccessKeysReply fromMessage(ReplyMessages.AccessKeysReply m) {
        return new AccessKeysReply(Messages.map(m.getKeysList(), AccessKey::fromMessage));
    }
}
