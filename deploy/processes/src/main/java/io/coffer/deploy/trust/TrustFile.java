package io.coffer.deploy.trust;

import io.coffer.common.cluster.Node;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.common.rpc.ConstrainedAuthority;
import io.coffer.common.time.Ticker;
import io.coffer.common.trust.ClientTrust;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps {@code trust/ca.pem} beside the configuration current, if that directory exists. {@code /etc/coffer/ca.pem} is a link to it. Certificates that an
 * operator has added stay. Thread-safe.
 */
public final class TrustFile {
    public static final String DIRECTORY = "trust";
    public static final String FILE = "ca.pem";

    /** For a process without a configuration file. */
    public static final TrustFile NONE = new TrustFile(Optional.empty(), Ticker.SYSTEM);

    /** A replaced root stays this long, because gateways need a moment to present the new chain. */
    static final Duration GRACE = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(TrustFile.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The interval at which a dataserver polls the roots, because dataservers are not notified of changes. */
    private static final Duration DATASERVER_INTERVAL = Duration.ofSeconds(30);

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");
    private static final Pattern OWN_SUBJECT = Pattern.compile("CN=coffer (authority|root) [0-9a-f-]{36}.*");

    private final Optional<Path> directory;
    private final Ticker ticker;
    private volatile boolean hasReplacedRoot;

    // Guarded by this.
    private String roots = "";
    private long changedNanos;

    private TrustFile(Optional<Path> directory, Ticker ticker) {
        this.directory = directory;
        this.ticker = ticker;
    }

    public static TrustFile beside(String configuration, Ticker ticker) {
        return new TrustFile(
                Optional.of(Path.of(configuration).resolveSibling(DIRECTORY)).filter(Files::isDirectory), ticker);
    }

    /** Empty on a host without the directory. */
    public List<Job> jobs(Node.Role role, SystemGroupCalls<MetadataUnavailableException> calls) {
        if (directory.isEmpty()) {
            return List.of();
        }
        NamedValue<ClientTrust, MetadataUnavailableException> value = ClientTrust.stored(calls);
        return List.of(
                role == Node.Role.DATASERVER
                        ? Job.every(JobKind.TRUST_FILE, DATASERVER_INTERVAL, () -> follow(value))
                        : Job.every(JobKind.TRUST_FILE, INTERVAL, () -> follow(value))
                                .watching(Changes.Kind.SETTINGS)
                                .awakeWhile(() -> hasReplacedRoot));
    }

    /** Brings the file up to date before a gateway serves. A failure is left to the job. */
    public void prepare(SystemGroupCalls<MetadataUnavailableException> calls) {
        try {
            if (directory.isPresent()) {
                follow(ClientTrust.stored(calls));
            }
        } catch (MetadataUnavailableException | IOException e) {
            LOG.warn("{} cannot be brought up to date yet: {}", FILE, e.getMessage());
        }
    }

    private synchronized void follow(NamedValue<ClientTrust, MetadataUnavailableException> value)
            throws MetadataUnavailableException, IOException {
        keep(value.read().value().roots());
    }

    /** @param wanted in PEM; empty while the cluster has no roots, which leaves the file alone */
    synchronized void keep(String wanted) throws IOException {
        if (wanted.isEmpty()) {
            return;
        }
        if (!wanted.equals(roots)) {
            roots = wanted;
            changedNanos = ticker.nanos();
        }
        boolean keepsReplaced = ticker.nanos() - changedNanos < GRACE.toNanos();
        Path file = directory.orElseThrow().resolve(FILE);
        String before = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        List<X509Certificate> all = new ArrayList<>(certificatesIn(wanted));
        List<X509Certificate> others = certificatesIn(before).stream()
                .filter(one -> !all.contains(one) && (keepsReplaced || !isOwn(one)))
                .toList();
        all.addAll(others);
        String text = ConstrainedAuthority.pem(all);
        if (!text.equals(before)) {
            write(file, text);
        }
        hasReplacedRoot = others.stream().anyMatch(TrustFile::isOwn);
    }

    private static boolean isOwn(X509Certificate certificate) {
        return OWN_SUBJECT
                .matcher(certificate.getSubjectX500Principal().getName())
                .matches();
    }

    private static List<X509Certificate> certificatesIn(String pem) {
        List<X509Certificate> found = new ArrayList<>();
        for (Matcher next = CERTIFICATE.matcher(pem); next.find(); ) {
            try {
                found.add((X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(
                                new ByteArrayInputStream(next.group().getBytes(StandardCharsets.ISO_8859_1))));
            } catch (CertificateException e) {
                LOG.warn("dropping a damaged certificate from {}: {}", FILE, e.getMessage());
            }
        }
        return found;
    }

    /** The file appears whole, and every user can read it. */
    private static void write(Path file, String text) throws IOException {
        Path draft = file.resolveSibling("." + FILE);
        Files.deleteIfExists(draft);
        Files.writeString(draft, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
