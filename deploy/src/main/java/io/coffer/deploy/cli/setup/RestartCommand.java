package io.coffer.deploy.cli.setup;

import io.coffer.common.config.ConfigException;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.admin.HostDefaults;
import io.coffer.deploy.config.CombinedConfig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code coffer restart}. */
@Command(
        name = "restart",
        description =
                "Restart this host's service as soon as the cluster can spare it, after an upgrade or a change of its settings.")
public final class RestartCommand implements Callable<Integer> {
    private final Machine machine;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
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
            dialogue.document().put("error", e.getMessage());
            spec.commandLine().getErr().println("coffer: " + e.getMessage());
            spec.commandLine().getErr().flush();
            return ExitCode.SOFTWARE;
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
        if (!force && service.isRunning()) {
            awaitTurn(config.node(config.process().roles().getFirst()).name());
        }
        dialogue.change("Restarting " + NodeService.UNIT);
        service.restartUntilReady();
        dialogue.say("This host is ready.");
    }

    private void awaitTurn(String node) throws SetupException {
        String[] words = {"upgrade", "next", node, "--wait", wait};
        StringWriter answer = new StringWriter();
        // A key for S3 in root's shell would displace the key of the host.
        Map<String, String> environment = new HashMap<>(machine.environment());
        environment.keySet().removeIf(name -> name.startsWith("AWS_"));
        CommandLine next = new AdminCommand(
                        environment,
                        machine.root().toFile(),
                        machine.path(HostDefaults.DIRECTORY).toFile())
                .commandLine(words)
                .setOut(new PrintWriter(answer))
                .setParameterExceptionHandler((wrong, _) -> note(answer, wrong))
                .setExecutionExceptionHandler((failure, _, _) -> note(answer, failure));
        if (next.execute(words) != ExitCode.OK) {
            throw new SetupException(
                    "this host was not restarted, because the cluster has not confirmed that it can spare it. "
                            + "'coffer restart --force' restarts it anyway.\n"
                            + answer.toString().strip());
        }
    }

    private static int note(StringWriter answer, Exception failure) {
        answer.append(failure.getMessage());
        return ExitCode.SOFTWARE;
    }
}
