package io.coffer.gateway.feature.domain;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.tls.TlsIdentity;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Resealer;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Domains as named values of the cluster: one has the list, and one for each domain has its certificate and key, sealed. Layout: {@code
 * docs/internals/formats/domains.md}. Thread-safe.
 */
final class DomainDocuments {

    private final MetadataService metadata;
    private final Sealer sealer;
    private final NamedValue<NavigableMap<String, Domain>, RequestException> list;

    /** Changes the list in place. It may be called again, with a newer list. */
    @FunctionalInterface
    interface Change<T> {
        T apply(NavigableMap<String, Domain> domains) throws DomainException;
    }

    DomainDocuments(MetadataService metadata, Sealer sealer) {
        this.metadata = metadata;
        this.sealer = sealer;
        this.list = new NamedValue<>(
                metadata,
                ValueNames.DOMAINS,
                Collections.emptyNavigableMap(),
                bytes -> Collections.unmodifiableNavigableMap(DomainCodec.decode(bytes)),
                domains -> DomainCodec.encode(domains.values()));
    }

    /** All domains by name. */
    NamedValue.Stored<NavigableMap<String, Domain>> list() throws RequestException {
        return list.read();
    }

    <T> T change(Change<T> change) throws DomainException, RefusedException, RequestException {
        List<T> results = new ArrayList<>();
        list.rewrite(current -> {
            NavigableMap<String, Domain> domains = new TreeMap<>(current);
            results.add(change.apply(domains));
            return domains;
        });
        return results.getLast();
    }

    /** @throws GeneralSecurityException if there is none, or it cannot be unsealed */
    TlsIdentity certificate(String domain) throws RequestException, GeneralSecurityException {
        byte[] pem = sealer.open(
                ValueNames.DOMAIN_CERTIFICATE + domain,
                sealedCertificate(domain).read().value());
        return new TlsIdentity(pem, pem);
    }

    /**
     * Returns the revision that the list must name.
     *
     * @param pem the chain and the key
     */
    long putCertificate(String domain, byte[] pem) throws RefusedException, RequestException {
        return sealedCertificate(domain)
                .rewrite(_ -> sealer.seal(ValueNames.DOMAIN_CERTIFICATE + domain, pem))
                .revision();
    }

    /** Erases a key that the list no longer names. A key that has replaced it in the meantime stays. */
    void eraseCertificate(String domain, long revision) throws RefusedException, RequestException {
        sealedCertificate(domain).replace(revision, ByteBuffer.allocate(0));
    }

    /** The list follows each new revision, because {@link #eraseCertificate} goes by it. */
    void reseal(Resealer resealer) throws RefusedException, RequestException {
        resealer.forEachId(ValueNames.DOMAIN_CERTIFICATE, name -> {
            NamedValue.Stored<ByteBuffer> before = sealedCertificate(name).read();
            ByteBuffer after = resealer.bytes(ValueNames.DOMAIN_CERTIFICATE + name, before.value());
            // A concurrent change has stored a new certificate or none, so it needs no second attempt.
            if (!after.equals(before.value()) && sealedCertificate(name).replace(before.revision(), after)) {
                list.update(current -> {
                    NavigableMap<String, Domain> domains = new TreeMap<>(current);
                    domains.computeIfPresent(
                            name,
                            (_, domain) -> domain.certificateRevision() == before.revision()
                                    ? domain.withCertificate(before.revision() + 1, domain.certificateEndMillis())
                                    : domain);
                    return domains;
                });
            }
        });
    }

    private NamedValue<ByteBuffer, RequestException> sealedCertificate(String domain) {
        return NamedValue.ofBytes(metadata, ValueNames.DOMAIN_CERTIFICATE + domain);
    }
}
