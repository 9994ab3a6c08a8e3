package io.coffer.common.metadata.identity;

import io.coffer.proto.metadata.IdentityMessages;

/** The kinds of entity that an account has. */
public enum EntityKind {
    USER("AIDA", "user"),
    GROUP("AGPA", "group"),
    ROLE("AROA", "role"),
    POLICY("ANPA", "policy"),
    PROVIDER("AOPA", "oidc-provider");

    private static final String IN_MESSAGES = "ENTITY_";

    private final String idPrefix;
    private final String word;

    EntityKind(String idPrefix, String word) {
        this.idPrefix = idPrefix;
        this.word = word;
    }

    /** The four letters that its ids begin with. */
    public String idPrefix() {
        return idPrefix;
    }

    /** The word for this kind in ARNs and messages. */
    public String word() {
        return word;
    }

    public IdentityMessages.EntityKind toMessage() {
        return IdentityMessages.EntityKind.valueOf(IN_MESSAGES + name());
    }

    public static EntityKind fromMessage(IdentityMessages.EntityKind m) {
        return valueOf(m.name().substring(IN_MESSAGES.length()));
    }
}
