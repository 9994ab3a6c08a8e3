package io.coffer.gateway.api.admin.identity;

import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.KeyUse;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.rights.Holders;
import io.coffer.gateway.core.policy.IdentityPolicy;
import io.coffer.gateway.core.policy.Rights;
import org.jspecify.annotations.Nullable;

/**
 * A key with whom it belongs to.
 *
 * @param user null for a key of the account itself
 * @param lastUse null if none is known
 */
record OwnedKey(
        AccessKey key,
        Account account,
        @Nullable User user,
        @Nullable KeyUse lastUse) {
    String userName() {
        return user == null ? "" : user.name();
    }

    /** 0 if no use is known. */
    long lastUsedMillis() {
        return lastUse == null ? 0 : lastUse.millis();
    }

    boolean isUnusedSince(long millis) {
        return Math.max(key.createdMillis(), lastUsedMillis()) <= millis;
    }

    long secretMadeMillis() {
        return Math.max(key.createdMillis(), key.rotation().millis());
    }

    boolean hasExpired(long nowMillis) {
        return key.expiresMillis() != 0 && key.expiresMillis() <= nowMillis;
    }

    /** The rights of its holder, limited by its own policy. */
    Rights rights(Holders holders) {
        return holders.rights(user)
                .withKeyPolicy(key.policy().isEmpty() ? null : IdentityPolicy.parseStored(key.policy(), "of the key"));
    }
}
