package io.coffer.gateway.api.admin.key;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.key.OwnedKey;
import io.coffer.gateway.api.admin.identity.NamedEntities;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import java.util.List;
import java.util.Optional;

/** Finds keys with their owners, and checks IAM actions on them. Thread-safe. */
final class NamedKeys {
    private final Identities identities;
    private final NamedEntities named;
    private final AdminScopeCheck reach;

    NamedKeys(AdminDependencies dependencies, AdminScopeCheck reach) {
        this.identities = dependencies.identities();
        this.named = new NamedEntities(dependencies, reach);
        this.reach = reach;
    }

    /** A key on whose owner the caller may do the action of the route. */
    OwnedKey allowed(AdminRequest request, String accessKey) throws AdminException, RefusedException, RequestException {
        Optional<AccessKeys.Listed> found = identities.keys().find(accessKey);
        List<OwnedKey> owned = withOwners(request, found.stream().toList());
        if (owned.isEmpty()) {
            throw request.scope() == Scope.ACCOUNT
                    ? AdminException.denied("this key reaches only its own account, which has no such key")
                    : AdminException.noSuchKey(accessKey);
        }
        require(request, owned.getFirst(), request.route().access().action());
        return owned.getFirst();
    }

    void require(AdminRequest request, OwnedKey key, String action) throws RequestException {
        User user = key.user();
        if (user == null) {
            reach.require(request, request.caller(), key.account(), action, NamedEntities.rootArn(key.account()), "");
        } else {
            named.require(request, request.caller(), key.account(), user, action, true);
        }
    }

    /** Leaves out the keys that the caller does not reach, and those whose owner was deleted just now. */
    List<OwnedKey> withOwners(AdminRequest request, List<AccessKeys.Listed> keys) throws RequestException {
        return OwnedKey.allOf(keys, identities.entities(), id -> reach.owner(request, id));
    }
}
