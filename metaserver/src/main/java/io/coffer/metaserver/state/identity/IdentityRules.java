package io.coffer.metaserver.state.identity;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.User;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.account.AccessKeyRules;
import io.coffer.metaserver.state.account.AccountRules;
import io.coffer.metaserver.state.account.TenantRules;
import io.coffer.metaserver.state.bucket.BucketRules;
import io.coffer.metaserver.state.quota.Ledgers;
import io.coffer.metaserver.store.Transaction;

/** Passes each command about identities to its rules. */
public final class IdentityRules {
    private IdentityRules() {}

    public static Reply apply(Transaction tx, Stamp stamp, IdentityCommand command) throws RefusedException {
        switch (command) {
            case IdentityCommand.PutEntity c -> EntityRules.put(tx, c.entity());
            case IdentityCommand.DeleteEntity c -> EntityRules.delete(tx, c);
            case IdentityCommand.ReplaceAccessKey c -> replaceKey(tx, c);
            case IdentityCommand.NoteKeyUses c -> AccessKeyRules.noteUses(tx, c.uses());
            case IdentityCommand.PutTenant c -> TenantRules.put(tx, c);
            case IdentityCommand.DeleteTenant c -> TenantRules.delete(tx, c.name());
            case IdentityCommand.SetAccountTenant c -> moveAccount(tx, stamp, c);
        }
        return Reply.DONE;
    }

    private static void replaceKey(Transaction tx, IdentityCommand.ReplaceAccessKey c) throws RefusedException {
        AccessKey key = c.after();
        if (key != null
                && !key.user().isEmpty()
                && !(EntityRules.require(tx, key.account(), key.user()) instanceof User)) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "only users have keys");
        }
        AccessKeyRules.replace(tx, c);
    }

    /** Administrators would come to look after another tenant by a move, so their account cannot move. */
    private static void moveAccount(Transaction tx, Stamp stamp, IdentityCommand.SetAccountTenant c)
            throws RefusedException {
        Account account = AccountRules.require(tx, c.account()).account();
        if (account.tenant().equals(c.tenant())) {
            return;
        }
        if (EntityRules.count(tx, IdentityRows.list(c.account(), EntityKind.USER, IdentityQuery.OPERATORS)) > 0) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT,
                    "the account has users with an operator's role: take those roles away first");
        }
        BucketRules.requireNoneInTenant(tx, c.account());
        Ledgers.accountMoves(tx, stamp, account, c.tenant());
        TenantRules.move(tx, c.account(), c.tenant());
    }
}
