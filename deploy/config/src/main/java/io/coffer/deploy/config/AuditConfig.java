package io.coffer.deploy.config;

import io.coffer.common.text.SecretText;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.outbound.WebClient;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * The destinations of the audit log. Each configured destination gets every record.
 *
 * @param refusalsPerMinute the limit of refusals recorded per minute, counted separately for authenticated and other senders. See
 *     docs/reference/records.md#when-records-are-dropped
 * @param deletions whether the deletions of objects are recorded. See docs/operate/audit.md#deletions-of-objects
 */
public record AuditConfig(File file, Syslog syslog, Webhook webhook, int refusalsPerMinute, boolean deletions) {
    public AuditConfig() {
        this(new File(), new Syslog(), new Webhook(), 6000, false);
    }

    public AuditConfig {
        if (refusalsPerMinute < 1) {
            throw new IllegalArgumentException("refusals-per-minute must be positive");
        }
    }

    /**
     * Rotated files, in separate series.
     *
     * @param enabled whether the audit log is written to files. See docs/operate/audit.md#files
     * @param directory the directory of the files, which each process needs for itself. Empty means one inside the directory of the store or node
     * @param maxSize the size at which a file is rotated; at least 64 KiB
     * @param keep the number of rotated files that are kept of each series
     */
    public record File(boolean enabled, String directory, DataSize maxSize, int keep) {
        private static final DataSize MIN_SIZE = DataSize.parse("64 KiB");

        public File() {
            this(true, "", DataSize.parse("16 MiB"), 8);
        }

        public File {
            if (maxSize.compareTo(MIN_SIZE) < 0 || keep < 1) {
                throw new IllegalArgumentException("max-size must be at least " + MIN_SIZE + ", and keep at least 1");
            }
        }
    }

    /**
     * A syslog server.
     *
     * @param address a syslog server for the audit log: {@code udp://}, {@code tcp://} or {@code tls://}, a host and an optional port. See
     *     docs/operate/audit.md#syslog
     * @param caFile a PEM file of trusted CAs; empty for those of the Java runtime
     * @param ca the trusted CAs as text in PEM, instead of {@code ca-file}
     * @param certificate a PEM file with a client certificate chain, for a server that requires one
     * @param key a PEM file with that certificate's private key
     */
    public record Syslog(String address, String caFile, String ca, String certificate, String key) {
        public Syslog() {
            this("", "", "", "", "");
        }

        public Syslog {
            Trust.checkSection(ca, caFile);
            if (!isEmptyOr(address, Syslog::isServer)) {
                throw new IllegalArgumentException(
                        "address must be like udp://logs:514, tcp://logs:514 or tls://logs:6514");
            }
            if (certificate.isEmpty() != key.isEmpty()) {
                throw new IllegalArgumentException("give both certificate and key, or neither");
            }
            if (!certificate.isEmpty() && !address.startsWith("tls://")) {
                throw new IllegalArgumentException("a certificate needs an address like tls://logs:6514");
            }
        }

        private static boolean isServer(URI uri) {
            return List.of("udp", "tcp", "tls").contains(String.valueOf(uri.getScheme()))
                    && uri.getHost() != null
                    && uri.getPort() <= 65_535;
        }
    }

    /**
     * A web server to which records are posted.
     *
     * @param url the URL to which audit records are posted. See docs/operate/audit.md#a-webhook
     * @param token the token for the {@code Authorization} header. Keep it out of the configuration file
     * @param tokenFile a file with the token, instead of {@code token}. It is read for each call
     * @param caFile a PEM file of trusted CAs; empty for those of the Java runtime
     * @param ca the trusted CAs as text in PEM, instead of {@code ca-file}
     * @param timeout the timeout of one call
     */
    public record Webhook(String url, String token, String tokenFile, String caFile, String ca, Duration timeout) {
        public Webhook() {
            this("", "", "", "", "", Duration.ofSeconds(5));
        }

        public Webhook {
            token = SecretText.strip(token);
            Trust.checkSection(ca, caFile);
            if (!isEmptyOr(url, WebClient::canAsk)) {
                throw new IllegalArgumentException("url must be like https://logs.example.org/coffer, without a user");
            }
            if (!token.isEmpty() && !tokenFile.isEmpty()) {
                throw new IllegalArgumentException("give token or token-file, not both");
            }
            if (!timeout.isPositive()) {
                throw new IllegalArgumentException("timeout must be positive");
            }
        }

        /** Hides all values, because the token is a secret and the address may contain one. */
        @Override
        public String toString() {
            return "Webhook[hidden]";
        }
    }

    private static boolean isEmptyOr(String address, Predicate<URI> valid) {
        try {
            return address.isEmpty() || valid.test(new URI(address));
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
