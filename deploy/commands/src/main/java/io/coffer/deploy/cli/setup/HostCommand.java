package io.coffer.deploy.cli.setup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.HostPort;
import io.coffer.common.io.FileSystem;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.deploy.cli.server.ServerCommand;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.CombinedProcess;
import io.coffer.deploy.observe.QuietLog;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The steps that {@code coffer setup} and {@code coffer join} share. Nothing changes before all checks have passed and the plan is confirmed. */
abstract class HostCommand implements Callable<Integer> {
    static final String MANAGING =
            "Root on this host, as on every host with a metaserver, manages the cluster without a key: try 'coffer admin status'.";

    final Machine machine;
    final HostFiles files;
    final NodeService service;

    @Mixin
    private AnswerOptions answerOptions = new AnswerOptions();

    @Mixin
    private DialogueOptions dialogueOptions = new DialogueOptions();

    @Option(names = "--dry-run", description = "Run the checks and show the plan, but change nothing.")
    private boolean dryRun;

    HostCommand(Machine machine) {
        this.machine = machine;
        this.files = new HostFiles(machine);
        this.service = new NodeService(machine.programs());
    }

    /** Checks and plans a fresh host, and writes its files if {@link #confirm} agrees. Returns whether it did. */
    abstract boolean configure(Answers answers, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException;

    abstract NewDisks newDisks();

    /** The configuration of a host whose node the operator starts; empty for a host with the service. */
    Optional<String> ownConfiguration() {
        return Optional.empty();
    }

    /** Does the command's work on a host without the service, whose node the operator starts. */
    void runWithoutService(CombinedConfig config, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException {}

    /** Checks that the configuration of an earlier run fits this command. Returns whether the service needs a restart. */
    abstract boolean resume(CombinedConfig config, Dialogue dialogue)
            throws SetupException, StartException, JoinException, IOException, InterruptedException;

    /**
     * Tells the operator how to go on.
     *
     * @param authority the cluster's certificate if this run completes the set-up
     */
    abstract void conclude(CombinedConfig config, Answers answers, Optional<String> authority, Dialogue dialogue)
            throws SetupException, StartException, IOException, GeneralSecurityException, InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        Dialogue dialogue = dialogueOptions.begin(machine.terminal().filter(_ -> !answerOptions.hasFile()), dryRun);
        try (FileSystem.Lock _ = machine.lock(dryRun || ownConfiguration().isPresent());
                QuietLog _ = QuietLog.ofWaiting()) {
            if (ownConfiguration().isPresent()) {
                runWithoutService(
                        CombinedConfig.load(
                                ServerCommand.source(ownConfiguration().get(), machine.environment())),
                        dialogue);
            } else {
                run(dialogue);
            }
            return ExitCode.OK;
        } catch (ConfigException | IllegalArgumentException e) {
            return dialogueOptions.fail(dialogue, String.valueOf(e.getMessage()), ExitCode.USAGE);
        } catch (SetupException | StartException | JoinException | BackupException e) {
            return dialogueOptions.fail(dialogue, String.valueOf(e.getMessage()), ExitCode.SOFTWARE);
        } catch (IOException | GeneralSecurityException e) {
            return dialogueOptions.fail(dialogue, e.toString(), ExitCode.SOFTWARE);
        } finally {
            dialogue.end();
        }
    }

    private void run(Dialogue dialogue)
            throws SetupException, StartException, JoinException, ConfigException, IOException,
                    GeneralSecurityException, InterruptedException {
        Answers answers = answerOptions.read(newDisks());
        service.requireInstalled();
        Optional<CombinedConfig> existing = files.existing();
        boolean restart = true;
        if (existing.isPresent()) {
            dialogue.say("This host keeps its configuration in " + files.configuration()
                    + "; answers and options do not change it.");
            restart = resume(existing.get(), dialogue);
        } else if (!configure(answers, dialogue)) {
            return;
        }
        CombinedConfig config = files.load();
        boolean enable = !service.isEnabled();
        restart |= !service.isRunning();
        boolean unfinished = existing.isEmpty() || Files.notExists(files.authority());
        if (dryRun) {
            if (enable || restart || unfinished) {
                dialogue.change("A real run would enable and start " + NodeService.UNIT + ".");
            }
            return;
        }
        if (enable) {
            dialogue.change("Enabling " + NodeService.UNIT);
            service.enable();
        }
        if (restart) {
            dialogue.change("Starting " + NodeService.UNIT);
            service.restart();
        }
        if (awaitsRecovery(config)) {
            service.awaitDisks(config);
        } else if (restart || unfinished) {
            service.awaitStart(config);
        }
        finish(config, answers, unfinished, dialogue);
    }

    static boolean awaitsRecovery(CombinedConfig config) throws IOException {
        return config.dataserver().node().files().exists(CombinedProcess.AWAITS_RECOVERY);
    }

    private void finish(CombinedConfig config, Answers answers, boolean unfinished, Dialogue dialogue)
            throws SetupException, StartException, IOException, GeneralSecurityException, InterruptedException {
        NodeIdentity identity = HostFiles.identity(config)
                .orElseThrow(() ->
                        new SetupException("the service has not joined a cluster: see 'journalctl -u coffer-node'"));
        Optional<String> authority = unfinished ? Optional.of(files.roots(identity)) : Optional.empty();
        if (unfinished) {
            dialogue.change("Writing " + files.authority());
        }
        dialogue.say(
                awaitsRecovery(config)
                        ? "\nThis host shows its disks to 'coffer recover', and serves clients by itself when that has ended."
                        : dialogue.hasChanged() ? "\nThis host is running." : "Nothing was changed.");
        dialogue.fact("cluster", "Cluster", identity.cluster().toString());
        showRoles(config.process().roles(), dialogue);
        if (config.process().roles().contains(Node.Role.GATEWAY)) {
            dialogue.fact(
                    "console",
                    "Console",
                    gatewayUrl(config, config.gateway().admin().address()) + "/");
            dialogue.fact("s3", "S3", gatewayUrl(config, config.gateway().s3().address()));
        }
        dialogue.fact("caFile", "Certificate", files.authority().toString());
        conclude(config, answers, authority, dialogue);
        if (authority.isPresent()) {
            files.writeAuthority(authority.get());
            afterFirstRun(dialogue);
        }
        afterEachRun(dialogue);
    }

    /** Runs once the host is complete, so an interruption here leaves nothing unfinished. */
    void afterFirstRun(Dialogue dialogue) {}

    /** Runs last, while the service is up. */
    void afterEachRun(Dialogue dialogue) throws InterruptedException {}

    static String gatewayUrl(CombinedConfig config, HostPort bound) {
        String host = config.gateway().advertise();
        return (config.gateway().tls().enabled() ? "https://" : "http://")
                + (host.isEmpty() ? bound : new HostPort(host, bound.port()));
    }

    private static void showRoles(List<Node.Role> roles, Dialogue dialogue) {
        List<String> names = roles.stream().map(Node.Role::word).toList();
        dialogue.fact("roles", "Roles", String.join(", ", names));
        names.forEach(dialogue.document().putArray("roles")::add);
    }

    final boolean isDryRun() {
        return dryRun;
    }

    static void show(HostPlan plan, Dialogue dialogue) {
        dialogue.say("Plan");
        dialogue.fact("name", "Name", plan.name());
        dialogue.fact("address", "Address", plan.address());
        dialogue.fact("location", "Location", plan.location());
        showRoles(plan.roles(), dialogue);
    }

    /** Returns false in a dry run. */
    final boolean confirm(Dialogue dialogue) throws SetupException {
        return dialogueOptions.confirm(dialogue, machine, dryRun);
    }
}
