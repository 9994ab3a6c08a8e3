package io.coffer.gateway.access.settings;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.metadata.StoredSecrets;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Named values of the cluster that are texts. An empty text means that nothing is set. Thread-safe. */
final class NamedTexts {
    private final MetadataService metadata;
    private final StoredSecrets secrets;

    NamedTexts(MetadataService metadata, Sealer sealer) {
        this.metadata = metadata;
        this.secrets = new StoredSecrets(metadata, sealer);
    }

    NamedValue.Stored<String> read(String name) throws RequestException {
        NamedValue.Stored<String> stored = NamedValue.ofText(metadata, name).read();
        return new NamedValue.Stored<>(stored.revision(), secrets.openLayer(stored.value()));
    }

    /** Writes a text in place of this revision. Returns false if another revision is stored. */
    boolean replace(String name, long revision, String text) throws RequestException {
        try {
            return NamedValue.ofText(metadata, name).replace(revision, secrets.sealLayer(text));
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Changes a text. Its revision rises even if the text stays the same, which {@link OperatorGuards} relies on. */
    void change(String name, NamedValue.Change<String, RequestException, RequestException> change)
            throws RequestException {
        try {
            NamedValue.ofText(metadata, name)
                    .rewrite(stored -> secrets.sealLayer(change.apply(secrets.openLayer(stored))));
        } catch (RefusedException e) {
            throw e.refusal() == Refusal.STALE_EPOCH
                    ? new RequestException(RequestError.CONCURRENT_MODIFICATION)
                    : Refusals.toS3(e);
        }
    }

    /** Seals the secret in a text, unless it is sealed with the present version of the cluster key. */
    void seal(String name) throws RefusedException, RequestException {
        NamedValue.ofText(metadata, name).update(secrets::sealLayer);
    }

    void sealAll(String prefix) throws RefusedException, RequestException {
        secrets.resealer().forEachId(prefix, id -> seal(prefix + id));
    }

    static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }
}
