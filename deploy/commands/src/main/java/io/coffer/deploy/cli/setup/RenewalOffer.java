package io.coffer.deploy.cli.setup;

import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * The last step of {@code coffer recover}. A recovery brings back the secrets that an intruder may have.
 *
 * @param hosts the names of those that have taken part in the recovery
 */
record RenewalOffer(Machine machine, List<String> hosts) {
    /** The wait for the other hosts, which start their roles only when the recovered metaserver runs. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofSeconds(2);

    private List<String> words() {
        return List.of("secrets", "renew", "--trust", String.join(",", hosts));
    }

    void print(Dialogue dialogue) {
        String command = "coffer admin " + String.join(" ", words());
        dialogue.document().put("renewCommand", command);
        dialogue.say(
                "\nIf an intruder may have been on a host, or a join line or a recovery key has leaked, renew the secrets, and name only the hosts that you trust:\n\n"
                        + command);
    }

    /** Asks a person, and runs the command, which shows its plan and asks again. */
    void ask(Dialogue dialogue) throws InterruptedException {
        if (!dialogue.agrees("\nRun it now?")) {
            return;
        }
        dialogue.say("Waiting for the hosts to start.");
        long begun = System.nanoTime();
        while (!isPossible() && System.nanoTime() - begun < PATIENCE.toNanos()) {
            Thread.sleep(PAUSE);
        }
        if (run(dialogue.out()) != CommandLine.ExitCode.OK) {
            dialogue.warn(
                    "next", "the cluster is recovered, but its secrets are not renewed yet: run the command above");
        }
    }

    private boolean isPossible() {
        return run(new PrintWriter(Writer.nullWriter()), "--dry-run") == CommandLine.ExitCode.OK;
    }

    private int run(PrintWriter out, String... options) {
        String[] words = Stream.concat(words().stream(), Stream.of(options)).toArray(String[]::new);
        // The variables might name another store than the recovered one.
        return machine.without("COFFER_")
                .admin()
                .commandLine(words)
                .setOut(out)
                .setErr(out)
                .setExecutionExceptionHandler((failure, _, _) -> {
                    out.println(failure.getMessage());
                    return CommandLine.ExitCode.SOFTWARE;
                })
                .execute(words);
    }
}
