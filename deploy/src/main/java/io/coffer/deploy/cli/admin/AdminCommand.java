package io.coffer.deploy.cli.admin;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.text.SavedText;
import io.coffer.deploy.cli.CommandGroup;
import io.coffer.deploy.cli.Progress;
import io.coffer.deploy.cli.Subcommands;
import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.gateway.core.outbound.Trust;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin}: what all its commands share. */
@Command(
        name = "admin",
        description = "Manage identities, inspect a running store and operate it.",
        synopsisSubcommandLabel = "COMMAND")
public final class AdminCommand implements Callable<Integer> {
    /** Every subject, in the order of the help. */
    public static final List<CommandGroup> GROUPS = List.of(
            CommandGroup.of(
                    "Watch and troubleshoot",
                    AlarmCommand.class,
                    ScrapeConfigCommand.class,
                    ConfigCommand.class,
                    JobCommand.class,
                    InspectionCommands.Requests.class,
                    TraceCommand.class,
                    InspectionCommands.Audit.class,
                    LogLevelCommand.class,
                    SupportCommand.class),
            CommandGroup.of(
                    "Manage hosts and disks",
                    HostsCommand.class,
                    NodeCommand.Disks.class,
                    NodeCommand.Nodes.class,
                    NodeCommand.Metaservers.class,
                    HardwareCommand.class,
                    TokenCommand.class,
                    RebalanceCommand.class,
                    UpgradeCommand.class),
            CommandGroup.of(
                    "Configure the store",
                    ApplyCommand.class,
                    AddressCommand.class,
                    CertificateCommand.class,
                    ListingCommands.Regions.class,
                    ProfileCommand.class,
                    BrandingCommand.class),
            CommandGroup.of(
                    "Grant access",
                    TenantCommand.class,
                    AccountCommand.class,
                    UserCommand.class,
                    GroupCommand.class,
                    RoleCommand.class,
                    PolicyCommand.class,
                    KeyCommand.class,
                    SshKeyCommand.class,
                    ExplainCommand.class),
            CommandGroup.of(
                    "Manage buckets",
                    ListingCommands.Buckets.class,
                    BackupTargetCommand.class,
                    SearchCommand.class,
                    InventoryCommand.class,
                    EventCommand.class,
                    DeliveryCommand.class,
                    WebsiteCommand.class,
                    DomainCommand.class),
            CommandGroup.of(
                    "Limit and bill usage",
                    UsageCommand.class,
                    QuotaCommand.class,
                    RateLimitCommand.class,
                    PriceCommand.class),
            CommandGroup.of(
                    "Protect and repair data",
                    ProtectionCommand.class,
                    BackupCommand.class,
                    RecoveryKeyCommand.class,
                    KmsCommand.class,
                    RepairCommand.class,
                    VerifyCommand.class,
                    VerificationCommand.class,
                    VolumeCommand.class,
                    OrphanCommand.class),
            CommandGroup.of(
                    "Guard against stolen keys",
                    HardenCommand.class,
                    SecondFactorCommand.class,
                    SafeguardsCommand.class,
                    ApprovalCommand.class),
            CommandGroup.of(
                    "Work with other stores",
                    RemoteCommand.class,
                    ReplicationCommand.class,
                    ResidencyCommand.class,
                    PairCommand.class,
                    StorageClassCommand.class,
                    AdoptCommand.class,
                    ImportCommand.class));

    private static final String DEFAULT_SERVER = "http://127.0.0.1:9001";
    private static final int MAX_PEM_BYTES = 1 << 20;

    private final Map<String, String> environment;
    private final File working;
    private final File configuration;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before any command runs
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

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print JSON.")
    private boolean json;

    @Mixin
    private CodeOption code = new CodeOption();

    private @Nullable CodeSessions sessions;
    private @Nullable Progress progress;
    private Terminal terminal = Terminal.NONE;
    private BackupHost backupHost = BackupHost.NONE;

    public AdminCommand() {
        this(System.getenv(), new File("").getAbsoluteFile(), new File(HostDefaults.DIRECTORY));
        askAt(new ProcessTerminal());
    }

    /** @param configuration the directory with the {@link HostDefaults} */
    public AdminCommand(Map<String, String> environment, File working, File configuration) {
        this.configuration = configuration;
        this.environment = environment;
        this.working = working;
    }

