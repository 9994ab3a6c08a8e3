package io.coffer.gateway.api.swift;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.federation.KeystoneLogins;
import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.core.sender.Identity;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A key for temporary links. A link acts with the present rights of whoever has set its key, so nobody gains a right by setting one.
 *
 * @param member whether the cloud's Keystone had given the setter a role with all rights in its project
 */
record LinkKey(String secret, Lineage setter, boolean member) {
    static LinkKey of(String secret, Identity.Signed setter) {
        return new LinkKey(secret, setter.standing().lineage(), KeystoneLogins.isMember(setter));
    }

    /** Reading a key gives the setter's rights, so only those who have them anyway see it. */
    boolean isShownTo(Identity viewer) {
        if (!(viewer instanceof Identity.Signed signed) || !signed.accountId().equals(setter.account())) {
            return false;
        }
        boolean own = signed.standing().lineage().equals(setter) && (!member || KeystoneLogins.isMember(signed));
        return own || signed.rights().isUnlimited() || (member && KeystoneLogins.isUnlimitedMember(signed));
    }

    String seal(Sealer sealer) {
        ByteBuffer sealed = sealer.seal(sealedFor(setter.account()), Texts.utf8(encode()));
        return StandardCharsets.US_ASCII
                .decode(Base64.getEncoder().encode(sealed))
                .toString();
    }

    String encode() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("secret", secret)
                .put("user", setter.entity())
                .put("epoch", setter.epoch())
                .put("accessKey", setter.accessKey())
                .put("secretMark", setter.secretMark())
                .put("member", member)
                .toString();
    }

    /** Empty for a key that the other cluster of a pair has sealed. */
    static Optional<LinkKey> open(String sealed, AccountId account, Sealer sealer) {
        try {
            byte[] opened = sealer.open(
                    sealedFor(account), ByteBuffer.wrap(Base64.getDecoder().decode(sealed)));
            return Optional.of(decode(new String(opened, StandardCharsets.UTF_8), account));
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    static LinkKey decode(String text, AccountId account) {
        JsonNode key = JsonReader.checkedTree(text);
        Lineage setter = new Lineage(
                account,
                key.path("user").asString(),
                key.path("epoch").asLong(),
                key.path("accessKey").asString(),
                key.path("secretMark").asLong());
        return new LinkKey(
                key.path("secret").asString(), setter, key.path("member").asBoolean());
    }

    static String sealedFor(AccountId account) {
        return "swift-link-key/" + account.value();
    }

    @Override
    public String toString() {
        return "LinkKey[hidden]";
    }
}
