package io.coffer.gateway.access.work;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The creator of a link or a signing key, with the key or login that it used: docs/internals/formats/delivery-links.md.
 *
 * @param key null after a login, and for the key of a host
 * @param login null with a key
 * @param cluster the only site of a pair that knows the key or login; empty if both do
 */
record Issuer(Author author, @Nullable Key key, @Nullable Login login, String cluster) {
    /** @param secretHash tells this key from a later one with the same id, and from itself after a rotation */
    record Key(String id, String secretHash) {}

    /** The members of a login's {@link io.coffer.common.metadata.identity.Lineage}. */
    record Login(String account, String entity, long epoch) {}

    String encode() {
        return JsonMapper.shared().writeValueAsString(this);
    }

    /** Null for a text that is only an ARN, as before cluster version 9. */
    static @Nullable Issuer decode(String text) {
        return text.startsWith("{") ? JsonMapper.shared().readValue(text, Issuer.class) : null;
    }
}
