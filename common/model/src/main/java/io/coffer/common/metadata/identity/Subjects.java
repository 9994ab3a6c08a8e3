package io.coffer.common.metadata.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.ValueNames;
import java.util.Optional;

/**
 * The names by which the log of identity changes refers to changed items. Gateways drop their cached entries for each
 * subject in the log.
 */
public final class Subjects {
    public static final char KEY = 'k';
    public static final char ENTITY = 'e';
    public static final char ACCOUNT = 'a';
    public static final char TENANT = 't';
    public static final char BUCKET = 'b';

    public static final char NAMED_BUCKET = 'n';

    // These are in the log only while the cluster is paired.
    public static final char PROFILES = 'p';
    public static final char MASTER_KEYS = 'm';
    public static final char SAFEGUARDS = 's';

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

    public static String ofNamedBucket(AccountId owner, String qualifiedName) {
        return NAMED_BUCKET + owner.value() + ':' + qualifiedName;
    }

    /** The qualified name in a subject from {@link #ofNamedBucket}; empty for all others. */
    public static Optional<String> bucketNamedBy(String subject) {
        return subject.charAt(0) == NAMED_BUCKET
                ? Optional.of(subject.substring(subject.indexOf(':') + 1))
                : Optional.empty();
    }

    /** The subject that a named value belongs to; empty if a paired cluster does not pass it on. */
    public static Optional<String> ofValue(String name) {
        int slash = name.indexOf('/');
        if (name.startsWith("account-") && slash > 0) {
            return Optional.of(ACCOUNT + name.substring(slash + 1));
        }
        if (name.startsWith(ValueNames.SECOND_FACTOR)) {
            String holder = name.substring(slash + 1);
            return Optional.of((holder.startsWith(EntityKind.USER.idPrefix()) ? ENTITY : ACCOUNT) + holder);
        }
        if (name.startsWith(ValueNames.TENANT_SWITCHES) && name.lastIndexOf('/') > slash) {
            return Optional.of(ofTenant(name.substring(slash + 1, name.lastIndexOf('/'))));
        }
        if (name.equals(ValueNames.KEY_STORE) || name.equals(ValueNames.KEY_USERS)) {
            return Optional.of(String.valueOf(MASTER_KEYS));
        }
        if (name.equals(ValueNames.SAFEGUARDS)) {
            return Optional.of(String.valueOf(SAFEGUARDS));
        }
        return name.equals(ValueNames.PROFILES) ? Optional.of(String.valueOf(PROFILES)) : Optional.empty();
    }

    /** A bucket is in the log under its id only for a change of its rate limits. */
    public static String ofBucket(BucketId bucket) {
        return BUCKET + Long.toString(bucket.value());
    }
}
