package io.coffer.deploy.cli.server;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.deploy.config.MinioConventions;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.SecretVariable;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.Journal;
import io.coffer.deploy.observe.ProcessLog;
import io.coffer.deploy.observe.ServiceStatus;
import io.coffer.deploy.observe.StandardStreams;
import io.coffer.deploy.observe.StatusFile;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.deploy.single.StoreMigration;
import io.coffer.gateway.core.http.server.ListeningPorts;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer server}: runs a single-node deployment until a signal stops it. */
@Command(
        name = "server",
        description = "Run a single-node deployment. It prints a line that begins with 'ready' when it can serve.")
public final class ServerCommand implements Callable<Integer> {
    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int WRONG_USAGE = 2;
    private static final Logger LOG = LoggerFactory.getLogger(ServerCommand.class);

    /**
     * The time that the start waits for repair to compare the volume members. Complete members take about a second, and
     * the start does not wait for real repair.
     */
    private static final Duration FIRST_COMPARISON = Duration.ofSeconds(5);

    /** The limit for closing the store, of which requests in flight get up to 30 seconds. */
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(90);

    /** The environment variables that have the prefix of configuration keys, but are not configuration keys. */
    public static final Set<String> OTHER_VARIABLES = Set.of(
            RootCredentials.ACCESS_VARIABLE,
            RootCredentials.ACCESS_VARIABLE + SecretVariable.FILE,
            RootCredentials.SECRET_VARIABLE,
            RootCredentials.SECRET_VARIABLE + SecretVariable.FILE,
            MemoryBudget.VARIABLE,
            StatusFile.VARIABLE,
            "COFFER_ADMIN",
            "COFFER_ACCESS_KEY",
            "COFFER_ACCESS_KEY" + SecretVariable.FILE,
            "COFFER_SECRET_KEY",
            "COFFER_SECRET_KEY" + SecretVariable.FILE,
            "COFFER_SESSION_TOKEN",
            "COFFER_SESSION_TOKEN" + SecretVariable.FILE,
            "COFFER_CODE",
            "COFFER_JAVA_OPTS",
            "COFFER_LOG_FORMAT",
            "COFFER_LOG_LEVEL");

    @Parameters(
            arity = "0..*",
            paramLabel = "DIR",
            description = "One directory for each disk, in any order. Each also holds the metadata. Default: data")
    private List<String> directories = List.of();

    @Option(
            names = {"--s3", "--address"},
            paramLabel = "HOST:PORT",
            description = "The address of the S3 API. Default: 127.0.0.1:9000")
    private @Nullable String s3;

    @Option(
            names = {"--admin", "--console-address"},
            paramLabel = "HOST:PORT",
            description = "The address of the admin API, metrics and health checks. Default: 127.0.0.1:9001")
    private @Nullable String admin;

    @Option(names = "--config", paramLabel = "FILE", description = "A configuration file (YAML).")
    private @Nullable String file;

    @Option(
            names = "--accept-older-metadata",
            description =
                    "Start even if the metadata are an old copy, or half or more of their directories are missing. Later writes are lost.")
    private boolean olderMetadata;

    @Option(
            names = "--accept-lost-key",
            description =
                    "Start without the cluster key. All objects and secrets that it encrypts are lost: by default, every one.")
    private boolean lostKey;

    @Override
    public Integer call() throws InterruptedException {
        ProcessLog.takeOver();
        Map<String, String> environment = System.getenv();
        ServerConfig config;
        try {
            warnIfEmpty(file);
            config = config(environment);
            MinioConventions.warnOfUnusedKeys(environment, config.encryption());
        } catch (ConfigException | IllegalArgumentException e) {
            Journal.printError(e.getMessage());
            return WRONG_USAGE;
        }
        ProcessLog.logResources();
        ServiceStatus.PROCESS.starting();
        try (StopSignal signal = StopSignal.listen(() -> DONE)) {
            signal.passPortsOn();
            return serve(config, environment, signal);
        } catch (StartException e) {
            Journal.printError(e.getMessage());
            // systemd restarts the service after any other exit code, which is useless before a migration.
            return e instanceof StoreMigration.DueException ? WRONG_USAGE : FAILED;
        }
    }

