package io.coffer.common.metadata.identity;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.proto.metadata.IdentityMessages;

/**
 * The entity or key from which a session originates. The session ends when that is deleted or disabled, when the user's
 * sessions are revoked, or when the secret no longer signs.
 *
 * @param entity the id of a user or an identity provider of the account; empty for the account's root
 * @param epoch the user's {@link User#sessionEpoch}
 * @param accessKey the permanent key that asked for the session; empty after a login
 * @param secretMark distinguishes that key's secret from its earlier and later ones; after a login, the
 *     {@link SshKey#mark} of the SSH key or 0
 */
public record Lineage(AccountId account, String entity, long epoch, String accessKey, long secretMark) {
    /** The lineage of a user's login. */
    public static Lineage of(User user) {
        return new Lineage(user.account(), user.id(), user.sessionEpoch(), "", 0);
    }

    /** The lineage of a login that also ends with its SSH key. */
    public static Lineage of(User user, SshKey key) {
        return new Lineage(user.account(), user.id(), user.sessionEpoch(), "", key.mark());
    }

    /** Whether the user has neither revoked the session nor withdrawn the SSH key that began it. */
    public boolean holdsFor(User user) {
        return user.sessionEpoch() == epoch
                && (!accessKey.isEmpty()
                        || secretMark == 0
                        || user.sshKeys().stream().anyMatch(key -> key.enabled() && key.mark() == secretMark));
    }

    /** The lineage of a sign-in by an account's root. Each password has its own salt, and so its own epoch. */
    public static Lineage of(AccountId account, Password ofRoot) {
        return new Lineage(account, "", Integer.toUnsignedLong(ofRoot.hash().hashCode()), "", 0);
    }

    /** The lineage of a session for which an OpenID provider has vouched. */
    public static Lineage of(OpenIdProvider provider) {
        return new Lineage(provider.account(), provider.id(), 0, "", 0);
    }

    IdentityMessages.Lineage toMessage() {
        return IdentityMessages.Lineage.newBuilder()
                .setAccount(IdCodec.encode(account))
                .setEntity(entity)
                .setEpoch(epoch)
                .setAccessKey(accessKey)
                .setSecretMark(secretMark)
                .build();
    }

    static Lineage fromMessage(IdentityMessages.Lineage m) {
        return new Lineage(
                IdCodec.account(m.getAccount()), m.getEntity(), m.getEpoch(), m.getAccessKey(), m.getSecretMark());
    }
}
