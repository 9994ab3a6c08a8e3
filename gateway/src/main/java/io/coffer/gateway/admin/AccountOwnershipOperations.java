package io.coffer.gateway.admin;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.s3.operation.bucket.NewBuckets;
import io.coffer.gateway.xml.OwnershipControls;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The object ownership of buckets that an account makes from now on. Thread-safe. */
final class AccountOwnershipOperations {
    private static final String OWNERSHIP = "ownership";

    /** What the gateways' configuration says. */
    private static final String DEFAULT = "default";

    private final AdminOperations accounts;
    private final NewBuckets newBuckets;

    AccountOwnershipOperations(AdminOperations accounts, NewBuckets newBuckets) {
        this.accounts = accounts;
        this.newBuckets = newBuckets;
    }

    /** @param ownership as S3 writes it, or {@code default} */
    record AccountOwnership(String ownership) {}

    Object get(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return new AccountOwnership(newBuckets
                .ownershipOf(account(request))
                .map(OwnershipControls::text)
                .orElse(DEFAULT));
    }

    @Nullable
    Object put(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String asked = request.required(OWNERSHIP);
        Optional<ObjectOwnership> ownership = OwnershipControls.ownership(asked);
        if (ownership.isEmpty() && !asked.equals(DEFAULT)) {
            throw AdminException.invalid(
                    "'ownership' must be ObjectWriter, BucketOwnerPreferred, BucketOwnerEnforced or default");
        }
        newBuckets.setOwnership(account(request), ownership.orElse(null));
        return null;
    }

    private AccountId account(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return accounts.account(request.path().get(1)).id();
    }
}
