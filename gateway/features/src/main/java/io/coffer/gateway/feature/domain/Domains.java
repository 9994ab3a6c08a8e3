package io.coffer.gateway.feature.domain;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.HostMatch;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.feature.domain.DomainException.Reason;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Resealer;
import java.time.InstantSource;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives domains to buckets, and takes them away. A certificate is stored before the list names it and erased after the list has stopped
 * naming it, so a call that fails halfway leaves at most a sealed key that nothing uses. Thread-safe.
 */
public final class Domains {
    /** They are one named value, which every gateway reads each second. */
    static final int MAX_DOMAINS = 1000;

    private final MetadataService metadata;
    private final DomainDocuments documents;
    private final Hosts configured;
    private final DomainWatch watch;
    private final InstantSource clock;

    public Domains(MetadataService metadata, Sealer sealer, Hosts configured, InstantSource clock) {
        this.metadata = metadata;
        this.documents = new DomainDocuments(metadata, sealer);
        this.configured = configured;
        this.watch = new DomainWatch(documents, new InstalledCertificates(metadata, sealer, clock), configured);
        this.clock = clock;
    }

    /** The domains as this gateway currently serves them. */
    public DomainWatch watch() {
        return watch;
    }

    /** By name. */
    public NavigableMap<String, Domain> all() throws RequestException {
        return documents.list().value();
    }

    public Domain get(String typed) throws DomainException, RequestException {
        return existing(all(), DomainName.of(typed));
    }

    public Domain add(String typed, HostMatch.Kind kind, Bucket bucket, @Nullable DomainCertificate certificate)
            throws DomainException, RefusedException, RequestException {
        String name = DomainName.of(typed);
        requireNotTheStores(name);
        requireFree(all(), name);
        Domain plain = new Domain(name, kind, bucket.qualifiedName(), bucket.id(), 0, 0);
        Domain added = certificate == null ? plain : stored(plain, certificate);
        return change(domains -> {
            requireFree(domains, name);
            domains.put(name, added);
            return added;
        });
    }

    /** Gives a domain its first certificate, or a renewed one. */
    public Domain setCertificate(String typed, DomainCertificate certificate)
            throws DomainException, RefusedException, RequestException {
        Domain with = stored(get(typed), certificate);
        return change(domains -> {
            Domain now = existing(domains, with.name());
            if (now.certificateRevision() < with.certificateRevision()) {
                domains.put(now.name(), now.withCertificate(with.certificateRevision(), with.certificateEndMillis()));
            }
            return existing(domains, now.name());
        });
    }

    /** Returns the domain as it was. */
    public Domain removeCertificate(String typed) throws DomainException, RefusedException, RequestException {
        String name = DomainName.of(typed);
        return erase(change(domains ->
                Objects.requireNonNull(domains.put(name, existing(domains, name).withCertificate(0, 0)))));
    }

    /** Returns the domain as it was. */
    public Domain remove(String typed) throws DomainException, RefusedException, RequestException {
        String name = DomainName.of(typed);
        return erase(change(domains -> {
            Domain removed = existing(domains, name);
            domains.remove(name);
            return removed;
        }));
    }

    public void reseal(Resealer resealer) throws RefusedException, RequestException {
        documents.reseal(resealer);
        resealer.value(ValueNames.INSTALLED_CERTIFICATES);
    }

    private Domain stored(Domain domain, DomainCertificate certificate)
            throws DomainException, RefusedException, RequestException {
        long end = certificate.check(domain.name(), clock.instant()).toEpochMilli();
        return domain.withCertificate(documents.putCertificate(domain.name(), certificate.pem()), end);
    }

    private Domain erase(Domain former) throws RefusedException, RequestException {
        if (former.hasCertificate()) {
            documents.eraseCertificate(former.name(), former.certificateRevision());
        }
        return former;
    }

    private Domain change(DomainDocuments.Change<Domain> change)
            throws DomainException, RefusedException, RequestException {
        Domain result = documents.change(change);
        watch.look();
        return result;
    }

    private void requireNotTheStores(String name) throws DomainException, RefusedException, RequestException {
        if (configured.refreshed().find(name) != null) {
            throw new DomainException(
                    Reason.TAKEN,
                    name + " is one of the store's own host names, by s3.domains and the templates of hosts");
        }
        boolean ofNode = metadata.clusterMap().nodes().values().stream()
                .anyMatch(node -> node.address().regionMatches(true, 0, name + ":", 0, name.length() + 1));
        if (ofNode) {
            throw new DomainException(Reason.TAKEN, name + " is the name of a node of the cluster");
        }
    }

    private static void requireFree(Map<String, Domain> domains, String name) throws DomainException {
        Domain other = domains.get(name);
        if (other != null) {
            throw new DomainException(
                    Reason.TAKEN, name + " was given to the bucket " + other.bucket() + ": remove it first");
        }
        if (domains.size() >= MAX_DOMAINS) {
            throw new DomainException(Reason.TOO_MANY, "a cluster has at most " + MAX_DOMAINS + " domains");
        }
    }

    private static Domain existing(Map<String, Domain> domains, String name) throws DomainException {
        Domain found = domains.get(name);
        if (found == null) {
            throw new DomainException(Reason.NO_SUCH_DOMAIN, "there is no domain '" + name + "'");
        }
        return found;
    }
}
