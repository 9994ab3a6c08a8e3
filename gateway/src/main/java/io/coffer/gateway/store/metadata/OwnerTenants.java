package io.coffer.gateway.store.metadata;

import io.coffer.common.cache.BoundedCache;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.gateway.core.error.RequestException;
import java.time.InstantSource;

/** The tenants of the accounts that own buckets, each as it was at most a second ago. Thread-safe. */
final class OwnerTenants {
    private final MetadataService metadata;
    private final InstantSource clock;
    private final BoundedCache<AccountId, Seen> seen = BoundedCache.ofEntries(BucketCache.MAX_REMEMBERED);

    private record Seen(String tenant, long askedMillis) {}

    OwnerTenants(MetadataService metadata, InstantSource clock) {
        this.metadata = metadata;
        this.clock = clock;
    }

    /** Empty if the account has no tenant, or is gone. */
    String tenantOf(AccountId owner) throws RequestException {
        long now = clock.millis();
        Seen last = seen.get(owner);
        if (last != null && now >= last.askedMillis && now - last.askedMillis < BucketCache.MAX_AGE_MILLIS) {
            return last.tenant;
        }
        String tenant = ask(owner);
        seen.put(owner, new Seen(tenant, now));
        return tenant;
    }

    private String ask(AccountId owner) throws RequestException {
        try {
            return metadata.query(new AccountQuery.GetAccount(owner)).account().tenant();
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_ACCOUNT) {
                return "";
            }
            throw Refusals.toS3(e);
        }
    }
}
