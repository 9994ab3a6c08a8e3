package io.coffer.gateway.access.identity;

import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import java.util.Optional;

/** Keeps an intruder from outlasting a renewal of the secrets, by a chain of new credentials or by a request whose body he holds back. Thread-safe; blocks. */
public final class RenewalGate {
    private final IdentityStore store;
    private final RootPasswords roots;

    RenewalGate(IdentityStore store, RootPasswords roots) {
        this.store = store;
        this.roots = roots;
    }

    static boolean isReplacingCredentials(Optional<Renewal> renewal) {
        return renewal.filter(one -> one.step() == RenewalStep.CREDENTIALS).isPresent();
    }

    /** Call it before a credential that can administer the cluster is made, changed or shown. */
    public void requireOpenTo(Caller caller) throws RequestException {
        if (caller.equals(Caller.GATEWAY)) {
            return;
        }
        Optional<Renewal> renewal = Renewal.stored(store.metadata()).read().value();
        if (isReplacingCredentials(renewal)) {
            throw new RequestException(
                    RequestError.SERVICE_UNAVAILABLE,
                    "A renewal of the secrets is replacing the credentials of operators. Try again in a minute.");
        }
        if (renewal.isPresent()) {
            requireStanding(caller.identity());
        }
    }

    /** AccessDenied if an operator's credential has ended since the request was authenticated. */
    public void requireStanding(Identity.Signed who) throws RequestException {
        if (!who.standing().operator().isOfCluster()) {
            return;
        }
        Lineage lineage = who.standing().lineage();
        boolean stands = lineage.accessKey().isEmpty() && lineage.entity().isEmpty()
                ? roots.find(lineage.account()).isPresent()
                : store.credentials().stands(lineage);
        if (!stands) {
            throw new RequestException(RequestError.ACCESS_DENIED, "The key or session of this request has ended.");
        }
    }
}
