package io.coffer.metaserver.state.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.metaserver.state.account.AccountRows;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.IdentityMessages;

/** The tables and row keys of entities. See {@code docs/internals/formats/identity.md}. */
public final class IdentityRows {
    public static final Table<Entity> ENTITIES =
            Table.ofMessages(Family.ACCOUNTS, IdentityMessages.Entity.parser(), Entity::toMessage, Entity::fromMessage);

    /** The ids of entities, by name and by what they link to. */
    static final Table<String> INDEX = new Table<>(Family.ACCOUNTS, ScalarRows.TEXT);

    /** How many rows of the index begin with a prefix. */
    static final Table<Long> COUNTS = new Table<>(Family.ACCOUNTS, ScalarRows.NUMBER);

    private IdentityRows() {}

    public static byte[] entity(String id) {
        return Keys.utf8("e" + id);
    }

    /**
     * The key prefix of a list's index rows: either all entities of a kind, or those that link to a group or policy.
     */
    static String list(AccountId account, EntityKind kind, String linkedTo) {
        return linkedTo.isEmpty()
                ? AccountRows.entityNames(account) + kind.idPrefix()
                : "l" + account.value() + linkedTo + "/" + kind.idPrefix();
    }

    static byte[] count(String list) {
        return Keys.utf8("q" + list);
    }

    static byte[] byName(AccountId account, EntityKind kind, String name) {
        return Keys.utf8(list(account, kind, "") + EntityInfo.fold(name));
    }
}
