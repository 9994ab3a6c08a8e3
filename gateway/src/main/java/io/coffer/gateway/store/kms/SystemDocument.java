package io.coffer.gateway.store.kms;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.nio.ByteBuffer;

/** One document of the cluster in the system group, changed by compare and set. Thread-safe. */
final class SystemDocument<T> {
    /** The longest document that the system group takes: about 1,500 versions of keys. */
    private static final int MAX_BYTES = 256 << 10;

    /** Changes that may come in between. */
    private static final int MAX_ATTEMPTS = 8;

    private final MetadataService metadata;
    private final String name;
    private final Codec<T> codec;
    private volatile Found<T> last;

    /** Its bytes and what they mean. */
    interface Codec<T> {
        T decode(ByteBuffer document);

        ByteBuffer encode(T value);
    }

    /** @param revision rises with each change; 0 of one that nobody has written */
    record Found<T>(long revision, T value) {}

    /** A change of what it says. */
    @FunctionalInterface
    interface Change<T> {
        T of(T value) throws RequestException, KeyStoreException;
    }

    /** @param missing what it says as long as nobody has written it */
    SystemDocument(MetadataService metadata, String name, T missing, Codec<T> codec) {
        this.metadata = metadata;
        this.name = name;
        this.codec = codec;
        this.last = new Found<>(0, missing);
    }

    /** What it says now. */
    Found<T> find() throws RequestException {
        try {
            DocumentReply reply = metadata.query(new ClusterQuery.GetDocument(name));
            Found<T> known = last;
            if (known.revision == reply.revision()) {
                return known;
            }
            Found<T> found = new Found<>(reply.revision(), codec.decode(reply.value()));
            last = found;
            return found;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_DOCUMENT) {
                return last;
            }
            throw Refusals.toS3(e);
        }
    }

    /** Makes a change to what it says now; returns what it says then. */
    Found<T> change(Change<T> change) throws RequestException, KeyStoreException {
        for (int attempt = 1; ; attempt++) {
            Found<T> found = find();
            T changed = change.of(found.value);
            if (changed.equals(found.value)) {
                return found;
            }
            ByteBuffer document = codec.encode(changed);
            if (document.remaining() > MAX_BYTES) {
                throw new KeyStoreException(KeyStoreException.Reason.FULL, "the key store has no room for more");
            }
            try {
                long revision = metadata.submit(new ClusterCommand.SetDocument(name, found.revision, document))
                        .revision();
                return new Found<>(revision, changed);
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.STALE_EPOCH || attempt == MAX_ATTEMPTS) {
                    throw Refusals.toS3(e);
                }
            }
        }
    }
}
