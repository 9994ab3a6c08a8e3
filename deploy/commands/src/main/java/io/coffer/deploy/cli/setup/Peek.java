package io.coffer.deploy.cli.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file system that is mounted read-only at a temporary directory, until this is closed.
 *
 * @param problem the reason why it could not be mounted
 */
record Peek(Programs programs, Path directory, Optional<String> problem) implements AutoCloseable {
    static Peek at(Machine machine, BlockDevice device) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(machine.path("/run"), "coffer-disk");
        Programs.Result mount = machine.programs()
                .attempt(Stream.concat(Programs.LOOK.stream(), Stream.of(device.path(), directory.toString()))
                        .toList());
        return new Peek(
                machine.programs(),
                directory,
                Optional.of(mount.errors().strip().lines().findFirst().orElse(""))
                        .filter(_ -> mount.exitCode() != 0));
    }

    @Override
    public void close() throws SetupException, IOException, InterruptedException {
        if (problem.isEmpty()) {
            programs.run("umount", directory.toString());
        }
        Files.delete(directory);
    }
}
