package io.coffer.common.metadata.identity;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.metadata.account.AccountReply;
import io.coffer.common.metadata.account.AccountsReply;
import io.coffer.proto.metadata.QueryMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries about tenants, the entities of accounts, and keys. */
public sealed interface IdentityQuery<R extends Reply> extends SystemGroupQuery<R> {
    /** The most items of a page. */
    int MAX_PAGE = 1000;

    /** The pseudo-entity under which users with an operator's role are listed and counted, as if they linked to it. */
    String OPERATORS = "operators";

    /**
     * The pseudo-entity for the users that have ever begun to set up a second factor. They can be listed by name but
     * not counted, and an empty page need not be the last.
     */
    String DEVICE_HOLDERS = "device-holders";

    /** Returns the entities with these ids that exist, in the order of the ids, as many as fit into one reply. */
    record GetEntities(List<String> ids) implements IdentityQuery<EntitiesReply> {
        public GetEntities {
            ids = List.copyOf(ids);
        }
    }

    /** The entity of that name in any letter case, or none. */
    record FindEntity(AccountId account, EntityKind kind, String name) implements IdentityQuery<EntitiesReply> {}

    /**
     * A page of the entities of one kind.
     *
     * @param linkedTo empty for all, by name; or the id of a group or policy, for those that link to it, by id
     * @param after the {@code next} of the page before; empty for the first
     */
    record ListEntities(AccountId account, EntityKind kind, String linkedTo, String after, int limit)
            implements IdentityQuery<EntitiesReply> {}

    /** How many entities of a kind an account has, or how many of them link to a group or policy. */
    record CountEntities(AccountId account, EntityKind kind, String linkedTo) implements IdentityQuery<CountReply> {}

    /** A key with all that decides its rights. NO_SUCH_ACCESS_KEY. */
    record ResolveKey(String accessKey) implements IdentityQuery<ResolvedReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getResolveKeyBuilder().setAccessKey(accessKey);
        }

        public static ResolveKey fromMessage(QueryMessages.ResolveKey m) {
            return new ResolveKey(m.getAccessKey());
        }
    }

    /** Those of an account's entities that exist, with all that they link to. NO_SUCH_ACCOUNT. */
    record ResolveEntities(AccountId account, List<String> ids) implements IdentityQuery<ResolvedReply> {
        public ResolveEntities {
            ids = List.copyOf(ids);
        }

        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getResolveEntitiesBuilder()
                    .setAccount(IdCodec.encode(account))
                    .addAllIds(ids);
        }

        public static ResolveEntities fromMessage(QueryMessages.ResolveEntities m) {
            return new ResolveEntities(IdCodec.account(m.getAccount()), m.getIdsList());
        }
    }

    /** Lists the identity changes after a revision. */
    record GetIdentityChanges(long after) implements IdentityQuery<IdentityChangesReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetIdentityChangesBuilder().setAfter(after);
        }

        public static GetIdentityChanges fromMessage(QueryMessages.GetIdentityChanges m) {
            return new GetIdentityChanges(m.getAfter());
        }
    }

    /** The key with its last use, or none. */
    record GetKey(String accessKey) implements IdentityQuery<KeysReply> {}

    /**
     * A page of keys with their last uses.
     *
     * @param account null for those of all accounts
     * @param user a user's id; empty for the account's own keys; null for both the account's and its users'
     * @param after the {@code next} of the page before; empty for the first
     */
    record ListKeys(@Nullable AccountId account, @Nullable String user, String after, int limit)
            implements IdentityQuery<KeysReply> {}

    /**
     * The account of that name. NO_SUCH_ACCOUNT.
     *
     * @param canonicalId unless empty, it is looked for in place of the name
     */
    record FindAccount(String name, String canonicalId) implements IdentityQuery<AccountReply> {
        public FindAccount(String name) {
            this(name, "");
        }
    }

    /**
     * At most {@code limit} accounts whose names follow {@code after}, of one tenant or, with an empty name, of the cluster.
     *
     * @param email if not empty, only the accounts that may have this address; an empty tenant then means the accounts without one
     */
    record PageAccounts(String tenant, String after, int limit, String email) implements IdentityQuery<AccountsReply> {
        public PageAccounts(String tenant, String after, int limit) {
            this(tenant, after, limit, "");
        }
    }

    /** The tenant of that name, or none. */
    record GetTenant(String name) implements IdentityQuery<TenantsReply> {}

    /** At most {@code limit} tenants whose names follow {@code after}. */
    record ListTenants(String after, int limit) implements IdentityQuery<TenantsReply> {}
}
