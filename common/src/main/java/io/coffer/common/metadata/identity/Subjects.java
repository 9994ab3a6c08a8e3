package io.coffer.common.metadata.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;

/** How the log of identity changes names what was changed. Gateways forget what they know of such a subject. */
public final class Subjects {
    public static final char KEY = 'k';
    public static final char ENTITY = 'e';
    public static final char ACCOUNT = 'a';
    public static final char TENANT = 't';
    public static final char BUCKET = 'b';

    private Subjects() {}

    public static String ofKey(String accessKey) {
        return KEY + accessKey;
    }

    public static String ofEntity(String id) {
        return ENTITY + id;
    }

    public static String ofAccount(AccountId account) {
        return ACCOUNT + account.value();
    }

    public static String ofTenant(String name) {
        return TENANT + name;
    }

    /** A bucket is in the log only for a change of its rate limits. */
    public static String ofBucket(BucketId bucket) {
        return BUCKET + Long.toString(bucket.value());
    }
}
