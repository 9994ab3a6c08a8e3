package io.coffer.gateway.feature.address;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.seal.Sealer;
import io.coffer.common.trust.ClientTrust;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.tls.HostCertificate;
import io.coffer.gateway.core.tls.TlsIdentity;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The certificates that the leader has issued for this gateway to present, with their chains. They stay in effect while the metadata are unavailable. Thread-safe. */
public final class IssuedCertificates {
    private final MetadataService metadata;
    private final Sealer sealer;
    private final NamedValue<ClientTrust, RequestException> value;
    private final AtomicLong changes = new AtomicLong();
    private volatile String ownHost = "";
    private volatile @Nullable Loaded loaded;

    /** @param certificates by the names of their values */
    private record Loaded(ClientTrust trust, Map<String, TlsIdentity> certificates) {}

    IssuedCertificates(MetadataService metadata, Sealer sealer) {
        this.metadata = metadata;
        this.sealer = sealer;
        this.value = ClientTrust.stored(metadata);
    }

    /**
     * Loads the certificate of this gateway's own host from now on.
     *
     * @return false while the leader has yet to issue it. It issues none until an upgrade is finished
     */
    public boolean loadFor(String host) throws RequestException, GeneralSecurityException, IOException {
        ownHost = host;
        load(SharedAddresses.stored(metadata).read().value());
        return own().isPresent() || !metadata.hasReached(KnownVersions.RELEASE_0_6);
    }

    synchronized void load(SharedAddresses shared) throws RequestException, GeneralSecurityException, IOException {
        ClientTrust trust = value.read().value();
        Loaded before = loaded;
        List<String> names = new ArrayList<>();
        shared.hosts().forEach(host -> names.add(ValueNames.SHARED_HOST_CERTIFICATE + host));
        if (!ownHost.isEmpty()) {
            names.add(ValueNames.GATEWAY_CERTIFICATE + ownHost);
        }
        // The leader drops the combined certificate after it has issued the others, so it is read before them.
        Optional<byte[]> combined = shared.hosts().isEmpty() ? Optional.empty() : read(ValueNames.SHARED_CERTIFICATE);
        Map<String, TlsIdentity> found = new TreeMap<>();
        for (String name : names) {
            Optional<byte[]> issued = read(name);
            Optional<byte[]> complete = issued.isPresent() ? trust.withChain(issued.get()) : Optional.empty();
            if (complete.isPresent()) {
                found.put(name, new TlsIdentity(complete.get(), complete.get()));
            } else if (before != null && before.certificates.containsKey(name)) {
                found.put(name, before.certificates.get(name));
            }
        }
        if (combined.isPresent()) {
            // Clients may have pinned it, so it keeps its hosts until a switch.
            for (String host : CertificateAuthority.hostsOf(combined.get())) {
                found.remove(ValueNames.SHARED_HOST_CERTIFICATE + host);
            }
            found.put(ValueNames.SHARED_CERTIFICATE, new TlsIdentity(combined.get(), combined.get()));
        }
        Loaded next = new Loaded(trust, found);
        loaded = next;
        if (!next.equals(before)) {
            changes.incrementAndGet();
        }
    }

    private Optional<byte[]> read(String name) throws RequestException, GeneralSecurityException {
        ByteBuffer sealed = NamedValue.ofBytes(metadata, name).read().value();
        return sealed.hasRemaining() ? Optional.of(sealer.open(name, sealed)) : Optional.empty();
    }

    private Map<String, TlsIdentity> certificates() {
        Loaded now = loaded;
        return now == null ? Map.of() : now.certificates;
    }

    /** The certificate for the host of {@link #loadFor}. */
    public Optional<TlsIdentity> own() {
        return Optional.ofNullable(certificates().get(ValueNames.GATEWAY_CERTIFICATE + ownHost));
    }

    /** The certificates of the shared name and addresses. */
    public List<HostCertificate> shared() {
        return certificates().entrySet().stream()
                .filter(one -> !one.getKey().startsWith(ValueNames.GATEWAY_CERTIFICATE))
                .map(one -> new HostCertificate(
                        HostCertificate.SHARED
                                + one.getKey().replaceFirst("^[^/]*", "").replace('/', ' '),
                        null,
                        one.getValue()))
                .toList();
    }

    /** The value as it was last loaded; empty if it never was. */
    public Optional<ClientTrust> trust() {
        return Optional.ofNullable(loaded).map(Loaded::trust);
    }

    /** Rises whenever a certificate or the trust has changed. */
    public long changes() {
        return changes.get();
    }
}
