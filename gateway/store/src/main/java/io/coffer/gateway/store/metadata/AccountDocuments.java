package io.coffer.gateway.store.metadata;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Settings of one kind that accounts may have: named values of the cluster, which every version of the metaserver keeps without knowing what
 * they mean. An empty value is none. Thread-safe.
 */
public final class AccountDocuments {
    private final MetadataService metadata;
    private final String kind;

    /** @param kind the beginning of the names; the account's id follows */
    public AccountDocuments(MetadataService metadata, String kind) {
        this.metadata = metadata;
        this.kind = kind;
    }

    /** The account's setting; null if it has none. */
    public @Nullable ByteBuffer find(AccountId account) throws RequestException {
        ByteBuffer stored = of(account).read().value();
        return stored.hasRemaining() ? stored : null;
    }

    /** @param value null to remove the setting */
    public void set(AccountId account, @Nullable ByteBuffer value) throws RequestException {
        change(account, _ -> value == null ? ByteBuffer.allocate(0) : value);
    }

    /** Changes the setting as it is stored by then. No bytes stand for no setting. */
    public void change(AccountId account, NamedValue.Change<ByteBuffer, RequestException, RequestException> change)
            throws RequestException {
        try {
            of(account).rewrite(change);
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    private NamedValue<ByteBuffer, RequestException> of(AccountId account) {
        return NamedValue.ofBytes(metadata, kind + account.value());
    }
}
