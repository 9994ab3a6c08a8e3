package io.coffer.gateway.core.sender;

import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.OperatorRole;

/**
 * The kind of key that signed a request, and the rights that follow from it apart from its policies.
 *
 * @param operator the holder's role in the admin interface. It counts only with the holder's own key or login, so it is {@code NONE} otherwise
 * @param lineage the lineage of any session that this key begins
 */
public record Standing(Kind kind, OperatorRole operator, Lineage lineage) {
    public enum Kind {
        /** A permanent key without a policy or an end of its own. */
        KEY,
        /** A key with a policy or an end of its own. */
        SERVICE_ACCOUNT,
        /** The session of a user who has logged in and has asked for no limits. */
        LOGIN,
        /** Any other session of a user or of an account's root. */
        SESSION,
        ROLE_SESSION
    }

    /** Whether the key stands for its holder without reserve. Only such a key may make further keys for the holder. */
    public boolean isHolder() {
        return kind == Kind.KEY || kind == Kind.LOGIN;
    }

    public boolean isTemporary() {
        return kind != Kind.KEY && kind != Kind.SERVICE_ACCOUNT;
    }
}
