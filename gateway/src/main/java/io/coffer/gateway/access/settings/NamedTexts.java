package io.coffer.gateway.access.settings;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Named values of the cluster that are texts. An empty text is none. Thread-safe. */
final class NamedTexts {
    private static final int MAX_ATTEMPTS = 32;

    private final MetadataService metadata;

    /** @param revision 0 if nobody has ever written it */
    record Stored(long revision, String text) {}

    @FunctionalInterface
    interface Change {
        String of(String before) throws RequestException;
    }

    NamedTexts(MetadataService metadata) {
        this.metadata = metadata;
    }

    Stored read(String name) throws RequestException {
        try {
            DocumentReply reply = metadata.query(new ClusterQuery.GetDocument(name));
            return new Stored(reply.revision(), text(reply.value()));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_DOCUMENT) {
                return new Stored(0, "");
            }
            throw Refusals.toS3(e);
        }
    }

    /** Stores a text in the place of a revision; false if that is no longer the stored one. */
    boolean replace(String name, long revision, String text) throws RequestException {
        try {
            metadata.submit(new ClusterCommand.SetDocument(name, revision, StandardCharsets.UTF_8.encode(text)));
            return true;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.STALE_EPOCH) {
                return false;
            }
            throw Refusals.toS3(e);
        }
    }

    /** Changes the text as it is stored by then. */
    void change(String name, Change change) throws RequestException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Stored before = read(name);
            if (replace(name, before.revision(), change.of(before.text()))) {
                return;
            }
        }
        throw new RequestException(RequestError.CONCURRENT_MODIFICATION);
    }

    static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }
}
