package io.coffer.gateway.store.metadata;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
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

    /** What is set for the account; null when nothing is. */
    public @Nullable ByteBuffer find(AccountId account) throws RequestException {
        DocumentReply stored = ask(account);
        return stored == null || !stored.value().hasRemaining() ? null : stored.value();
    }

    private @Nullable DocumentReply ask(AccountId account) throws RequestException {
        try {
            return metadata.query(new ClusterQuery.GetDocument(kind + account.value()));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_DOCUMENT) {
                return null;
            }
            throw Refusals.toS3(e);
        }
    }

    /** @param value null to have none */
    public void set(AccountId account, @Nullable ByteBuffer value) throws RequestException {
        DocumentReply now = ask(account);
        try {
            metadata.submit(new ClusterCommand.SetDocument(
                    kind + account.value(),
                    now == null ? 0 : now.revision(),
                    value == null ? ByteBuffer.allocate(0) : value));
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }
}
