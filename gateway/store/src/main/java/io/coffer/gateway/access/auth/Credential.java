package io.coffer.gateway.access.auth;

import io.coffer.common.metadata.account.Account;
import io.coffer.gateway.core.sender.Identity;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An existing access key, with its secret and the identity that it represents.
 *
 * @param barred why it may not be used, for the operator; empty if it may. Its account may be disabled all the same
 * @param createdMillis when the key was made; a session counts as newer than every key
 * @param expiresMillis from when on the secret no longer signs
 * @param previous the same key with the secret that it had before, while both sign
 */
public record Credential(
        Identity.Signed identity,
        Secret secret,
        String barred,
        long createdMillis,
        long expiresMillis,
        @Nullable Credential previous) {
    public Account account() {
        return identity.account();
    }

    public boolean enabled() {
        return barred.isEmpty();
    }

    /** This or the previous one, if it is enabled, signs now and has this secret, apart from the white space around it. The account may be disabled all the same. */
    public Optional<Credential> provenBy(Secret given, long nowMillis) {
        return signing(nowMillis).stream()
                .filter(one -> one.enabled() && one.secret.stripped().equals(given.stripped()))
                .findFirst();
    }

    /** This and the previous one, as far as they sign now. */
    public List<Credential> signing(long nowMillis) {
        if (nowMillis >= expiresMillis) {
            return List.of();
        }
        return previous == null || nowMillis >= previous.expiresMillis ? List.of(this) : List.of(this, previous);
    }
}
