package io.coffer.common.metadata.account;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import java.nio.ByteBuffer;

/** Commands that change accounts and their access keys. */
public sealed interface AccountCommand<R extends Reply> extends SystemGroupCommand<R> {
    /** Creates an account. It is refused with ACCOUNT_EXISTS if the id, name or canonical id is taken. */
    record CreateAccount(AccountId id, String canonicalId, String name, String email, boolean root, String tenant)
            implements AccountCommand<AccountReply> {
        /** For an account that belongs to no tenant. */
        public CreateAccount(AccountId id, String canonicalId, String name, String email, boolean root) {
            this(id, canonicalId, name, email, root, "");
        }
    }

    record SetAccountEnabled(AccountId id, boolean enabled) implements AccountCommand<Reply.Done> {}

    /** Deletes the account and its keys; ACCOUNT_NOT_EMPTY while it owns a bucket, ENTITY_IN_USE while it has entities. */
    record DeleteAccount(AccountId id) implements AccountCommand<Reply.Done> {}

    record CreateAccessKey(String accessKey, AccountId account, ByteBuffer sealedSecret, String description)
            implements AccountCommand<Reply.Done> {}

    record SetAccessKeyEnabled(String accessKey, boolean enabled) implements AccountCommand<Reply.Done> {}

    record DeleteAccessKey(String accessKey) implements AccountCommand<Reply.Done> {}
}
