package io.coffer.deploy.cli.setup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.config.HostPort;
import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.HostCheck;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.deploy.cli.ServerCommand;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.CombinedProcess;
import io.coffer.deploy.observe.QuietLog;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options and steps that {@code coffer setup} and {@code coffer join} share. Nothing changes before all checks have passed and the plan is confirmed. */
abstract class HostCommand implements Callable<Integer> {
    /** Leaves room for the longest role in a node's name. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,51}");

    private static final Pattern LOCATION = Pattern.compile("[A-Za-z0-9._-]{1,63}(/[A-Za-z0-9._-]{1,63}){2}");
    private static final Pattern LISTEN = Pattern.compile("[0-9A-Fa-f.:]{2,45}");

    static final String MANAGING =
            "Root on this host, as on every host with a metaserver, manages the cluster without a key: try 'coffer admin status'.";

    final Machine machine;
    final HostFiles files;
    final NodeService service;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Option(
            names = "--answers",
            paramLabel = "FILE",
            description = "Read the answers from a YAML file instead of asking. Options override it.")
    private @Nullable String answerFile;

    @Option(names = "--yes", description = "Ask nothing, and carry out the plan.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Run the checks and show the plan, but change nothing.")
    private boolean dryRun;

    @Option(names = "--json", description = "Print one JSON document, and ask nothing.")
    private boolean json;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The host's name in the cluster. Default: its short host name")
    private String name = "";

    @Option(
            names = "--address",
            paramLabel = "HOST",
            description =
                    "The name or address at which other hosts reach this one. Default: its host name, or its only address")
    private String address = "";

    @Option(
            names = "--location",
            paramLabel = "SITE/RACK/HOST",
            description = "The host's failure domains. Default: site-1/rack-1/NAME")
    private String location = "";

    @Option(
            names = "--roles",
            paramLabel = "ROLE",
            split = ",",
            description = "The roles to run. Default: gateway and dataserver, and metaserver on the first five hosts")
    private List<Node.Role> roles = new ArrayList<>();

    @Option(
            names = "--disk",
            paramLabel = "DIRECTORY",
            split = ",",
            description = "An empty directory to use as a disk. Default: the empty file systems below /disks")
    private List<String> disks = new ArrayList<>();

    @Option(
            names = "--port",
            paramLabel = "NAME=NUMBER",
            description = "Change the port s3, console, rpc, raft, chunks, metaserver-admin or dataserver-admin.")
    private Map<String, Integer> ports = new HashMap<>();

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

    /** Does the command's work for such a host. */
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
        Dialogue dialogue = new Dialogue(
                spec.commandLine().getOut(),
                json,
                yes || json || answerFile != null ? Optional.empty() : machine.terminal());
        dialogue.document().put("dryRun", dryRun);
        try (FileSystem.Lock _ = lock(machine, dryRun || ownConfiguration().isPresent());
                QuietLog _ = QuietLog.ofWaiting()) {
            if (ownConfiguration().isPresent()) {
                runWithoutService(
                        CombinedConfig.load(ConfigSource.ofFile(
                                ownConfiguration().get(), machine.environment(), ServerCommand.OTHER_VARIABLES)),
                        dialogue);
            } else {
                run(dialogue);
            }
            return ExitCode.OK;
        } catch (ConfigException | IllegalArgumentException e) {
            return fail(dialogue, String.valueOf(e.getMessage()), ExitCode.USAGE);
        } catch (SetupException | StartException | JoinException | BackupException e) {
            return fail(dialogue, String.valueOf(e.getMessage()), ExitCode.SOFTWARE);
        } catch (IOException | GeneralSecurityException e) {
            return fail(dialogue, e.toString(), ExitCode.SOFTWARE);
        } finally {
            dialogue.end();
        }
    }

    private int fail(Dialogue dialogue, String message, int exitCode) {
        dialogue.document().put("error", message);
        spec.commandLine().getErr().println("coffer: " + message);
        spec.commandLine().getErr().flush();
        return exitCode;
    }

    static FileSystem.Lock lock(Machine machine, boolean dryRun) throws SetupException, IOException {
        if (dryRun) {
            return () -> {};
        }
        if (!Files.isWritable(machine.path("/etc"))) {
            throw new SetupException("run this command as root, or try it with --dry-run");
        }
        try {
            return RealFileSystem.at(machine.path("/run")).lock("coffer-setup.lock");
        } catch (AlreadyLockedException e) {
            throw new SetupException(
                    "another 'coffer setup', 'coffer join', 'coffer recover' or 'coffer disk add' is running on this host");
        }
    }

    private void run(Dialogue dialogue)
            throws SetupException, StartException, JoinException, ConfigException, IOException,
                    GeneralSecurityException, InterruptedException {
        Answers answers = answers();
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
        Optional<String> authority = unfinished ? Optional.of(HostFiles.pem(identity)) : Optional.empty();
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
    }

    /** Runs once the host is complete, so an interruption here leaves nothing unfinished. */
    void afterFirstRun(Dialogue dialogue) {}

    static String gatewayUrl(CombinedConfig config, HostPort bound) {
        String host = config.gateway().advertise();
        return (config.gateway().tls().enabled() ? "https://" : "http://")
                + (host.isEmpty() ? bound : new HostPort(host, bound.port()));
    }

    private static void showRoles(List<Node.Role> roles, Dialogue dialogue) {
        List<String> names =
                roles.stream().map(role -> role.name().toLowerCase(Locale.ROOT)).toList();
        dialogue.fact("roles", "Roles", String.join(", ", names));
        names.forEach(dialogue.document().putArray("roles")::add);
    }

    private Answers answers() throws ConfigException {
        Answers file = answerFile == null
                ? new Answers()
                : ConfigLoader.load(Answers.class, ConfigSource.ofFile(answerFile, Map.of(), Set.of()));
        NewDisks given = newDisks();
        return new Answers(
                name.isEmpty() ? file.name() : name,
                address.isEmpty() ? file.address() : address,
                location.isEmpty() ? file.location() : location,
                roles.isEmpty() ? file.roles() : roles,
                disks.isEmpty() ? file.disks() : disks,
                given.format.isEmpty() ? file.format() : given.format,
                given.wipe.isEmpty() ? file.wipe() : given.wipe,
                given.classes.isEmpty() ? file.diskClasses() : given.classes,
                file.hosts(),
                file.protection(),
                file.sharedAddresses(),
                file.sharedName(),
                file.listen(),
                file.ports().with(ports));
    }

    final boolean isDryRun() {
        return dryRun;
    }

    /** Asks for the host's names, and checks the host by itself. The plan has no disks yet. */
    final HostPlan identify(Answers answers, Optional<HostCheck.Return> former, Dialogue dialogue)
            throws SetupException, IOException, InterruptedException {
        Optional<HostCheck.Return> known = former.filter(host -> !host.name().isEmpty());
        String chosen = dialogue.ask(
                answers.name(),
                "Name of this host in the cluster",
                known.isPresent() ? known.get().name() : usualName(answers),
                reply -> require(NAME, reply, "the name must have 1 to 52 letters, digits, dots and hyphens"));
        String place = dialogue.ask(
                answers.location(),
                "Its site, rack and host",
                known.filter(host -> host.name().equals(chosen))
                        .map(HostCheck.Return::location)
                        .orElse("site-1/rack-1/" + chosen),
                reply -> require(LOCATION, reply, "the location must be SITE/RACK/HOST, in letters, digits and _.-"));
        require(LISTEN, answers.listen(), "listen must be an IP address");
        String reached = HostAddress.choose(machine, answers.address(), dialogue);
        HostChecks.clock(machine, dialogue);
        HostChecks.limits(machine, files.state(), dialogue);
        return new HostPlan(
                chosen,
                reached,
                place,
                answers.listen(),
                former.map(host -> FormerSettings.of(host.settings(), machine).over(answers.ports()))
                        .orElse(answers.ports()),
                answers.roles().isEmpty() ? HostPlan.ALL_ROLES : answers.roles(),
                List.of());
    }

    final String usualName(Answers answers) throws IOException {
        return answers.name().isEmpty() ? machine.hostName().replaceFirst("\\..*", "") : answers.name();
    }

    private static String require(Pattern form, String value, String rule) {
        if (!form.matcher(value).matches()) {
            throw new IllegalArgumentException(rule + ", not '" + value + "'");
        }
        return value;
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
        return confirm(dialogue, dryRun, yes, machine.terminal().filter(_ -> !json));
    }

    static boolean confirm(Dialogue dialogue, boolean dryRun, boolean yes, Optional<Machine.Terminal> person)
            throws SetupException {
        dialogue.say("");
        if (dryRun) {
            dialogue.change("This was a dry run, so the plan is not carried out.");
            return false;
        }
        if (yes) {
            return true;
        }
        Machine.Terminal terminal = person.orElseThrow(
                () -> new SetupException("nothing was changed: add --yes to carry out the plan without a question"));
        String reply =
                String.valueOf(terminal.ask("Carry out this plan? [y/N]: ")).strip();
        if (!reply.equalsIgnoreCase("y") && !reply.equalsIgnoreCase("yes")) {
            throw new SetupException("the plan was declined; nothing was changed");
        }
        return true;
    }
}