    private int serve(ServerConfig config, Map<String, String> environment, StopSignal signal)
            throws StartException, InterruptedException {
        CofferServer server = CofferServer.start(config, environment, new AcceptedLosses(olderMetadata, lostKey));
        signal.ends(server::close);
        ListeningPorts.CLIENTS.closeUnused();
        File keys = new File(config.directories().getFirst(), "keys");
        String address = server.s3().toString();
        String next = config.tls().enabled() && config.tls().certificate().isEmpty()
                ? RootCredentials.firstCommand(address, new File(keys, "certificate.pem"))
                : RootCredentials.firstCommand(address);
        server.madeCredentials()
                .ifPresent(root -> root.introduction(
                                new File(keys, "root"), next, StandardStreams.isTerminal(StandardStreams.OUTPUT))
                        .forEach(System.out::println));
        server.awaitFirstComparison(FIRST_COMPARISON);
        LOG.info("console: {}/", server.admin());
        System.out.println("ready: " + server.describeEndpoints());
        ServiceStatus.PROCESS.ready(server.describeEndpoints());
        CacheTraining.startIfAsked();
        Optional<AddedDisks> added = Optional.ofNullable(file)
                .map(name -> new AddedDisks(
                        name, config.directories(), () -> config(environment).directories()));
        watchDirectories(server, added, environment, signal);
        return DONE;
    }

    /**
     * Adds new directories to the store as they are configured. When the directory of the metadata in use fails or
     * hangs, the store restarts from another one. That takes seconds, during which connections wait.
     */
    private static void watchDirectories(
            CofferServer first, Optional<AddedDisks> added, Map<String, String> environment, StopSignal signal)
            throws StartException, InterruptedException {
        CofferServer server = first;
        while (true) {
            Thread.sleep(AddedDisks.PERIOD);
            if (added.isPresent()) {
                added.get().look(server);
            }
            server.takeBackHung();
            if (closeIfHung(server) || closeIfFailed(server)) {
                server = server.startElsewhere(environment);
                signal.ends(server::close);
                ListeningPorts.CLIENTS.closeUnused();
                ServiceStatus.PROCESS.changed(server.describeEndpoints());
                LOG.warn("the store goes on: {}", server.describeEndpoints());
            }
        }
    }

    private static boolean closeIfFailed(CofferServer server) throws StartException, InterruptedException {
        if (server.canGoOnElsewhere()) {
            LOG.error("the metadata in use have failed: starting again with another directory");
        } else if (server.leavesDrainedDirectory()) {
            LOG.info("the directory of the metadata in use is drained: starting again with another one");
        } else {
            return false;
        }
        Thread closing = Thread.ofPlatform().daemon().name("close-failed").start(server::closeForFailover);
        if (!closing.join(CLOSE_PATIENCE)) {
            throw new StartException("the disk of the metadata doesn't answer: start again");
        }
        return true;
    }

    private static boolean closeIfHung(CofferServer server) throws StartException, InterruptedException {
        try {
            return server.closeIfHung();
        } catch (IOException e) {
            throw new StartException("can't leave the metadata whose disk does not answer: " + e.getMessage(), e);
        }
    }

    /** The source of a configuration: the variables, and the file if {@code --config} has named one. */
    public static ConfigSource source(@Nullable String file, Map<String, String> environment) throws ConfigException {
        return file == null
                ? ConfigSource.ofEnvironment(environment, OTHER_VARIABLES)
                : ConfigSource.ofFile(file, environment, OTHER_VARIABLES);
    }

    /** Warns of an empty configuration file, which is valid but rarely intended. */
    static void warnIfEmpty(@Nullable String file) throws ConfigException {
        if (file != null && ConfigSource.ofFile(file, Map.of(), Set.of()).isBlank()) {
            LoggerFactory.getLogger(ServerCommand.class)
                    .warn("{} is empty, so every setting that no variable or option gives has its default", file);
        }
    }

    public ServerConfig config(Map<String, String> environment) throws ConfigException {
        ServerConfig config = ConfigLoader.load(
                ServerConfig.class,
                source(file, file == null ? MinioConventions.translated(environment) : environment));
        if (!directories.isEmpty()) {
            config = config.withDirectories(MinioConventions.directories(directories));
        }
        if (s3 != null) {
            config = config.withS3(MinioConventions.address(s3));
        } else if (file == null && MinioConventions.isIn(environment, config.directories())) {
            config = config.withS3(MinioConventions.everywhere(config.s3().address()));
        }
        if (admin != null) {
            config = config.withAdmin(MinioConventions.address(admin));
        }
        return config;
    }
}
