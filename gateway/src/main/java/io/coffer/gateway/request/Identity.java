package io.coffer.gateway.request;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;

/** Who sent a request. */
public sealed interface Identity {
    Identity ANONYMOUS = new Anonymous();

    /** Nobody that is known. */
    record Anonymous() implements Identity {}

    /** The holder of an access key that signed the request. */
    record Signed(Account account, String accessKey) implements Identity {
        public AccountId accountId() {
            return account.id();
        }
    }

    /** The name under which shared resources are counted: the account's id, and one name for all anonymous requests. */
    default String shareName() {
        return this instanceof Signed signed ? signed.accountId().value() : "";
    }
}
