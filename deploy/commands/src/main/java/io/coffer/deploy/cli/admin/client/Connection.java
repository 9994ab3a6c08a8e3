package io.coffer.deploy.cli.admin.client;

import io.coffer.common.io.GivenFile;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.gateway.core.outbound.Trust;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The options that name a store and the caller's key, and their defaults from the environment, the working directory and the host. */
public final class Connection {
    private static final String DEFAULT_SERVER = "http://127.0.0.1:9001";

    private final Map<String, String> environment;
    private final File working;
    private final File configuration;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--admin",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description =
                    "The URL of the admin API. Default: COFFER_ADMIN, the address that 'coffer setup' or 'coffer join' noted, or "
                            + DEFAULT_SERVER)
    private @Nullable String server;

    @Option(
            names = "--access-key",
            paramLabel = "KEY",
            scope = ScopeType.INHERIT,
            description =
                    "The access key. Default: COFFER_ACCESS_KEY, COFFER_ROOT_ACCESS_KEY, a root key in this directory or on this host, AWS_ACCESS_KEY_ID, or the key of this host")
    private @Nullable String accessKey;

    @Option(
            names = "--secret-key",
            paramLabel = "SECRET",
            scope = ScopeType.INHERIT,
            description = "The secret key. Default: from the same source as the access key")
    private @Nullable String secretKey;

    @Option(
            names = "--session-token",
            paramLabel = "TOKEN",
            scope = ScopeType.INHERIT,
            description = "The token of a temporary key. Default: COFFER_SESSION_TOKEN or AWS_SESSION_TOKEN")
    private @Nullable String sessionToken;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description =
                    "Certificates to trust, in PEM. Default: the authority of this host's cluster, or those that the JDK trusts")
    private @Nullable String ca;

    /** @param configuration the directory with the {@link HostDefaults} */
    public Connection(Map<String, String> environment, File working, File configuration) {
        this.configuration = configuration;
        this.environment = environment;
        this.working = working;
    }

    /** A connection with further variables, and without the options of this one. */
    public Connection with(Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(variables);
        return new Connection(all, working, configuration);
    }

    /** Overrides the options with the address and the certificates of another connection, and with this key. */
    public void follow(Connection other, StoreClient.Target key) {
        server = other.server;
        ca = other.ca;
        accessKey = key.accessKey();
        secretKey = key.secretKey();
        sessionToken = key.sessionToken();
    }

    public File workingDirectory() {
        return working;
    }

    /** Whether the command manages the cluster of this host. */
    public boolean usesHostDefaults() {
        return hostDefaults().isPresent();
    }

    /** Has the host make a new key, if the command would sign with the host's. The new one is neither disabled nor limited, and no thief has it. */
    public void freshenHostKey(Consumer<String> progress) throws AdminFailure {
        Optional<HostDefaults> host = hostDefaults();
        String own = credentials(address()).accessKey();
        if (host.isPresent()
                && AccessKey.looksLikeHostKey(own)
                && host.get().key().filter(key -> key.accessKey().equals(own)).isPresent()) {
            host.get().freshenKey(progress);
        }
    }

    /** The admin address with the caller's key, without a session of the second factor. */
    public StoreClient.Target ownKey(String region) throws AdminFailure {
        URI address = address();
        AdminCredentials key = requireKey(address);
        return new StoreClient.Target(
                address, region, key.accessKey(), key.secretKey(), key.sessionToken(), trust(), WallClock.SYSTEM::now);
    }

    private AdminCredentials requireKey(URI address) throws AdminFailure {
        AdminCredentials key = credentials(address);
        require(key.accessKey(), "--access-key", RootCredentials.ACCESS_VARIABLE + " or COFFER_ACCESS_KEY");
        require(key.secretKey(), "--secret-key", RootCredentials.SECRET_VARIABLE + " or COFFER_SECRET_KEY");
        return key;
    }

    /** The given S3 address, or else the default port beside the default admin port. */
    public Optional<URI> s3Address(@Nullable URI given) throws AdminFailure {
        if (given == null) {
            return Optional.of(address())
                    .filter(admin -> admin.getPort() == 9001)
                    .map(admin -> URI.create(admin.getScheme() + "://" + admin.getHost() + ":9000"));
        }
        if (given.getHost() == null || !String.valueOf(given.getScheme()).matches("(?i)https?")) {
            throw new AdminFailure("'" + given + "' is no S3 address, such as http://127.0.0.1:9000");
        }
        return Optional.of(given);
    }

    public Map<String, String> environment() {
        return environment;
    }

    /**
     * The variables of AWS yield to a root key pair, because people set them for S3 in shells in which they administer the store beside them. They do
     * not yield to the key of a joined host, which appears with an upgrade and would make root of a script that has its own key.
     */
    private AdminCredentials credentials(URI address) throws AdminFailure {
        AdminCredentials found =
                accessKey != null && secretKey != null ? AdminCredentials.NONE : AdminCredentials.ofCoffer(environment);
        if (found.isEmpty() && accessKey == null && secretKey == null) {
            Optional<RootCredentials> kept = NearbyStore.credentials(working, address);
            Optional<HostDefaults> host = hostDefaults();
            if (kept.isEmpty()
                    && host.isPresent()
                    && (host.get().hasRootPair()
                            || AdminCredentials.ofAws(environment).isEmpty())) {
                kept = host.get().key();
            }
            found = kept.isPresent()
                    ? new AdminCredentials(kept.get().accessKey(), kept.get().secretKey(), "")
                    : AdminCredentials.ofAws(environment);
        }
        return found.withOptions(accessKey, secretKey, sessionToken);
    }

    private void require(String value, String name, String variable) {
        if (value.isEmpty()) {
            String where = hostDefaults().isPresent()
                    ? "Root on a host with a metaserver needs no key."
                            + " There, 'coffer admin key create --account root' makes one for other hosts and users"
                    : "A store of one process keeps the pair that it made in the file keys/root of its directory,"
                            + " where it is found by commands that run in that directory, or in the one above if no other store is there";
            throw new ParameterException(spec.commandLine(), "Give " + name + ", or set " + variable + ". " + where);
        }
    }

    private String givenAddress() {
        return server == null ? environment.getOrDefault("COFFER_ADMIN", "") : server;
    }

    /** They apply only while the caller names no address, which might be that of another store. */
    private Optional<HostDefaults> hostDefaults() {
        return givenAddress().isEmpty() ? HostDefaults.read(configuration) : Optional.empty();
    }

    public URI address() {
        String text = hostDefaults().map(HostDefaults::address).orElse(givenAddress());
        String address = text.isEmpty() ? DEFAULT_SERVER : text;
        try {
            URI uri = new URI(address);
            boolean http = "http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme());
            if (http && uri.getHost() != null) {
                return uri;
            }
        } catch (URISyntaxException e) {
            // Said below.
        }
        throw new ParameterException(
                spec.commandLine(), "'" + address + "' is no address of an admin interface, such as " + DEFAULT_SERVER);
    }

    public Trust trust() throws AdminFailure {
        Optional<byte[]> pem = trustedCertificates();
        try {
            boolean pinned =
                    ca == null && hostDefaults().filter(HostDefaults::pinned).isPresent();
            return pem.isEmpty() ? Trust.SYSTEM : pinned ? Trust.ofServer(pem.get()) : Trust.ofPem(pem.get());
        } catch (IOException | GeneralSecurityException e) {
            throw unreadableCertificates(e);
        }
    }

    /** In PEM; empty for those of the JDK. */
    public Optional<byte[]> trustedCertificates() throws AdminFailure {
        if (ca == null && trustedFile().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(GivenFile.pem(trustedFile()));
        } catch (IOException e) {
            throw unreadableCertificates(e);
        }
    }

    private String trustedFile() {
        return ca != null ? ca : hostDefaults().map(HostDefaults::ca).orElse("");
    }

    private AdminFailure unreadableCertificates(Exception cause) {
        return new AdminFailure("can't read certificates from " + trustedFile() + ": " + cause.getMessage());
    }
}
