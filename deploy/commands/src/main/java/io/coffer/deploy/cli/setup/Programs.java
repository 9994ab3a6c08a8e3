package io.coffer.deploy.cli.setup;

import io.coffer.common.io.Tool;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Runs the programs of the operating system, without a shell. */
@FunctionalInterface
interface Programs {
    /** The exit code of a program that is not installed, or that has exceeded a limit. */
    int NO_RESULT = 127;

    /** The time limit for a program. It is set by the slowest call, which formats a large disk. */
    Duration TIMEOUT = Duration.ofMinutes(15);

    /**
     * The command that mounts a disk read-only for inspection. It replays no journal, so only a hanging drive takes
     * longer than {@link #LOOK_TIMEOUT}.
     */
    List<String> LOOK = List.of("mount", "-o", "ro,norecovery");

    Duration LOOK_TIMEOUT = Duration.ofMinutes(1);

    /** The limit of a program's output. lsblk prints about 2 KiB for each device, partition and path. */
    int MAX_OUTPUT_BYTES = 16 << 20;

    record Result(int exitCode, String output, String errors) {}

    Result attempt(List<String> command) throws InterruptedException;

    /** Returns the output of a program that must succeed. */
    default String run(String... command) throws SetupException, InterruptedException {
        Result result = attempt(List.of(command));
        if (result.exitCode != 0) {
            throw new SetupException("'%s' failed with exit code %d: %s"
                    .formatted(String.join(" ", command), result.exitCode, result.errors.strip()));
        }
        return result.output.strip();
    }

    /** The program gets no variable but {@code PATH}, so it sees no secret and prints in the C locale. */
    static Result execute(List<String> command) throws InterruptedException {
        try {
            Duration limit = command.containsAll(LOOK) ? LOOK_TIMEOUT : TIMEOUT;
            Tool.Output output = new Tool(command.getFirst(), limit, MAX_OUTPUT_BYTES, "PATH"::equals)
                    .run(command.subList(1, command.size()));
            return new Result(output.exitCode(), output.text(), output.errors());
        } catch (IOException e) {
            return new Result(NO_RESULT, "", String.valueOf(e.getMessage()));
        }
    }
}
