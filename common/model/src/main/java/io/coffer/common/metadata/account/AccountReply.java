package io.coffer.common.metadata.account;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/** One account. */
public record AccountReply(Account account) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getAccountBuilder().setAccount(account.toMessage());
    }

    public static AccountReply fromMessage(ReplyMessages.AccountReply m) {
        return new AccountReply(Account.fromMessage(m.getAccount()));
    }
}
