package io.coffer.deploy.cli.server;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterNode;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.DataserverConfig;
import io.coffer.deploy.config.EncryptionConfig;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.MinioConventions;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.CombinedProcess;
import io.coffer.deploy.node.DataserverProcess;
import io.coffer.deploy.node.GatewayProcess;
import io.coffer.deploy.node.MetaserverProcess;
import io.coffer.deploy.node.ProcessEnvironment;
import io.coffer.deploy.node.RemovedHost;
import io.coffer.deploy.node.RemovedNodeExit;
import io.coffer.deploy.node.RoleProcess;
import io.coffer.deploy.observe.Journal;
import io.coffer.deploy.observe.ProcessLog;
import io.coffer.deploy.observe.ServiceStatus;
import io.coffer.deploy.observe.StandardStreams;
import io.coffer.gateway.core.http.server.ListeningPorts;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code coffer node}, {@code metaserver}, {@code dataserver} and {@code gateway}: run one process of a cluster until a signal stops it. */
public final class RoleCommands {
    private static final String NAME_TAKEN =
            "If this host has started from an old image of its system disk, that image is outdated: reinstall the host, and run a new join line on it. Otherwise give it another name";

    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int WRONG_USAGE = 2;

    private RoleCommands() {}

    /** The steps that these commands share. */
    abstract static class Role<C extends Record, P extends RoleProcess> implements Callable<Integer> {
        private final Class<C> type;

        @Option(
                names = "--config",
                paramLabel = "FILE",
                description = "A configuration file (YAML). Environment variables override it.")
        private @Nullable String file;

        Role(Class<C> type) {
            this.type = type;
        }

        abstract P start(C config, ProcessEnvironment environment)
                throws StartException, IOException, InterruptedException;

        /** Destroys the keys of the stopped process, if its host was removed in an orderly way. */
        abstract void leave(C config);

        /** Applies changes of the configuration file until the process ends, if the role can do so. */
        void follow(String file, C started, P process) throws InterruptedException {}

        C load(ConfigSource source) throws ConfigException {
            return ConfigLoader.load(type, source);
        }

        /** Empty if the process cannot have a gateway. */
        Optional<EncryptionConfig> encryption(C config) {
            return Optional.empty();
        }

        final C load() throws ConfigException {
            return load(ServerCommand.source(file, System.getenv()));
        }

        @Override
        public Integer call() throws InterruptedException {
            ProcessLog.takeOver();
            Map<String, String> environment = System.getenv();
            C config;
            try {
                ServerCommand.warnIfEmpty(file);
                config = load();
                encryption(config).ifPresent(own -> MinioConventions.warnOfUnusedKeys(environment, own));
            } catch (ConfigException | IllegalArgumentException e) {
                Journal.printError(e.getMessage());
                return WRONG_USAGE;
            }
            RemovedNodeExit removal = new RemovedNodeExit(() -> System.exit(RemovedNodeExit.EXIT_CODE));
            ProcessLog.logResources();
            ServiceStatus.PROCESS.starting();
            IntSupplier exitCode = () -> {
                if (!removal.isTold()) {
                    return DONE;
                }
                leave(config);
                return RemovedNodeExit.EXIT_CODE;
            };
            try (StopSignal signal = StopSignal.listen(exitCode)) {
                signal.passPortsOn();
                try {
                    serve(config, new ProcessEnvironment(environment, WallClock.SYSTEM, removal), signal);
                } catch (StartException | IOException e) {
                    if (isNameTaken(e)) {
                        Journal.printError(e.getMessage() + ". " + NAME_TAKEN);
                        return RemovedNodeExit.EXIT_CODE;
                    }
                    if (!removal.stopIfCauseOf(e)) {
                        Journal.printError(e.getMessage());
                        return FAILED;
                    }
                }
                signal.awaitEnd();
                return DONE;
            }
        }

        /**
         * Whether the start failed because another node has this name. No restart can change that, but unlike a removed
         * node, this one keeps its keys and data.
         */
        private static boolean isNameTaken(Exception failure) {
            return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                    .anyMatch(cause -> cause instanceof RefusedException refused
                            && refused.detail().startsWith(RegisterNode.NAME_TAKEN));
        }

        private void serve(C config, ProcessEnvironment environment, StopSignal signal)
                throws StartException, IOException, InterruptedException {
            P process = start(config, environment);
            signal.ends(process::close);
            ListeningPorts.CLIENTS.closeUnused();
            process.console()
                    .ifPresent(address ->
                            LoggerFactory.getLogger(RoleCommands.class).info("console: {}/", address));
            System.out.println("ready: " + process.endpoints());
            ServiceStatus.PROCESS.ready(process.endpoints());
            if (file != null) {
                follow(file, config, process);
            }
        }
    }

