package io.coffer.deploy.config;

import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.config.GivenKeys;
import io.coffer.common.config.HostPort;
import io.coffer.common.config.KeysOf;
import io.coffer.common.lifecycle.LifecycleDay;
import io.coffer.common.unit.DataSize;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.browser.ConsoleSettings;
import io.coffer.gateway.access.encryption.CustomerKeyRule;
import io.coffer.gateway.access.federation.FederationSettings;
import io.coffer.gateway.api.s3.S3Settings;
import io.coffer.gateway.api.swift.SwiftSettings;
import io.coffer.gateway.core.host.HostNames;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchKeys;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.acme.AcmeSettings;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.metaserver.background.BackupRetention;
import io.coffer.metaserver.background.LifecyclePace;
import io.coffer.metaserver.consensus.RaftSettings;
import io.coffer.metaserver.consensus.SkippedEntry;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The configuration of {@code coffer server}. docs/reference/configuration.md is generated from the parameter comments of this record and its sections.
 *
 * @param directories one directory for each disk, in any order. Each also holds the metadata and the keys. See docs/deploy/configure.md#several-disks
 * @param declaredState a file with buckets, users, keys and limits, which the process applies before it is ready. Empty means none. See
 *     docs/use/declared-state.md#at-the-start-of-a-server
 * @param clusterSettings whether the process uses the settings that the cluster stores. Empty means only in a store that release 0.4.0 or a later one
 *     has founded. See docs/deploy/cluster-settings.md
 */
