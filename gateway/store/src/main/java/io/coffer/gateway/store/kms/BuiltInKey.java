package io.coffer.gateway.store.kms;

import io.coffer.common.metadata.encryption.KeyUsers;
import io.coffer.common.metadata.encryption.MasterKey;

/** The keys that the store creates when it first needs them. They cannot be disabled. */
public enum BuiltInKey {
    /** The key of SSE-S3; no request can name it. */
    STORE("alias/coffer/sse-s3", "wraps the data keys of SSE-S3", KeyUsers.ANYBODY),
    /** The default key of SSE-KMS, with the same alias as at Amazon. */
    MANAGED("alias/aws/s3", "wraps the data keys of SSE-KMS where no key is named", KeyUsers.EVERY_ACCOUNT),
    /** The key of derived seals. It has a fixed id and one version, and no request can name it. */
    CONVERTED("alias/coffer/converted", "protects the data that earlier releases stored unencrypted", KeyUsers.ANYBODY);

    private final String alias;
    private final String description;
    private final KeyUsers users;

    BuiltInKey(String alias, String description, KeyUsers users) {
        this.alias = alias;
        this.description = description;
        this.users = users;
    }

    String alias() {
        return alias;
    }

    String description() {
        return description;
    }

    /** Whom it serves when it is made. */
    KeyUsers users() {
        return users;
    }

    public boolean is(MasterKey key) {
        return key.alias().equals(alias);
    }

    /** Whether the store alone uses a key, for every user of a bucket. */
    public static boolean isInternal(MasterKey key) {
        return STORE.is(key) || CONVERTED.is(key);
    }

    /** Whether a key encrypts the uploads that name none. */
    static boolean isDefault(MasterKey key) {
        return STORE.is(key) || MANAGED.is(key);
    }

    /** Whether an alias is for keys that nobody makes. */
    static boolean reserves(String alias) {
        return alias.startsWith("alias/aws/") || alias.startsWith("alias/coffer/");
    }

    public static boolean isOne(MasterKey key) {
        return reserves(key.alias());
    }
}