    private static void showMadeCredentials(MetaserverConfig config, MetaserverProcess process) {
        process.madeCredentials()
                .ifPresent(root -> root.introduction(
                                new File(config.node().directory(), "keys/root"),
                                "'coffer admin token create', with which other nodes join",
                                StandardStreams.isTerminal(StandardStreams.OUTPUT))
                        .forEach(System.out::println));
    }

    /** {@code coffer node}. */
    @Command(
            name = "node",
            description =
                    "Run a host's roles in one process, as its service does, whereas 'admin node' manages running roles. It prints a line that begins with 'ready' when all can serve.")
    public static final class Combined extends Role<CombinedConfig, CombinedProcess> {
        public Combined() {
            super(CombinedConfig.class);
        }

        @Override
        void leave(CombinedConfig config) {
            RemovedHost.leave(
                    Stream.of(Node.Role.METASERVER, Node.Role.DATASERVER, Node.Role.GATEWAY)
                            .map(config::node)
                            .toList(),
                    config.dataserver().disks());
        }

        @Override
        CombinedConfig load(ConfigSource source) throws ConfigException {
            return CombinedConfig.load(source);
        }

        @Override
        Optional<EncryptionConfig> encryption(CombinedConfig config) {
            return Optional.of(config.gateway().encryption());
        }

        @Override
        CombinedProcess start(CombinedConfig config, ProcessEnvironment environment)
                throws StartException, IOException, InterruptedException {
            return CombinedProcess.start(config, environment, (role, process) -> {
                if (process instanceof MetaserverProcess metaserver) {
                    showMadeCredentials(config.metaserver(), metaserver);
                }
                System.out.println("started " + role + ": " + process.endpoints());
            });
        }

        @Override
        void follow(String file, CombinedConfig started, CombinedProcess process) throws InterruptedException {
            new AddedDisks(
                            file,
                            started.dataserver().disks(),
                            () -> load().dataserver().disks())
                    .follow(process);
        }
    }

    /** {@code coffer metaserver}. */
    @Command(
            name = "metaserver",
            description = "Run a metaserver of a cluster. It prints a line that begins with 'ready' when it can serve.")
    public static final class Metaserver extends Role<MetaserverConfig, MetaserverProcess> {
        public Metaserver() {
            super(MetaserverConfig.class);
        }

        @Override
        void leave(MetaserverConfig config) {
            RemovedHost.leave(List.of(config.node()), List.of());
        }

        @Override
        MetaserverProcess start(MetaserverConfig config, ProcessEnvironment environment)
                throws StartException, IOException, InterruptedException {
            MetaserverProcess process = MetaserverProcess.start(config, environment);
            showMadeCredentials(config, process);
            return process;
        }
    }

    /** {@code coffer dataserver}. */
    @Command(
            name = "dataserver",
            description = "Run a dataserver of a cluster. It prints a line that begins with 'ready' when it can serve.")
    public static final class Dataserver extends Role<DataserverConfig, DataserverProcess> {
        public Dataserver() {
            super(DataserverConfig.class);
        }

        @Override
        void leave(DataserverConfig config) {
            RemovedHost.leave(List.of(config.node()), config.disks());
        }

        @Override
        DataserverProcess start(DataserverConfig config, ProcessEnvironment environment)
                throws StartException, IOException, InterruptedException {
            return DataserverProcess.start(config, environment);
        }

        @Override
        void follow(String file, DataserverConfig started, DataserverProcess process) throws InterruptedException {
            new AddedDisks(file, started.disks(), () -> load().disks()).follow(process);
        }
    }

    /** {@code coffer gateway}. */
    @Command(
            name = "gateway",
            description = "Run a gateway of a cluster. It prints a line that begins with 'ready' when it can serve.")
    public static final class Gateway extends Role<GatewayConfig, GatewayProcess> {
        public Gateway() {
            super(GatewayConfig.class);
        }

        @Override
        void leave(GatewayConfig config) {
            RemovedHost.leave(List.of(config.node()), List.of());
        }

        @Override
        Optional<EncryptionConfig> encryption(GatewayConfig config) {
            return Optional.of(config.encryption());
        }

        @Override
        GatewayProcess start(GatewayConfig config, ProcessEnvironment environment)
                throws StartException, IOException, InterruptedException {
            return GatewayProcess.start(config, environment);
        }
    }
}
