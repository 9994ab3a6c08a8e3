package io.coffer.common.metadata.account;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** A list of accounts. */
public record AccountsReply(List<Account> accounts) implements Reply {
    public AccountsReply {
        accounts = List.copyOf(accounts);
    }
}
