package io.coffer.deploy.cli.setup;

import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.IsolatedCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Calls that concern the path of a disk which may hang. Each has its own thread, and is given up after a while. */
final class DiskPaths {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private DiskPaths() {}

    private static IsolatedCalls isolated() {
        return new IsolatedCalls("old-disk", PATIENCE);
    }

    /** The path as the cluster map has it. */
    static Path canonical(String path) {
        try {
            return Path.of(isolated().call(() -> DirectoryNames.canonical(path)));
        } catch (IOException e) {
            return Path.of(path).toAbsolutePath().normalize();
        }
    }

    static boolean answers(Path directory) {
        try {
            return isolated().call(() -> directory.toFile().list() != null);
        } catch (IOException e) {
            return false;
        }
    }

    /** Detaches a file system even if it is busy; the kernel drops it when its last file is closed. Returns the problem, if there is one. */
    static Optional<String> unmount(Programs programs, Path mountPoint) {
        try {
            Programs.Result result = isolated().call(() -> {
                try {
                    return programs.attempt(List.of("umount", "--lazy", "--no-canonicalize", mountPoint.toString()));
                } catch (InterruptedException e) {
                    throw new IOException("interrupted", e);
                }
            });
            return result.exitCode() == 0 || result.errors().matches("(?s).*(not mounted|no mount point).*")
                    ? Optional.empty()
                    : Optional.of(result.errors().strip());
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
