package io.coffer.common.metadata.usage;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.Tenant;

/** The name of a tenant, account or bucket, with the id that distinguishes it from earlier holders of the name. */
public record UsageName(String name, long id) {
    /** The tenant of an account without one, or the bucket of a request without one. */
    public static final UsageName NONE = new UsageName("", 0);

    /** A tenant has no id, so its creation time serves as one. */
    public static UsageName of(Tenant tenant) {
        return new UsageName(tenant.name(), tenant.createdMillis());
    }

    public static UsageName of(Account account) {
        return new UsageName(account.name(), IdCodec.encode(account.id()));
    }

    /** A view counts as its bucket, and a deleted bucket keeps its former name. */
    public static UsageName of(Bucket bucket) {
        return new UsageName(bucket.resourceName(), bucket.id().value());
    }
}