    /** This command with the subcommands that are needed to run these words, which follow {@code admin}. Without words it has all. */
    public CommandLine commandLine(String... words) {
        CommandLine command = CommandGroup.showInHelp(new CommandLine(this), GROUPS);
        return Subcommands.add(command, CommandGroup.commandsOf(GROUPS), List.of(words))
                .setExecutionStrategy(Execution::of);
    }

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Missing required command");
    }

    @Command(name = "status", description = "Show the state of the cluster.")
    int status() throws AdminFailure {
        try (AdminClient client = client()) {
            JsonNode status = client.get("status");
            if (!json && HealthText.isJudged(status)) {
                write(HealthText.status(status));
                return 0;
            }
            Set<String> emptyNotes = Stream.of("notReady", "unfinishedUpgrade")
                    .filter(note -> !json && status.path(note).asString("").isEmpty())
                    .collect(Collectors.toSet());
            print(
                    without(json ? status : without(status, Set.of("alarms")), emptyNotes),
                    Map.of(
                            "troubledDisks",
                            List.of("diskId", "node", "path", "state", "reason"),
                            "siteBacklogs",
                            List.of("site", "volumes", "since", "seconds")));
            printAlarms(status.path("alarms"));
            if (!json && !status.path("redundancy").asString("WHOLE").equals("WHOLE")) {
                print("\nRun 'coffer admin repair status' to see whether repair needs you.");
                print("If it has nothing to do, metadata are damaged or lack a copy: see the servers' logs.");
            }
        }
        return 0;
    }

    @Command(
            name = "health",
            description = "Show the alarms, the failures that the cluster tolerates now, and when it will be full.")
    int health() throws AdminFailure {
        try (AdminClient client = client()) {
            JsonNode health = client.get("health");
            if (!json && HealthText.isJudged(health)) {
                write(HealthText.health(health));
                return 0;
            }
            if (json) {
                print(health);
            } else if (health.path("capacity").isObject()) {
                print(health.path("capacity"));
                write('\n' + HealthText.tolerance(health));
            }
            printAlarms(health.path("alarms"));
            if (!json && health.path("alarms").isEmpty()) {
                print("\nThere are no alarms.");
            }
        }
        return 0;
    }

    /** For the servers of earlier releases, which do not fold their alarms. */
    private void printAlarms(JsonNode alarms) {
        if (!json) {
            alarms.forEach(alarm -> print("\n%s %s: %s\n  %s\n  %s"
                    .formatted(Stream.of("severity", "kind", "subject", "problem", "remedy")
                            .map(name -> Table.text(name, alarm.path(name)))
                            .toArray())));
        }
    }

    @Command(name = "history", description = "Show requests, errors, bytes, latency and capacity over time.")
    int history(
            @Option(
                            names = "--last",
                            paramLabel = "DURATION",
                            defaultValue = "1h",
                            description = "The length of the range, up to 397d. Default: 1h")
                    String last,
            @Option(
                            names = "--step",
                            paramLabel = "DURATION",
                            defaultValue = "",
                            description = "The length of an interval. Default: 1min for up to a day, otherwise 1h")
                    String step)
            throws AdminFailure {
        try (AdminClient client = client()) {
            JsonNode history = Objects.requireNonNull(client.ask("GET", Map.of("last", last, "step", step), "history"));
            print(
                    history.path("points"),
                    List.of(
                            "time",
                            "requests",
                            "clientErrors",
                            "serverErrors",
                            "receivedBytes",
                            "sentBytes",
                            "p50Millis",
                            "p99Millis",
                            "usedBytes",
                            "totalBytes",
                            "objects"));
        }
        return 0;
    }

    @Command(name = "whoami", description = "Show the caller's identity and role.")
    int whoami() throws AdminFailure {
        try (AdminClient client = new AdminClient(ownKey(AdminClient.REGION))) {
            print(client.get("whoami"));
        }
        return 0;
    }

    /** A client for one command; the caller closes it. */
    AdminClient client() throws AdminFailure {
        return new AdminClient(target(AdminClient.REGION));
    }

    /** The admin address with the caller's key. */
    StoreClient.Target target(String region) throws AdminFailure {
        StoreClient.Target key = ownKey(region);
        return key.with(sessions(key));
    }

    CodeSessions sessions() throws AdminFailure {
        return sessions(ownKey(AdminClient.REGION));
    }

    private CodeSessions sessions(StoreClient.Target key) {
        if (sessions == null) {
            sessions = new CodeSessions(key, code.over(environment), new Terminal() {
                @Override
                public boolean isPresent() {
                    return terminal.isPresent();
                }

                @Override
                public String ask(String prompt) {
                    progress("");
                    return terminal.ask(prompt);
                }
            });
        }
        return sessions;
    }

    /** A new command with further variables, which shares the terminal and the session of this one. */
    public AdminCommand next(Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(variables);
        AdminCommand other = new AdminCommand(all, working, configuration);
        other.terminal = terminal;
        other.backupHost = backupHost;
        other.sessions = sessions;
        return other;
    }

    /** Runs another command with the same address, key and session. */
    void run(Map<String, String> variables, List<String> words) throws AdminFailure {
        StoreClient.Target key = ownKey(AdminClient.REGION);
        AdminCommand other = next(variables);
        String[] arguments = words.toArray(String[]::new);
        try {
            CommandLine.ParseResult parsed = other.commandLine(arguments)
                    .setExpandAtFiles(false)
                    .setOut(spec.commandLine().getOut())
                    .setErr(spec.commandLine().getErr())
                    .parseArgs(arguments);
            other.server = server;
            other.ca = ca;
            other.accessKey = key.accessKey();
            other.secretKey = key.secretKey();
            other.sessionToken = key.sessionToken();
            Execution.of(parsed);
        } catch (CommandLine.PicocliException e) {
            throw e.getCause() instanceof AdminFailure failure
                    ? failure
                    : new AdminFailure(String.valueOf(
                            Objects.requireNonNullElse(e.getCause(), e).getMessage()));
        }
    }

    /** The same as {@link #target} without a session of the second factor. */
    StoreClient.Target ownKey(String region) throws AdminFailure {
        URI address = address();
        AdminCredentials key = requireKey(address);
        return new StoreClient.Target(
                address, region, key.accessKey(), key.secretKey(), key.sessionToken(), trust(), InstantSource.system());
    }

    private AdminCredentials requireKey(URI address) throws AdminFailure {
        AdminCredentials key = credentials(address);
        require(key.accessKey(), "--access-key", RootCredentials.ACCESS_VARIABLE + " or COFFER_ACCESS_KEY");
        require(key.secretKey(), "--secret-key", RootCredentials.SECRET_VARIABLE + " or COFFER_SECRET_KEY");
        return key;
    }

    /** The given S3 address, or else the default port beside the default admin port. */
    Optional<URI> s3Address(@Nullable URI given) throws AdminFailure {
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

    Map<String, String> environment() {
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
                    ? "Root on a host with a metaserver needs no key, once the upgrade to release 0.4.0 is finished."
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

    URI address() {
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

    Trust trust() throws AdminFailure {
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
    Optional<byte[]> trustedCertificates() throws AdminFailure {
        if (ca == null && trustedFile().isEmpty()) {
            return Optional.empty();
        }
        File file = new File(trustedFile()).getAbsoluteFile();
        try {
            return Optional.of(SavedText.toUtf8(
                    RealFileSystem.portable(file.getParent()).readSmall(file.getName(), MAX_PEM_BYTES)));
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

    /** Lets a command that runs inside another one ask at the terminal of this process. */
    public AdminCommand attended() {
        askAt(new ProcessTerminal());
        return this;
    }

    /** Lets the commands for backups prepare a directory on this host. */
    public AdminCommand on(BackupHost host) {
        backupHost = host;
        return this;
    }

    /** It prepares nothing unless the command manages the cluster of this host. */
    BackupHost backupHost() {
        return hostDefaults().isPresent() ? backupHost : BackupHost.NONE;
    }

    void askAt(Terminal terminal) {
        this.terminal = terminal;
    }

    Terminal terminal() {
        return terminal;
    }

    boolean printsJson() {
        return json;
    }

    /** Shows how far the command is, until the next call or the next output. */
    void progress(String text) {
        if (progress == null) {
            if (text.isEmpty()) {
                return;
            }
            progress = new Progress(spec.commandLine().getErr());
        }
        progress.show(text);
    }

    /** Prints a document: as JSON, or line by line. */
    void print(JsonNode document) {
        write(json ? document.toString() + '\n' : Table.of(document));
    }

    /** Prints a list: as JSON, or as a table of these members. */
    void print(JsonNode items, List<String> columns) {
        write(json ? items.toString() + '\n' : Table.of(items, columns));
    }

    /** Prints a document and some of its lists: as one piece of JSON, or line by line with tables behind. */
    void print(JsonNode document, Map<String, List<String>> tables) {
        if (json) {
            print(document);
            return;
        }
        StringBuilder text = new StringBuilder(Table.of(without(document, tables.keySet())));
        tables.forEach((name, columns) -> {
            if (!document.path(name).isEmpty()) {
                text.append('\n').append(Table.of(document.path(name), columns));
            }
        });
        write(text.toString());
    }

    private static JsonNode without(JsonNode document, Set<String> names) {
        return ((ObjectNode) document.deepCopy()).remove(names);
    }

    /** Prints a line as it is. */
    void print(String line) {
        write(line + '\n');
    }

    /** Writes to standard error, so that it also appears beside JSON. */
    void warn(String warning) {
        progress("");
        PrintWriter err = spec.commandLine().getErr();
        err.println("coffer: warning: " + warning);
        err.flush();
    }

    void write(String text) {
        progress("");
        PrintWriter out = spec.commandLine().getOut();
        out.print(text);
        out.flush();
    }
}
