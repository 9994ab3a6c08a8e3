package io.coffer.common.metadata.encryption;

import io.coffer.common.id.AccountId;
import java.util.Set;

/**
 * The accounts that may use a key of the key store.
 *
 * @param accounts the accounts that may use the key in addition to its owner; empty unless the scope is {@code NAMED}
 */
public record KeyUsers(Scope scope, Set<AccountId> accounts) {
    /** The default for keys that older releases made without recording their users. */
    public static final KeyUsers ANYBODY = new KeyUsers(Scope.ANYBODY, Set.of());

    public static final KeyUsers EVERY_ACCOUNT = new KeyUsers(Scope.EVERY_ACCOUNT, Set.of());

    /** The key's own account alone. */
    public static final KeyUsers OWNER = new KeyUsers(Scope.NAMED, Set.of());

    /** The kinds of users, the widest first. */
    public enum Scope {
        /** All senders, including anonymous ones. */
        ANYBODY,
        EVERY_ACCOUNT,
        NAMED
    }

    public KeyUsers {
        accounts = Set.copyOf(accounts);
        if (scope != Scope.NAMED && !accounts.isEmpty()) {
            throw new IllegalArgumentException("accounts are named where everybody may use the key");
        }
    }

    /** Whether all of the other users are among these. */
    public boolean includes(KeyUsers other) {
        return scope == other.scope ? accounts.containsAll(other.accounts) : scope.compareTo(other.scope) < 0;
    }
}
