package io.coffer.gateway.access.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Optional;

/** Stores the passwords of accounts' roots, as {@code docs/internals/formats/sign-ins.md} describes. Thread-safe. */
final class RootPasswords {
    private final MetadataService metadata;
    private final Recent<AccountId, Optional<Password>> recent;

    RootPasswords(MetadataService metadata, InstantSource clock) {
        this.metadata = metadata;
        this.recent = new Recent<>(clock);
    }

    Optional<Password> find(AccountId account) throws RequestException {
        recent.forget(account);
        return recent(account);
    }

    /** The answer may be a second old. */
    Optional<Password> recent(AccountId account) throws RequestException {
        return recent.get(account, () -> of(account).read().value());
    }

    Optional<Password> change(
            AccountId account, NamedValue.Change<Optional<Password>, RequestException, RequestException> change)
            throws RequestException {
        try {
            return of(account).update(change).value();
        } catch (RefusedException e) {
            throw IdentityStore.error(e);
        } finally {
            recent.forget(account);
        }
    }

    private NamedValue<Optional<Password>, RequestException> of(AccountId account) {
        return new NamedValue<>(
                metadata,
                ValueNames.ACCOUNT_ROOT_PASSWORD + account.value(),
                Optional.empty(),
                bytes -> bytes.hasRemaining() ? Optional.of(Password.fromBytes(bytes)) : Optional.empty(),
                password -> password.map(Password::toBytes).orElse(ByteBuffer.allocate(0)));
    }
}
