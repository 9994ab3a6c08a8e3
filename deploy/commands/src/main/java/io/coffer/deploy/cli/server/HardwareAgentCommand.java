package io.coffer.deploy.cli.server;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.deploy.config.HardwareConfig;
import io.coffer.deploy.hardware.HardwareAgent;
import io.coffer.deploy.observe.Journal;
import io.coffer.deploy.observe.ProcessLog;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code coffer hardware}: runs the hardware agent until a signal stops it. */
@Command(
        name = "hardware",
        description =
                "Run the agent that reads a host's drives and sensors and switches its locate LEDs. It needs root.")
public final class HardwareAgentCommand implements Callable<Integer> {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A configuration file (YAML). Environment variables override it.")
    private @Nullable String file;

    @Override
    public Integer call() throws InterruptedException {
        ProcessLog.takeOver();
        HardwareConfig config;
        try {
            config = ConfigLoader.load(HardwareConfig.class, ServerCommand.source(file, System.getenv()));
        } catch (ConfigException e) {
            Journal.printError(e.getMessage());
            return ExitCode.USAGE;
        }
        // The readings are replaced atomically, so a signal may end the process at any time.
        try (StopSignal signal = StopSignal.listen(() -> ExitCode.OK);
                HardwareAgent _ = HardwareAgent.start(config)) {
            System.out.println("ready: hardware agent");
            signal.awaitEnd();
            return ExitCode.OK;
        } catch (IOException e) {
            Journal.printError(
                    "the hardware agent cannot start: " + (e.getClass() == IOException.class ? e.getMessage() : e));
            return ExitCode.SOFTWARE;
        }
    }
}
