package io.coffer.gateway.feature.health;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.trust.ClientTrust;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.acme.AcmeLedger;
import io.coffer.gateway.feature.domain.Domain;
import io.coffer.gateway.feature.domain.Domains;
import io.coffer.gateway.feature.domain.InstalledCertificates;
import io.coffer.gateway.store.metadata.MetadataService;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The certificates of the cluster. Each gateway and metaserver stores the expiry of its own, so that all of them give the same list. Thread-safe. */
public final class CertificateInventory {
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final MetadataService metadata;
    private final Domains domains;
    private final AcmeLedger acme;
    private final Supplier<ClusterKey> key;
    private final NamedValue<ClientTrust, RequestException> trust;
    private final Supplier<Optional<X509Certificate>> authority;
    private final List<Supplier<List<KnownCertificate>>> sources = new CopyOnWriteArrayList<>();
    private volatile @Nullable NodeId self;

    public CertificateInventory(
            MetadataService metadata,
            Domains domains,
            Supplier<Optional<X509Certificate>> authority,
            Supplier<ClusterKey> key) {
        this.key = key;
        this.trust = ClientTrust.stored(metadata);
        this.metadata = metadata;
        this.domains = domains;
        this.acme = new AcmeLedger(metadata);
        this.authority = authority;
    }

    /** Adds certificates that this process uses. */
    public void include(Supplier<List<KnownCertificate>> source) {
        sources.add(source);
    }

    public Job job(NodeId node) {
        self = node;
        return Job.every(JobKind.CERTIFICATE_REPORTS, INTERVAL, () -> report(node))
                .firstAfter(Duration.ofSeconds(2));
    }

    /** Writes only after a change. */
    public void report(NodeId node) throws RefusedException, RequestException {
        reportOf(node).update(_ -> ownReport());
    }

    private String ownReport() {
        return sources.stream()
                .flatMap(source -> source.get().stream())
                .map(one -> one.kind() + "\t" + one.expiresMillis() + "\t"
                        + one.name().replaceAll("\\p{Cc}", "?") + "\n")
                .distinct()
                .sorted()
                .collect(Collectors.joining());
    }

    private NamedValue<String, RequestException> reportOf(NodeId node) {
        return NamedValue.ofText(metadata, ValueNames.CERTIFICATES + node);
    }

    /** The certificate that expires first comes first. Nodes that are down are left out, because their reports may be outdated. */
    public List<KnownCertificate> all(ClusterMap map) throws RequestException {
        List<KnownCertificate> all = new ArrayList<>();
        String ownName = "";
        for (Node node : map.nodes().values()) {
            if (node.id().equals(self)) {
                ownName = node.name();
            } else if (node.role() != Node.Role.DATASERVER && node.state() == Node.State.UP) {
                all.addAll(parse(reportOf(node.id()).read().value(), node.name()));
            }
        }
        all.addAll(parse(ownReport(), ownName));
        domains.all().values().stream()
                .filter(Domain::hasCertificate)
                .forEach(domain -> all.add(new KnownCertificate(
                        KnownCertificate.Kind.DOMAIN, domain.name(), "", domain.certificateEndMillis())));
        domains.watch()
                .installed()
                .all()
                .forEach(one -> all.add(new KnownCertificate(
                        KnownCertificate.Kind.INSTALLED, InstalledCertificates.nameOf(one), one.expires())));
        acme.wanted().forEach(one -> all.add(new KnownCertificate(one)));
        authority
                .get()
                .ifPresent(certificate -> all.add(new KnownCertificate(
                        KnownCertificate.Kind.AUTHORITY,
                        "cluster authority",
                        certificate.getNotAfter().toInstant())));
        ClientTrust forClients = trust.read().value();
        if (forClients.hasFormerAuthority()) {
            all.add(new KnownCertificate(
                    KnownCertificate.Kind.FORMER_AUTHORITY,
                    "former authority",
                    forClients
                            .authorities()
                            .getFirst()
                            .certificate()
                            .getNotAfter()
                            .toInstant()));
        }
        all.sort(Comparator.comparingLong(KnownCertificate::expiresMillis)
                .thenComparing(KnownCertificate::node)
                .thenComparing(KnownCertificate::name));
        return all;
    }

    /** Whether a renewal has ended, and clients still see the certificates or host keys from before it. */
    boolean awaitsSwitch() throws RequestException {
        return trust.read().value().awaitsSwitch(key.get())
                && Renewal.stored(metadata)
                        .read()
                        .value()
                        .filter(Renewal::isRunning)
                        .isEmpty();
    }

    private static List<KnownCertificate> parse(String report, String node) {
        return report.lines()
                .map(line -> line.split("\t", 3))
                .map(fields -> new KnownCertificate(
                        KnownCertificate.Kind.valueOf(fields[0]), fields[2], node, Long.parseLong(fields[1])))
                .toList();
    }
}
