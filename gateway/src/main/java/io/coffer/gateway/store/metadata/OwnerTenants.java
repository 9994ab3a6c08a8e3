package io.coffer.gateway.store.metadata;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.gateway.core.error.RequestException;
import java.time.InstantSource;

/** The tenants of the accounts that own buckets, each as it was at most a second ago. Thread-safe. */
final class OwnerTenants {
    private final MetadataService metadata;
    private final Recent<AccountId, String> tenants;

    OwnerTenants(MetadataService metadata, InstantSource clock) {
        this.metadata = metadata;
        this.tenants = new Recent<>(clock);
    }

    /** Empty if the account has no tenant, or is gone. */
    String tenantOf(AccountId owner) throws RequestException {
        return tenants.get(owner, () -> ask(owner));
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
