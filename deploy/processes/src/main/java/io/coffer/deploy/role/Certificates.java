package io.coffer.deploy.role;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.SmallFiles;
import io.coffer.common.trust.ClientTrust;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.config.TlsConfig;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.tls.CertificateDirectory;
import io.coffer.gateway.core.tls.HostCertificate;
import io.coffer.gateway.core.tls.TlsIdentity;
import io.coffer.gateway.core.tls.TlsSource;
import io.coffer.gateway.feature.acme.AcmeSettings;
import io.coffer.gateway.feature.address.IssuedCertificates;
import java.io.File;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The certificates that the section {@code tls} configures: given files, the certificate that the leader issues in place of the node's, or a self-signed one, and a directory of further ones. */
final class Certificates implements TlsSource {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    private final TlsConfig tls;
    private final SmallFiles keys;
    private final List<String> ownNames;
    private final List<String> hostNames;
    private final IssuedCertificates issued;

    /**
     * @param keys where a self-made certificate is kept
     * @param ownHosts the hosts on which the process listens
     * @param hostNames the store's host names, which a self-made certificate also covers
     */
    Certificates(
            TlsConfig tls, SmallFiles keys, List<String> ownHosts, List<String> hostNames, IssuedCertificates issued) {
        this.issued = issued;
        this.tls = tls;
        this.keys = keys;
        this.ownNames = Stream.concat(Stream.of("localhost", "127.0.0.1"), ownHosts.stream())
                .toList();
        this.hostNames = hostNames;
    }

    /** Fails unless the configured certificates and keys can be read. */
    static void requireReadable(TlsConfig tls) throws StartException {
        try {
            if (!tls.certificate().isEmpty()) {
                given(tls);
            }
        } catch (IOException e) {
            throw new StartException("can't use tls.certificate and tls.key: " + e.getMessage(), e);
        }
        try {
            inDirectory(tls);
        } catch (IOException e) {
            throw new StartException("can't use tls.directory: " + e.getMessage(), e);
        }
    }

    /** Reads the authorities for the connection to the ACME directory, and refuses a DNS hook that cannot run. */
    static Trust acmeTrust(AcmeSettings acme) throws StartException {
        File hook = new File(acme.dnsHook());
        if (!acme.dnsHook().isEmpty() && !(hook.isFile() && hook.canExecute())) {
            throw new StartException("can't use tls.acme.dns-hook: " + hook + " is not an executable file");
        }
        try {
            return Trust.ofSection(acme.ca(), acme.caFile());
        } catch (IOException e) {
            throw new StartException("can't use tls.acme.ca-file: " + e.getMessage(), e);
        }
    }

    /**
     * The path relative to the root, with its links unresolved. They are followed at each read, because renewing a
     * certificate may point them to another file.
     */
    private static String belowRoot(String path) {
        return new File(path).getAbsoluteFile().toURI().normalize().getPath().substring(1);
    }

    private static TlsIdentity given(TlsConfig tls) throws IOException {
        return TlsIdentity.ofFiles(tls.certificate(), tls.key());
    }

    private static List<HostCertificate> inDirectory(TlsConfig tls) throws IOException {
        return tls.directory().isEmpty()
                ? List.of()
                : CertificateDirectory.list(RealFileSystem.at("/"), belowRoot(tls.directory()));
    }

    @Override
    public TlsIdentity identity() throws IOException {
        Optional<TlsIdentity> own = issued.own();
        if (own.isPresent()) {
            return own.get();
        }
        if (!tls.certificate().isEmpty()) {
            return given(tls);
        }
        List<String> hosts =
                Stream.concat(ownNames.stream(), hostNames.stream()).distinct().toList();
        Instant switched =
                Instant.ofEpochMilli(issued.trust().map(ClientTrust::keyMillis).orElse(0L));
        return TlsIdentity.loadOrMake(keys, hosts, Instant.now()).madeSince(switched, keys, hosts);
    }

    @Override
    public List<HostCertificate> others() throws IOException {
        return inDirectory(tls);
    }

    /**
     * Warns of host names that the self-signed certificate lacks. It is not replaced when names are added, because
     * clients may trust this very certificate.
     */
    void warnOfMissingNames() throws IOException {
        if (!tls.certificate().isEmpty()
                || !tls.directory().isEmpty()
                || tls.acme().enabled()) {
            return;
        }
        TlsIdentity made = identity();
        List<String> missing = new ArrayList<>();
        for (String name : hostNames) {
            if (!made.isFor(name)) {
                missing.add(name);
            }
        }
        if (!missing.isEmpty()) {
            LOG.warn(
                    "the self-signed certificate does not cover {}: delete keys/{} to generate a new one, which"
                            + " clients must then trust",
                    String.join(", ", missing),
                    TlsIdentity.CERTIFICATE_FILE);
        }
    }
}
