package io.coffer.gateway.api.admin.route;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.AccountDocuments;
import java.nio.charset.StandardCharsets;

/**
 * Disables and enables accounts, so that a tenant's administrator cannot undo an operator's decision. An operator marks the account before
 * disabling it and removes the mark after enabling it, so a call that breaks off never leaves a suspension unprotected. Thread-safe.
 */
public final class Suspensions {
    private static final String MARK = "operator";

    private final AccountDocuments marks;
    private final AccountKeys accounts;
    private final Identities identities;

    public Suspensions(AdminDependencies dependencies) {
        this.marks = new AccountDocuments(dependencies.metadata(), ValueNames.ACCOUNT_SUSPENSION);
        this.accounts = dependencies.accounts();
        this.identities = dependencies.identities();
    }

    public void disable(AccountId account, Scope caller) throws RefusedException, RequestException {
        if (caller == Scope.CLUSTER && !isMarked(account)) {
            marks.set(account, StandardCharsets.UTF_8.encode(MARK));
        }
        setEnabled(account, false);
    }

    public void enable(AccountId account, Scope caller) throws AdminException, RefusedException, RequestException {
        if (caller == Scope.CLUSTER) {
            setEnabled(account, true);
            if (isMarked(account)) {
                marks.set(account, null);
            }
            return;
        }
        if (!isMarked(account)) {
            setEnabled(account, true);
            if (!isMarked(account)) {
                return;
            }
            // An operator has disabled the account between the two checks.
            setEnabled(account, false);
        }
        throw AdminException.denied("an operator has disabled this account, and only an operator can enable it");
    }

    /** AccessDenied if a tenant's administrator is about to delete an account that an operator has disabled, or one of its buckets. */
    public void requireDeletable(AccountId account, Scope caller) throws AdminException, RequestException {
        if (caller != Scope.CLUSTER && isMarked(account)) {
            throw AdminException.denied(
                    "an operator has disabled the account, and only an operator can delete it or its buckets");
        }
    }

    private boolean isMarked(AccountId account) throws RequestException {
        return marks.find(account) != null;
    }

    private void setEnabled(AccountId account, boolean enabled) throws RefusedException, RequestException {
        accounts.setAccountEnabled(account, enabled);
        identities.credentials().refresh();
    }
}
