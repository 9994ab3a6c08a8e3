package io.coffer.common.metadata.identity;

import io.coffer.proto.metadata.IdentityMessages;

/**
 * A user's rights in the admin interface beyond its own account. Only users of the root account can have the last
 * three.
 */
public enum OperatorRole {
    NONE,
    /** Administers the accounts of the tenant that the user's own account belongs to. */
    TENANT_ADMIN,
    /** Sees the state of the cluster. */
    READ_ONLY,
    /** Also manages nodes and disks. */
    OPERATIONS,
    /** Has all the rights of the root account in the admin interface. */
    FULL;

    private static final String IN_MESSAGES = "OPERATOR_";

    /** Whether the role applies to the whole cluster. */
    public boolean isOfCluster() {
        return this != NONE && this != TENANT_ADMIN;
    }

    IdentityMessages.OperatorRole toMessage() {
        return IdentityMessages.OperatorRole.valueOf(IN_MESSAGES + name());
    }

    static OperatorRole fromMessage(IdentityMessages.OperatorRole m) {
        return valueOf(m.name().substring(IN_MESSAGES.length()));
    }
}
