package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.deploy.cli.admin.client.HostDefaults;
import io.coffer.deploy.cli.server.ServerCommand;
import io.coffer.deploy.config.MinioConventions;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.migration.MigrationNotice;
import io.coffer.deploy.migration.MigrationPlan;
import io.coffer.deploy.node.ClusterMigration;
import io.coffer.deploy.observe.QuietLog;
import io.coffer.deploy.single.StoreDirectory;
import io.coffer.deploy.single.StoreMigration;
import io.coffer.metaserver.MetaServerIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer migrate}. */
@Command(name = "migrate", description = "Migrate a store from before release 0.5.0, which serves nothing until then.")
public final class MigrateCommand implements Callable<Integer> {
    private static final String ROOT = "root";

    private final Machine machine;

    @Parameters(
            arity = "0..*",
            paramLabel = "DIR",
            description =
                    "All directories of a stopped single node, or that of one metaserver of a running cluster. Default: this host's metaserver")
    private List<String> directories = List.of();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Instead of DIR: the configuration of a single node.")
    private @Nullable String file;

    @Option(
            names = "--accept-older-metadata",
            description =
                    "Migrate a single node even if its metadata are an old copy, or half or more of their directories are lost. Later writes are lost.")
    private boolean olderMetadata;

    @Mixin
    private DialogueOptions dialogueOptions = new DialogueOptions();

    public MigrateCommand() {
        this(Machine.local());
    }

    MigrateCommand(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws InterruptedException {
        Dialogue dialogue = dialogueOptions.begin(machine.terminal(), false);
        try (QuietLog _ = QuietLog.ofWaiting()) {
            run(dialogue);
            dialogue.document().put("version", KnownVersions.SERVED);
            return ExitCode.OK;
        } catch (ConfigException | IllegalArgumentException e) {
            return dialogueOptions.fail(dialogue, String.valueOf(e.getMessage()), ExitCode.USAGE);
        } catch (SetupException | StartException | IOException e) {
            return dialogueOptions.fail(dialogue, String.valueOf(e.getMessage()), ExitCode.SOFTWARE);
        } catch (MetadataUnavailableException | RefusedException e) {
            return dialogueOptions.fail(
                    dialogue,
                    "the migration was interrupted, and can be repeated: " + e.getMessage(),
                    ExitCode.SOFTWARE);
        } finally {
            dialogue.end();
        }
    }

    private void run(Dialogue dialogue)
            throws SetupException, StartException, ConfigException, IOException, InterruptedException,
                    MetadataUnavailableException, RefusedException {
        MigrationPlan.Consent<SetupException> consent = plan -> {
            plan.lines().forEach(dialogue::say);
            dialogue.document().put("from", plan.from()).putPOJO("plan", plan.lines());
            var _ = dialogueOptions.confirm(dialogue, machine, false);
        };
        Optional<FileSystem> node = node();
        boolean migrated = node.isPresent()
                ? ClusterMigration.run(node.get(), dialogue::say, group -> reportPending(dialogue, group), consent)
                : StoreMigration.run(singleNode(), olderMetadata, consent);
        if (!migrated) {
            dialogue.say("The store needs no migration.");
            return;
        }
        dialogue.change(
                node.isPresent()
                        ? "The cluster is migrated, and its waiting processes now start by themselves."
                        : "The store is migrated: start it.");
        dialogue.say("Then run 'coffer admin upgrade finish', which switches on the corrections of this release.");
    }

    static void reportPending(Dialogue dialogue, GroupId group) {
        dialogue.document().withArrayProperty("pendingGroups").add(group.value());
        dialogue.say("Metadata group " + group.value()
                + " does not answer now, and is migrated as soon as it does. Watch 'coffer admin status'.");
    }

    /** The directory of a cluster's node; empty if the arguments name a single node. */
    private Optional<FileSystem> node() throws IOException {
        if (file != null || directories.size() > 1) {
            return Optional.empty();
        }
        Optional<FileSystem> named = directories.stream()
                .findFirst()
                .or(() -> HostDefaults.read(machine.path(HostDefaults.DIRECTORY).toFile())
                        .map(HostDefaults::keyDirectory))
                .map(RealFileSystem::at);
        if (named.isPresent() && ClusterMigration.isNode(named.get())) {
            return named;
        }
        if (directories.isEmpty()) {
            throw new IllegalArgumentException(
                    "this host has no metaserver from 'coffer setup' or 'coffer join': name the directories, as the log of the server shows them");
        }
        return Optional.empty();
    }

    private ServerConfig singleNode() throws ConfigException, SetupException, IOException {
        ServerConfig config = ConfigLoader.load(ServerConfig.class, ServerCommand.source(file, machine.environment()));
        if (!directories.isEmpty()) {
            config = config.withDirectories(MinioConventions.directories(directories));
        }
        requireOwner(config.directories());
        return config;
    }

    /**
     * Refuses to run as another user than the store's owner, because the server could not open the files that root
     * would leave in its metadata.
     */
    private void requireOwner(List<String> paths) throws SetupException, IOException {
        for (String path : ROOT.equals(System.getProperty("user.name")) ? paths : List.<String>of()) {
            Path metadata = Path.of(path, StoreDirectory.META, MetaServerIdentity.FILE);
            String owner = Files.exists(metadata) ? Files.getOwner(metadata).getName() : ROOT;
            if (!owner.equals(ROOT)) {
                String command = MigrationNotice.command(paths)
                        + (file == null ? "" : " --config " + MigrationNotice.quoted(file))
                        + (olderMetadata ? " --accept-older-metadata" : "");
                throw new SetupException("the store belongs to the user %s, who must migrate it: runuser -u %s -- %s"
                        .formatted(owner, owner, command));
            }
        }
    }
}
