package io.coffer.common.metadata.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.account.AccessKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that change tenants, the entities of accounts, and keys. All need version 4 of the cluster. */
public sealed interface IdentityCommand extends SystemGroupCommand<Reply.Done> {
    /**
     * Stores an entity with the next revision, if the stored one has the revision of this one; 0 makes a new one. Refused with STALE_EPOCH
     * if it was changed meanwhile, ENTITY_EXISTS if the name is taken, and NO_SUCH_ENTITY if it links to something that its account lacks.
     */
    record PutEntity(Entity entity) implements IdentityCommand {}

    /** ENTITY_IN_USE while another entity links to it, or while it is a user with keys and {@code withKeys} is false. */
    record DeleteEntity(String id, long revision, boolean withKeys) implements IdentityCommand {}

    /**
     * Makes, changes or deletes a key by compare and set. Refused with ACCESS_KEY_EXISTS, STALE_EPOCH or TOO_MANY_KEYS.
     *
     * @param before null to make a key
     * @param after null to delete it
     * @param maxActive the most enabled keys of the account and its users together; 0 for no limit
     * @param maxPerUser the most keys of one user; 0 for no limit
     */
    record ReplaceAccessKey(
            @Nullable AccessKey before, @Nullable AccessKey after, int maxActive, int maxPerUser)
            implements IdentityCommand {}

    /** Keeps the latest use of each key. Keys that are gone are skipped. */
    record NoteKeyUses(List<KeyUse> uses) implements IdentityCommand {
        public NoteKeyUses {
            uses = List.copyOf(uses);
        }
    }

    /**
     * Creates or changes a tenant. It is refused with ENTITY_EXISTS if a tenant to create exists, and with
     * NO_SUCH_ENTITY if a tenant to change does not.
     */
    record PutTenant(Tenant tenant, boolean create) implements IdentityCommand {}

    /** Deletes a tenant. It is refused with ENTITY_IN_USE while the tenant has accounts. */
    record DeleteTenant(String name) implements IdentityCommand {}

    /** Moves an account into a tenant, or with an empty name out of any. */
    record SetAccountTenant(AccountId account, String tenant) implements IdentityCommand {}
}
