package io.coffer.gateway.feature.domain;

import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.HostMatch;
import io.coffer.gateway.core.host.HostNames;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.tls.HostCertificate;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The active custom domains of this gateway. Requests and handshakes only read memory. A job polls for changes of them and of the installed certificates each second, and the last
 * known state stays in effect while the metadata are unavailable. A domain that the configuration claims for the store is left out, with its
 * certificate. Thread-safe.
 */
public final class DomainWatch {
    private static final Logger LOG = LoggerFactory.getLogger(DomainWatch.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final DomainDocuments documents;
    private final InstalledCertificates installed;
    private final Hosts configured;
    private final ReentrantLock looking = new ReentrantLock();
    private final AtomicLong certificateChanges = new AtomicLong();

    private volatile Map<String, HostMatch> hosts = Map.of();
    private volatile Map<String, Opened> certificates = Map.of();

    /** The revision of the last list that was loaded completely. Guarded by the lock. */
    private long revision;

    /** The store's own names at that time. Guarded by the lock. */
    private @Nullable HostNames reserved;

    private record Opened(long revision, TlsIdentity identity) {}

    DomainWatch(DomainDocuments documents, InstalledCertificates installed, Hosts configured) {
        this.installed = installed;
        this.documents = documents;
        this.configured = configured;
    }

    /** Loads the domains now, so that none is mistaken for an S3 host after a start, and returns the job that follows their changes. */
    public Job loadAndFollow() {
        look();
        return Job.every(JobKind.DOMAIN_WATCH, INTERVAL, this::load)
                .watching(Changes.Kind.SETTINGS)
                .abandonedAfter(Duration.ZERO);
    }

    /** The target of each domain, by its name. */
    public Map<String, HostMatch> hosts() {
        return hosts;
    }

    /** Each is shown for its domain alone, whatever other names it has. */
    public List<HostCertificate> certificates() {
        return certificates.entrySet().stream()
                .map(entry ->
                        new HostCertificate("domain " + entry.getKey(), entry.getKey(), entry.getValue().identity))
                .toList();
    }

    public InstalledCertificates installed() {
        return installed;
    }

    /** Rises whenever {@link #certificates} have changed. */
    public long certificateChanges() {
        return certificateChanges.get();
    }

    /**
     * Loads the stored domains and the switches that describe host names. After a failure, the next call tries again.
     */
    void look() {
        try {
            load();
        } catch (RequestException e) {
            LOG.debug("cannot load the domains: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("applying the domains failed", e);
        }
    }

    private void load() throws RequestException {
        looking.lock();
        try {
            installed.load();
            HostNames names = configured.refreshed();
            NamedValue.Stored<NavigableMap<String, Domain>> stored = documents.list();
            if (stored.revision() != revision || !names.equals(reserved)) {
                List<Domain> domains = stored.value().values().stream()
                        .filter(domain -> isFree(domain, names))
                        .toList();
                hosts = domains.stream().collect(Collectors.toUnmodifiableMap(Domain::name, Domain::match));
                openCertificates(domains);
                revision = stored.revision();
                reserved = names;
            }
        } finally {
            looking.unlock();
        }
    }

    private static boolean isFree(Domain domain, HostNames names) {
        boolean free = names.find(domain.name()) == null;
        if (!free) {
            LOG.warn("the domain {} is not served: the configuration makes it a host name of the store", domain.name());
        }
        return free;
    }

    private void openCertificates(List<Domain> domains) throws RequestException {
        Map<String, Opened> opened = new HashMap<>();
        for (Domain domain : domains) {
            Opened known = certificates.get(domain.name());
            if (known != null && known.revision == domain.certificateRevision()) {
                opened.put(domain.name(), known);
            } else if (domain.hasCertificate()) {
                try {
                    opened.put(
                            domain.name(),
                            new Opened(domain.certificateRevision(), documents.certificate(domain.name())));
                } catch (GeneralSecurityException e) {
                    LOG.warn("the certificate of the domain {} can't be opened: {}", domain.name(), e.getMessage());
                }
            }
        }
        if (!opened.equals(certificates)) {
            certificates = Map.copyOf(opened);
            certificateChanges.incrementAndGet();
        }
    }
}
