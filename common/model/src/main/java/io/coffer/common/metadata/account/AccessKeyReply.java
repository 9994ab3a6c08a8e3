package io.coffer.common.metadata.account;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/** An access key with the account that it belongs to. */
public record AccessKeyReply(AccessKey key, Account account) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getAccessKeyBuilder().setKey(key.toMessage()).setAccount(account.toMessage());
    }

    public static AccessKeyReply fromMessage(ReplyMessages.AccessKeyReply m) {
        return new AccessKeyReply(AccessKey.fromMessage(m.getKey()), Account.fromMessage(m.getAccount()));
    }
}
