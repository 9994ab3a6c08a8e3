package io.coffer.gateway.access.safeguard;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.List;
import java.util.stream.Stream;

/** Looks up the present roles of operators. Thread-safe; blocks. */
record Operators(MetadataService metadata) {
    /** NONE for a user that is deleted or disabled. */
    OperatorRole roleOf(String user) throws RequestException {
        return metadata.read(new IdentityQuery.GetEntities(List.of(user))).entities().stream()
                .flatMap(
                        one -> one instanceof User found && found.enabled() ? Stream.of(found.operator()) : Stream.of())
                .findFirst()
                .orElse(OperatorRole.NONE);
    }

    /** @param holder the id of a user, or that of an account for its root */
    boolean include(String holder) throws RequestException {
        if (!holder.matches("\\d+")) {
            return roleOf(holder).isOfCluster();
        }
        return metadata.read(new AccountQuery.GetAccount(new AccountId(holder)))
                .account()
                .root();
    }
}
