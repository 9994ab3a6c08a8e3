package io.coffer.gateway.feature.domain;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.TlsIdentity;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.NavigableMap;

/**
 * Domains as named values of the cluster: one has the list, and one for each domain has its certificate and key, sealed. Layout: {@code
 * docs/internals/formats/domains.md}. Thread-safe.
 */
final class DomainDocuments {
    private static final String LIST = "domains";
    private static final String CERTIFICATE = "domain-certificate/";
    private static final int MAX_ATTEMPTS = 8;

    private final MetadataService metadata;
    private final Sealer sealer;

    /** Changes the list in place. It may be called again, with a newer list. */
    @FunctionalInterface
    interface Change<T> {
        T apply(NavigableMap<String, Domain> domains) throws DomainException;
    }

    DomainDocuments(MetadataService metadata, Sealer sealer) {
        this.metadata = metadata;
        this.sealer = sealer;
    }

    /** The list as it is stored, for {@link DomainCodec}; empty and of revision 0 if there never was one. */
    DocumentReply list() throws RefusedException, RequestException {
        return read(LIST);
    }

    <T> T change(Change<T> change) throws DomainException, RefusedException, RequestException {
        for (int attempt = 1; ; attempt++) {
            DocumentReply stored = list();
            NavigableMap<String, Domain> domains = DomainCodec.decode(stored.value());
            T result = change.apply(domains);
            try {
                write(LIST, stored.revision(), DomainCodec.encode(domains.values()));
                return result;
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.STALE_EPOCH || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** @throws GeneralSecurityException if there is none, or it doesn't open */
    TlsIdentity certificate(String domain) throws RefusedException, RequestException, GeneralSecurityException {
        byte[] pem =
                sealer.open(CERTIFICATE + domain, read(CERTIFICATE + domain).value());
        return new TlsIdentity(pem, pem);
    }

    /**
     * Returns the revision that the list must name.
     *
     * @param pem the chain and the key
     */
    long putCertificate(String domain, byte[] pem) throws RefusedException, RequestException {
        String name = CERTIFICATE + domain;
        return write(name, read(name).revision(), sealer.seal(name, pem));
    }

    /** Forgets a key that the list no longer names. One that somebody has put in its place since then stays. */
    void eraseCertificate(String domain, long revision) throws RefusedException, RequestException {
        try {
            write(CERTIFICATE + domain, revision, ByteBuffer.allocate(0));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.STALE_EPOCH) {
                throw e;
            }
        }
    }

    private DocumentReply read(String name) throws RefusedException, RequestException {
        try {
            return metadata.query(new ClusterQuery.GetDocument(name));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_DOCUMENT) {
                throw e;
            }
            return new DocumentReply(name, 0, ByteBuffer.allocate(0));
        }
    }

    private long write(String name, long revision, ByteBuffer value) throws RefusedException, RequestException {
        return metadata.submit(new ClusterCommand.SetDocument(name, revision, value))
                .revision();
    }
}