public record ServerConfig(
        List<String> directories,
        S3 s3,
        Admin admin,
        Tls tls,
        Storage storage,
        Metadata metadata,
        Memory memory,
        CacheConfig cache,
        Encryption encryption,
        Tracing tracing,
        Lifecycle lifecycle,
        BackupRetention backup,
        Recovery recovery,
        String declaredState,
        AuditConfig audit,
        AlarmsConfig alarms,
        SftpConfig sftp,
        OutboundConfig outbound,
        LockSettings locks,
        @KeysOf(SwitchKeys.class) Layer switches,
        FederationSettings federation,
        SwiftSettings swift,
        Optional<Boolean> clusterSettings,
        GivenKeys given) {
    public ServerConfig() {
        this(
                List.of("data"),
                new S3(),
                new Admin(),
                new Tls(),
                new Storage(),
                new Metadata(),
                new Memory(),
                new CacheConfig(),
                new Encryption(),
                new Tracing(),
                new Lifecycle(),
                new BackupRetention(),
                new Recovery(),
                "",
                new AuditConfig(),
                new AlarmsConfig(),
                new SftpConfig(),
                new OutboundConfig(),
                new LockSettings(),
                Layer.EMPTY,
                new FederationSettings(),
                new SwiftSettings(),
                Optional.empty(),
                GivenKeys.NONE);
    }

    public ServerConfig {
        directories = List.copyOf(directories);
        HostNames.of(Switches.of(switches), s3.domains());
        if (directories.isEmpty()) {
            throw new IllegalArgumentException("directories must name at least one");
        }
    }

    public GatewaySettings gateway() {
        return new GatewaySettings(
                "server",
                "",
                s3,
                admin,
                tls,
                storage.inlineLimit(),
                storage.packAfter(),
                metadata,
                memory,
                cache,
                encryption,
                audit,
                outbound,
                locks,
                switches,
                federation,
                swift,
                alarms,
                sftp,
                clusterSettings,
                given,
                this);
    }

    public ServerConfig withDirectories(List<String> others) {
        return new ServerConfig(
                others,
                s3,
                admin,
                tls,
                storage,
                metadata,
                memory,
                cache,
                encryption,
                tracing,
                lifecycle,
                backup,
                recovery,
                declaredState,
                audit,
                alarms,
                sftp,
                outbound,
                locks,
                switches,
                federation,
                swift,
                clusterSettings,
                given.withOption("directories"));
    }

    public ServerConfig withS3(HostPort address) {
        return new ServerConfig(
                directories,
                s3.withAddress(address),
                admin,
                tls,
                storage,
                metadata,
                memory,
                cache,
                encryption,
                tracing,
                lifecycle,
                backup,
                recovery,
                declaredState,
                audit,
                alarms,
                sftp,
                outbound,
                locks,
                switches,
                federation,
                swift,
                clusterSettings,
                given.withOption("s3.address"));
    }

    public ServerConfig withAdmin(HostPort address) {
        return new ServerConfig(
                directories,
                s3,
                new Admin(address, admin.console()),
                tls,
                storage,
                metadata,
                memory,
                cache,
                encryption,
                tracing,
                lifecycle,
                backup,
                recovery,
                declaredState,
                audit,
                alarms,
                sftp,
                outbound,
                locks,
                switches,
                federation,
                swift,
                clusterSettings,
                given.withOption("admin.address"));
    }

    /**
     * The S3 endpoint.
     *
     * @param address the address of the S3 API. The option {@code --s3} of {@code coffer server} overrides it
     * @param domains base domains of virtual-hosted buckets: with {@code s3.example.org}, the host {@code photos.s3.example.org} is the bucket
     *     {@code photos}. They fill the templates of host names. See docs/deploy/hosts.md#host-names
     * @param maxConnections the limit of open connections. A further client replaces the connection that has been idle longest, and is refused if none is
     *     idle
     * @param maxRequests the limit of concurrent requests, beyond which clients receive {@code SlowDown}. Uploads that are still arriving have a separate
     *     limit of the same size, and downloads one of twice the size
     * @param proxies addresses and ranges, such as {@code 10.1.0.0/16}, of load balancers that use the PROXY protocol. See
     *     docs/deploy/configure.md#behind-a-load-balancer
     * @param corsOrigins origins that may use buckets without CORS rules, with any method and header. Each may contain one {@code *}. See
     *     docs/start/from-minio.md#browsers
     */
    public record S3(
            HostPort address,
            List<String> domains,
            int maxConnections,
            int maxRequests,
            List<String> proxies,
            ForwardedConfig forwarded,
            ListenConfig listen,
            List<String> corsOrigins) {

        public S3() {
            this(
                    new HostPort("127.0.0.1", 9000),
                    List.of(),
                    4096,
                    1024,
                    List.of(),
                    new ForwardedConfig(),
                    new ListenConfig(),
                    List.of());
        }

        public S3 {
            domains = List.copyOf(domains);

            proxies = List.copyOf(proxies);
            ProxyRanges.of(proxies);
            corsOrigins = List.copyOf(corsOrigins);
            for (String origin : corsOrigins) {
                if (!isOrigin(origin)) {
                    throw new IllegalArgumentException("cors-origins: '" + origin
                            + "' is no origin such as https://app.example.com, with at most one * and without a path");
                }
            }
            if (maxConnections < 1 || maxRequests < 1) {
                throw new IllegalArgumentException("max-connections and max-requests must be positive");
            }
        }

        static boolean isOrigin(String origin) {
            return origin.matches("[^\\s*]*\\*[^\\s*/]*|[^\\s*/]+://[^\\s*/]+");
        }

        public S3 withAddress(HostPort other) {
            return new S3(other, domains, maxConnections, maxRequests, proxies, forwarded, listen, corsOrigins);
        }

        /** How the endpoint behaves. */
        public S3Settings settings() {
            return S3Settings.DEFAULT
                    .withBaseDomains(domains)
                    .withMaxInFlight(maxRequests)
                    .withMaxConnections(maxConnections)
                    .withCorsOrigins(corsOrigins);
        }

        /** Which signatures it accepts. */
        public AuthSettings signatures(Switches switches) {
            return AuthSettings.DEFAULT.withSigV2(switches.get(Switch.SIGV2));
        }
    }

    /**
     * The admin endpoint.
     *
     * @param address the address of metrics, health checks and, except on dataservers, the admin API. The option {@code --admin} of {@code coffer server}
     *     overrides it
     * @param console the web console, which gateways and {@code coffer server} serve at this address
     */
    public record Admin(HostPort address, ConsoleSettings console) {
        public Admin(HostPort address) {
            this(address, new ConsoleSettings());
        }

        public Admin() {
            this(new HostPort("127.0.0.1", 9001));
        }
    }

    /**
     * HTTPS for both endpoints.
     *
     * @param enabled whether {@code s3.address} and {@code admin.address} serve HTTPS instead of HTTP
     * @param certificate a PEM file with the certificate chain, which is reloaded when it changes. Without one, the server creates a self-signed
     *     certificate at its first start. See docs/deploy/hosts.md#certificates
     * @param key a PEM file with the certificate's private key
     * @param directory a directory of further certificates, each of which is presented for the host names in it
     */
    public record Tls(boolean enabled, String certificate, String key, String directory, AcmeSettings acme) {
        public Tls() {
            this(false, "", "", "", new AcmeSettings());
        }

        public Tls {
            if (certificate.isEmpty() != key.isEmpty()) {
                throw new IllegalArgumentException("certificate and key go together");
            }
        }
    }

    /**
     * The storage of object data.
     *
     * @param protection the scheme of buckets without a protection policy: {@code replica-N} or {@code ec-K+M}. Empty means one copy on each of up to
     *     three disks, or {@code ec-4+2} for a new store with eight or more. See docs/concepts/protection.md
     * @param inlineLimit the size up to which objects are stored in the metadata; at most 128 KiB
     * @param packAfter the age from which small objects are packed into erasure-coded extents. See docs/concepts/protection.md#small-objects-are-packed
     * @param scrubPeriod the period in which every stored byte is read and checked once, including the metadata and their copies
     * @param crossCheckPeriod the period in which the chunk lists of each volume's members are compared once
     * @param indexDirectory an existing directory on flash for the chunk indexes of all disks. Empty keeps each index on its disk. See docs/deploy/sizing.md#the-chunk-index
     */
    public record Storage(
            String protection,
            DataSize inlineLimit,
            Duration packAfter,
            Duration scrubPeriod,
            Duration crossCheckPeriod,
            String indexDirectory) {
        private static final DataSize MAX_INLINE_LIMIT = DataSize.parse("128 KiB");

        /** The processes of a cluster have the last five settings at their top level, and take their defaults from here. */
        static final Storage DEFAULT = new Storage();

        public Storage() {
            this("", DataSize.parse("8 KiB"), Duration.ofHours(1), Duration.ofDays(14), Duration.ofDays(7), "");
        }

        public Storage {
            checkInlineLimit(inlineLimit);
            protection = protection.isBlank()
                    ? ""
                    : ProtectionScheme.parse(protection).toString();
        }

        static void checkInlineLimit(DataSize limit) {
            if (limit.compareTo(MAX_INLINE_LIMIT) > 0) {
                throw new IllegalArgumentException("inline-limit must be at most " + MAX_INLINE_LIMIT);
            }
        }
    }

    /**
     * The metadata groups.
     *
     * @param deadline how long a request waits for the metadata before it fails with 503
     */
    public record Metadata(Duration deadline) {
        public Metadata() {
            this(Duration.ofSeconds(10));
        }
    }

    /**
     * The execution of lifecycle rules.
     *
     * @param look the poll interval for buckets whose lifecycle rules may be due. See docs/use/lifecycle.md
     * @param removals the number of objects, versions and delete markers that rules remove per second in each process
     * @param day the length of a day in lifecycle rules. Change it only for tests
     */
    public record Lifecycle(Duration look, int removals, Duration day) {
        public Lifecycle() {
            this(
                    LifecyclePace.DEFAULT.look(),
                    LifecyclePace.DEFAULT.removalsPerSecond(),
                    Duration.ofMillis(LifecyclePace.DEFAULT.day().millis()));
        }

        public Lifecycle {
            if (look.toMillis() < 1 || removals < 1 || day.toMillis() < 1) {
                throw new IllegalArgumentException("look, removals and day must be positive");
            }
        }

        /** The same for the metaserver. */
        public LifecyclePace pace() {
            return new LifecyclePace(look, removals, new LifecycleDay(day.toMillis()));
        }
    }

    /**
     * Limits of memory outside the heap.
     *
     * @param buffers memory outside the heap for object data on its way to clients. Empty means a share of the memory budget. See docs/deploy/sizing.md#memory
     */
    public record Memory(Optional<DataSize> buffers) {
        public Memory() {
            this(Optional.empty());
        }

        public long bufferBytes() {
            return buffers.map(DataSize::bytes).orElse(MemoryBudget.PROCESS.buffers(64L << 20));
        }
    }

    /**
     * The encryption of objects, and its root key.
     *
     * @param rootKey the root key itself, instead of {@code root-key-file}. Set it through the variable
     * @param rootKeyFile a file with the root key, 32 bytes in base64. With a root key, everything is encrypted. See
     *     docs/use/encryption.md#set-the-root-key
     * @param previousRootKeyFiles files with earlier root keys, which are needed until {@code coffer admin kms rewrap} has run
     * @param customerKeys when SSE-C is accepted: over {@code https} only, {@code always}, or {@code never} for new objects
     * @param rewrapRate the limit of metadata rows scanned per second while data keys are rewrapped. See docs/use/encryption.md#retire-old-key-versions
     */
    public record Encryption(
            String rootKey,
            String rootKeyFile,
            List<String> previousRootKeyFiles,
            CustomerKeyRule customerKeys,
            int rewrapRate,
            Vault vault) {
        public Encryption() {
            this("", "", List.of(), CustomerKeyRule.HTTPS, Gateway.Encryption.DEFAULT.rewrapRate(), new Vault());
        }

        public Encryption {
            previousRootKeyFiles = List.copyOf(previousRootKeyFiles);
            if (rewrapRate < 1) {
                throw new IllegalArgumentException("rewrap-rate is rows per second, at least 1");
            }
            if (!rootKey.isEmpty() && !rootKeyFile.isEmpty()) {
                throw new IllegalArgumentException("give root-key or root-key-file, not both");
            }
        }

        /** It could be the root key. */
        @Override
        public String toString() {
            return "Encryption[hidden]";
        }
    }

    /**
     * HashiCorp Vault's transit engine as the root key. If a local root key is configured too, Vault only unwraps.
     *
     * @param address the URL of a Vault server whose transit engine holds the root key, such as {@code https://vault:8200}. See
     *     docs/use/encryption.md#vault
     * @param mount the path of the transit engine
     * @param key the name of the key in that engine
     * @param namespace the namespace, for Vault Enterprise
     * @param token the Vault token. Set it through the variable
     * @param tokenFile a file with the token, instead of {@code token}. It is read for each call, so an agent can replace it
     * @param timeout the timeout of one call, including retries
     */
    public record Vault(
            String address,
            String mount,
            String key,
            String namespace,
            String token,
            String tokenFile,
            Duration timeout) {
        private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*");

        public Vault() {
            this("", "transit", "coffer", "", "", "", Duration.ofSeconds(5));
        }

        public Vault {
            if (!address.isEmpty()) {
                requireHttp("address", address, "https://vault:8200");
                if (token.isEmpty() == tokenFile.isEmpty()) {
                    throw new IllegalArgumentException("give one of token and token-file");
                }
            }
            if (!NAME.matcher(mount).matches() || !NAME.matcher(key).matches()) {
                throw new IllegalArgumentException("mount and key are names, such as transit and coffer");
            }
            if (timeout.isZero() || timeout.isNegative()) {
                throw new IllegalArgumentException("timeout must be positive");
            }
        }

        /** It could be the token. */
        @Override
        public String toString() {
            return "Vault[" + address + "]";
        }
    }

    /**
     * Traces of requests, sent to a collector over OTLP.
     *
     * @param endpoint the URL of the OTLP collector, such as {@code http://collector:4318}; empty to disable tracing. See docs/operate/tracing.md
     * @param sample the fraction of requests that are traced, 0 to 1. A client that sends a trace context decides for its own requests
     * @param headers the headers for the collector, as {@code NAME=VALUE} with commas between them. Keep them out of the configuration file
     * @param headersFile a file with the headers, instead of {@code headers}. It is read for each batch
     * @param caFile a PEM file of trusted CAs; empty for those of the Java runtime
     * @param ca the trusted CAs as text in PEM, instead of {@code ca-file}
     */
    public record Tracing(
            String endpoint, double sample, String headers, String headersFile, String caFile, String ca) {
        public Tracing() {
            this("", 0.01, "", "", "", "");
        }

        public Tracing {
            Trust.checkSection(ca, caFile);
            TraceHeaders.parse(headers);
            if (!headers.isEmpty() && !headersFile.isEmpty()) {
                throw new IllegalArgumentException("give headers or headers-file, not both");
            }
            if (!(sample >= 0 && sample <= 1)) {
                throw new IllegalArgumentException("sample must be 0 to 1");
            }
            if (!endpoint.isEmpty()) {
                requireHttp("endpoint", endpoint, "http://collector:4318");
            }
        }

        @Override
        public String toString() {
            return "Tracing[hidden]";
        }
    }

    /**
     * An operator's instructions for getting past a failure.
     *
     * @param skipEntries entries of metadata logs that stop their groups and are to be skipped, as the server's log names them. See
     *     docs/operate/recover-metadata.md#a-metadata-group-stops-at-an-entry
     */
    public record Recovery(List<String> skipEntries) {
        public Recovery() {
            this(List.of());
        }

        public Recovery {
            skipEntries = List.copyOf(skipEntries);
            skipEntries.forEach(SkippedEntry::parse);
        }

        /** The metaserver's Raft settings, with the entries to skip. */
        public RaftSettings raft() {
            return RaftSettings.DEFAULTS.skipping(
                    skipEntries.stream().map(SkippedEntry::parse).toList());
        }
    }

    private static void requireHttp(String key, String address, String example) {
        try {
            URI uri = new URI(address);
            if (uri.getHost() != null && List.of("http", "https").contains(String.valueOf(uri.getScheme()))) {
                return;
            }
        } catch (URISyntaxException e) {
            // Said below.
        }
        throw new IllegalArgumentException(key + " must be an address such as " + example);
    }
}
