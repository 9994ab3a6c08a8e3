package io.coffer.common.metadata.account;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.proto.metadata.QueryMessages;
import org.jspecify.annotations.Nullable;

/** Queries about accounts and their access keys. */
public sealed interface AccountQuery<R extends Reply> extends SystemGroupQuery<R> {
    /** The key with its account; NO_SUCH_ACCESS_KEY. */
    record GetAccessKey(String accessKey) implements AccountQuery<AccessKeyReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetAccessKeyBuilder().setAccessKey(accessKey);
        }

        public static GetAccessKey fromMessage(QueryMessages.GetAccessKey m) {
            return new GetAccessKey(m.getAccessKey());
        }
    }

    /** Returns the account with an id, or is refused with NO_SUCH_ACCOUNT. */
    record GetAccount(AccountId id) implements AccountQuery<AccountReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetAccountBuilder().setId(IdCodec.encode(id));
        }

        public static GetAccount fromMessage(QueryMessages.GetAccount m) {
            return new GetAccount(IdCodec.account(m.getId()));
        }
    }

    record ListAccounts() implements AccountQuery<AccountsReply> {}

    /** @param account the owner of the keys; null for all accounts */
    record ListAccessKeys(@Nullable AccountId account) implements AccountQuery<AccessKeysReply> {}
}
