package io.coffer.deploy.cli.setup;

import io.coffer.common.config.ConfigException;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.admin.Execution;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.client.CodeOption;
import io.coffer.deploy.cli.admin.client.HostDefaults;
import io.coffer.deploy.cli.admin.host.UpgradeCommand;
import io.coffer.deploy.client.Answers.Unreadable;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.gateway.api.admin.hardware.HostJson.ShownHost;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code coffer restart}. */
@Command(
        name = "restart",
        description =
                "Restart this host's service as soon as the cluster can spare it, after an upgrade or a change of its settings.")
public final class RestartCommand implements Callable<Integer> {
    /** The duration of the host's maintenance. If this command is interrupted, the maintenance lasts until this time is over. */
    private static final String RESERVATION = "15min";

    private static final int MAX_ATTEMPTS = 20;
    private static final long MAX_PAUSE_MILLIS = 3000;

    private final Machine machine;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            description = "The longest time to wait until the cluster can spare the host. Default: 30min")
    private String wait = "30min";

    @Option(names = "--force", description = "Restart at once, even if that interrupts the store.")
    private boolean force;

    @Option(names = "--json", description = "Print one JSON document.")
    private boolean json;

    @Mixin
    private CodeOption code = new CodeOption();

    /** The previous admin command. The next one reuses its session, so that a one-time code is needed only once. */
    private @Nullable AdminCommand admin;

    public RestartCommand() {
        this(Machine.local());
    }

    RestartCommand(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws InterruptedException {
        Dialogue dialogue = new Dialogue(spec.commandLine().getOut(), json, Optional.empty());
        try {
            run(dialogue);
            return ExitCode.OK;
        } catch (SetupException | ConfigException e) {
            return dialogue.fail(spec, String.valueOf(e.getMessage()), ExitCode.SOFTWARE);
        } finally {
            dialogue.end();
        }
    }

    private void run(Dialogue dialogue) throws SetupException, ConfigException, InterruptedException {
        HostFiles files = new HostFiles(machine);
        if (!Files.isWritable(machine.path("/etc"))) {
            throw new SetupException("run this command as root");
        }
        if (Files.notExists(machine.path(HostDefaults.DIRECTORY).resolve(HostDefaults.FILE))) {
            throw new SetupException(
                    "this host was not set up with 'coffer setup' or 'coffer join': restart it as in docs/operate/upgrade.md");
        }
        // A mistake in the file must be found while the old process still serves.
        CombinedConfig config = files.load();
        NodeService service = new NodeService(machine.programs());
        String node = config.node(config.process().roles().getFirst()).name();
        boolean reserved = !force && service.isRunning() && awaitTurn(node);
        dialogue.change("Restarting " + NodeService.UNIT);
        service.restartUntilReady();
        if (reserved) {
            Answer resumed = admin("host", "resume", node);
            if (!resumed.succeeded()) {
                throw new SetupException("this host is ready, but stays in maintenance for up to " + RESERVATION
                        + ", or until 'coffer admin host resume " + node + "': " + resumed.text());
            }
        }
        dialogue.say("This host is ready.");
    }

    /** Waits until the cluster can spare the host. Returns whether it has put the host into maintenance, so that no other one is stopped meanwhile. */
    private boolean awaitTurn(String node) throws SetupException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            require(admin("upgrade", "next", node, "--wait", wait));
            Answer shown = admin("host", "show", node, "--json");
            // An operator's own maintenance stays as it is.
            if (isInMaintenance(require(shown))) {
                return false;
            }
            Answer begun = admin("host", "maintain", node, "--for", RESERVATION);
            if (begun.succeeded()
                    || attempt == MAX_ATTEMPTS
                    || begun.code().equals(RequestError.SECOND_FACTOR_REQUIRED.code())) {
                return require(begun).succeeded();
            }
            // Another host entered maintenance first, perhaps after some nodes of this one had been marked.
            admin("host", "resume", node);
            Thread.sleep(RandomGenerator.getDefault().nextLong(MAX_PAUSE_MILLIS));
        }
    }

    private static boolean isInMaintenance(Answer shown) throws SetupException {
        try {
            ShownHost host = io.coffer.deploy.client.Answers.read(ShownHost.class, JsonReader.tree(shown.text()));
            return !host.host().maintenanceUntil().isEmpty();
        } catch (JsonException | Unreadable e) {
            throw new SetupException("the cluster's description of this host is not readable: " + e.getMessage());
        }
    }

    private static Answer require(Answer answer) throws SetupException {
        if (answer.code().equals(UpgradeCommand.OLDER_STORE)) {
            throw new SetupException("this host was not restarted: " + answer.text());
        }
        if (!answer.succeeded()) {
            throw new SetupException(
                    "this host was not restarted, because the cluster has not confirmed that it can spare it. "
                            + "'coffer restart --force' restarts it anyway.\n"
                            + answer.text());
        }
        return answer;
    }

    /** @param code the error code of the admin API; empty if it gave none */
    private record Answer(boolean succeeded, String code, String text) {}

    private Answer admin(String... words) {
        admin = admin == null ? machine.with(code).admin() : admin.next(Map.of());
        StringWriter output = new StringWriter();
        CommandLine command = admin.commandLine(words).setOut(new PrintWriter(output));
        try {
            int exitCode = Execution.of(command.parseArgs(words));
            return new Answer(exitCode == ExitCode.OK, "", output.toString().strip());
        } catch (CommandLine.PicocliException e) {
            return switch (e.getCause()) {
                case AdminFailure failure -> new Answer(false, failure.code(), String.valueOf(failure.getMessage()));
                case Unreadable unreadable -> new Answer(false, "", String.valueOf(unreadable.getMessage()));
                case null, default -> new Answer(false, "", String.valueOf(e.getMessage()));
            };
        }
    }
}
