package io.coffer.gateway.feature.rewrap;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.encryption.KeyRewrap;
import io.coffer.common.metadata.encryption.RewrapCodec;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStoreException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.util.List;

/**
 * How far rewraps are, as it is kept: one document of the cluster in the system group, changed by compare and set. Layout: {@code
 * docs/internals/formats/key-store.md}. Thread-safe.
 */
final class RewrapDocument {
    private static final String NAME = "key-rewraps";

    private final MetadataService metadata;

    private record Found(long revision, List<KeyRewrap> rewraps) {}

    /** A change of the rewraps. */
    @FunctionalInterface
    interface Change {
        List<KeyRewrap> of(List<KeyRewrap> rewraps) throws KeyStoreException;
    }

    RewrapDocument(MetadataService metadata) {
        this.metadata = metadata;
    }

    List<KeyRewrap> read() throws RequestException {
        return find().rewraps;
    }

    private Found find() throws RequestException {
        try {
            DocumentReply reply = metadata.query(new ClusterQuery.GetDocument(NAME));
            return new Found(reply.revision(), RewrapCodec.decode(reply.value()));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_DOCUMENT) {
                return new Found(0, List.of());
            }
            throw Refusals.toS3(e);
        }
    }

    void change(Change change) throws RequestException, KeyStoreException {
        for (int attempt = 1; ; attempt++) {
            Found found = find();
            List<KeyRewrap> changed = change.of(found.rewraps);
            if (changed.equals(found.rewraps)) {
                return;
            }
            try {
                metadata.submit(new ClusterCommand.SetDocument(NAME, found.revision, RewrapCodec.encode(changed)));
                return;
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.STALE_EPOCH || attempt == Limits.MAX_ATTEMPTS) {
                    throw Refusals.toS3(e);
                }
            }
        }
    }
}
