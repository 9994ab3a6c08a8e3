package io.coffer.deploy.cli.server;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.unit.Durations;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.deploy.cli.shared.Progress;
import io.coffer.deploy.cli.shared.RestoreOptions;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.ClusterRestore;
import io.coffer.deploy.single.StoreRestore;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** {@code coffer restore}: restores the lost metadata of a store from a backup. */
@Command(
        name = "restore",
        description =
                "Restore lost metadata from a backup and the surviving disks, whereas 'recover' does so on hosts from 'setup'.")
public final class RestoreCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private RestoreOptions from = new RestoreOptions();

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "DIR",
            description =
                    "The store's directories, as given to 'coffer server', with empty ones in place of lost disks.")
    private List<String> directories = List.of();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "Instead of DIR: the configuration of the store, or of the metaserver that receives a cluster's metadata.")
    private @Nullable String config;

    @Option(names = "--node", description = "The configuration is that of 'coffer node'.")
    private boolean ofNode;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait for a cluster's dataservers. Default: 2m")
    private @Nullable String patience;

    @Option(names = "--json", description = "Print the result as JSON, and the messages on standard error.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (directories.isEmpty() == (config == null)) {
            throw new ParameterException(spec.commandLine(), "Give the directories of the store, or --config");
        }
        Duration atMost = patience();
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try (Progress progress = new Progress(err);
                RestoreSource source = from.open(json ? err : out, progress::show)) {
            if (source.isOfSingleNode()) {
                new StoreRestore(
                                config == null
                                        ? directories
                                        : load(
                                                        file -> ConfigLoader.load(ServerConfig.class, file),
                                                        config,
                                                        "a store of one process")
                                                .directories(),
                                source,
                                System.getenv())
                        .run();
            } else if (config == null) {
                throw new BackupException(
                        "the backup is of a cluster: give the configuration of a metaserver with --config, and no directories");
            } else {
                MetaserverConfig metaserver = load(this::metaserver, config, "a cluster's metaservers");
                new ClusterRestore(metaserver, source, atMost).run();
                source.print("Start " + metaserver.node().name()
                        + " and the gateways. Other metaservers join it with empty directories and new tokens."
                        + " If the cluster is hardened, set locks.rescue-key until they have joined.");
            }
            if (json) {
                out.println(JsonMapper.shared().writeValueAsString(source.result()));
                out.flush();
            }
            return 0;
        } catch (DamagedFileException | DamagedException e) {
            throw RestoreOptions.refusalOfDamaged(e);
        } catch (StartException e) {
            throw new BackupException(String.valueOf(e.getMessage()));
        }
    }

    /** Checks the files beside the metadata of a backup, as its restore does. */
    public static void verify(RestoreSource backup, RestoredMetadata states) throws IOException {
        if (backup.isOfSingleNode()) {
            StoreRestore.verify(backup, states);
        } else {
            ClusterRestore.Secrets.of(backup, states, new SecureRandom());
        }
    }

    private Duration patience() {
        try {
            return patience == null ? ClusterRestore.PATIENCE : Durations.parse(patience);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--wait: " + e.getMessage(), e);
        }
    }

    private MetaserverConfig metaserver(ConfigSource source) throws ConfigException {
        return ofNode ? CombinedConfig.load(source).metaserver() : ConfigLoader.load(MetaserverConfig.class, source);
    }

    @FunctionalInterface
    private interface Loader<C> {
        C load(ConfigSource source) throws ConfigException;
    }

    private static <C> C load(Loader<C> loader, String file, String of) throws BackupException {
        try {
            return loader.load(ServerCommand.source(file, System.getenv()));
        } catch (ConfigException | IllegalArgumentException e) {
            throw new BackupException("the backup is of " + of + ", and needs such a configuration: " + e.getMessage());
        }
    }
}
