package io.coffer.gateway.store.metadata;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Seals stored secrets with the version of the cluster key that seals now. A secret that is empty or has that version already is returned as it is,
 * so a caller writes only a value that differs. The same goes for one that no version opens, which is logged. Thread-safe.
 */
public record Resealer(MetadataService metadata, Sealer sealer) {
    private static final Logger LOG = LoggerFactory.getLogger(Resealer.class);

    /** @param of the text that the secret is sealed for */
    public ByteBuffer bytes(String of, ByteBuffer sealed) {
        return bytes(of, sealed, false);
    }

    /** The same for the secret of an access key, which sessions and Swift's link keys know by its {@linkplain Sealer#markOf mark}. */
    public ByteBuffer withMark(String of, ByteBuffer sealed) {
        return bytes(of, sealed, true);
    }

    private ByteBuffer bytes(String of, ByteBuffer sealed, boolean keepsMark) {
        if (!sealed.hasRemaining()) {
            return sealed;
        }
        try {
            return (keepsMark ? sealer.resealWithMark(of, sealed) : sealer.reseal(of, sealed)).orElse(sealed);
        } catch (GeneralSecurityException _) {
            logSkipped(of);
            return sealed;
        }
    }

    /** The same for a secret that is stored in Base64. */
    public String text(String of, String sealed) {
        ByteBuffer before;
        try {
            before = ByteBuffer.wrap(Base64.getDecoder().decode(sealed));
        } catch (IllegalArgumentException _) {
            logSkipped(of);
            return sealed;
        }
        ByteBuffer after = bytes(of, before);
        return after.equals(before)
                ? sealed
                : StandardCharsets.US_ASCII
                        .decode(Base64.getEncoder().encode(after))
                        .toString();
    }

    /** Replaces a named value that is one secret, sealed for the value's name. */
    public void value(String name) throws RefusedException, RequestException {
        NamedValue.ofBytes(metadata, name).update(stored -> bytes(name, stored));
    }

    /** Passes the rest of each name with a prefix. It also finds the values whose owners are gone. */
    public <X extends Exception> void forEachId(String prefix, Pages.Action<String, X> action)
            throws X, RequestException {
        Pages.forEach(
                after -> {
                    DocumentNames page = metadata.read(new ClusterQuery.ListDocuments(prefix, after));
                    return new Page<>(page.names(), page.next());
                },
                (String name) -> action.accept(name.substring(prefix.length())));
    }

    private static void logSkipped(String of) {
        LOG.warn("no version of the cluster key opens the secret of '{}', so it stays as it is", of);
    }
}
