package io.coffer.gateway.feature.domain;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.tls.GivenCertificate;
import io.coffer.gateway.core.tls.HostCertificate;
import io.coffer.gateway.feature.domain.DomainException.Reason;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's certificates for the store's own names, which all gateways present. They are one sealed value, so a replacement is atomic. Layout:
 * {@code docs/internals/formats/domains.md}. Thread-safe.
 */
public final class InstalledCertificates {
    private static final Logger LOG = LoggerFactory.getLogger(InstalledCertificates.class);
    private static final int MAX_CERTIFICATES = 20;
    private static final String SEPARATOR = "\n\n";

    private final MetadataService metadata;
    private final Sealer sealer;
    private final InstantSource clock;
    private final NamedValue<List<GivenCertificate>, RequestException> stored;
    private final AtomicReference<NamedValue.Stored<List<GivenCertificate>>> loaded =
            new AtomicReference<>(new NamedValue.Stored<>(0, List.of()));

    InstalledCertificates(MetadataService metadata, Sealer sealer, InstantSource clock) {
        this.metadata = metadata;
        this.sealer = sealer;
        this.clock = clock;
        this.stored = new NamedValue<>(metadata, ValueNames.INSTALLED_CERTIFICATES, List.of(), this::open, this::seal);
    }

    /** The name of a certificate in lists, alarms and logs. */
    public static String nameOf(GivenCertificate certificate) {
        return String.join(", ", certificate.names());
    }

    public List<GivenCertificate> all() throws RequestException {
        return stored.read().value();
    }

    /** Checks a chain and its key, and stores nothing. */
    public GivenCertificate check(String chain, String key) throws DomainException, RequestException {
        if (!metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            throw new RequestException(RequestError.UPGRADE_UNFINISHED);
        }
        try {
            return GivenCertificate.parse(chain, key, clock.instant());
        } catch (IOException e) {
            throw new DomainException(Reason.INVALID_CERTIFICATE, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the certificates that it replaces, which are those whose names it all covers. */
    public List<GivenCertificate> install(GivenCertificate certificate)
            throws DomainException, RefusedException, RequestException {
        List<GivenCertificate> replaced = new ArrayList<>();
        take(stored.update(all -> {
            replaced.clear();
            List<GivenCertificate> next = new ArrayList<>();
            all.forEach(one -> (certificate.covers(one) ? replaced : next).add(one));
            if (next.size() >= MAX_CERTIFICATES) {
                throw new DomainException(
                        Reason.TOO_MANY_CERTIFICATES,
                        "at most " + MAX_CERTIFICATES + " certificates can be installed: remove one first");
            }
            next.add(certificate);
            return List.copyOf(next);
        }));
        return replaced;
    }

    /** @param typed its {@linkplain #nameOf name}, or one of its host names that no other certificate has */
    public GivenCertificate find(String typed) throws DomainException, RequestException {
        String name = typed.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        List<GivenCertificate> all = all();
        List<GivenCertificate> found =
                all.stream().filter(one -> nameOf(one).equals(name)).toList();
        found = found.isEmpty()
                ? all.stream().filter(one -> one.names().contains(name)).toList()
                : found;
        if (found.size() != 1) {
            throw found.isEmpty()
                    ? new DomainException(
                            Reason.NO_SUCH_CERTIFICATE,
                            "no installed certificate has the name '" + name
                                    + "'; 'coffer admin certificate list' shows them")
                    : new DomainException(
                            Reason.INVALID,
                            found.size() + " installed certificates have the name " + name
                                    + ": give all names of one, as in '" + nameOf(found.getFirst()) + "'");
        }
        return found.getFirst();
    }

    /** A certificate that has replaced it meanwhile stays. */
    public void remove(GivenCertificate certificate) throws RefusedException, RequestException {
        take(stored.update(all ->
                all.stream().filter(one -> !one.pem().equals(certificate.pem())).toList()));
    }

    /** The certificates as this gateway has last loaded them. It never blocks. */
    public List<HostCertificate> presented() {
        return loaded.get().value().stream()
                .map(one -> new HostCertificate(HostCertificate.INSTALLED + nameOf(one), null, one.identity()))
                .toList();
    }

    /** Rises whenever {@link #presented} may have changed. */
    public long changes() {
        return loaded.get().revision();
    }

    void load() throws RequestException {
        take(stored.read());
    }

    private void take(NamedValue.Stored<List<GivenCertificate>> read) {
        loaded.updateAndGet(known -> read.revision() > known.revision() ? read : known);
    }

    private ByteBuffer seal(List<GivenCertificate> all) {
        String text = all.stream().map(one -> one.pem().strip()).collect(Collectors.joining(SEPARATOR));
        return all.isEmpty()
                ? ByteBuffer.allocate(0)
                : sealer.seal(ValueNames.INSTALLED_CERTIFICATES, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** A value that cannot be opened counts as empty, so that certificates can be installed again. */
    private List<GivenCertificate> open(ByteBuffer sealed) {
        if (!sealed.hasRemaining()) {
            return List.of();
        }
        try {
            String text = new String(sealer.open(ValueNames.INSTALLED_CERTIFICATES, sealed), StandardCharsets.US_ASCII);
            List<GivenCertificate> all = new ArrayList<>();
            for (String pem : text.split(SEPARATOR, -1)) {
                all.add(GivenCertificate.ofStored(pem + "\n"));
            }
            return List.copyOf(all);
        } catch (GeneralSecurityException | IOException e) {
            LOG.error("the installed certificates cannot be opened, so install them again: {}", e.getMessage());
            return List.of();
        }
    }
}
